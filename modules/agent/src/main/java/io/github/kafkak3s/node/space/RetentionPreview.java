package io.github.kafkak3s.node.space;

import io.github.kafkak3s.node.internals.PartitionLog;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Computes how much a lower retention would free on one file system, for the advice of the
 * {@code status} goal. Kafka deletes only whole segments, which no client can see. The entries of
 * the usage report are:
 *
 * <pre>
 * space.topicBytes.TOPIC     the size of the topic's replicas
 * space.idleSeconds.TOPIC    the age of its newest record, which is negative in the future
 * space.frees.TOPIC.LIMIT    the bytes that retention.bytes=LIMIT deletes, if any
 * space.snapshots            1 if the file system supports snapshots, which keep deleted files
 * </pre>
 */
final class RetentionPreview {
  private static final int MAX_TOPICS = 20;
  private static final long SMALLEST_LIMIT = 1L << 20;

  private RetentionPreview() {}

  /** Returns the entries for the largest topics on the file system of a directory. */
  static Map<String, Long> ofFileSystem(Path directory) throws IOException {
    Map<String, Long> values = new TreeMap<>();
    FileStore fileSystem = Files.getFileStore(directory);
    values.put("space.snapshots", List.of("btrfs", "zfs").contains(fileSystem.type()) ? 1L : 0L);
    for (List<PartitionLog> logs : largestTopics(fileSystem)) {
      String topic = logs.get(0).id().topic();
      long newest = logs.stream().mapToLong(PartitionLog::newestTimestamp).max().orElseThrow();
      values.put("space.topicBytes." + topic, sizeOf(logs));
      values.put(
          "space.idleSeconds." + topic,
          TimeUnit.MILLISECONDS.toSeconds(System.currentTimeMillis() - newest));
      freedByLimit(logs.stream().map(PartitionLog::segmentSizes).collect(Collectors.toList()))
          .forEach((limit, bytes) -> values.put("space.frees." + topic + "." + limit, bytes));
    }
    return values;
  }

  private static List<List<PartitionLog>> largestTopics(FileStore fileSystem) throws IOException {
    Map<Path, Boolean> isIncluded = new HashMap<>();
    Map<String, List<PartitionLog>> topics = new HashMap<>();
    for (PartitionLog log : PartitionLog.current()) {
      Path logDirectory = log.directory().getParent();
      if (!isIncluded.containsKey(logDirectory)) {
        // Each volume is a mount of its own, even if several share a device.
        isIncluded.put(
            logDirectory, Files.getFileStore(logDirectory).name().equals(fileSystem.name()));
      }
      if (isIncluded.get(logDirectory)) {
        topics.computeIfAbsent(log.id().topic(), key -> new ArrayList<>()).add(log);
      }
    }
    Map<String, Long> sizes = new HashMap<>();
    topics.forEach((topic, logs) -> sizes.put(topic, sizeOf(logs)));
    return sizes.entrySet().stream()
        .filter(topic -> topic.getValue() > 0)
        .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
        .limit(MAX_TOPICS)
        .map(topic -> topics.get(topic.getKey()))
        .collect(Collectors.toList());
  }

  private static long sizeOf(List<PartitionLog> logs) {
    return logs.stream().mapToLong(PartitionLog::sizeInBytes).sum();
  }

  /**
   * Returns the deleted bytes for the limits 1, 2, 3, 4, 6, 8, 12 MiB and so on, up to the first
   * limit that deletes nothing.
   *
   * @param replicas the sizes of each replica's segments, oldest first
   */
  static Map<Long, Long> freedByLimit(List<List<Long>> replicas) {
    Map<Long, Long> freedByLimit = new TreeMap<>();
    for (long limit = SMALLEST_LIMIT;
        ;
        limit += Math.max(SMALLEST_LIMIT, Long.highestOneBit(limit) / 2)) {
      long freed = 0;
      for (List<Long> segments : replicas) {
        freed += deletedBytes(segments, limit);
      }
      if (freed == 0) {
        return freedByLimit;
      }
      freedByLimit.put(limit, freed);
    }
  }

  /** Kafka deletes the oldest segment only if the other segments still reach the limit. */
  private static long deletedBytes(List<Long> segments, long limit) {
    long excess = segments.stream().mapToLong(Long::longValue).sum() - limit;
    long deleted = 0;
    for (long segment : segments) {
      if (deleted + segment > excess) {
        break;
      }
      deleted += segment;
    }
    return deleted;
  }
}
