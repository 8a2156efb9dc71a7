package io.github.kafkak3s.core.kafka;

/**
 * The effective replication factor and {@code min.insync.replicas} of a topic. The compiler and the
 * lint rules both use this class to decide whether replication settings are consistent.
 */
public record ReplicaSettings(long factor, long minIsr) {
  /** Returns how many replicas can be down without blocking writes with {@code acks=all}. */
  public long spareReplicas() {
    return Math.max(0, factor - minIsr);
  }

  /** Returns whether a replicated topic rejects writes as soon as one replica is out of sync. */
  public boolean needsEveryReplica() {
    return factor > 1 && spareReplicas() == 0;
  }

  /**
   * Returns the message of KK3501, for settings that {@linkplain #needsEveryReplica need every
   * replica}.
   *
   * @param topic a description in the singular, such as {@code topic "orders"}
   */
  public String describeNoSpareReplica(String topic) {
    return "%s has %s replicas and min.insync.replicas=%s, so no replica may be down"
        .formatted(topic, factor, minIsr);
  }

  /** Returns the minimum ISR that Kafka applies, which is at most the replication factor. */
  public long effectiveMinIsr() {
    return Math.max(1, Math.min(minIsr, factor));
  }

  /**
   * Returns the fewest failed replicas that lose an acknowledged record. Followers may lag at any
   * time, so a record is sure to be on only {@code min.insync.replicas} replicas. With unclean
   * elections, the leader may be the only replica left in the ISR, and its successor then truncates
   * the other replicas.
   */
  public long failuresThatLoseRecords(boolean electsUncleanly) {
    return electsUncleanly && canElectReplicaThatLacksRecords() ? 1 : effectiveMinIsr();
  }

  /** Returns false if every replica must acknowledge a write, which makes any election harmless. */
  public boolean canElectReplicaThatLacksRecords() {
    return effectiveMinIsr() < factor;
  }

  /** Returns whether Kafka silently lowers the minimum ISR to the replication factor. */
  public boolean isMinIsrCapped() {
    return minIsr > factor;
  }
}
