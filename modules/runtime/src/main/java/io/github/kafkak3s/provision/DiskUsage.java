package io.github.kafkak3s.provision;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.common.TopicPartition;

/** The size of each partition and the space that each broker has for new replicas, in bytes. */
final class DiskUsage {
  private final Map<TopicPartition, Long> sizes;
  private final Map<Integer, Long> room;

  DiskUsage(Map<TopicPartition, Long> sizes, Map<Integer, Long> room) {
    this.sizes = sizes;
    this.room = room;
  }

  /**
   * Queries the replica sizes and free space of the brokers. Kafka chooses the disk for a new
   * replica, so a broker's usable space is that of its fullest working disk.
   */
  static DiskUsage read(Admin admin, Collection<Integer> brokers)
      throws ExecutionException, InterruptedException {
    Map<TopicPartition, Long> sizes = new HashMap<>();
    Map<Integer, Long> room = new HashMap<>();
    admin.describeLogDirs(brokers).allDescriptions().get().forEach((broker, disks) -> {
      for (LogDirDescription disk : disks.values()) {
        if (disk.error() == null) {
          disk.replicaInfos().forEach((id, replica) -> sizes.merge(id, replica.size(), Math::max));
          long free = disk.usableBytes().orElse(Long.MAX_VALUE);
          room.merge(broker, usableBytes(free, disk.totalBytes().orElse(0)), Math::min);
        }
      }
    });
    return new DiskUsage(sizes, room);
  }

  /**
   * Returns how many bytes one batch of reassignments may copy to a disk. The limit is half of the
   * free space, and at least 10% of the disk must stay free, because below that the kubelet starts
   * to evict pods.
   */
  static long usableBytes(long freeBytes, long totalBytes) {
    return Math.max(0, Math.min(freeBytes / 2, freeBytes - totalBytes / 10));
  }

  long usableBytes(int broker) {
    return room.getOrDefault(broker, 0L);
  }

  long partitionBytes(Partition partition) {
    return sizes.getOrDefault(partition.id(), 0L);
  }
}
