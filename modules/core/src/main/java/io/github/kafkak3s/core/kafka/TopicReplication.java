package io.github.kafkak3s.core.kafka;

import java.util.List;
import java.util.Optional;

/**
 * The replication settings of one topic, whether kafka.yaml, a script or a Strimzi resource
 * declares it. A topic has no problem with a value that is unknown, and none that it merely
 * inherits, because the broker defaults are checked separately.
 *
 * @param name the topic's description in messages, such as {@code topic "orders"}
 * @param ownFactor the replication factor that the topic sets
 * @param ownMinIsr the {@code min.insync.replicas} that the topic sets
 * @param defaults the broker defaults, if they are known
 * @param brokers the number of known brokers
 * @param hasAllBrokers whether the cluster has no other brokers
 */
public record TopicReplication(
    String name,
    Optional<Long> ownFactor,
    Optional<Long> ownMinIsr,
    Optional<ReplicaSettings> defaults,
    int brokers,
    boolean hasAllBrokers) {
  /** The description of a topic that sets no replication settings. */
  public static final String DEFAULT_TOPIC = "a topic with default settings";

  public static final String TOO_FEW_BROKERS_CONSEQUENCE =
      "Kafka does not create the topic (InvalidReplicationFactorException)";
  public static final String NO_SPARE_REPLICA_CONSEQUENCE =
      "every broker restart blocks acks=all writes to the topic";
  public static final String MIN_ISR_ONE_CONSEQUENCE =
      "while the followers are out of sync, the leader alone acknowledges writes with acks=all. Those records then exist on only one disk";

  /** Returns the effective settings. An unknown value is 0. */
  public ReplicaSettings settings() {
    ReplicaSettings inherited = defaults.orElse(new ReplicaSettings(0, 0));
    return new ReplicaSettings(
        ownFactor.orElse(inherited.factor()), ownMinIsr.orElse(inherited.minIsr()));
  }

  /** Describes a replication factor above the number of brokers (KK3006). */
  public Optional<String> findTooFewBrokers() {
    if (!hasAllBrokers || ownFactor.orElse(0L) <= brokers) {
      return Optional.empty();
    }
    return Optional.of("%s has %s replicas, but the cluster has %s"
        .formatted(name, settings().factor(), brokers == 1 ? "one broker" : brokers + " brokers"));
  }

  /** Describes a minimum ISR with which every broker restart blocks writes (KK3501). */
  public Optional<String> findNoSpareReplica() {
    boolean isInherited = ownFactor.isEmpty() && ownMinIsr.isEmpty();
    if (isInherited || !settings().needsEveryReplica()) {
      return Optional.empty();
    }
    return Optional.of(settings().describeNoSpareReplica(name));
  }

  /** Describes a single replica in a cluster of several brokers (KK3503). */
  public Optional<String> findSingleReplica() {
    if (brokers < 2 || ownFactor.orElse(0L) != 1) {
      return Optional.empty();
    }
    return Optional.of(
        "%s has one replica, although the cluster has %s brokers".formatted(name, brokers));
  }

  /**
   * Describes a minimum ISR of 1 with several replicas (KK3504). An inherited minimum counts if the
   * default replication factor is 1, because the defaults alone then do not have this problem.
   */
  public Optional<String> findMinIsrOne() {
    boolean isCoveredByDefaults =
        ownMinIsr.isEmpty() && defaults.filter(each -> each.factor() > 1).isPresent();
    if (settings().factor() < 2
        || settings().minIsr() != 1
        || isCoveredByDefaults
        || hasAllBrokers && brokers == 1) {
      return Optional.empty();
    }
    String minimum =
        ownMinIsr.isPresent() ? "sets min.insync.replicas to 1" : "inherits min.insync.replicas=1";
    return Optional.of("%s has %s replicas, but %s".formatted(name, settings().factor(), minimum));
  }

  /** Returns the remedy for each of this topic's problems. */
  public ReplicationRemedy remedy(ReplicationSource source) {
    return ReplicationRemedy.of(
        source, List.of(ReplicationProperties.ofTopic(settings())), brokers, hasAllBrokers);
  }
}
