package io.github.kafkak3s.operations.status.model;

import io.github.kafkak3s.core.diagnostics.Digits;
import io.github.kafkak3s.core.kafka.DiskReserve;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The disks of the running brokers. All sizes are in bytes.
 *
 * @param disks the working log directories, keyed by broker id
 */
public record LogDirs(Map<Integer, List<Disk>> disks) {
  /**
   * A log directory.
   *
   * @param total the size of its file system; 0 if unknown
   * @param replicas the size of each replica, keyed by partition name
   */
  public record Disk(long total, long free, Map<String, Long> replicas) {
    public NodeUsage.Space space() {
      return new NodeUsage.Space(total - free, total);
    }

    /**
     * Returns how many bytes may be moved to this disk. Like the provisioner, this method allows at
     * most half of the free space to be used, and keeps a reserve free.
     */
    public long usableBytes() {
      return total == 0
          ? Long.MAX_VALUE
          : Math.max(0, Math.min(free / 2, free - new DiskReserve(total).keptByMoves()));
    }
  }

  /** Parses a number of bytes; returns 0 if the text is not such a number. */
  public static long parseBytes(String text) {
    return Digits.isNumber(text, 18) ? Long.parseLong(text) : 0;
  }

  private Stream<Disk> disksOf(int broker) {
    return disks.getOrDefault(broker, List.of()).stream();
  }

  public long largestReplicaBytes(Partition partition) {
    return partition.replicas().stream()
        .mapToLong(id -> replicaBytes(partition, id))
        .max()
        .orElse(0);
  }

  long replicaBytes(Partition partition, int broker) {
    return disksOf(broker)
        .mapToLong(disk -> disk.replicas().getOrDefault(partition.name(), 0L))
        .max()
        .orElse(0);
  }

  /**
   * Returns how much of its partitions a broker has, measured against the leaders. A replica that
   * is in sync counts as complete. The total is 0 if the broker's disks are unknown.
   */
  public Progress copiedBytes(int broker, List<Partition> partitions) {
    Progress sum = Progress.NONE;
    for (Partition each : partitions) {
      if (disks.containsKey(broker) && each.replicas().contains(broker)) {
        long total = replicaBytes(each, each.leader());
        long own = each.inSync().contains(broker) ? total : replicaBytes(each, broker);
        sum = sum.plus(new Progress(Math.min(own, total), total));
      }
    }
    return sum;
  }

  /** Returns the size of each topic's replicas on a broker. */
  public Map<String, Long> bytesByTopic(int broker) {
    Map<String, Long> sizes = new TreeMap<>();
    replicaSizesByTopic(broker)
        .forEach((topic, replicas) -> sizes.put(topic, replicas.stream().reduce(0L, Long::sum)));
    return sizes;
  }

  /** Returns the size of each replica on a broker. */
  public Map<String, List<Long>> replicaSizesByTopic(int broker) {
    Map<String, List<Long>> sizes = new TreeMap<>();
    disksOf(broker)
        .forEach(disk -> disk.replicas()
            .forEach((partition, bytes) -> sizes
                .computeIfAbsent(partition.replaceFirst("-[0-9]+$", ""), topic -> new ArrayList<>())
                .add(bytes)));
    return sizes;
  }

  /** Returns the total size of a broker's replicas. */
  public long usedBytes(int broker) {
    return disksOf(broker)
        .flatMap(disk -> disk.replicas().values().stream())
        .mapToLong(Long::longValue)
        .sum();
  }

  /**
   * Returns the broker's disk with the least usable space. That disk limits what can be moved to
   * the broker, because Kafka may place a new replica on any disk.
   */
  public Optional<Disk> fullestDisk(int broker) {
    return disksOf(broker)
        .filter(disk -> disk.total() > 0)
        .min(Comparator.comparingLong(Disk::usableBytes));
  }

  /**
   * Returns whether a broker has enough disk space for the provisioner to copy a partition to it.
   * Returns true if the space is unknown.
   */
  boolean hasRoom(int broker, Partition partition) {
    return fullestDisk(broker)
        .map(disk -> largestReplicaBytes(partition) <= disk.usableBytes())
        .orElse(true);
  }
}
