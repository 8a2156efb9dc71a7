package io.github.kafkak3s.brokers.report;

import io.github.kafkak3s.brokers.local.LocalChange;
import io.github.kafkak3s.brokers.rehearse.Prediction;
import io.github.kafkak3s.brokers.rehearse.Rehearsal;
import io.github.kafkak3s.brokers.rehearse.Rehearsal.Traffic;
import io.github.kafkak3s.brokers.rehearse.Rehearsal.Verdict;
import io.github.kafkak3s.brokers.rehearse.StepResult;
import io.github.kafkak3s.brokers.rehearse.StepResult.Outcome;
import io.github.kafkak3s.core.diagnostics.SecretMask;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.lint.report.NumberFormat;
import io.github.kafkak3s.lint.report.ReportContext;
import io.github.kafkak3s.manifests.AvailabilityGuarantee.Capability;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Rehearsal messages shared by the console output, the reports and the build failure. */
public final class RehearsalMessages {
  /** The issue tracker URL for reporting a disagreement with the model. */
  static final String ISSUE_TRACKER_URL = ReportContext.PROJECT_URL + "/issues";

  private static final int MAX_FAILURE_MESSAGES = 3;

  private RehearsalMessages() {}

  static String verdictReason(Rehearsal rehearsal) {
    return switch (rehearsal.verdict()) {
      case HOLDS -> successSummary(rehearsal);
      case BROKEN -> String.join(", and ", failureMessages(rehearsal));
      case DISAGREES -> "nothing failed, but the brokers did not behave as lint predicted";
      case UNFINISHED ->
        "nothing has failed, but " + String.join(", and ", failureMessages(rehearsal));
    };
  }

  /** Returns the first line of the build failure message. */
  public static String buildFailureHeading(Verdict verdict) {
    return switch (verdict) {
      case HOLDS -> "the rehearsal passed";
      case BROKEN -> "the rehearsal failed";
      case DISAGREES ->
        "the brokers did not behave as lint predicted. This is a bug in the plugin, so please report it and attach rehearsal.json";
      case UNFINISHED -> "the rehearsal did not finish";
    };
  }

  static boolean isFailedOrUnfinished(StepResult step) {
    return step.outcome() == Outcome.FAILED || step.outcome() == Outcome.UNFINISHED;
  }

  private static String successSummary(Rehearsal rehearsal) {
    List<String> parts = new ArrayList<>();
    long skipped = rehearsal.steps().stream()
        .filter(step -> step.outcome() == Outcome.SKIPPED)
        .count();
    parts.add(
        skipped == 0
            ? "every step passed"
            : "every step that ran passed (" + NumberFormat.formatCount(skipped) + " skipped)");
    if (rehearsal.predictions().stream().anyMatch(claim -> claim.guarantee().isPresent())) {
      parts.add("every guarantee held");
    }
    if (!rehearsal.predictions().isEmpty()) {
      long silent = rehearsal.predictions().stream()
          .filter(c -> !c.hasPredictionAndObservation())
          .count();
      parts.add(
          silent == 0
              ? "the brokers behaved as lint predicted"
              : "the brokers behaved as lint predicted, but " + NumberFormat.formatCount(silent)
                  + " of "
                  + NumberFormat.countWithNoun(rehearsal.predictions().size(), "prediction")
                  + " could not be checked");
    }
    return Texts.joinWithAnd(parts);
  }

  /**
   * Returns a message for each failure or timeout. If nothing failed, returns a message for each
   * disagreement with the model instead. Only the first few messages are listed, followed by a
   * count of the omitted ones.
   */
  public static List<String> failureMessages(Rehearsal rehearsal) {
    List<String> reasons = new ArrayList<>();
    rehearsal.steps().stream()
        .filter(step -> step.outcome() == Outcome.FAILED)
        .forEach(step -> reasons.add("step " + step.step().label() + " failed: " + step.summary()));
    rehearsal.predictions().stream()
        .filter(Prediction::violatesGuarantee)
        .map(claim -> "the guarantee \"" + claim.guarantee().orElse("") + "\" did not hold ("
            + claim.event() + ")")
        .distinct()
        .forEach(reasons::add);
    describeUnfinishedStep(rehearsal).ifPresent(reasons::add);
    if (reasons.isEmpty() || rehearsal.verdict() == Verdict.DISAGREES) {
      disagreements(rehearsal).forEach(claim -> reasons.add(describeDisagreement(claim)));
    }
    if (reasons.size() > MAX_FAILURE_MESSAGES) {
      int more = reasons.size() - MAX_FAILURE_MESSAGES;
      reasons.subList(MAX_FAILURE_MESSAGES, reasons.size()).clear();
      reasons.add("there " + (more == 1 ? "is 1 more problem" : "are " + more + " more problems"));
    }
    return reasons;
  }

