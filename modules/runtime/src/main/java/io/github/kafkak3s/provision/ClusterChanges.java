package io.github.kafkak3s.provision;

import static org.apache.kafka.common.config.TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG;

import io.github.kafkak3s.provision.DesiredState.Item;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Compares the desired state with the cluster, except for replica placement.
 *
 * <p>{@code min.insync.replicas} is not raised while a topic is still waiting for more replicas.
 * Kafka counts a new replica as soon as copying starts, so writes would fail until copying ends.
 */
final class ClusterChanges {
  private final DesiredState state;
  private final PlacementGoals goals;
  private final Properties client;
  private final Path passwords;
  private final String userServers;
  private boolean hasPostponedConfigs;

  /**
   * Creates a comparison.
   *
   * @param passwords a directory with one file per user; null if users have no passwords
   * @param userServers the bootstrap servers for users; null if users have no passwords
   */
  ClusterChanges(
      DesiredState state,
      PlacementGoals goals,
      Properties client,
      Path passwords,
      String userServers) {
    this.state = state;
    this.goals = goals;
    this.client = client;
    this.passwords = passwords;
    this.userServers = userServers;
  }

  /**
   * Returns whether config changes were postponed because some topics were still waiting for more
   * replicas.
   */
  boolean hasPostponedConfigs() {
    return hasPostponedConfigs;
  }

  /** Returns the topics that need more replicas, each with its current replication factor. */
  Map<String, Integer> topicsNeedingMoreReplicas(Admin admin)
      throws ExecutionException, InterruptedException {
    Map<String, Integer> growing = ClusterLayout.read(admin).topicsNeedingMoreReplicas(goals);
    hasPostponedConfigs |= !growing.isEmpty();
    return growing;
  }

  ChangeSet compareAll(Admin admin) throws ExecutionException, InterruptedException, IOException {
    ChangeSet changes = new ChangeSet();
    BackupGuard guard = BackupGuard.read(admin, state, client);
    List<Item> topics = guard.excludeMissingTopicsWithBackup(changes);
    compareInheritedConfigs(admin, changes, topicsNeedingMoreReplicas(admin), guard)
        .compare(topics);
    compareUsers(admin, changes);
    new FeatureChanges(admin, changes).compare(state.mergedOptionsOfKind("feature"));
    return changes;
  }

  /** Compares only the configs of brokers and of existing topics. */
  ChangeSet compareConfigs(Admin admin, Map<String, Integer> growing)
      throws ExecutionException, InterruptedException {
    ChangeSet changes = new ChangeSet();
    compareInheritedConfigs(admin, changes, growing, BackupGuard.read(admin, state, client))
        .compareConfigs(state.itemsOfKind("topic"));
    return changes;
  }

  /**
   * Compares the part of the desired state that can be applied during a restore: the configs, and
   * the deletion, of existing topics that the restore has not overridden.
   */
  ChangeSet compareExistingTopics(Admin admin, BackupGuard guard)
      throws ExecutionException, InterruptedException {
    ChangeSet changes = new ChangeSet();
    List<Item> topics = guard.existingTopicsWithoutHold();
    if (!topics.isEmpty()) {
      TopicChanges topicChanges =
          compareInheritedConfigs(admin, changes, topicsNeedingMoreReplicas(admin), guard);
      topics.stream().filter(Item::isAbsent).forEach(topicChanges::addTopicDeletion);
      topicChanges.compareConfigs(topics);
    }
    return changes;
  }

  /**
   * Compares the cluster-wide default configs and the configs of internal topics. Returns a
   * {@code TopicChanges} for comparing the declared topics, which depend on those defaults.
   * Cluster-wide defaults that are not declared stay unchanged.
   */
  private TopicChanges compareInheritedConfigs(
      Admin admin, ChangeSet changes, Map<String, Integer> growing, BackupGuard guard)
      throws ExecutionException, InterruptedException {
    ConfigResource brokers = new ConfigResource(ConfigResource.Type.BROKER, "");
    Config config = admin.describeConfigs(List.of(brokers)).all().get().get(brokers);
    Map<String, String> actual =
        DynamicConfigs.overridesAtLevel(config, ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG);
    Map<String, String> desired = state.mergedOptionsOfKind("default");
    actual.keySet().retainAll(desired.keySet());
    boolean allTopicsGrow =
        state.itemsOfKind("replicate").stream().anyMatch(line -> line.name().equals("*"));
    if (!growing.isEmpty() && allTopicsGrow) {
      desired.put(
          MIN_IN_SYNC_REPLICAS_CONFIG, actual.getOrDefault(MIN_IN_SYNC_REPLICAS_CONFIG, "1"));
    }
    boolean isDefaultPostponed =
        new ConfigChanges(admin, changes).compare(brokers, "all brokers", desired, actual);
    if (growing.isEmpty()) {
      compareInternalTopics(admin, changes);
    }
    String minIsr = desired.getOrDefault(MIN_IN_SYNC_REPLICAS_CONFIG, "1");
    return new TopicChanges(admin, changes, goals, growing, minIsr, isDefaultPostponed, guard);
  }

  /**
   * Compares {@code min.insync.replicas} of Kafka's internal topics, which otherwise keep the value
   * that they were created with when the cluster had fewer brokers.
   */
  private void compareInternalTopics(Admin admin, ChangeSet changes)
      throws ExecutionException, InterruptedException {
    Set<String> topics =
        admin.listTopics(new ListTopicsOptions().listInternal(true)).names().get();
    for (Item topic : state.itemsOfKind("replicate")) {
      String minIsr = topic.options().get(MIN_IN_SYNC_REPLICAS_CONFIG);
      if (minIsr != null && topics.contains(topic.name())) {
        ConfigResource resource = DynamicConfigs.topicResource(topic.name());
        Map<String, String> desired = Map.of(MIN_IN_SYNC_REPLICAS_CONFIG, minIsr);
        Map<String, String> actual =
            new DynamicConfigs(admin).fetchOverrides(List.of(resource)).get(resource);
        actual.keySet().retainAll(desired.keySet());
        new ConfigChanges(admin, changes)
            .compare(resource, "topic " + topic.name(), desired, actual);
      }
    }
  }

  private void compareUsers(Admin admin, ChangeSet changes)
      throws ExecutionException, InterruptedException, IOException {
    List<Item> users = state.itemsOfKind("user");
    if (users.isEmpty()) {
      return;
    }
    boolean byCertificate = state.itemsOfKind("login").get(0).name().equals("mutual-tls");
    UserChanges userChanges = new UserChanges(admin, changes, client, byCertificate);
    if (passwords != null) {
      userChanges.comparePasswords(users, passwords, userServers);
    }
    userChanges.compareQuotas(users);
    new AclChanges(admin, changes, byCertificate)
        .compare(users, state.itemsOfKind("allow"), state.itemsOfKind("deny"));
  }
}
