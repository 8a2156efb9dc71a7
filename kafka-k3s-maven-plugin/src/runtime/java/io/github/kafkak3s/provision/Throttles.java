package io.github.kafkak3s.provision;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Limits the rate at which brokers copy new replicas (KIP-73). Only the new replicas are throttled,
 * so a restarted broker catches up at full speed.
 *
 * <p>The mover sets only the follower throttle, whereas {@code kafka-reassign-partitions} also sets
 * the leader throttle. After a restart, the mover uses this difference to recognize its own
 * throttles.
 */
final class Throttles {
  static final String LEADER_REPLICAS = "leader.replication.throttled.replicas";

  private static final String FOLLOWER_RATE_CONFIG = "follower.replication.throttled.rate";
  private static final String FOLLOWER_REPLICAS_CONFIG = "follower.replication.throttled.replicas";
  private static final String LEADER_RATE = "leader.replication.throttled.rate";

  private final String rate;

  /**
   * The topics whose throttled replicas are declared in kafka.yaml. This class never changes their
   * throttles.
   */
  private final Set<String> declaredTopics;

  private final Set<ConfigResource> brokers = new HashSet<>();
  private final Set<ConfigResource> topics = new HashSet<>();

  Throttles(long bytesPerSecond, DesiredState state) {
    this.rate = Long.toString(bytesPerSecond);
    this.declaredTopics = state.itemsOfKind("topic").stream()
        .filter(topic -> topic.options().containsKey(FOLLOWER_REPLICAS_CONFIG))
        .map(DesiredState.Item::name)
        .collect(Collectors.toSet());
  }

  /**
   * Takes over the broker throttles that an interrupted mover has left behind, and updates them to
   * the currently configured rate.
   */
  void adoptBrokerThrottles(
      DynamicConfigs configs, Map<ConfigResource, Map<String, String>> brokerOverrides)
      throws ExecutionException, InterruptedException {
    for (Map.Entry<ConfigResource, Map<String, String>> broker : brokerOverrides.entrySet()) {
      Map<String, String> overrides = broker.getValue();
      if (overrides.containsKey(FOLLOWER_RATE_CONFIG)
          && !overrides.containsKey(LEADER_RATE)
          && !brokers.contains(broker.getKey())) {
        configs.set(broker.getKey(), FOLLOWER_RATE_CONFIG, rate);
        brokers.add(broker.getKey());
      }
    }
  }

  /** Takes over the topic throttles that an interrupted mover has left behind. */
  void adoptTopicThrottles(
      Map<ConfigResource, Map<String, String>> topicOverrides, Set<Integer> runningBrokers) {
    topicOverrides.forEach((topic, overrides) -> {
      if (isMoversList(overrides.getOrDefault(FOLLOWER_REPLICAS_CONFIG, ""), runningBrokers)
          && (!overrides.containsKey(LEADER_REPLICAS) || MinIsrCaps.isCapped(overrides))
          && !declaredTopics.contains(topic.name())) {
        topics.add(topic);
      }
    });
  }

  /**
   * Returns whether a list of throttled replicas looks like the mover's. All its entries must have
   * the form {@code partition:broker}, and each running broker in it must have the mover's rate.
   */
  private boolean isMoversList(String replicas, Set<Integer> runningBrokers) {
    for (String replica : replicas.split(",", -1)) {
      if (!replica.matches("[0-9]+:[0-9]{1,9}")) {
        return false;
      }
      int id = Integer.parseInt(replica.substring(replica.indexOf(':') + 1));
      if (runningBrokers.contains(id) && !brokers.contains(DynamicConfigs.brokerResource(id))) {
        return false;
      }
    }
    return true;
  }

  /** Returns whether the mover has set any throttles, which means that a move is in progress. */
  boolean hasActiveThrottles() {
    return !brokers.isEmpty() || !topics.isEmpty();
  }

  /** Throttles the new replicas of a batch, replacing the throttles of the previous batch. */
  void throttleNewReplicas(DynamicConfigs configs, ReassignmentPlan plan)
      throws ExecutionException, InterruptedException {
    removeFromTopics(configs);
    Map<String, List<String>> copies = new TreeMap<>();
    for (Partition partition : plan.moves().keySet()) {
      for (int id : plan.receivingBrokersOf(partition)) {
        copies
            .computeIfAbsent(partition.id().topic(), topic -> new ArrayList<>())
            .add(partition.id().partition() + ":" + id);
        if (!brokers.contains(DynamicConfigs.brokerResource(id))) {
          configs.set(DynamicConfigs.brokerResource(id), FOLLOWER_RATE_CONFIG, rate);
          brokers.add(DynamicConfigs.brokerResource(id));
        }
      }
    }
    copies.keySet().removeAll(declaredTopics);
    for (Map.Entry<String, List<String>> topic : copies.entrySet()) {
      ConfigResource resource = DynamicConfigs.topicResource(topic.getKey());
      topics.add(resource);
      configs.set(resource, FOLLOWER_REPLICAS_CONFIG, String.join(",", topic.getValue()));
    }
  }

  /**
   * Removes the throttles. A stopped broker keeps its throttle rate setting, which has no effect
   * unless a topic lists throttled replicas.
   */
  void removeAllThrottles(DynamicConfigs configs, Set<Integer> runningBrokers)
      throws ExecutionException, InterruptedException {
    removeFromTopics(configs);
    for (int id : runningBrokers) {
      if (brokers.contains(DynamicConfigs.brokerResource(id))) {
        configs.delete(DynamicConfigs.brokerResource(id), FOLLOWER_RATE_CONFIG);
      }
    }
    brokers.clear();
  }

  private void removeFromTopics(DynamicConfigs configs)
      throws ExecutionException, InterruptedException {
    for (ConfigResource topic : topics) {
      configs.delete(topic, FOLLOWER_REPLICAS_CONFIG);
    }
    topics.clear();
  }
}
