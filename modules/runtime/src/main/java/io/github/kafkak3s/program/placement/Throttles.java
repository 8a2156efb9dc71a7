package io.github.kafkak3s.program.placement;

import io.github.kafkak3s.program.admin.DynamicConfigs;
import io.github.kafkak3s.program.state.DesiredState;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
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
public final class Throttles {
  public static final String LEADER_REPLICAS = "leader.replication.throttled.replicas";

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

  /** The throttled replicas of each topic, each in the form {@code partition:broker}. */
  private final Map<String, Set<String>> replicasByTopic = new TreeMap<>();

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
      Map<ConfigResource, Map<String, String>> topicOverrides,
      Set<Integer> runningBrokers,
      Predicate<String> hasSavedCap) {
    topicOverrides.forEach((topic, overrides) -> {
      List<String> replicas =
          List.of(overrides.getOrDefault(FOLLOWER_REPLICAS_CONFIG, "").split(",", -1));
      if (isMoversList(replicas, runningBrokers)
          && (!overrides.containsKey(LEADER_REPLICAS)
              || MinIsrCaps.isCapped(overrides)
              || hasSavedCap.test(topic.name()))
          && !declaredTopics.contains(topic.name())) {
        replicasByTopic.put(topic.name(), new TreeSet<>(replicas));
      }
    });
  }

  /**
   * Returns whether a list of throttled replicas looks like the mover's. All its entries must have
   * the form {@code partition:broker}, and each running broker in it must have the mover's rate.
   */
  private boolean isMoversList(List<String> replicas, Set<Integer> runningBrokers) {
    for (String replica : replicas) {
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
    return !brokers.isEmpty() || !replicasByTopic.isEmpty();
  }

  /** Returns whether the latest batch copies replicas of a topic. */
  boolean isInBatch(String topic) {
    return replicasByTopic.containsKey(topic);
  }

  /** Throttles the new replicas of a batch, replacing the throttles of the previous batch. */
  void throttleNewReplicas(DynamicConfigs configs, ReassignmentPlan plan)
      throws ExecutionException, InterruptedException {
    removeFromTopics(configs);
    Map<String, Set<String>> copies = new TreeMap<>();
    for (Partition partition : plan.moves().keySet()) {
      for (int id : plan.receivingBrokersOf(partition)) {
        copies
            .computeIfAbsent(partition.id().topic(), topic -> new TreeSet<>())
            .add(entryOf(partition, id));
        if (!brokers.contains(DynamicConfigs.brokerResource(id))) {
          configs.set(DynamicConfigs.brokerResource(id), FOLLOWER_RATE_CONFIG, rate);
          brokers.add(DynamicConfigs.brokerResource(id));
        }
      }
    }
    copies.keySet().removeAll(declaredTopics);
    replicasByTopic.putAll(copies);
    for (Map.Entry<String, Set<String>> topic : copies.entrySet()) {
      setThrottledReplicas(configs, topic.getKey(), topic.getValue());
    }
  }

  /**
   * Stops throttling the new replicas that are in sync. Writes with {@code acks=all} wait for such
   * a replica, so they would stall whenever the other copies have used up the broker's rate.
   */
  void releaseInSyncReplicas(DynamicConfigs configs, ClusterLayout layout)
      throws ExecutionException, InterruptedException {
    Map<String, Set<String>> remaining = new TreeMap<>();
    replicasByTopic.forEach((topic, replicas) -> remaining.put(topic, new TreeSet<>(replicas)));
    for (Partition partition : layout.partitions()) {
      Set<String> replicas = remaining.get(partition.id().topic());
      if (replicas != null) {
        partition.inSyncReplicas().forEach(broker -> replicas.remove(entryOf(partition, broker)));
      }
    }
    for (Map.Entry<String, Set<String>> topic : remaining.entrySet()) {
      if (!topic.getValue().equals(replicasByTopic.get(topic.getKey()))) {
        setThrottledReplicas(configs, topic.getKey(), topic.getValue());
        replicasByTopic.put(topic.getKey(), topic.getValue());
      }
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
    for (String topic : replicasByTopic.keySet()) {
      setThrottledReplicas(configs, topic, Set.of());
    }
    replicasByTopic.clear();
  }

  private static void setThrottledReplicas(
      DynamicConfigs configs, String topic, Set<String> replicas)
      throws ExecutionException, InterruptedException {
    ConfigResource resource = DynamicConfigs.topicResource(topic);
    if (replicas.isEmpty()) {
      configs.delete(resource, FOLLOWER_REPLICAS_CONFIG);
    } else {
      configs.set(resource, FOLLOWER_REPLICAS_CONFIG, String.join(",", replicas));
    }
  }

  private static String entryOf(Partition partition, int broker) {
    return partition.id().partition() + ":" + broker;
  }
}
