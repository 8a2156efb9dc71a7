package io.github.kafkak3s.provision;

import static org.apache.kafka.common.config.TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG;

import io.github.kafkak3s.provision.ChangeSet.Stage;
import io.github.kafkak3s.provision.DesiredState.Item;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Compares the declared topics with the cluster. If a topic declares no partition count or
 * replication factor, it is created with the cluster's default, and the value is not compared
 * later.
 */
final class TopicChanges {
  private static final String PARTITIONS = "partitions";
  private static final String REPLICAS = "replicas";

  private final Admin admin;
  private final ChangeSet changes;
  private final PlacementGoals goals;
  private final Map<String, Integer> growing;
  private final String defaultMinIsr;
  private final boolean isDefaultPostponed;
  private final BackupGuard guard;

  /**
   * Creates a comparison.
   *
   * @param growing the topics that will get more replicas, each with its current number
   * @param defaultMinIsr the cluster-wide {@code min.insync.replicas}
   * @param isDefaultPostponed whether that value cannot be applied yet
   */
  TopicChanges(
      Admin admin,
      ChangeSet changes,
      PlacementGoals goals,
      Map<String, Integer> growing,
      String defaultMinIsr,
      boolean isDefaultPostponed,
      BackupGuard guard) {
    this.admin = admin;
    this.changes = changes;
    this.goals = goals;
    this.growing = growing;
    this.defaultMinIsr = defaultMinIsr;
    this.isDefaultPostponed = isDefaultPostponed;
    this.guard = guard;
  }

  void compare(List<Item> declared) throws ExecutionException, InterruptedException {
    Set<String> existing = existingTopicNames(declared);
    Map<String, TopicDescription> topics =
        admin.describeTopics(existing).allTopicNames().get();
    for (Item topic : declared) {
      String name = topic.name();
      if (!existing.contains(name)) {
        if (!topic.isAbsent()) {
          addTopicCreation(topic);
        }
      } else if (topic.isAbsent()) {
        addTopicDeletion(topic);
      } else {
        comparePartitions(topics.get(name), topic.options());
        checkReplicationFactor(topics.get(name), topic.options());
      }
    }
    compareConfigs(declared, existing);
  }

  /** Compares only the configs of the declared topics that exist. */
  void compareConfigs(List<Item> declared) throws ExecutionException, InterruptedException {
    compareConfigs(declared, existingTopicNames(declared));
  }

  private void compareConfigs(List<Item> declared, Set<String> existing)
      throws ExecutionException, InterruptedException {
    Map<ConfigResource, Map<String, String>> overrides = new DynamicConfigs(admin)
        .fetchOverrides(
            existing.stream().map(DynamicConfigs::topicResource).collect(Collectors.toList()));
    for (Item topic : declared) {
      if (existing.contains(topic.name()) && !topic.isAbsent()) {
        compareConfig(topic, overrides.get(DynamicConfigs.topicResource(topic.name())));
      }
    }
  }

  private Set<String> existingTopicNames(List<Item> declared)
      throws ExecutionException, InterruptedException {
    Set<String> names = new TreeSet<>();
    declared.forEach(topic -> names.add(topic.name()));
    names.retainAll(admin.listTopics().names().get());
    return names;
  }

  void addTopicDeletion(Item topic) {
    changes.add(
        Stage.RESTRICT,
        "delete topic " + topic.name(),
        () -> admin.deleteTopics(List.of(topic.name())).all());
  }

  private void addTopicCreation(Item topic) {
    Map<String, String> options = topic.options();
    Optional<Integer> partitions =
        Optional.ofNullable(options.remove(PARTITIONS)).map(Integer::valueOf);
    Optional<Short> replicas = Optional.ofNullable(options.remove(REPLICAS)).map(Short::valueOf);
    NewTopic created = new NewTopic(topic.name(), partitions, replicas).configs(options);
    changes.add(
        Stage.SET, "create " + topic, () -> admin.createTopics(List.of(created)).all());
  }

