package io.github.kafkak3s.brokers.rehearse;

import java.util.Locale;

/** The steps of a rehearsal, in execution order. */
public enum Step {
  /**
   * Formats and starts every pod, then waits for the quorum to form and the brokers to be ready.
   */
  FORM,
  /**
   * Creates a test topic for each combination of replication settings, and triggers the creation of
   * Kafka's internal topics.
   */
  TOPICS,
  /** Performs a rolling update of every workload, following its update strategy. */
  ROLL,
  /**
   * Kills and restarts every broker and the active controller, one at a time. Some of them also
   * lose their disks.
   */
  KILL,
  /** Kills as many pods as each guarantee tolerates, and then one more pod. */
  LIMITS,
  /** Reads back every acknowledged record. */
  VERIFY,
  /** Destroys more disks than the model tolerates, which may destroy the cluster. */
  DISKS;

  /** Returns the step name used in parameters and reports. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
