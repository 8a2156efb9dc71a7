package io.github.kafkak3s.program.placement;

import io.github.kafkak3s.program.admin.DynamicConfigs;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Tracks the brokers that still have to receive their share of the replicas.
 *
 * <p>The desired state does not contain this information: {@code added} lines remain after the
 * move, and {@code git revert} leaves no trace of a {@code drain}. A broker is therefore marked in
 * Kafka itself when it is added or drained, and the marker is removed once the broker has its
 * share. The marker is a broker config override with Kafka's default value, so it has no effect.
 */
final class UnderfilledBrokers {
  private static final String MARKER_CONFIG = "replica.alter.log.dirs.io.max.bytes.per.second";
  private static final String MARKER_VALUE = Long.toString(Long.MAX_VALUE);

  private final PlacementGoals goals;
  private final Set<Integer> seen = new HashSet<>();
  private final Set<Integer> underfilled = new TreeSet<>();

  UnderfilledBrokers(PlacementGoals goals) {
    this.goals = goals;
  }

  /**
   * Reads the marker of each running broker that this instance has not checked yet. Sets the marker
   * if the broker is draining, or was added and is nearly empty.
   */
  void readAndSetMarkers(
      DynamicConfigs configs,
      ClusterLayout layout,
      Map<ConfigResource, Map<String, String>> brokerConfigs)
      throws ExecutionException, InterruptedException {
    for (int id : layout.runningBrokerIds()) {
      if (seen.contains(id)) {
        continue;
      }
      String value = brokerConfigs.get(DynamicConfigs.brokerResource(id)).get(MARKER_CONFIG);
      boolean needsShare = goals.drainingBrokers().contains(id)
          || (goals.addedBrokers().contains(id) && isNearlyEmpty(id, layout));
      if (needsShare && value == null) {
        configs.set(DynamicConfigs.brokerResource(id), MARKER_CONFIG, MARKER_VALUE);
      }
      if ((needsShare || MARKER_VALUE.equals(value)) && !goals.isLeaving(id)) {
        underfilled.add(id);
      }
      seen.add(id);
    }
  }

  /**
   * Returns whether a broker has fewer than half the average number of replicas. An added broker
   * with at least half is assumed to have received its share in an earlier run.
   */
  private boolean isNearlyEmpty(int id, ClusterLayout layout) {
    Map<Integer, Integer> counts = layout.replicaCounts();
    long total = counts.values().stream().mapToLong(Integer::longValue).sum();
    return 2L * counts.getOrDefault(id, 0) * layout.runningBrokerIds().size() < total;
  }

  Set<Integer> ids() {
    return underfilled;
  }

  /** Removes the markers from the running brokers once they have received their share. */
  void removeMarkers(DynamicConfigs configs, Map<ConfigResource, Map<String, String>> brokerConfigs)
      throws ExecutionException, InterruptedException {
    for (int id : underfilled) {
      ConfigResource broker = DynamicConfigs.brokerResource(id);
      // Delete the config only if it has the marker value, because any other value is a real limit
      // that the user has set.
      if (brokerConfigs.containsKey(broker)
          && brokerConfigs
              .get(broker)
              .getOrDefault(MARKER_CONFIG, MARKER_VALUE)
              .equals(MARKER_VALUE)) {
        configs.delete(broker, MARKER_CONFIG);
      }
    }
    underfilled.clear();
  }
}
