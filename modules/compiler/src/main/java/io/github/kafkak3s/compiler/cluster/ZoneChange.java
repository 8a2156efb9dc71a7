package io.github.kafkak3s.compiler.cluster;

import java.util.Collection;
import java.util.Collections;
import java.util.IntSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Decides whether a change of zones leaves existing replicas placed worse than Kafka would place
 * them now. Kafka considers racks only when it creates a partition.
 *
 * @param draining the node ids of the brokers that must not receive replicas
 */
record ZoneChange(Cluster cluster, CommittedPlacement committed, Set<Integer> draining) {

  /** Returns the rack of each broker that is not draining, or no racks if no replica must move. */
  SortedMap<Integer, String> racksToSpreadOver() {
    SortedMap<Integer, String> racks = new TreeMap<>();
    for (ClusterNode broker : cluster.brokers()) {
      if (!draining.contains(broker.id())) {
        racks.put(broker.id(), broker.options().get("broker.rack"));
      }
    }
    boolean hasZones = racks.values().stream().allMatch(Objects::nonNull)
        && Set.copyOf(racks.values()).size() > 1;
    if (hasZones && (committed.spreadsOverRacks() || mayLeaveUnevenReplicas(racks))) {
      return racks;
    }
    return new TreeMap<>();
  }

  private boolean mayLeaveUnevenReplicas(Map<Integer, String> racks) {
    if (committed.brokers().isEmpty() || committed.racks().equals(racks)) {
      return false;
    }
    IntSummaryStatistics factors = replicationFactors();
    if (racks.size() <= factors.getMin()) {
      // Every broker has a replica of every partition.
      return false;
    }
    for (int id : committed.brokers().values()) {
      if (racks.containsKey(id) && !racks.get(id).equals(committed.racks().get(id))) {
        return true;
      }
    }
    // A new broker matters only if its rack had too few brokers for its share of the replicas.
    for (String rack : Set.copyOf(racks.values())) {
      int before = Collections.frequency(committed.racks().values(), rack);
      boolean hasGrown = Collections.frequency(racks.values(), rack) > before;
      if (hasGrown && replicasWithAtMost(before) < factors.getMax()) {
        return true;
      }
    }
    return false;
  }

  /** Returns how many replicas the committed racks could hold with a limit for each rack. */
  private int replicasWithAtMost(int perRack) {
    Collection<String> racks = committed.racks().values();
    return Set.copyOf(racks).stream()
        .mapToInt(rack -> Math.min(perRack, Collections.frequency(racks, rack)))
        .sum();
  }

  /**
   * Returns the factors of the default, internal and declared topics that have several replicas.
   */
  private IntSummaryStatistics replicationFactors() {
    Stream<Integer> ofDefaults = cluster.pools().stream()
        .flatMap(pool -> pool.replication().settings().stream())
        .map(Replication.Setting::factor);
    Stream<Integer> ofTopics =
        cluster.topics().stream().flatMap(topic -> topic.replicationFactor().stream());
    return Stream.concat(ofDefaults, ofTopics)
        .mapToInt(Integer::intValue)
        .filter(factor -> factor > 1)
        .summaryStatistics();
  }
}
