package io.github.kafkak3s.core.kafka;

/**
 * The two config properties that determine the replication of one kind of topic.
 *
 * @param values the effective values, in which an unknown minimum ISR is 0
 */
public record ReplicationProperties(String factorName, String minIsrName, ReplicaSettings values) {
  /** Returns the properties of a single topic. */
  public static ReplicationProperties ofTopic(ReplicaSettings values) {
    return new ReplicationProperties("replication.factor", "min.insync.replicas", values);
  }
}
