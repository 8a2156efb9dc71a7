package io.github.kafkak3s.brokers.report;

import io.github.kafkak3s.brokers.rehearse.Prediction;
import io.github.kafkak3s.brokers.rehearse.Rehearsal;
import io.github.kafkak3s.brokers.rehearse.Rehearsal.Verdict;
import io.github.kafkak3s.brokers.rehearse.StepResult;
import io.github.kafkak3s.brokers.rehearse.StepResult.Outcome;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.lint.report.ForeignText;
import io.github.kafkak3s.lint.report.NumberFormat;
import io.github.kafkak3s.manifests.Guarantee.Promise;
import java.util.ArrayList;
import java.util.List;

/**
 * Formats a rehearsal result for the console: the verdict, predictions and observations, steps and
 * client statistics. Control characters are escaped.
 */
public final class RehearsalTable {
  private static final int MAX_EVENT_WIDTH = 44;
  private static final int MAX_ROWS = 60;
  private static final int MAX_DETAILS = 12;
  private static final int MAX_LENGTH = 1000;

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

  private RehearsalTable(Rehearsal rehearsal, String page) {
    this.rehearsal = rehearsal;
    this.page = page;
  }

  /**
   * Returns the console output for a rehearsal.
   *
   * @param page the path of the full report, such as
   *     {@code target/kafka-k3s/rehearsal/rehearsal.html}
   */
  public static List<Line> lines(Rehearsal rehearsal, String page) {
    RehearsalTable table = new RehearsalTable(rehearsal, page);
    table.addVerdict();
    table.addClaims();
    table.addSteps();
    table.addTraffic();
    table.addUntestedPartsAndReportPath();
    return List.copyOf(table.lines);
  }

  private void addVerdict() {
    boolean isError = rehearsal.verdict() != Verdict.HOLDS;
    add(
        isError,
        "rehearsal of %s on Kafka %s (%s, %s): %s"
            .formatted(
                rehearsal.cluster(),
                rehearsal.release(),
                NumberFormat.countWithNoun(rehearsal.pods().size(), "pod"),
                NumberFormat.formatSeconds(rehearsal.duration()),
                rehearsal.verdict()));
    addWrapped(isError, "  ", RehearsalMessages.verdictReason(rehearsal));
    List<Prediction> disagreements = RehearsalMessages.disagreements(rehearsal);
    if (!disagreements.isEmpty()) {
      add(true, "  A BUG IN THIS PLUGIN: its model and the brokers disagree");
      addAll(
          true,
          "    ",
          disagreements.stream().map(RehearsalMessages::describeDisagreement).toList());
      addWrapped(
          true,
          "    ",
          "please report it, with rehearsal.json next to " + page + ": "
              + RehearsalMessages.ISSUES);
    }
  }

  private void addClaims() {
    if (rehearsal.claims().isEmpty()) {
      add(false, "  no guarantee was tested");
      return;
    }
    int width = rehearsal.claims().stream()
        .map(claim -> Texts.escapeInvisible(claim.event()))
        .mapToInt(String::length)
        .filter(length -> length <= MAX_EVENT_WIDTH)
        .max()
        .orElse(0);
    for (Promise promise : Promise.values()) {
      List<Prediction> claims =
          rehearsal.claims().stream().filter(c -> c.promise() == promise).toList();
      if (!claims.isEmpty()) {
        add(
            false,
            formatRow(
                "  " + promise.displayName(), width, "guaranteed", "model", "brokers", "measured"));
        claims.stream().limit(MAX_ROWS).forEach(claim -> addClaim(claim, width));
        addOmittedCount(false, "    ", claims.size() - MAX_ROWS);
      }
    }
  }

  private void addClaim(Prediction claim, int width) {
    boolean isError = claim.isBroken() || claim.isDisagreement();
    boolean isWide = Texts.escapeInvisible(claim.event()).length() > MAX_EVENT_WIDTH;
    if (isWide) {
      addWrapped(isError, "    ", claim.event());
    }
    String start = formatRow(
        isWide ? "" : "    " + Texts.escapeInvisible(claim.event()),
        width,
        claim.guarantee().isPresent() ? "yes" : "",
        RehearsalMessages.statusLabel(claim.promise(), claim.model()),
        RehearsalMessages.statusLabel(claim.promise(), claim.observed()),
        "");
    addWrapped(isError, start, claim.figure());
    if (claim.isBroken()) {
      addWrapped(
          true,
          "      ",
          "BROKEN: guarantee \"" + claim.guarantee().orElseThrow() + "\" did not hold");
    }
    if (claim.isDisagreement()) {
      add(true, "      DISAGREES: see above");
    }
  }

  private static String formatRow(
      String first, int width, String guaranteed, String model, String brokers, String figure) {
    return ("%-" + (width + 4) + "s  %-10s  %-5s  %-7s  %s")
        .formatted(first, guaranteed, model, brokers, figure);
  }

  private void addSteps() {
    if (rehearsal.steps().isEmpty()) {
      return;
    }
    add(false, "  step      after     took");
    for (StepResult step : rehearsal.steps()) {
      boolean isError = RehearsalMessages.isFailedOrUnfinished(step);
      boolean isTried = step.outcome() != Outcome.SKIPPED;
      String start = "    %-6s%9s%9s  %-7s  "
          .formatted(
              step.step().word(),
              isTried ? NumberFormat.formatSeconds(step.from()) : "",
              isTried ? NumberFormat.formatSeconds(step.to() - step.from()) : "",
              RehearsalMessages.outcomeLabel(step));
      addWrapped(isError, start, step.summary());
      if (isError) {
        addAll(true, "      ", RehearsalMessages.detailLines(step));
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
    addAll(false, "  not tested: ", rehearsal.leftOut());
    int replaced = rehearsal.replacements().size();
    String differences = replaced == 0
        ? "everything ran as the manifests say; the timeline is in "
        : "the timeline and " + NumberFormat.countWithNoun(replaced, "difference")
            + " from the manifests are in ";
    addWrapped(false, "  ", differences + page);
  }

  private void addAll(boolean isError, String start, List<String> texts) {
    texts.stream().limit(MAX_DETAILS).forEach(text -> addWrapped(isError, start, text));
    addOmittedCount(isError, start, texts.size() - MAX_DETAILS);
  }

  private void addOmittedCount(boolean isError, String indent, int more) {
    if (more > 0) {
      add(isError, indent + "… and " + NumberFormat.formatCount(more) + " more");
    }
  }

  private void add(boolean isError, String text) {
    lines.add(new Line(isError, Texts.escapeInvisible(text).stripTrailing()));
  }

  /** Adds a prefixed text, wrapping long lines with a hanging indent. */
  private void addWrapped(boolean isError, String start, String text) {
    int indent = Math.min(start.length(), ForeignText.MAX_WIDTH / 2);
    ForeignText.wordWrap(start, indent, ForeignText.escapeAndTruncate(text, MAX_LENGTH))
        .forEach(line -> add(isError, line));
  }
}
