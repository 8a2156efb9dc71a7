package io.github.kafkak3s.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;

/** Downloads and rebuilds the partitions of one topic, outside the broker's log directories. */
final class TopicDownload {
  /**
   * Kafka's default segment size. Rebuilding a partition needs free space for a second copy of one
   * segment.
   */
  private static final long SEGMENT_BYTES = 1L << 30;

  private final TopicToRestore topic;
  private final Map<TopicPartition, Disk> diskOf = new HashMap<>();
  private final List<RebuiltLog> logs = new ArrayList<>();

  /**
   * Assigns each partition to the disk with the most free space, and fails if a partition does not
   * fit.
   */
  TopicDownload(TopicToRestore topic, List<Disk> disks) throws BackupException {
    this.topic = topic;
    Map<Disk, Long> spare = new HashMap<>();
    disks.forEach(disk -> spare.put(disk, disk.spareBytes()));
    for (TopicPartition partition : topic.partitions()) {
      Disk disk = disks.stream().max(Comparator.comparing(spare::get)).orElseThrow();
      long bytes = topic.sizeInBytes(partition);
      if (spare.get(disk) < bytes + Math.min(bytes, SEGMENT_BYTES)) {
        long total = topic.partitions().stream().mapToLong(topic::sizeInBytes).sum();
        throw new BackupException("The first broker has no room for the " + (total >> 20)
            + " MiB of this topic. Free space or enlarge its disk.");
      }
      spare.merge(disk, -bytes, Long::sum);
      diskOf.put(partition, disk);
    }
  }

  void run(Restic restic) throws IOException, InterruptedException {
    for (Disk disk : Set.copyOf(diskOf.values())) {
      Map<String, List<Integer>> bySource = new TreeMap<>();
      topic.partitionBackups().forEach((number, source) -> {
        if (diskOf.get(new TopicPartition(topic.name(), number)).equals(disk)) {
          String key = source.snapshot.id() + ":" + source.partition.parentDirectory();
          bySource.computeIfAbsent(key, unused -> new ArrayList<>()).add(number);
        }
      });
      for (Map.Entry<String, List<Integer>> source : bySource.entrySet()) {
        restic.restore(
            source.getKey(), source.getValue(), disk.downloadsDirectory().resolve("saved"));
      }
    }
    for (TopicPartition partition : topic.partitions()) {
      Path saved =
          assignedDisk(partition).downloadsDirectory().resolve("saved/" + partition.partition());
      requireAllSegments(partition, Files.createDirectories(saved));
      logs.add(RebuiltLog.build(saved, topic.endOffset(partition), rebuiltDirectory(partition)));
    }
  }

  /** Detects files that restic could not read: it saves a snapshot without them. */
  private void requireAllSegments(TopicPartition partition, Path saved) throws IOException {
    RestorePlan.PartitionBackup source = topic.partitionBackups().get(partition.partition());
    if (source != null && Disk.list(saved).size() < source.partition.segmentCount()) {
      throw new BackupException("The backup of " + source.snapshot + " lacks segments of partition "
          + partition.partition() + ". Set restore.before to an earlier restore point, preferably"
          + " that of another broker.");
    }
  }

  Collection<RebuiltLog> rebuiltLogs() {
    return logs;
  }

  Disk assignedDisk(TopicPartition partition) {
    return diskOf.get(partition);
  }

  Path rebuiltDirectory(TopicPartition partition) {
    return assignedDisk(partition).downloadsDirectory().resolve("rebuilt/" + partition.partition());
  }
}
