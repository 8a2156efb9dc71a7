package io.github.kafkak3s.brokers.rehearse;

import io.github.kafkak3s.brokers.local.LocalException;
import java.util.List;

/** The implementation of a rehearsal step. */
@FunctionalInterface
interface StepRunner {
  /**
   * The result of a step.
   *
   * @param hasPassed whether all checks passed
   * @param summary a one-sentence summary with the key measurements
   * @param details additional messages
   */
  record Result(boolean hasPassed, String summary, List<String> details) {}

  Result run() throws RehearsalTimeoutException, LocalException, InterruptedException;
}
