package io.github.kafkak3s.node.scrub;

import io.github.kafkak3s.node.common.LogFiles;
import io.github.kafkak3s.program.segments.SegmentReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;

/** The snapshots and segments of this Kafka node's metadata log. */
final class MetadataFiles {

  private final Path directory;

  MetadataFiles(Path logDirectory) {
    this.directory = logDirectory.resolve(LogFiles.METADATA_PARTITION);
  }

  Path directory() {
    return directory;
  }

  /** Verifies the files of a running node. Only the newest snapshot is ever loaded or copied. */
  Optional<Damage> findDamage(Pace pace) throws IOException, InterruptedException {
    Optional<Damage> snapshot = findDamagedSnapshot();
    return snapshot.isPresent() ? snapshot : findDamagedSegment(Long.MAX_VALUE, pace);
  }

  private Optional<Damage> findDamagedSegment(long endOffset, Pace pace)
      throws IOException, InterruptedException {
    // The metadata log has no gaps, and its retention does not use time indexes.
    return new LogVerifier(directory, endOffset, (from, to) -> to != Long.MAX_VALUE, pace)
        .findDamage(0, offset -> {})
        .filter(damage -> damage.kind() != Damage.Kind.TIME_INDEX);
  }

  Optional<Damage> findDamagedSnapshot() throws IOException {
    if (!Files.isDirectory(directory)) {
      return Optional.empty();
    }
    return Optional.ofNullable(LogFiles.snapshots(directory).lastEntry())
        .filter(newest -> !isIntact(newest.getValue()))
        .map(newest -> new Damage(Damage.Kind.SNAPSHOT, newest.getKey()));
  }

  /** A complete snapshot begins and ends with a control batch. */
  private static boolean isIntact(Path snapshot) {
    try (SegmentReader batch = new SegmentReader(snapshot, 0, Long.MAX_VALUE)) {
      boolean hasFooter = false;
      while (batch.nextHeader()) {
        hasFooter = batch.isControl() && batch.baseOffset() > 0;
      }
      return hasFooter;
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * Moves the newest snapshot out of the log, if Kafka can replay the same metadata from verified
   * files. The node therefore forgets nothing that it has acknowledged. Kafka must not be running.
   */
  void discardNewestSnapshot() throws IOException, InterruptedException {
    NavigableMap<Long, Path> snapshots = LogFiles.snapshots(directory);
    Map.Entry<Long, Path> damaged = snapshots.pollLastEntry();
    long replayFrom = snapshots.isEmpty() ? 0 : snapshots.lastKey();
    boolean canReplay = replayFrom < damaged.getKey()
        && (snapshots.isEmpty() || isIntact(snapshots.get(replayFrom)))
        && LogFiles.segments(directory).floorKey(replayFrom) != null
        && findDamagedSegment(damaged.getKey(), Pace.unlimited()).isEmpty();
    if (!canReplay) {
      throw new CommandException(
          "This disk has no other intact copy of the metadata. If the other controllers are running, replace the disk (docs/replace-a-disk.md). Otherwise, restore the cluster from its backup (docs/backup.md#restore-a-lost-cluster).");
    }
    Files.move(
        damaged.getValue(),
        directory.resolveSibling("damaged-snapshot"),
        StandardCopyOption.ATOMIC_MOVE);
  }
}
