package io.github.kafkak3s.node.recovery;

import static io.github.kafkak3s.node.evidence.RecordedMetadata.PARTITION;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.github.kafkak3s.node.common.NodeProperties;
import io.github.kafkak3s.node.election.PeerLogs.Phase;
import io.github.kafkak3s.node.election.ReplicaLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CheckpointedLogsTest {
  /** The lines that the agent of defaults version 13 takes for whole logs. */
  private static final Pattern EARLIER_LINE =
      Pattern.compile("(?m)^(\\S+) ([0-9]+) ([0-9]+) (-?[0-9]+)$");

  @Test
  void publishesCommittedPartOfEachLogBeforeItIsLoaded(@TempDir Path disk) throws IOException {
    Path replica = Files.createDirectory(disk.resolve("orders-0"));
    Files.writeString(
        disk.resolve("replication-offset-checkpoint"), "0\n2\norders 0 20\ndeleted 0 9\n");
    Files.writeString(
        replica.resolve("partition.metadata"), "version: 0\ntopic_id: " + PARTITION.topicId());
    Files.writeString(replica.resolve("leader-epoch-checkpoint"), "0\n3\n0 0\n4 10\n7 20\n");
    Path config = Files.writeString(
        disk.resolve("kafka-1.properties"),
        "node.id=1\nlog.dirs=" + disk.toString().replace('\\', '/'));

    CheckpointedLogs checkpoints = new CheckpointedLogs(new NodeProperties(config));
    String page = LogEndsPage.format(Phase.LOADING, checkpoints.committedParts());

    ReplicaLog log = LogEndsPage.parse(1, false, page).knownPartOf(PARTITION).orElseThrow();
    assertEquals("broker 1 ends at offset 20 in epoch 4", log.toString());
    assertEquals(20, log.highWatermark());
    assertEquals(20, checkpoints.reachedOffset(replica));
    assertFalse(EARLIER_LINE.matcher(page).find(), page);
  }
}
