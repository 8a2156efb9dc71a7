package io.github.kafkak3s.node.recovery;

import io.github.kafkak3s.node.common.NodeProperties;
import io.github.kafkak3s.node.common.OffsetCheckpoint;
import io.github.kafkak3s.node.election.PeerLogs;
import io.github.kafkak3s.node.election.ReplicaLog;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;

/**
 * The offsets that a broker's replicas had reached before its restart. They are read before Kafka
 * starts, because Kafka overwrites its checkpoints after loading the logs.
 */
final class CheckpointedLogs {
  private static final Pattern TOPIC_ID = Pattern.compile("(?m)^topic_id: ([\\w-]{22})$");
  private static final Pattern EPOCH_START = Pattern.compile("(?m)^([0-9]{1,9}) ([0-9]{1,18})$");

  private final Map<Path, Long> highWatermarks;
  private final Map<Path, Long> recoveryPoints;
  private final Map<String, ReplicaLog> committed = new HashMap<>();

  CheckpointedLogs(NodeProperties node) {
    this.highWatermarks = OffsetCheckpoint.HIGH_WATERMARK.read(node.logDirectories());
    this.recoveryPoints = OffsetCheckpoint.RECOVERY_POINT.read(node.logDirectories());
    highWatermarks.forEach((replica, offset) -> {
      try {
        addCommittedPart(node.nodeId(), replica, offset);
      } catch (IOException | IllegalArgumentException e) {
        // The replica has been deleted, or Kafka will report its damaged file.
      }
    });
  }

  private void addCommittedPart(int broker, Path replica, long highWatermark) throws IOException {
    Matcher topicId = TOPIC_ID.matcher(read(replica.resolve("partition.metadata")));
    if (highWatermark == 0 || !topicId.find()) {
      return;
    }
    int epoch = ReplicaLog.NO_EPOCH;
    Matcher start = EPOCH_START.matcher(read(replica.resolve("leader-epoch-checkpoint")));
    while (start.find() && Long.parseLong(start.group(2)) < highWatermark) {
      epoch = Integer.parseInt(start.group(1));
    }
    String name = replica.getFileName().toString();
    int dash = name.lastIndexOf('-');
    TopicIdPartition partition = new TopicIdPartition(
        Uuid.fromString(topicId.group(1)),
        Integer.parseInt(name.substring(dash + 1)),
        name.substring(0, dash));
    committed.put(
        PeerLogs.keyOf(partition), ReplicaLog.summary(broker, highWatermark, highWatermark, epoch));
  }

  private static String read(Path file) throws IOException {
    return Files.readString(file, StandardCharsets.ISO_8859_1);
  }

  /** Returns the offset that the replica in a directory had committed or synced. */
  long reachedOffset(Path replica) {
    return Math.max(
        highWatermarks.getOrDefault(replica, 0L), recoveryPoints.getOrDefault(replica, 0L));
  }

  /** Returns each log up to its high watermark, by its {@linkplain PeerLogs#keyOf key}. */
  Map<String, ReplicaLog> committedParts() {
    return committed;
  }
}
