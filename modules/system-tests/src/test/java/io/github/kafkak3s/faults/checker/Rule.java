package io.github.kafkak3s.faults.checker;

import java.util.Locale;

/** The promises that the checker verifies. */
public enum Rule {
  /** Consumers read every acknowledged record unaltered, once, and in order. */
  RECORDS,
  /** The same holds for the files of every replica. */
  REPLICAS,
  /** A transaction is visible in all its partitions or in none, and never after an abort. */
  TRANSACTIONS,
  /** A committed offset never goes back. */
  OFFSETS,
  /** Writes resume within the limit that applies. */
  WRITES,
  /** The status goal makes no claim that the history refutes. */
  STATUS,
  /** The schedule explains every restart. */
  RESTARTS;

  public String keyword() {
    return name().toLowerCase(Locale.ROOT);
  }
}
