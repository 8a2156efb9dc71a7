package io.github.kafkak3s.operations.status.model;

import io.github.kafkak3s.operations.status.text.Sizes;
import io.github.kafkak3s.operations.status.text.Timestamps;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The replicas that still have to move, derived from Kafka's state and the committed placement. The
 * provisioner moves them in small batches, so Kafka lists only a few of them as reassignments.
 */
public final class PendingMoves {
  /** A reason why a partition cannot reach its desired replica assignment. */
  public enum Obstacle {
    /** All remaining brokers already have a replica of the partition. */
    TOO_FEW_BROKERS,
    NO_ROOM
  }

  /**
   * The dynamic config that the provisioner sets on a broker to mark it as underfilled. The marker
   * is removed once the broker has received its share of replicas.
   */
  private static final String UNDERFILLED_MARKER_CONFIG =
      "replica.alter.log.dirs.io.max.bytes.per.second";

  private static final String THROTTLE_RATE_CONFIG = "follower.replication.throttled.rate";

  private final KafkaState kafka;
  private final DeclaredState declared;

  /** The committed brokers that may receive replicas. */
  private final List<Integer> staying;

  private final Set<Partition> pending = new LinkedHashSet<>();
  private final Map<Obstacle, List<Partition>> blocked = new EnumMap<>(Obstacle.class);
  private final Set<Integer> receivers = new TreeSet<>();
  private final Map<Integer, String> racks = new HashMap<>();
  private final boolean isRunning;

  /** The estimated number of replicas that new brokers have yet to receive. */
  private long share;

  private long bytes;

  public PendingMoves(CommittedManifests committed, KafkaState kafka) {
    this.kafka = kafka;
    this.declared = DeclaredState.of(committed);
    this.staying =
        committed.brokerIds().stream().filter(id -> !declared.isLeaving(id)).toList();
    this.isRunning = kafka.topics().partitions().stream().anyMatch(Partition::isMoving);
    kafka.brokers().registered().forEach(broker -> racks.put(broker.id(), broker.rack()));
    kafka.partitions(Partition::hasLeader).forEach(this::addMovesFor);
    staying.stream().filter(this::isUnderfilled).forEach(this::addEstimatedShare);
  }

  private void addMovesFor(Partition partition) {
    List<Integer> kept = partition.targetReplicas().stream()
        .filter(id -> !declared.isLeaving(id))
        .toList();
    List<Integer> candidates = staying.stream().filter(id -> !kept.contains(id)).toList();
    int missing = Math.max(0, declared.replicationFactor(partition) - kept.size());
    int copies = Math.min(missing, candidates.size());
    if (copies < missing) {
      markBlocked(Obstacle.TOO_FEW_BROKERS, partition);
    }
    // Check free disk space only while no reassignment is running, because a running reassignment
    // frees space when it finishes.
    if (copies > 0 && !isRunning && !anyCandidateHasDiskSpace(partition, kept, candidates)) {
      markBlocked(Obstacle.NO_ROOM, partition);
    } else if (partition.isMoving()
        || copies > 0
        || partition.isSpreadUnevenly(declared.racks())
        || partition.targetReplicas().size() > declared.replicationFactor(partition)) {
      long size = kafka.logDirs().largestReplicaBytes(partition);
      pending.add(partition);
      bytes += copies * size;
      receivers.addAll(copies > 0 ? candidates : List.of());
      for (int id : partition.adding()) {
        bytes += size - kafka.logDirs().replicaBytes(partition, id);
        receivers.add(id);
      }
    }
  }

  private void markBlocked(Obstacle obstacle, Partition partition) {
    blocked.computeIfAbsent(obstacle, key -> new ArrayList<>()).add(partition);
  }

  /**
   * Returns whether a candidate broker has disk space for a partition. Like the provisioner, it
   * considers only racks without a replica of the partition, if there are any.
   */
  private boolean anyCandidateHasDiskSpace(
      Partition partition, List<Integer> keptReplicas, List<Integer> candidates) {
    List<Integer> inNewRacks = candidates.stream()
        .filter(id -> rack(id).isEmpty()
            || keptReplicas.stream().noneMatch(other -> rack(other).equals(rack(id))))
        .toList();
    return (inNewRacks.isEmpty() ? candidates : inNewRacks)
        .stream().anyMatch(id -> kafka.logDirs().hasRoom(id, partition));
  }

