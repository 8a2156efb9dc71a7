package io.github.kafkak3s.node.recovery;

import io.github.kafkak3s.node.common.NodeProperties;
import io.github.kafkak3s.node.common.OffsetCheckpoint;
import io.github.kafkak3s.node.evidence.InSyncMarkers;
import io.github.kafkak3s.program.SyncedFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The replicas of a starting broker that have lost records. They also lose their evidence for
 * elections. The file {@value #FILE_NAME} lists them until the broker starts, because Kafka
 * overwrites the checkpoints that show the loss. The file is a stored format.
 */
final class LostRecords {

  private static final String FILE_NAME = "lost-records";

  private final NodeProperties node;
  private final Path file;
  private final Set<String> partitions = new TreeSet<>();
  private final Map<Path, Long> highWatermarks;
  private final Map<Path, Long> recoveryPoints;

  /** Reads the checkpoints, which Kafka must not have loaded yet. */
  LostRecords(NodeProperties node) throws IOException {
    this.node = node;
    this.file = node.logDirectories().get(0).resolve(FILE_NAME);
    this.highWatermarks = OffsetCheckpoint.HIGH_WATERMARK.read(node.logDirectories());
    this.recoveryPoints = OffsetCheckpoint.RECOVERY_POINT.read(node.logDirectories());
    if (Files.exists(file)) {
      partitions.addAll(Files.readAllLines(file, StandardCharsets.ISO_8859_1));
    }
  }

  boolean contains(LocalReplica replica) {
    return partitions.contains(replica.id().toString());
  }

  /**
   * Adds the replicas that are on a new disk, or that end before an offset that they had synced.
   */
  void addShortened(List<LocalReplica> replicas) throws IOException {
    boolean hasNewDisk = new NewDiskMarker(node).blocksStart();
    List<LocalReplica> shortened = new ArrayList<>();
    for (LocalReplica replica : replicas) {
      if (contains(replica)) {
        continue;
      }
      long end = replica.log().endOffset();
      if (end < syncedOffset(replica)) {
        System.out.println(
            "The replica of " + replica.id() + " on " + node.pod() + " ends at offset " + end
                + ", but had reached offset " + syncedOffset(replica) + " before the restart.");
        shortened.add(replica);
      } else if (hasNewDisk && !InSyncMarkers.isMarked(replica.directory())) {
        shortened.add(replica);
      }
    }
    add(shortened);
  }

  private long syncedOffset(LocalReplica replica) {
    long recoveryPoint = recoveryPoints.getOrDefault(replica.directory(), 0L);
    if (!replica.syncsEveryAppend()) {
      return recoveryPoint;
    }
    return Math.max(recoveryPoint, highWatermarks.getOrDefault(replica.directory(), 0L));
  }

  /** Adds all replicas of a log directory that has gone back in time. */
  void addOldDisk(Path logDirectory, List<LocalReplica> replicas) throws IOException {
    System.out.println(logDirectory + " on " + node.pod()
        + " looks older than the broker's last run, as after a restore from a disk image.");
    add(replicas.stream()
        .filter(replica -> replica.directory().startsWith(logDirectory))
        .collect(Collectors.toList()));
  }

  private void add(List<LocalReplica> replicas) throws IOException {
    for (LocalReplica replica : replicas) {
      InSyncMarkers.remove(replica.directory());
      partitions.add(replica.id().toString());
    }
    if (!replicas.isEmpty()) {
      SyncedFiles.write(file, String.join("\n", partitions) + "\n");
    }
  }

  /** Deletes the list, once Kafka knows that these replicas must catch up before they lead. */
  void forget() throws IOException {
    SyncedFiles.deleteIfExists(file);
  }
}
