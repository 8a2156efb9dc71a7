package io.github.kafkak3s.operations.status.model;

import io.github.kafkak3s.core.diagnostics.Digits;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.provisioner.StateFile;
import io.github.kafkak3s.manifests.provisioner.StateLine;
import io.github.kafkak3s.manifests.provisioner.StateLine.Kind;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The desired state that the committed manifests pass to the provisioner. It is empty for
 * third-party manifests.
 *
 * @param topics the declared topics, keyed by name
 * @param replicationFactors the declared replication factors, keyed by topic; the key {@code *}
 *     applies to all other topics
 * @param exemptTopics the topics that kafka.yaml exempts from its guarantees
 * @param racks the zone of each broker, if the provisioner spreads replicas over the zones
 * @param shrinkingTopics the topics whose replication factor was lowered in kafka.yaml
 * @param addedBrokers the ids of the brokers that were added to the running cluster
 * @param drainingBrokers the ids of the brokers listed in the {@code drain} field
 * @param removedBrokers the ids of the brokers that were removed from kafka.yaml
 * @param isPaused whether the provisioner is told not to correct differences
 * @param hasRestore whether kafka.yaml has the field {@code restore}
 */
public record DeclaredState(
    Map<String, Topic> topics,
    Map<String, Integer> replicationFactors,
    Set<String> exemptTopics,
    Map<Integer, String> racks,
    Set<String> shrinkingTopics,
    Set<Integer> addedBrokers,
    Set<Integer> drainingBrokers,
    Set<Integer> removedBrokers,
    DeclaredUsers users,
    boolean isPaused,
    boolean hasRestore) {
  /**
   * A declared topic.
   *
   * @param partitions the partition count, or -1 to use Kafka's default
   * @param factor the replication factor, or -1 to use Kafka's default
   */
  public record Topic(
      String name, boolean isAbsent, int partitions, int factor, Map<String, String> config) {}

  public static DeclaredState of(CommittedManifests committed) {
    StateFile state = StateFile.of(committed.bundle().set().ofKind("ConfigMap").stream()
        .filter(map -> map.labels().containsKey(KafkaCluster.CLUSTER_NAME_LABEL))
        .toList());
    Map<String, Topic> topics = new TreeMap<>();
    state.lines(Kind.TOPIC).forEach(line -> topics.put(line.name(), toTopic(line)));
    Map<String, Integer> factors = new HashMap<>();
    for (StateLine line : state.lines(Kind.FACTOR)) {
      int factor = Digits.parseOrMinusOne(line.name(), 4);
      topics.values().stream()
          .filter(topic -> !topic.isAbsent())
          .forEach(topic -> factors.put(topic.name(), factor));
    }
    Stream.concat(state.lines(Kind.REPLICATE).stream(), state.lines(Kind.TOPIC).stream())
        .forEach(line ->
            line.number(StateLine.REPLICAS).ifPresent(factor -> factors.put(line.name(), factor)));
    return new DeclaredState(
        topics,
        factors,
        state.lines(Kind.UNGUARANTEED).stream().map(StateLine::name).collect(Collectors.toSet()),
        state.racks(),
        state.lines(Kind.SHRINK).stream().map(StateLine::name).collect(Collectors.toSet()),
        state.nodeIds(Kind.ADDED),
        state.nodeIds(Kind.DRAIN),
        state.nodeIds(Kind.REMOVED),
        new DeclaredUsers(state),
        state.isPaused(),
        !state.lines(Kind.RESTORE).isEmpty());
  }

  private static Topic toTopic(StateLine line) {
    Map<String, String> config = line.settings();
    config.keySet().removeAll(Set.of(StateLine.PARTITIONS, StateLine.REPLICAS));
    return new Topic(
        line.name(),
        line.isAbsent(),
        line.number(StateLine.PARTITIONS).orElse(-1),
        line.number(StateLine.REPLICAS).orElse(-1),
        config);
  }

  /** Returns the replication factor that the provisioner gives a partition. */
  public int replicationFactor(Partition partition) {
    int declared = replicationFactors.getOrDefault(
        partition.topic(), replicationFactors.getOrDefault(StateFile.ALL_OTHER_TOPICS, 0));
    return declared > 0 && shrinkingTopics.contains(partition.topic())
        ? declared
        : Math.max(declared, partition.targetReplicas().size());
  }

  /** Returns whether the provisioner moves all replicas off a broker. */
  public boolean isLeaving(int broker) {
    return drainingBrokers.contains(broker) || removedBrokers.contains(broker);
  }
}
