package io.github.kafkak3s.operations.status.model;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;

/**
 * The state of the running cluster, as Kafka reports it.
 *
 * @param topics the topics; unknown without an active controller, because brokers then serve stale
 *     metadata
 * @param users the access of each principal, such as {@code User:shop}; empty if unknown
 * @param featureLevels the finalized level of each feature; empty if unknown
 */
public record KafkaState(
    Quorum quorum,
    Topics topics,
    Brokers brokers,
    Optional<Map<String, Access>> users,
    Map<String, Integer> featureLevels,
    KafkaQuery query) {
  /** The state if no broker can be queried. */
  public static final KafkaState UNKNOWN = new KafkaState(
      Quorum.UNKNOWN,
      Topics.UNKNOWN,
      Brokers.UNKNOWN,
      Optional.empty(),
      Map.of(),
      KafkaQuery.NOT_ATTEMPTED);

  /** Returns the id of the active controller; empty if there is none or it is unknown. */
  public OptionalInt leader() {
    return quorum.leader();
  }

  /** Returns whether Kafka is known to have no active controller. */
  public boolean isLeaderless() {
    return quorum.isKnown() && quorum.leader().isEmpty();
  }

  public LogDirs logDirs() {
    return brokers.logDirs();
  }

  public List<Partition> partitions() {
    return topics.partitions();
  }

  /** Returns the matching partitions, in the order that Kafka listed them. */
  public List<Partition> partitions(Predicate<Partition> filter) {
    return partitions().stream().filter(filter).toList();
  }

  /**
   * Returns whether Kafka's tools, which connect with the certificate files from the Secret, failed
   * with a TLS error.
   */
  public boolean hasTlsError() {
    return FailureLog.isTlsError(query.clientError());
  }

  /** Returns whether a broker has replicas and all of them are in sync. */
  public boolean isInSync(int broker) {
    return partitions().stream().anyMatch(each -> each.inSync().contains(broker))
        && partitions().stream().noneMatch(each -> each.outOfSyncReplicas().contains(broker));
  }

  public List<Partition> underReplicatedPartitions() {
    return partitions(each -> !each.outOfSyncReplicas().isEmpty());
  }
}
