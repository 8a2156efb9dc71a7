package io.github.kafkak3s.brokers.report;

import io.github.kafkak3s.brokers.rehearse.Prediction;
import io.github.kafkak3s.brokers.rehearse.Rehearsal;
import io.github.kafkak3s.brokers.rehearse.Rehearsal.Verdict;
import io.github.kafkak3s.brokers.rehearse.StepResult;
import io.github.kafkak3s.brokers.rehearse.StepResult.Outcome;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.lint.report.NumberFormat;
import io.github.kafkak3s.lint.report.UntrustedText;
import io.github.kafkak3s.manifests.AvailabilityGuarantee.Capability;
import java.util.ArrayList;
import java.util.List;

/**
 * Formats a rehearsal result for the console: the verdict, predictions and observations, steps and
 * client statistics. Control characters are escaped.
 */
public final class RehearsalConsoleReport {
  private static final int MAX_EVENT_WIDTH = 44;
  private static final int MAX_ROWS = 60;
  private static final int MAX_DETAILS = 12;
  private static final int MAX_TEXT_LENGTH = 1000;

  private final Rehearsal rehearsal;
  private final String page;
  private final List<Line> lines = new ArrayList<>();

  /**
   * A line of console output.
   *
   * @param isError whether this line reports a failure
   * @param text the text of the line
   */
  public record Line(boolean isError, String text) {}

  private RehearsalConsoleReport(Rehearsal rehearsal, String page) {
    this.rehearsal = rehearsal;
    this.page = page;
  }

  /**
   * Returns the console output for a rehearsal.
   *
   * @param page the path of the full report, such as
   *     {@code target/kafka-k3s/rehearsal/rehearsal.html}
   */
  public static List<Line> renderLines(Rehearsal rehearsal, String page) {
    RehearsalConsoleReport table = new RehearsalConsoleReport(rehearsal, page);
    table.addVerdict();
    table.addPredictions();
    table.addSteps();
    table.addTraffic();
    table.addUntestedPartsAndReportPath();
    return List.copyOf(table.lines);
  }

  private void addVerdict() {
    boolean isError = rehearsal.verdict() != Verdict.HOLDS;
    addLine(
        isError,
        "rehearsal of %s on Kafka %s (%s, %s): %s"
            .formatted(
                rehearsal.cluster(),
                rehearsal.release(),
                NumberFormat.countWithNoun(rehearsal.pods().size(), "pod"),
                NumberFormat.formatSeconds(rehearsal.durationMillis()),
                rehearsal.verdict()));
    addWrapped(isError, "  ", RehearsalMessages.verdictReason(rehearsal));
    List<Prediction> disagreements = RehearsalMessages.disagreements(rehearsal);
    if (!disagreements.isEmpty()) {
      addLine(true, "  PLUGIN BUG: the brokers did not behave as lint predicted");
      addDetailLines(
          true,
          "    ",
          disagreements.stream().map(RehearsalMessages::describeDisagreement).toList());
      addWrapped(
          true,
          "    ",
          "please report this at " + RehearsalMessages.ISSUE_TRACKER_URL
              + " and attach rehearsal.json, which is next to " + page);
    }
  }

  private void addPredictions() {
    if (rehearsal.predictions().isEmpty()) {
      addLine(false, "  no guarantee was tested");
      return;
    }
    int width = rehearsal.predictions().stream()
        .map(claim -> Texts.escapeInvisible(claim.event()))
        .mapToInt(String::length)
        .filter(length -> length <= MAX_EVENT_WIDTH)
        .max()
        .orElse(0);
    for (Capability promise : Capability.values()) {
      List<Prediction> claims =
          rehearsal.predictions().stream().filter(c -> c.promise() == promise).toList();
      if (!claims.isEmpty()) {
        addLine(
            false,
            formatRow(
                "  " + promise.displayName(),
                width,
                "guaranteed",
                "predicted",
                "observed",
                "measured"));
        claims.stream().limit(MAX_ROWS).forEach(claim -> addPrediction(claim, width));
        addOmittedCount(false, "    ", claims.size() - MAX_ROWS);
      }
    }
  }