  private void comparePartitions(TopicDescription topic, Map<String, String> options) {
    String name = topic.name();
    int actual = topic.partitions().size();
    int desired = Integer.parseInt(options.getOrDefault(PARTITIONS, Integer.toString(actual)));
    if (desired < actual) {
      changes.recordRefusal("Topic " + name + " has " + actual + " partitions, but " + desired
          + (desired == 1 ? " is" : " are") + " declared. Kafka cannot remove partitions. Set"
          + " partitions: " + actual
          + ", or create a topic with another name and copy the records.");
    } else if (desired > actual) {
      changes.add(
          Stage.SET,
          "topic " + name + ": " + desired + " partitions (was " + actual + ")",
          () -> admin
              .createPartitions(Map.of(name, NewPartitions.increaseTo(desired)))
              .all());
    }
  }

  private void compareConfig(Item topic, Map<String, String> actual)
      throws ExecutionException, InterruptedException {
    String name = topic.name();
    Map<String, String> desired = topic.options();
    desired.remove(PARTITIONS);
    desired.remove(REPLICAS);
    int replicas = growing.getOrDefault(name, Integer.MAX_VALUE);
    if (Integer.parseInt(desired.getOrDefault(MIN_IN_SYNC_REPLICAS_CONFIG, defaultMinIsr))
        > replicas) {
      desired.put(MIN_IN_SYNC_REPLICAS_CONFIG, Integer.toString(replicas));
    }
    if (MinIsrCaps.isCapped(actual)) {
      // Leave min.insync.replicas alone while the mover has lowered it, because raising it would
      // block writes until the new replicas are in sync. The mover restores the value afterwards.
      desired.remove(MIN_IN_SYNC_REPLICAS_CONFIG);
      actual.remove(MIN_IN_SYNC_REPLICAS_CONFIG);
    }
    if (isDefaultPostponed && !desired.containsKey(MIN_IN_SYNC_REPLICAS_CONFIG)) {
      // Keep the override, because without it the topic would inherit the old default.
      actual.remove(MIN_IN_SYNC_REPLICAS_CONFIG);
    }
    // Retention stays suspended for as long as kafka.yaml requests the restore that suspended it.
    desired.keySet().removeAll(guard.heldConfigs(name));
    actual.keySet().removeAll(guard.heldConfigs(name));
    // Keep undeclared throttle configs, because they were set by the mover or by another tool that
    // is running a reassignment.
    actual
        .keySet()
        .removeIf(key -> key.endsWith(".throttled.replicas") && !desired.containsKey(key));
    new ConfigChanges(admin, changes)
        .compare(DynamicConfigs.topicResource(name), "topic " + name, desired, actual);
  }

  /**
   * Refuses a declared replication factor that is lower than the topic's current replication
   * factor, unless a commit has explicitly lowered it. This ensures that a mismatch alone never
   * removes replicas.
   */
  private void checkReplicationFactor(TopicDescription topic, Map<String, String> options)
      throws ExecutionException, InterruptedException {
    if (!options.containsKey(REPLICAS) || goals.mayLowerReplicationFactor(topic.name())) {
      return;
    }
    int desired = Integer.parseInt(options.get(REPLICAS));
    for (TopicPartitionInfo partition : topic.partitions()) {
      int actual = partition.replicas().size();
      if (actual > desired
          && actual - countReplicasBeingRemoved(topic.name(), partition.partition()) > desired) {
        changes.recordRefusal("Topic " + topic.name() + " has the replication factor " + actual
            + ", but "
            + desired + " is declared. Set replicationFactor: " + actual + ". To remove replicas,"
            + " lower it again in a later commit.");
        return;
      }
    }
  }

  /** Returns how many replicas of a partition a running reassignment will remove. */
  private int countReplicasBeingRemoved(String topic, int partition)
      throws ExecutionException, InterruptedException {
    TopicPartition id = new TopicPartition(topic, partition);
    PartitionReassignment running =
        admin.listPartitionReassignments(Set.of(id)).reassignments().get().get(id);
    return running == null ? 0 : running.removingReplicas().size();
  }
}
