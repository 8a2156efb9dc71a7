package io.github.kafkak3s.program.placement;

import io.github.kafkak3s.program.state.DesiredState;
import io.github.kafkak3s.program.state.DesiredState.Item;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The part of the desired state that determines replica placement. It has these kinds of lines:
 *
 * <pre>
 * topic orders replicas=3   raise the replication factor of a declared topic to 3
 * replicate * replicas=3    raise it for an undeclared topic; * matches all unlisted topics
 * factor 3                  raise it for the declared topics that set none
 * shrink orders             allow removing replicas to reach the declared replication factor
 * added 3                   broker 3 joined a running cluster and gets a share of the replicas
 * drain 3                   move all replicas off broker 3
 * removed 3                 broker 3 has left: replace its replicas, then unregister it
 * rack 3 zone-a             broker 3 is in this zone; spread all replicas evenly over the zones
 * throttle 52428800         limit copying to this many bytes per second per receiving broker
 * </pre>
 */
public final class PlacementGoals {
  /**
   * The replication throttle in bytes per second if the desired state has no {@code throttle} line.
   * It equals the default in kafka.yaml.
   */
  private static final long DEFAULT_THROTTLE = 50L << 20;

  private static final String ALL_OTHER_TOPICS = "*";

  private final Map<String, Integer> factors = new HashMap<>();
  private final Set<String> shrinking = new HashSet<>();
  private final Map<Integer, String> racks = new HashMap<>();
  private final Set<Integer> added;
  private final Set<Integer> draining;
  private final Set<Integer> removed;
  private final long throttle;

  public PlacementGoals(DesiredState state) {
    state.itemsOfKind("replicate").forEach(this::readReplicationFactor);
    for (Item factor : state.itemsOfKind("factor")) {
      state
          .itemsOfKind("topic")
          .forEach(topic -> factors.put(topic.name(), Integer.valueOf(factor.name())));
    }
    state.itemsOfKind("topic").forEach(this::readReplicationFactor);
    state
        .itemsOfKind("rack")
        .forEach(line -> racks.put(Integer.valueOf(line.name()), line.token(2)));
    state.itemsOfKind("shrink").forEach(topic -> shrinking.add(topic.name()));
    added = brokerIds(state, "added");
    draining = brokerIds(state, "drain");
    removed = brokerIds(state, "removed");
    throttle = state.itemsOfKind("throttle").stream()
        .mapToLong(line -> Long.parseLong(line.name()))
        .findFirst()
        .orElse(DEFAULT_THROTTLE);
  }

  private void readReplicationFactor(Item topic) {
    String factor = topic.isAbsent() ? "0" : topic.options().get("replicas");
    if (factor != null) {
      factors.put(topic.name(), Integer.valueOf(factor));
    }
  }

  private static Set<Integer> brokerIds(DesiredState state, String kind) {
    Set<Integer> ids = new TreeSet<>();
    state.itemsOfKind(kind).forEach(line -> ids.add(Integer.valueOf(line.name())));
    return ids;
  }

  /** Returns the number of replicas that a partition should have. */
  int replicationFactor(Partition partition) {
    String topic = partition.id().topic();
    int declared = factors.getOrDefault(topic, factors.getOrDefault(ALL_OTHER_TOPICS, 0));
    return declared > 0 && mayLowerReplicationFactor(topic)
        ? declared
        : Math.max(declared, partition.replicas().size());
  }

  /**
   * Returns whether replicas may be removed from a topic, because its replication factor was
   * explicitly lowered in kafka.yaml.
   */
  public boolean mayLowerReplicationFactor(String topic) {
    return shrinking.contains(topic);
  }

  /** Returns whether a broker is draining or removed, and so must not receive replicas. */
  public boolean isLeaving(int broker) {
    return draining.contains(broker) || removed.contains(broker);
  }

  /** Returns the declared rack of each broker, or an empty map if replicas are not to be spread. */
  Map<Integer, String> racks() {
    return racks;
  }

  Set<Integer> addedBrokers() {
    return added;
  }

  Set<Integer> drainingBrokers() {
    return draining;
  }

  public Set<Integer> removedBrokers() {
    return removed;
  }

  /** Returns the replication throttle for each receiving broker, in bytes per second. */
  long throttleBytesPerSecond() {
    return throttle;
  }
}
