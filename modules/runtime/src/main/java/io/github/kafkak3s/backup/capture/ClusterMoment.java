package io.github.kafkak3s.backup.capture;

import io.github.kafkak3s.backup.cluster.Groups;
import io.github.kafkak3s.backup.job.Requests;
import io.github.kafkak3s.backup.repository.Manifest;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;

/**
 * The positions of all partitions of the cluster at one moment.
 *
 * <p>All group offsets are read before any end offset. An application commits its input after it
 * has written the output, so the output of all input that counts as consumed is below the end
 * offsets. Input that was consumed between the two reads is processed again after a restore.
 */
final class ClusterMoment {
  /** The time for records that were written with {@code acks=1} to be replicated. */
  private static final long REPLICATION_MILLIS = 250;

  /** Limits the wait for open transactions. Markers of committed ones arrive much sooner. */
  private static final Duration TRANSACTION_TIMEOUT = Duration.ofSeconds(5);

  private static final long POLL_MILLIS = 50;

  final Instant time;
  final Map<TopicPartition, Manifest.Position> positions = new HashMap<>();

  /** Reads the positions of the given partitions, which must have leaders. */
  ClusterMoment(Admin admin, Set<TopicPartition> partitions)
      throws ExecutionException, InterruptedException {
    // Read the start offsets first. Kafka Streams deletes the records that it has committed, and a
    // later start offset could be beyond the group offset.
    Map<TopicPartition, Long> starts = Requests.startOffsets(admin, partitions);
    Map<TopicPartition, Map<String, OffsetAndMetadata>> groups = new HashMap<>();
    new Groups(admin)
        .fetchOffsets()
        .forEach((group, offsets) -> offsets.forEach((id, offset) -> {
          if (offset != null) {
            groups.computeIfAbsent(id, key -> new TreeMap<>()).put(group, offset);
          }
        }));
    Thread.sleep(REPLICATION_MILLIS);
    awaitTransactionMarkers(admin, partitions);
    Map<TopicPartition, Long> ends = Requests.endOffsets(admin, partitions);
    time = Instant.now();
    ends.forEach((id, end) -> positions.put(
        id, new Manifest.Position(starts.get(id), end, groups.getOrDefault(id, Map.of()))));
  }

  /**
   * Waits for the transactions that are open now. A group's offsets can be visible before the
   * commit markers of the same transaction have reached the output partitions.
   */
  private static void awaitTransactionMarkers(Admin admin, Set<TopicPartition> partitions)
      throws ExecutionException, InterruptedException {
    Map<TopicPartition, Long> pending = Requests.endOffsets(admin, partitions);
    Instant deadline = Instant.now().plus(TRANSACTION_TIMEOUT);
    while (true) {
      Map<TopicPartition, Long> stable = Requests.offsets(
          admin, pending.keySet(), each -> OffsetSpec.latest(), IsolationLevel.READ_COMMITTED);
      pending.entrySet().removeIf(end -> stable.get(end.getKey()) >= end.getValue());
      if (pending.isEmpty() || Instant.now().isAfter(deadline)) {
        return;
      }
      Thread.sleep(POLL_MILLIS);
    }
  }
}
