package io.github.kafkak3s.node.recovery;

import io.github.kafkak3s.node.common.PartitionState;
import io.github.kafkak3s.node.election.Elections;
import io.github.kafkak3s.node.election.PeerLogs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * The file with which an administrator allows elections that may discard records. The request works
 * once, and expires so that it cannot apply to a later outage. Not thread-safe.
 */
final class ElectionRequest {
  private static final Duration LIFETIME = Duration.ofMinutes(2);

  /** Outlasts a long garbage collection, or the restart of a held container. */
  private static final Duration RETRY_TIMEOUT = Duration.ofSeconds(15);

  private static final long RETRY_MILLIS = 500;

  private final Path file;
  private final OtherBrokers brokers;

  /** The partitions of the last request that wait for a held broker with a better replica. */
  private Set<TopicPartition> deferred = Set.of();

  /** The brokers that had not started at the time of the request. They may restart meanwhile. */
  private Collection<PeerLogs> held = List.of();

  private long expiryNanos;

  /** Deletes a request that a crash has interrupted, because it may be about another outage. */
  ElectionRequest(Path directory, OtherBrokers brokers) throws IOException {
    this.brokers = brokers;
    this.file = directory.resolve("elect-leaders");
    Files.deleteIfExists(file);
  }

  boolean isPending() throws IOException {
    return isNew() || (!deferred.isEmpty() && System.nanoTime() - expiryNanos < 0);
  }

  private boolean isNew() throws IOException {
    return Files.exists(file)
        && Files.getLastModifiedTime(file).toInstant().plus(LIFETIME).isAfter(Instant.now());
  }

  /** Holds the elections of a pending request, and returns the partitions that it applies to. */
  List<PartitionState> carryOut(List<PartitionState> offline, Elections elections)
      throws IOException, ExecutionException, InterruptedException {
    if (isNew()) {
      deferred = offline.stream().map(PartitionState::id).collect(Collectors.toSet());
      held = queryWithRetries(
          brokers::query,
          RETRY_TIMEOUT,
          offline.stream()
              .flatMap(partition -> partition.offlineReplicas().stream())
              .collect(Collectors.toSet()));
      expiryNanos = System.nanoTime() + LIFETIME.toNanos();
      Files.delete(file);
    }
    List<PartitionState> requested = offline.stream()
        .filter(partition -> deferred.contains(partition.id()))
        .collect(Collectors.toList());
    deferred = elections.electBestRunning(requested, held);
    return requested;
  }

  /** Repeats the query of a silent agent, because an absent broker's records may be discarded. */
  static Collection<PeerLogs> queryWithRetries(
      Function<Set<Integer>, Map<Integer, PeerLogs>> query,
      Duration timeout,
      Set<Integer> offlineBrokers)
      throws InterruptedException {
    long startNanos = System.nanoTime();
    Map<Integer, PeerLogs> peers = new HashMap<>();
    Set<Integer> silent = new HashSet<>(offlineBrokers);
    while (true) {
      peers.putAll(query.apply(silent));
      silent.removeIf(broker -> peers.get(broker).phase() != PeerLogs.Phase.ABSENT);
      if (silent.isEmpty() || System.nanoTime() - startNanos >= timeout.toNanos()) {
        return peers.values();
      }
      Thread.sleep(RETRY_MILLIS);
    }
  }
}