  private String rack(int broker) {
    return racks.getOrDefault(broker, "");
  }

  /**
   * Returns whether a broker has yet to receive its share of replicas: either the provisioner has
   * marked the broker, or the broker was just added and is still empty.
   */
  private boolean isUnderfilled(int broker) {
    return dynamicConfigValue(broker, UNDERFILLED_MARKER_CONFIG)
            .equals(Long.toString(Long.MAX_VALUE))
        || declared.addedBrokers().contains(broker)
            && kafka.topics().replicasOn(broker) == 0
            && staying.stream().anyMatch(other -> kafka.topics().replicasOn(other) > 1);
  }

  /**
   * Adds the estimated replicas and bytes that a new broker has yet to receive. Assumes that the
   * broker gets the average number of replicas in its rack, each of average size.
   */
  private void addEstimatedShare(int broker) {
    List<Integer> inRack =
        staying.stream().filter(id -> rack(id).equals(rack(broker))).toList();
    List<Integer> peers = inRack.size() > 1 ? inRack : staying;
    long replicas = peers.stream().mapToLong(kafka.topics()::replicasOn).sum();
    long missing = replicas / peers.size() - kafka.topics().replicasOn(broker);
    if (missing > 0) {
      long size = peers.stream().mapToLong(kafka.logDirs()::usedBytes).sum() / replicas;
      share += missing;
      bytes += missing * size;
      receivers.add(broker);
    }
  }

  private String dynamicConfigValue(int broker, String name) {
    return kafka.brokers().dynamicSettings().stream()
        .filter(option ->
            option.broker().equals(Integer.toString(broker)) && option.name().equals(name))
        .map(DynamicBrokerSetting::value)
        .findFirst()
        .orElse("");
  }

  /** Returns whether any replica is moving or can still be moved. */
  public boolean isPending() {
    return !pending.isEmpty() || share > 0;
  }

  /** Returns whether the replicas of a partition are moving, or the provisioner will move them. */
  public boolean willMove(Partition partition) {
    return pending.contains(partition);
  }

  /** Returns whether Kafka is copying replicas, or the provisioner is between two batches. */
  public boolean isActive() {
    return isRunning || throttleBytesPerSecond() > 0;
  }

  public List<Partition> partitionsBlockedBy(Obstacle obstacle) {
    return blocked.getOrDefault(obstacle, List.of());
  }

  /**
   * Returns the partitions that have to move but have a remaining replica that is out of sync.
   * Returns an empty list while other partitions are still moving.
   */
  public List<Partition> partitionsWaitingForSync() {
    List<Partition> waiting =
        pending.stream().filter(each -> !laggingBrokers(each).isEmpty()).toList();
    return pending.stream()
            .anyMatch(each -> each.isMoving() && laggingBrokers(each).isEmpty())
        ? List.of()
        : waiting;
  }

  /** Returns the brokers that keep their replica of a partition but are out of sync. */
  public List<Integer> laggingBrokers(Partition partition) {
    return partition.outOfSyncReplicas().stream()
        .filter(id -> staying.contains(id) && !partition.removing().contains(id))
        .toList();
  }

  public boolean isBlocked() {
    return !blocked.isEmpty();
  }

  /** Returns the brokers that receive replicas now or may receive them later. */
  public Set<Integer> receivingBrokers() {
    return receivers;
  }

  public DeclaredState declaredState() {
    return declared;
  }

  /** Returns the bytes per second that each receiving broker may copy; 0 without a throttle. */
  private long throttleBytesPerSecond() {
    return receivers.stream()
        .mapToLong(id -> LogDirs.parseBytes(dynamicConfigValue(id, THROTTLE_RATE_CONFIG)))
        .max()
        .orElse(0);
  }

  /** Describes the remaining work, for example {@code 12 partitions and 1.5 GiB left}. */
  public String describeProgress() {
    long partitions = pending.size() + share;
    String text =
        (share > 0 ? "about " : "") + partitions + (partitions == 1 ? " partition" : " partitions")
            + (kafka.logDirs().disks().isEmpty() ? "" : " and " + Sizes.format(bytes)) + " left";
    long throttle = throttleBytesPerSecond();
    return throttle == 0 || bytes == 0
        ? text
        : text + ", which takes "
            + Timestamps.format(Duration.ofSeconds(bytes / throttle / receivers.size() + 1))
            + " or more at " + Sizes.format(throttle) + "/s per broker";
  }
}
