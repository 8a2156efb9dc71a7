package io.github.kafkak3s.backup.capture;

import io.github.kafkak3s.backup.job.BackupException;
import io.github.kafkak3s.backup.job.Disk;
import io.github.kafkak3s.backup.job.PropertyTree;
import io.github.kafkak3s.backup.repository.Manifest;
import io.github.kafkak3s.backup.segments.BatchReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Verifies the checksums of the linked segments. A segment is read again only if its size, time or
 * end has changed, or if it was damaged.
 */
final class SegmentVerifier {
  private static final class Segment {
    final String topic;
    final String key;
    final String extent;
    final long endOffset;

    Segment(String topic, String key, String extent, long endOffset) {
      this.topic = topic;
      this.key = key;
      this.extent = extent;
      this.endOffset = endOffset;
    }
  }

  private final Map<Path, Segment> pending = new LinkedHashMap<>();
  private final PropertyTree verified = new PropertyTree();
  private final List<String> damage = new ArrayList<>();

  /**
   * Finds the segments to verify.
   *
   * @param before the segments that earlier backups have verified
   */
  SegmentVerifier(Manifest manifest, PropertyTree before) throws IOException {
    for (String name : manifest.topicNames()) {
      Manifest.Topic topic = manifest.topic(name).orElseThrow();
      for (int number = 0; number < topic.partitionCount(); number++) {
        Optional<Manifest.Partition> partition = topic.partition(number);
        if (partition.isEmpty()) {
          continue;
        }
        long end = partition.get().endOffset();
        List<Path> segments = Disk.list(Path.of(partition.get().parentDirectory(), "" + number));
        for (Path segment : segments) {
          String key = topic.id() + "/" + number + "/" + BatchReader.baseOffsetOf(segment);
          boolean isActive = segment.equals(segments.get(segments.size() - 1));
          String extent = Files.size(segment) + " "
              + Files.getLastModifiedTime(segment).toMillis() + (isActive ? " " + end : "");
          if (before.getString(key).equals(extent)) {
            verified.put(key, extent);
          } else {
            pending.put(segment, new Segment(name, key, extent, end));
          }
        }
      }
    }
  }

  /** Returns the size of the segments that are not verified yet. */
  long pendingBytes() {
    return pending.keySet().stream().mapToLong(file -> file.toFile().length()).sum();
  }

  /** Verifies a file now, if it is a segment that needs verification. */
  void verify(Path file) throws IOException {
    Segment segment = pending.remove(file);
    if (segment == null) {
      return;
    }
    try {
      readAllBatches(file, segment.endOffset);
      verified.put(segment.key, segment.extent);
    } catch (BackupException e) {
      damage.add("Topic " + segment.topic + ": " + e.getMessage());
    }
  }

  /**
   * Verifies the remaining segments, and returns a description of each damaged segment.
   *
   * @param list the file in which to list the intact segments for the next backup
   */
  List<String> finish(Path list, BackupRoom room) throws IOException {
    for (Path file : List.copyOf(pending.keySet())) {
      room.check();
      verify(file);
    }
    verified.write(list);
    Collections.sort(damage);
    return damage;
  }

  private static void readAllBatches(Path segment, long endOffset) throws IOException {
    try (BatchReader batch = new BatchReader(segment, endOffset)) {
      boolean hasMore = true;
      while (hasMore) {
        hasMore = batch.next();
      }
    }
  }
}
