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

  /** Returns whether Kafka silently lowers the minimum ISR to the replication factor. */
  public boolean isMinIsrCapped() {
    return minIsr > factor;
  }
}
