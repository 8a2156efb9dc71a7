package io.github.kafkak3s.provision.topics;

import static org.apache.kafka.common.config.TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG;

import io.github.kafkak3s.program.admin.DynamicConfigs;
import io.github.kafkak3s.program.placement.MinIsrCaps;
import io.github.kafkak3s.program.state.DesiredState;
import io.github.kafkak3s.program.state.DesiredState.Item;
import io.github.kafkak3s.provision.changes.ChangeSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Compares the cluster-wide default configs and the configs of internal topics. Defaults that are
 * not declared stay unchanged. An instance serves one pass.
 *
 * <p>{@code min.insync.replicas} is not raised while a topic is still waiting for more replicas.
 * Kafka counts a new replica as soon as copying starts, so writes would fail until copying ends.
 */
public final class ClusterDefaults {
  private final DesiredState state;
  private final Map<String, Integer> growing;
  private String defaultMinIsr = "1";
  private boolean isPostponed;

  /**
   * Creates a comparison.
   *
   * @param growing the topics that will get more replicas, each with its current number
   */
  public ClusterDefaults(DesiredState state, Map<String, Integer> growing) {
    this.state = state;
    this.growing = growing;
  }

  /** Returns whether {@link #compare} could not change the default {@code min.insync.replicas}. */
  boolean isPostponed() {
    return isPostponed;
  }

  /**
   * Lowers {@code min.insync.replicas} in a topic's desired configs while the topic lacks replicas.
   */
  void capMinIsr(String topic, Map<String, String> desired) {
    int replicas = growing.getOrDefault(topic, Integer.MAX_VALUE);
    if (Integer.parseInt(desired.getOrDefault(MIN_IN_SYNC_REPLICAS_CONFIG, defaultMinIsr))
        > replicas) {
      desired.put(MIN_IN_SYNC_REPLICAS_CONFIG, Integer.toString(replicas));
    }
  }

  public void compare(Admin admin, ChangeSet changes)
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
    isPostponed =
        new ConfigChanges(admin, changes).compare(brokers, "all brokers", desired, actual);
    if (growing.isEmpty() && !state.itemsOfKind("replicate").isEmpty()) {
      compareInternalTopics(admin, changes);
    }
    defaultMinIsr = desired.getOrDefault(MIN_IN_SYNC_REPLICAS_CONFIG, "1");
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
        if (MinIsrCaps.isCapped(actual)) {
          continue;
        }
        actual.keySet().retainAll(desired.keySet());
        new ConfigChanges(admin, changes)
            .compare(resource, "topic " + topic.name(), desired, actual);
      }
    }
  }
}
