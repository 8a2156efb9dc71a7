package io.github.kafkak3s.node.recovery;

import io.github.kafkak3s.node.common.NodeProperties;
import io.github.kafkak3s.node.election.StartingReplica;
import io.github.kafkak3s.node.evidence.InSyncMarkers;
import io.github.kafkak3s.program.SyncedFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.TopicPartition;

/**
 * The replicas of a starting broker that have lost records. They also lose their evidence for
 * elections. The file {@value #FILE_NAME} lists them until the broker starts, because Kafka
 * overwrites the checkpoints that show the loss. The file is a stored format.
 */
final class LostRecords {

  private static final String FILE_NAME = "lost-records";

  private final String pod;
  private final Path file;
  private final Set<String> partitions = new TreeSet<>();

  LostRecords(NodeProperties node) throws IOException {
    this.pod = node.pod();
    this.file = node.logDirectories().get(0).resolve(FILE_NAME);
    if (Files.exists(file)) {
      partitions.addAll(Files.readAllLines(file, StandardCharsets.ISO_8859_1));
    }
  }

  boolean contains(TopicPartition partition) {
    return partitions.contains(partition.toString());
  }

  void addAll(List<StartingReplica> replicas) throws IOException {
    boolean hasChanged = false;
    for (StartingReplica replica : replicas) {
      if (partitions.add(replica.id().toString())) {
        hasChanged = true;
        InSyncMarkers.remove(replica.directory());
        if (replica.isShortened()) {
          System.out.println("The replica of " + replica.id() + " on " + pod + " ends at offset "
              + replica.log().endOffset() + ", but had reached offset "
              + replica.checkpointedOffset() + " before the restart.");
        }
      }
    }
    if (hasChanged) {
      save();
    }
  }

  /** A full disk must not stop the start, because only a running broker can free space. */
  private void save() {
    try {
      SyncedFiles.write(file, String.join("\n", partitions) + "\n");
    } catch (IOException e) {
      System.out.println("The list of lost records lasts only until the next restart, because "
          + file + " cannot be written: " + e.getMessage());
    }
  }

  /** Deletes the list, once Kafka knows that these replicas must catch up before they lead. */
  void forget() throws IOException {
    SyncedFiles.deleteIfExists(file);
  }
}
