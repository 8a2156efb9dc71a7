package io.github.kafkak3s.brokers.rehearse;

import java.util.List;

/**
 * The result and timing of a rehearsal step.
 *
 * @param step the step
 * @param from the start time, in ms since the start of the rehearsal
 * @param to the end time
 * @param outcome whether the step passed
 * @param summary a one-sentence summary, such as {@code 3 pods replaced, longest wait for an
 *     acknowledgement 0.4 s}
 * @param details messages that describe failures, including errors from pod logs
 */
public record StepResult(
    Step step, long from, long to, Outcome outcome, String summary, List<String> details) {
  /** The outcome of a step. */
  public enum Outcome {
    /** All checks passed. */
    PASSED,
    /** At least one check failed. */
    FAILED,
    /** The timeout of the rehearsal expired during the step. */
    UNFINISHED,
    /** The step did not run; the summary gives the reason. */
    SKIPPED
  }
}
