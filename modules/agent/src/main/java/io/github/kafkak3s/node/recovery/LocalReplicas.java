package io.github.kafkak3s.node.recovery;

import io.github.kafkak3s.node.common.Leadership;
import io.github.kafkak3s.node.common.NodeProperties;
import io.github.kafkak3s.node.election.PeerLogs;
import io.github.kafkak3s.node.election.ReplicaLog;
import io.github.kafkak3s.node.election.StartingReplica;
import io.github.kafkak3s.node.evidence.ClusterHistory;
import io.github.kafkak3s.node.evidence.InSyncMarkers;
import io.github.kafkak3s.node.internals.LocalBroker;
import io.github.kafkak3s.node.internals.PartitionLog;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Reads the loaded replicas of the broker in this JVM, except those in an offline log directory.
 */
final class LocalReplicas {
  private final NodeProperties node;
  private final CheckpointedLogs checkpoints;
  private final LostRecords lost;

  LocalReplicas(NodeProperties node, CheckpointedLogs checkpoints, LostRecords lost) {
    this.node = node;
    this.checkpoints = checkpoints;
    this.lost = lost;
  }

  /**
   * Returns the replicas as they are now.
   *
   * @param oldDisks the log directories that are known to have gone back in time
   */
  List<StartingReplica> read(ClusterHistory history, Set<Path> oldDisks) {
    boolean hasNewDisk = new NewDiskMarker(node).blocksStart();
    List<StartingReplica> replicas = new ArrayList<>();
    for (PartitionLog log : PartitionLog.current()) {
      Optional<Leadership> leadership = LocalBroker.leadershipOf(log.id());
      if (leadership.isEmpty()) {
        continue;
      }
      Path directory = log.directory();
      boolean hasRecordedLoss = lost.contains(log.id())
          || oldDisks.contains(directory.getParent())
          || (hasNewDisk && !InSyncMarkers.isMarked(directory));
      replicas.add(new StartingReplica(
          new StartingReplica.OnDisk(
              directory, summarize(log), checkpoints.reachedOffset(directory), hasRecordedLoss),
          leadership.get(),
          history.outdatedAmong(leadership.get().id(), leadership.get().replicas()),
          log.syncsEveryAppend(),
          log.allowsUncleanElections()));
    }
    return replicas;
  }

  /** Returns the ends of the logs by their {@linkplain PeerLogs#keyOf key}. Thread-safe. */
  Map<String, ReplicaLog> logEnds() {
    Map<String, ReplicaLog> logs = new HashMap<>();
    for (PartitionLog log : PartitionLog.current()) {
      LocalBroker.leadershipOf(log.id())
          .ifPresent(partition -> logs.put(PeerLogs.keyOf(partition.id()), summarize(log)));
    }
    return logs;
  }

  private ReplicaLog summarize(PartitionLog log) {
    long highWatermark = log.highWatermark();
    long end = log.endOffset();
    return ReplicaLog.summary(
        node.nodeId(), highWatermark, end, log.epochAt(end - 1).orElse(ReplicaLog.NO_EPOCH));
  }
}
