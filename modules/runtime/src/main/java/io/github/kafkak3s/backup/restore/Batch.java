package io.github.kafkak3s.backup.restore;

import io.github.kafkak3s.backup.job.Disk;
import io.github.kafkak3s.backup.repository.TopicToRestore;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/**
 * The partitions that are downloaded and created together. A batch holds as much as the first
 * broker's disks have room for, so a topic may need several batches, and small topics share one.
 */
public final class Batch {
  /** Limits the size of requests, and the command line of restic. */
  private static final int MAX_PARTITIONS = 1_000;

  /**
   * Kafka's default segment size. Rebuilding a partition needs free space for a second copy of one
   * segment.
   */
  private static final long SEGMENT_BYTES = 1L << 30;

  /** Limits the download that an interrupted restore has to repeat. */
  private static final long MAX_BYTES = 16L << 30;

  private final Map<TopicToRestore, List<TopicPartition>> partitions = new LinkedHashMap<>();
  private final Map<TopicPartition, Disk> diskOf = new HashMap<>();
  private final Map<Disk, Long> spare = new LinkedHashMap<>();
  private final Map<Disk, Long> rebuildBytes = new HashMap<>();
  private long bytes;

  public Batch(List<Disk> disks) {
    disks.forEach(disk -> spare.put(disk, disk.spareBytes()));
  }

  /** Adds the partitions of a topic in order, from the given number, as long as they fit. */
  public void add(TopicToRestore topic, int firstNumber) {
    List<TopicPartition> all = topic.partitions();
    for (TopicPartition partition : all.subList(firstNumber, all.size())) {
      Disk disk = Collections.max(spare.keySet(), Comparator.comparing(spare::get));
      long size = topic.sizeInBytes(partition);
      long rebuild = Math.max(rebuildBytes.getOrDefault(disk, 0L), Math.min(size, SEGMENT_BYTES));
      if (diskOf.size() == MAX_PARTITIONS
          || bytes > MAX_BYTES
          || spare.get(disk) < size + rebuild) {
        return;
      }
      bytes += size;
      spare.merge(disk, -size, Long::sum);
      rebuildBytes.put(disk, rebuild);
      diskOf.put(partition, disk);
      partitions.computeIfAbsent(topic, key -> new ArrayList<>()).add(partition);
    }
  }

  /** Returns the topics. Removing a topic from the set removes its partitions from the batch. */
  Set<TopicToRestore> topics() {
    return partitions.keySet();
  }

  /** Returns the partitions of each topic, in order. */
  public Map<TopicToRestore, List<TopicPartition>> partitions() {
    return partitions;
  }

  Disk diskOf(TopicPartition partition) {
    return diskOf.get(partition);
  }
}
