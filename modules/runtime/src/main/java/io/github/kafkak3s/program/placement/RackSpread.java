package io.github.kafkak3s.program.placement;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/**
 * Measures how evenly the replicas of a partition are spread over racks. Like Kafka's own
 * placement, an even spread gives no rack a further replica while another rack with a free broker
 * has fewer.
 */
public final class RackSpread {
  private final Map<Integer, String> racks;

  /**
   * Creates the measure for one cluster.
   *
   * @param racks the rack of each broker. A broker without a rack shares it with no other broker
   */
  public RackSpread(Map<Integer, String> racks) {
    this.racks = racks;
  }

  /** Returns how many of the replicas, apart from the broker's own, are in a broker's rack. */
  public int othersInRack(int broker, Collection<Integer> replicas) {
    String rack = racks.get(broker);
    int count = 0;
    for (int other : replicas) {
      if (other != broker && rack != null && rack.equals(racks.get(other))) {
        count++;
      }
    }
    return count;
  }

  /** Returns the candidates without a replica whose racks have the fewest replicas. */
  public List<Integer> bestTargets(Collection<Integer> replicas, Collection<Integer> candidates) {
    List<Integer> free = new ArrayList<>(candidates);
    free.removeAll(replicas);
    int fewest =
        free.stream().mapToInt(broker -> othersInRack(broker, replicas)).min().orElse(0);
    free.removeIf(broker -> othersInRack(broker, replicas) > fewest);
    return free;
  }

  /** Returns whether moving one replica to a candidate would spread the replicas more evenly. */
  public boolean canImprove(Collection<Integer> replicas, Collection<Integer> candidates) {
    int most = replicas.stream()
        .mapToInt(broker -> othersInRack(broker, replicas))
        .max()
        .orElse(0);
    return most > 0
        && bestTargets(replicas, candidates).stream()
            .anyMatch(broker -> othersInRack(broker, replicas) < most);
  }
}
