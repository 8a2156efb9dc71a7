package io.github.kafkak3s.program.placement;

import io.github.kafkak3s.program.DiskSpace;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.function.LongBinaryOperator;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.common.TopicPartition;

/** The size of each partition and the space that each broker has for new replicas, in bytes. */
public final class DiskUsage {
  private final Map<TopicPartition, Long> sizes;
  private final Map<Integer, Long> room;
  private final Set<Integer> cordoned;

  DiskUsage(Map<TopicPartition, Long> sizes, Map<Integer, Long> room, Set<Integer> cordoned) {
    this.sizes = sizes;
    this.room = room;
    this.cordoned = cordoned;
  }

  /**
   * Queries the replica sizes and free space of the brokers. Kafka chooses the disk for a new
   * replica, so a broker's usable space is that of its fullest working disk that is not cordoned.
   *
   * @param usableBytes computes the usable space of a disk from its free and total bytes
   */
  public static DiskUsage read(
      Admin admin, Collection<Integer> brokers, LongBinaryOperator usableBytes)
      throws ExecutionException, InterruptedException {
    Map<TopicPartition, Long> sizes = new HashMap<>();
    Map<Integer, Long> room = new HashMap<>();
    Set<Integer> cordoned = new TreeSet<>();
    admin.describeLogDirs(brokers).allDescriptions().get().forEach((broker, disks) -> {
      for (LogDirDescription disk : disks.values()) {
        if (disk.error() == null) {
          disk.replicaInfos().forEach((id, replica) -> sizes.merge(id, replica.size(), Math::max));
          if (isCordoned(disk)) {
            cordoned.add(broker);
          } else {
            long free = disk.usableBytes().orElse(Long.MAX_VALUE);
            room.merge(
                broker, usableBytes.applyAsLong(free, disk.totalBytes().orElse(0)), Math::min);
          }
        }
      }
    });
    cordoned.removeAll(room.keySet());
    return new DiskUsage(sizes, room, cordoned);
  }

  /**
   * Returns whether a disk is listed in {@code cordoned.log.dirs}, which exists since Kafka 4.3.
   */
  private static boolean isCordoned(LogDirDescription disk) {
    try {
      return (Boolean) LogDirDescription.class.getMethod("isCordoned").invoke(disk);
    } catch (ReflectiveOperationException olderClient) {
      return false;
    }
  }

  /** Returns the brokers whose disks are all cordoned, and so must not receive replicas. */
  Set<Integer> cordonedBrokers() {
    return cordoned;
  }

  /**
   * Returns how many bytes one batch of the mover may copy to a disk. The limit is half of the free
   * space, because clients keep writing during the copy.
   */
  public static long usableBytes(long freeBytes, long totalBytes) {
    return Math.min(freeBytes / 2, bytesAboveReserve(freeBytes, totalBytes));
  }

  /** Returns the {@linkplain DiskSpace#spareBytes spare bytes} of a disk, or 0 if it has none. */
  public static long bytesAboveReserve(long freeBytes, long totalBytes) {
    return Math.max(0, new DiskSpace(totalBytes, freeBytes).spareBytes());
  }

  public long usableBytes(int broker) {
    return room.getOrDefault(broker, 0L);
  }

  long partitionBytes(Partition partition) {
    return partitionBytes(partition.id());
  }

  /** Returns the size of the largest replica. */
  public long partitionBytes(TopicPartition partition) {
    return sizes.getOrDefault(partition, 0L);
  }
}