  private static Optional<String> describeUnfinishedStep(Rehearsal rehearsal) {
    return rehearsal.steps().stream()
        .filter(step -> step.outcome() == Outcome.UNFINISHED)
        .findFirst()
        .map(
            step -> "step " + step.step().label() + " was " + step.summary()
                + ". Raise kafka-k3s.rehearse.timeout, or select fewer steps with kafka-k3s.rehearse.drill");
  }

  static String describeDisagreement(Prediction prediction) {
    return "%s, %s: predicted \"%s\", but observed \"%s\" (%s)"
        .formatted(
            prediction.promise().displayName(),
            prediction.event(),
            statusLabel(prediction.promise(), prediction.model()),
            statusLabel(prediction.promise(), prediction.observed()),
            prediction.measurement());
  }

  static List<Prediction> disagreements(Rehearsal rehearsal) {
    return rehearsal.predictions().stream().filter(Prediction::isDisagreement).toList();
  }

  /**
   * Returns the report label for a promise: {@code holds} if it holds, {@code stops} or (for
   * durability) {@code loses} if it does not, and {@code ?} if this is unknown.
   */
  static String statusLabel(Capability promise, Optional<Boolean> holds) {
    return holds
        .map(value -> value ? "holds" : promise == Capability.DURABILITY ? "loses" : "stops")
        .orElse("?");
  }

  static String describeRecordCounts(Traffic traffic) {
    if (traffic.sent() == 0) {
      return "no records were written";
    }
    long waiting = Math.max(0, traffic.sent() - traffic.acknowledged() - traffic.failed());
    return "records with acks=all: %s sent, %s acknowledged, %s failed%s; %s read, %s %s"
        .formatted(
            NumberFormat.formatCount(traffic.sent()),
            NumberFormat.formatCount(traffic.acknowledged()),
            NumberFormat.formatCount(traffic.failed()),
            waiting == 0
                ? ""
                : ", " + NumberFormat.formatCount(waiting) + " still waiting at the end",
            NumberFormat.formatCount(traffic.read()),
            NumberFormat.formatCount(traffic.lost()),
            traffic.lost() > 0 ? "acknowledged but LOST" : "lost");
  }

  /** Describes the longest wait for an acknowledgement; empty if no records were sent. */
  static Optional<String> describeLongestWait(Traffic traffic) {
    return traffic.sent() == 0
        ? Optional.empty()
        : Optional.of("the longest write pause on a partition was %s, starting at %s"
            .formatted(
                NumberFormat.formatDuration(traffic.longestGap()),
                NumberFormat.formatSeconds(traffic.longestGapAt())));
  }

  /** Returns the label for a step's outcome, in upper case for a failure. */
  static String outcomeLabel(StepResult step) {
    return switch (step.outcome()) {
      case PASSED -> "passed";
      case FAILED -> "FAILED";
      case UNFINISHED -> "CUT OFF";
      case SKIPPED -> "skipped";
    };
  }

  /** Returns a step's details as non-empty lines. */
  static List<String> detailLines(StepResult step) {
    return step.details().stream()
        .flatMap(String::lines)
        .map(String::stripTrailing)
        .filter(line -> !line.isEmpty())
        .toList();
  }

  /** Returns the old or new value of a {@link LocalChange} for display, with any secret masked. */
  static String maskIfSecret(LocalChange change, String value) {
    if (SecretMask.mask(value, "", false).equals(value)) {
      String name = change.subject() + "=";
      String line = SecretMask.mask(name + value, "", false);
      return line.startsWith(name) ? line.substring(name.length()) : line;
    }
    return SecretMask.mask(value, "", false);
  }
}
