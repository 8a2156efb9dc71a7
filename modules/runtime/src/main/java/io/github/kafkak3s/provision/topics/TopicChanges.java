package io.github.kafkak3s.provision.topics;

import static org.apache.kafka.common.config.TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG;

import io.github.kafkak3s.program.placement.ClusterLayout;
import io.github.kafkak3s.program.placement.MinIsrCaps;
import io.github.kafkak3s.program.placement.Partition;
import io.github.kafkak3s.program.placement.PlacementGoals;
import io.github.kafkak3s.program.placement.ReplicaMover;
import io.github.kafkak3s.program.state.DesiredState;
import io.github.kafkak3s.program.state.DesiredState.Item;
import io.github.kafkak3s.provision.changes.ChangeSet;
import io.github.kafkak3s.provision.changes.ChangeSet.Stage;
import io.github.kafkak3s.provision.changes.Subject;
import io.github.kafkak3s.provision.changes.Unapplied.Code;
import io.github.kafkak3s.provision.changes.Writes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;

/**
 * Compares the declared topics with the cluster. If a topic declares no partition count or
 * replication factor, it is created with the cluster's default. The mover adds missing replicas.
 */
public final class TopicChanges {
  private static final String PARTITIONS = "partitions";
  private static final String REPLICAS = "replicas";

  private final Admin admin;
  private final ChangeSet changes;
  private final PlacementGoals goals;
  private final ClusterDefaults defaults;
  private final BackupGuard guard;
  private final TopicConfigs configs;
  private final ReplicaMover mover;

  public TopicChanges(
      Admin admin,
      ChangeSet changes,
      PlacementGoals goals,
      ClusterDefaults defaults,
      BackupGuard guard,
      TopicConfigs configs,
      ReplicaMover mover) {
    this.admin = admin;
    this.changes = changes;
    this.goals = goals;
    this.defaults = defaults;
    this.guard = guard;
    this.configs = configs;
    this.mover = mover;
  }

  /** Compares the declared topics that are not absent. */
  public void compare(DesiredState state, ClusterLayout layout)
      throws ExecutionException, InterruptedException {
    Map<String, List<Partition>> partitions = layout.partitions().stream()
        .collect(Collectors.groupingBy(partition -> partition.id().topic()));
    Map<String, Map<String, String>> existing = new LinkedHashMap<>();
    Set<String> undeclaredRestores = new TreeSet<>(guard.unfinishedTopics());
    for (Item topic : state.itemsOfKind("topic")) {
      String name = topic.name();
      undeclaredRestores.remove(name);
      if (topic.isAbsent()) {
        continue;
      }
      if (!partitions.containsKey(name)) {
        configs.recordMissing(name, configOf(topic));
      }
      if (guard.blockOf(name).isPresent()) {
        reportBlock(name);
      } else if (partitions.containsKey(name)) {
        comparePartitions(topic, partitions.get(name).size());
        checkReplicationFactor(topic, partitions.get(name), layout);
        existing.put(name, configOf(topic));
      } else {
        addTopicCreation(topic);
      }
    }
    undeclaredRestores.forEach(this::reportBlock);
    configs.compare(existing, this::excludeReplicationSettings, new EmptyTopics(admin, partitions));
    configs.reportAbandonedHolds(partitions.keySet());
  }

  private static Map<String, String> configOf(Item topic) {
    Map<String, String> config = topic.options();
    config.remove(PARTITIONS);
    config.remove(REPLICAS);
    return config;
  }

  private void reportBlock(String topic) {
    guard
        .blockOf(topic)
        .ifPresent(block -> changes.report(Subject.topic(topic), block.code(), block.message()));
  }

  private void addTopicCreation(Item topic) {
    Map<String, String> options = topic.options();
    Optional<Integer> partitions =
        Optional.ofNullable(options.remove(PARTITIONS)).map(Integer::valueOf);
    Optional<Short> replicas = Optional.ofNullable(options.remove(REPLICAS)).map(Short::valueOf);
    NewTopic created = new NewTopic(topic.name(), partitions, replicas).configs(options);
    changes.add(
        Subject.topic(topic.name()),
        Stage.SET,
        "create " + topic,
        Writes.createTopic(admin, created));
  }

  private void comparePartitions(Item topic, int actual) {
    String name = topic.name();
    int desired =
        Integer.parseInt(topic.options().getOrDefault(PARTITIONS, Integer.toString(actual)));
    if (desired < actual) {
      changes.report(
          Subject.topic(name),
          Code.TOO_MANY_PARTITIONS,
          "Topic " + name + " has " + actual + " partitions, but " + desired
              + (desired == 1 ? " is" : " are") + " declared. Kafka cannot remove partitions. Set"
              + " partitions: " + actual
              + ", or create a topic with another name and copy the records.");
    } else if (desired > actual) {
      changes.add(
          Subject.topic(topic.name()),
          Stage.SET,
          "topic " + name + ": " + desired + " partitions (was " + actual + ")",
          Writes.increasePartitions(admin, name, desired));
    }
  }

  private void excludeReplicationSettings(
      String name, Map<String, String> desired, Map<String, String> actual) {
    defaults.capMinIsr(name, desired, actual);
    if (MinIsrCaps.isCapped(actual) || mover.hasCapped(name)) {
      // Leave min.insync.replicas alone while the mover has lowered it, because raising it would
      // block writes until the new replicas are in sync. The mover restores the value afterwards.
      desired.remove(MIN_IN_SYNC_REPLICAS_CONFIG);
      actual.remove(MIN_IN_SYNC_REPLICAS_CONFIG);
    }
    if (defaults.isPostponed() && !desired.containsKey(MIN_IN_SYNC_REPLICAS_CONFIG)) {
      // Keep the override, because without it the topic would inherit the old default.
      actual.remove(MIN_IN_SYNC_REPLICAS_CONFIG);
    }
    // Keep undeclared throttle configs, because they were set by the mover or by another tool that
    // is running a reassignment.
    actual
        .keySet()
        .removeIf(key -> key.endsWith(".throttled.replicas") && !desired.containsKey(key));
  }

  /**
   * Refuses a declared replication factor that is lower than the topic's current replication
   * factor, unless a commit has explicitly lowered it. This ensures that a mismatch alone never
   * removes replicas.
   */
  private void checkReplicationFactor(
      Item topic, List<Partition> partitions, ClusterLayout layout) {
    String declared = topic.options().get(REPLICAS);
    // Just after a move, a broker can list both the old and the new replicas.
    if (declared == null
        || goals.mayLowerReplicationFactor(topic.name())
        || mover.isCopying(topic.name())) {
      return;
    }
    int desired = Integer.parseInt(declared);
    for (Partition partition : partitions) {
      int actual = partition.replicas().size();
      if (actual > desired && !layout.reassignments().containsKey(partition.id())) {
        changes.report(
            Subject.topic(topic.name()),
            Code.TOO_MANY_REPLICAS,
            "Topic " + topic.name() + " has the replication factor " + actual
                + ", but "
                + desired + " is declared. Set replicationFactor: " + actual
                + ". To remove replicas,"
                + " lower it again in a later commit.");
        return;
      }
    }
  }
}