  private void addPrediction(Prediction prediction, int width) {
    boolean isError = prediction.violatesGuarantee() || prediction.isDisagreement();
    boolean isWide = Texts.escapeInvisible(prediction.event()).length() > MAX_EVENT_WIDTH;
    if (isWide) {
      addWrapped(isError, "    ", prediction.event());
    }
    String start = formatRow(
        isWide ? "" : "    " + Texts.escapeInvisible(prediction.event()),
        width,
        prediction.guarantee().isPresent() ? "yes" : "",
        RehearsalMessages.statusLabel(prediction.promise(), prediction.model()),
        RehearsalMessages.statusLabel(prediction.promise(), prediction.observed()),
        "");
    addWrapped(isError, start, prediction.measurement());
    if (prediction.violatesGuarantee()) {
      addWrapped(
          true,
          "      ",
          "BROKEN: guarantee \"" + prediction.guarantee().orElseThrow() + "\" did not hold");
    }
    if (prediction.isDisagreement()) {
      addLine(true, "      DISAGREES: lint predicted a different result");
    }
  }

  private static String formatRow(
      String first,
      int width,
      String guaranteed,
      String model,
      String brokers,
      String measurement) {
    return ("%-" + (width + 4) + "s  %-10s  %-9s  %-8s  %s")
        .formatted(first, guaranteed, model, brokers, measurement);
  }

  private void addSteps() {
    if (rehearsal.steps().isEmpty()) {
      return;
    }
    addLine(false, "  step      start     took");
    for (StepResult step : rehearsal.steps()) {
      boolean isError = RehearsalMessages.isFailedOrUnfinished(step);
      boolean isTried = step.outcome() != Outcome.SKIPPED;
      String start = "    %-6s%9s%9s  %-7s  "
          .formatted(
              step.step().label(),
              isTried ? NumberFormat.formatSeconds(step.from()) : "",
              isTried ? NumberFormat.formatSeconds(step.to() - step.from()) : "",
              RehearsalMessages.outcomeLabel(step));
      addWrapped(isError, start, step.summary());
      if (isError) {
        addDetailLines(true, "      ", RehearsalMessages.detailLines(step));
      }
    }
  }

  private void addTraffic() {
    addWrapped(
        rehearsal.traffic().lost() > 0,
        "  ",
        RehearsalMessages.describeRecordCounts(rehearsal.traffic()));
    RehearsalMessages.describeLongestWait(rehearsal.traffic())
        .ifPresent(text -> addWrapped(false, "  ", text));
  }

  private void addUntestedPartsAndReportPath() {
    addDetailLines(false, "  not tested: ", rehearsal.untestedParts());
    int replaced = rehearsal.localChanges().size();
    String differences = replaced == 0
        ? "the manifests ran unchanged, and the timeline is in "
        : "the timeline and " + NumberFormat.countWithNoun(replaced, "difference")
            + " from the manifests are in ";
    addWrapped(false, "  ", differences + page);
  }

  private void addDetailLines(boolean isError, String prefix, List<String> texts) {
    texts.stream().limit(MAX_DETAILS).forEach(text -> addWrapped(isError, prefix, text));
    addOmittedCount(isError, prefix, texts.size() - MAX_DETAILS);
  }

  private void addOmittedCount(boolean isError, String indent, int omittedCount) {
    if (omittedCount > 0) {
      addLine(isError, indent + "… and " + NumberFormat.formatCount(omittedCount) + " more");
    }
  }

  private void addLine(boolean isError, String text) {
    lines.add(new Line(isError, Texts.escapeInvisible(text).stripTrailing()));
  }

  /** Adds a prefixed text, wrapping long lines with a hanging indent. */
  private void addWrapped(boolean isError, String prefix, String text) {
    int indent = Math.min(prefix.length(), UntrustedText.MAX_WIDTH / 2);
    UntrustedText.wordWrap(prefix, indent, UntrustedText.escapeAndTruncate(text, MAX_TEXT_LENGTH))
        .forEach(line -> addLine(isError, line));
  }
}
