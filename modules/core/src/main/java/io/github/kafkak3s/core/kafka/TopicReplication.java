package io.github.kafkak3s.core.kafka;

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
    return Optional.of("%s has %s replicas and min.insync.replicas=%s, so no replica may be down"
        .formatted(name, settings().factor(), settings().minIsr()));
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
   * Describes a minimum ISR of 1 (KK3504). A topic with two replicas is accepted, because a minimum
   * of 2 would block its writes at every restart.
   */
  public Optional<String> findMinIsrOne() {
    if (settings().factor() < 3 || ownMinIsr.orElse(0L) != 1) {
      return Optional.empty();
    }
    return Optional.of("%s has %s replicas, but sets min.insync.replicas to 1"
        .formatted(name, settings().factor()));
  }
}
