package io.github.kafkak3s.provision.topics;

import static org.apache.kafka.common.config.TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG;

import io.github.kafkak3s.program.admin.DynamicConfigs;
import io.github.kafkak3s.program.placement.MinIsrCaps;
import io.github.kafkak3s.program.state.DesiredState;
import io.github.kafkak3s.program.state.DesiredState.Item;
import io.github.kafkak3s.provision.changes.ChangeSet;
import java.util.Collections;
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
 * Kafka counts a new replica as soon as copying starts, so writes would fail until copying ends. A
 * minimum that equals the current number of replicas would stop writes at every broker restart.
 */
public final class ClusterDefaults {
  private final DesiredState state;
  private final Map<String, Integer> growing;
  private int formerDefaultMinIsr = 1;
  private int defaultMinIsr = 1;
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
   * Limits {@code min.insync.replicas} in a topic's desired configs while the topic lacks replicas.
   * The topic keeps its current minimum, unless a higher one leaves a spare replica.
   */
  void capMinIsr(String topic, Map<String, String> desired, Map<String, String> actual) {
    Integer replicas = growing.get(topic);
    if (replicas == null) {
      return;
    }
    int current = minIsrIn(actual, formerDefaultMinIsr);
    int limit = Math.min(replicas, Math.max(current, replicas - 1));
    if (minIsrIn(desired, defaultMinIsr) > limit) {
      desired.put(MIN_IN_SYNC_REPLICAS_CONFIG, Integer.toString(limit));
    }
  }

  private static int minIsrIn(Map<String, String> configs, int otherwise) {
    String value = configs.get(MIN_IN_SYNC_REPLICAS_CONFIG);
    return value == null ? otherwise : Integer.parseInt(value.trim());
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
    int declaredMinIsr = minIsrIn(desired, 1);
    formerDefaultMinIsr = minIsrIn(actual, declaredMinIsr);
    if (!growing.isEmpty() && allTopicsGrow) {
      // Without a dynamic default, the former minimum is unknown. It left the topics a spare
      // replica.
      int former = minIsrIn(actual, Math.max(1, Collections.max(growing.values()) - 1));
      desired.put(MIN_IN_SYNC_REPLICAS_CONFIG, Integer.toString(Math.min(former, declaredMinIsr)));
    }
    isPostponed =
        new ConfigChanges(admin, changes).compare(brokers, "all brokers", desired, actual);
    if (growing.isEmpty() && !state.itemsOfKind("replicate").isEmpty()) {
      compareInternalTopics(admin, changes);
    }
    defaultMinIsr = minIsrIn(desired, 1);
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
