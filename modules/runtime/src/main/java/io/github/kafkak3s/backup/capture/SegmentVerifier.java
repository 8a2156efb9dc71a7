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
import java.util.List;
import java.util.Optional;

/**
 * Verifies the checksums of the linked segments. A segment is read again only if its size, time or
 * end has changed, or if it was damaged.
 */
final class SegmentVerifier {
  private SegmentVerifier() {}

  /**
   * Returns a description of each damaged segment.
   *
   * @param file the file that lists the segments that earlier backups have verified
   */
  static List<String> findDamage(Manifest manifest, Path file) throws IOException {
    PropertyTree before = PropertyTree.read(file);
    PropertyTree verified = new PropertyTree();
    List<String> damage = new ArrayList<>();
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
          try {
            if (!before.getString(key).equals(extent)) {
              readAllBatches(segment, end);
            }
            verified.put(key, extent);
          } catch (BackupException e) {
            damage.add("Topic " + name + ": " + e.getMessage());
          }
        }
      }
    }
    verified.write(file);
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
