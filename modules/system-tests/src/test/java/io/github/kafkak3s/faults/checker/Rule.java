package io.github.kafkak3s.faults.checker;

import java.util.Locale;

/** The promises that the checker verifies. */
public enum Rule {
  /**
   * A new consumer reads every acknowledged record unaltered, once, and in order, and no record
   * that was never sent.
   */
  RECORDS,
  /** The same holds for the files of every replica. The replicas are equal, and none is missing. */
  REPLICAS,
  /**
   * The same holds for the reads of the consumer group, and no record vanishes after it was read.
   */
  READS,
  /** A transaction is visible in all its partitions or in none, and never after an abort. */
  TRANSACTIONS,
  /** A committed offset never goes back, and is one that the group has sent. */
  OFFSETS,
  /** The consumer group keeps up with the producers. */
  PROGRESS,
  /** Writes resume within the limit that applies, and do not keep pausing. */
  WRITES,
  /** The status goal makes no claim that the history refutes, and reports each recovery. */
  STATUS,
  /** The schedule explains every restart, and an update restarts one pod at a time. */
  RESTARTS,
  /** The kubelet evicts no pod, unless another program has used up its disk. */
  EVICTIONS;

  public String keyword() {
    return name().toLowerCase(Locale.ROOT);
  }
}
