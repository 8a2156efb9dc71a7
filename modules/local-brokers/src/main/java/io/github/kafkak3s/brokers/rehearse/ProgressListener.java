package io.github.kafkak3s.brokers.rehearse;

/** Receives the progress of a rehearsal. */
@FunctionalInterface
public interface ProgressListener {
  /**
   * Receives a progress message, such as {@code roll: kafka-2 is stopped}.
   *
   * @param isMilestone whether the message is also printed in batch mode
   */
  void onProgress(String line, boolean isMilestone);
}
