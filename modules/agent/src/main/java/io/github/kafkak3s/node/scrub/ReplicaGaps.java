package io.github.kafkak3s.node.scrub;

import io.github.kafkak3s.node.common.AgentContext;
import io.github.kafkak3s.node.common.OffsetCheckpoint;
import io.github.kafkak3s.node.election.ReplicaReader;
import io.github.kafkak3s.node.internals.PartitionLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;

/**
 * Compares the gaps of a replica with the other running brokers. Each replica is compacted at its
 * own time, so gaps that compaction may have left are never damage. Not thread-safe.
 */
final class ReplicaGaps implements LogVerifier.Gaps, AutoCloseable {

  private final TopicPartition partition;
  private final Path directory;
  private final boolean isCompacted;
  private final long startOffset;
  private final Optional<Damage> known;
  private final List<ReplicaReader> others = new ArrayList<>();

  /** Null until the first gap, because most replicas have none. */
  private Long firstComparedOffset;

  /**
   * Creates a comparison.
   *
   * @param known the replica's earlier damage. A gap there remains damage, even if the last replica
   *     that had its records is gone.
   */
  ReplicaGaps(AgentContext context, PartitionLog log, Optional<Damage> known) {
    this.partition = log.id();
    this.directory = log.directory();
    this.isCompacted = log.isCompacted();
    this.startOffset = log.startOffset();
    this.known = known;
    context.view().brokers().forEach((id, address) -> {
      if (id != context.node().nodeId()) {
        others.add(new ReplicaReader(id, address, context.node().brokerClientProperties()));
      }
    });
  }

  static long compactedUpTo(Path replica) {
    return OffsetCheckpoint.COMPACTED_UP_TO
        .read(List.of(replica.getParent()))
        .getOrDefault(replica, 0L);
  }

  @Override
  public boolean isDamage(long from, long to) {
    if (isCompacted) {
      return false;
    }
    if (firstComparedOffset == null) {
      firstComparedOffset = Math.max(startOffset, compactedUpTo(directory));
    }
    long first = Math.max(from, firstComparedOffset);
    if (first >= to) {
      return false;
    }
    return known.equals(Optional.of(new Damage(Damage.Kind.GAP, from)))
        || others.stream().anyMatch(other -> hasRecords(other, first, to));
  }

  private boolean hasRecords(ReplicaReader other, long from, long to) {
    try {
      return other.findBatch(partition, from).orElse(to) < to;
    } catch (IOException e) {
      // The broker has no such replica, has just failed, or is damaged there itself.
      return false;
    }
  }

  /** Returns whether every running broker has responded to each comparison. */
  boolean isComplete() {
    return others.stream().noneMatch(ReplicaReader::hasFailed);
  }

  @Override
  public void close() {
    others.forEach(ReplicaReader::close);
  }
}
