package io.github.kafkak3s.node.evidence;

import io.github.kafkak3s.node.evidence.ReplicaReport.State;
import io.github.kafkak3s.program.SyncedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;

/**
 * The empty file {@value #FILE_NAME} in a replica's directory, which shows that the replica has
 * been in sync. It is lost together with the records, whether a disk is replaced or the directory
 * is deleted, and it is removed from a log that has become shorter. Its name is a stored format.
 */
public final class InSyncMarkers {
  static final String FILE_NAME = "was-in-sync";

  private final List<Path> logDirectories;

  InSyncMarkers(List<Path> logDirectories) {
    this.logDirectories = logDirectories;
  }

  public static boolean isMarked(Path replica) {
    return Files.exists(replica.resolve(FILE_NAME));
  }

  public static void remove(Path replica) throws IOException {
    SyncedFiles.deleteIfExists(replica.resolve(FILE_NAME));
  }

  /** Returns the state of a replica, and marks the replica if it is in sync. */
  State update(TopicPartition partition, boolean isInSync) {
    Optional<Path> marker = logDirectories.stream()
        .map(directory -> directory.resolve(partition.toString()))
        .filter(Files::isDirectory)
        .map(directory -> directory.resolve(FILE_NAME))
        .findFirst();
    if (marker.isEmpty()) {
      return State.NEW;
    }
    if (Files.exists(marker.get())) {
      return isInSync ? State.IN_SYNC : State.LAGGING;
    }
    if (!isInSync) {
      return State.NEW;
    }
    try {
      SyncedFiles.createEmpty(marker.get());
      return State.IN_SYNC;
    } catch (IOException e) {
      // The disk is full, or the topic is being deleted. The other replicas are still reported.
      return State.NEW;
    }
  }
}
