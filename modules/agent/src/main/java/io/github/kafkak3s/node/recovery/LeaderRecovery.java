package io.github.kafkak3s.node.recovery;

import io.github.kafkak3s.node.common.AgentContext;
import io.github.kafkak3s.node.common.ClusterView;
import io.github.kafkak3s.node.common.NodeConnection;
import io.github.kafkak3s.node.common.NodeProperties;
import io.github.kafkak3s.node.common.PartitionState;
import io.github.kafkak3s.node.election.Elections;
import io.github.kafkak3s.node.election.ReplicaLog;
import io.github.kafkak3s.node.evidence.MetadataLog;
import io.github.kafkak3s.node.internals.LocalBroker;
import io.github.kafkak3s.program.admin.Log;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.MetadataResponseData;

/**
 * Brings a broker's offline partitions back online, if that loses no acknowledged record. After a
 * power cut, Kafka waits for particular brokers, because it assumes that the others have lost
 * unsynced records. Of a partition's running replicas, the broker with the lowest id acts.
 *
 * <p>This class also hands over the partitions for which the {@link ShortLogGuard} holds the broker
 * back, and carries out an administrator's request to elect the best replicas even if records may
 * be lost. One thread calls {@link #run}, and the guard's thread calls the other methods.
 */
public final class LeaderRecovery {
  public static final long PAUSE_MILLIS = 500;

  /** The pause after a failure, and between the attempts at a blocked handover. */
  public static final long RETRY_PAUSE_MILLIS = 3_000;

  /** The pause between two rounds, because each round reads all offline replicas. */
  private static final long ROUND_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);

  /**
   * How long Kafka gets to elect a leader by itself. The awaited broker is the better choice,
   * because it may also have records that were written with {@code acks=1}. The property lets a
   * test shorten the time.
   */
  static final Duration GRACE =
      Duration.ofSeconds(Long.getLong("kafka-k3s.electionGraceSeconds", 60));

  private final NodeProperties node;
  private final boolean mayIntervene;
  private final ElectionRequest request;
  private final BlockedPartitions blocked;
  private final ClusterView view;
  private final MetadataLog metadataLog;
  private final Log log = new Log(System.out);
  private Map<TopicPartition, Long> offlineSinceNanos = Map.of();
  private long nextRoundNanos = System.nanoTime();
  private volatile long waitedNanos;

  /** The elections that the guard wants. It is present only while the broker is held back. */
  private volatile Optional<Map<TopicPartition, List<ReplicaLog>>> handover = Optional.empty();

  /** Whether an election of any broker may have left a partition's replicas in another order. */
  private volatile boolean mayBeReordered = true;

  public LeaderRecovery(AgentContext context) throws IOException {
    this.node = context.node();
    this.mayIntervene = context.mayIntervene();
    this.request = new ElectionRequest(context.directory(), new OtherBrokers(node));
    this.blocked = new BlockedPartitions(context.directory());
    this.view = context.view();
    this.metadataLog =
        new MetadataLog(node.logDirectories().get(0), LocalBroker::committedMetadataOffset);
    context.reports().addUsage(blocked::report);
  }

  /** Does whatever is due, and returns the milliseconds until the next run. */
  public long run() throws IOException, ExecutionException, InterruptedException {
    Optional<Map<TopicPartition, List<ReplicaLog>>> wanted = handover;
    if (wanted.isPresent()) {
      return runHandover(wanted.get());
    }
    if (!view.isBrokerRunning()) {
      return PAUSE_MILLIS;
    }
    if (!view.hasOfflinePartitions(node.nodeId())
        && !request.isPending()
        && !mayBeReordered
        && blocked.isEmpty()) {
      offlineSinceNanos = Map.of();
      log.allowRepeats();
    } else if (System.nanoTime() - nextRoundNanos >= 0) {
      runRound();
      nextRoundNanos = System.nanoTime() + ROUND_PAUSE_NANOS;
    }
    return PAUSE_MILLIS;
  }

  private long runHandover(Map<TopicPartition, List<ReplicaLog>> partitions)
      throws IOException, ExecutionException, InterruptedException {
    if ((!mayIntervene || partitions.isEmpty()) && !request.isPending()) {
      return PAUSE_MILLIS;
    }
    Optional<String> address = new OtherBrokers(node).findRunningAddress();
    if (address.isPresent()) {
      elect(fetchMetadata(address.get()), partitions);
    }
    return blocked.isEmpty() ? PAUSE_MILLIS : RETRY_PAUSE_MILLIS;
  }

  private void runRound() throws IOException, ExecutionException, InterruptedException {
    MetadataResponseData metadata = fetchMetadata(node.brokerAddress());
    Map<TopicPartition, List<ReplicaLog>> overdue = new HashMap<>();
    findOverduePartitions(PartitionState.offlineAmong(PartitionState.allIn(metadata)))
        .forEach(partition -> overdue.put(partition.id(), List.of()));
    elect(metadata, overdue);
  }

  /**
   * Asks for other leaders while the broker is held back, and returns at once.
   *
   * @param partitions the partitions, each with the logs that its leader must supersede
   */
  void handOver(Map<TopicPartition, List<ReplicaLog>> partitions) {
    handover = Optional.of(partitions);
  }

  /**
   * Ends the handover. The time for which the broker has waited counts towards the grace period.
   */
  void endHandover(long heldNanos) {
    waitedNanos = heldNanos;
    mayBeReordered = true;
    handover = Optional.empty();
  }

  /** Returns whether an automatic election of a partition's leader is allowed and can succeed. */
  boolean canElect(TopicPartition partition) {
    return mayIntervene && !blocked.needsPerson(partition);
  }

  private MetadataResponseData fetchMetadata(String address) throws IOException {
    try (NodeConnection broker = new NodeConnection(address, node.brokerClientProperties())) {
      return broker.fetchMetadata();
    }
  }

  private void elect(
      MetadataResponseData metadata, Map<TopicPartition, List<ReplicaLog>> partitions)
      throws IOException, ExecutionException, InterruptedException {
    List<PartitionState> offline = PartitionState.offlineAmong(PartitionState.allIn(metadata));
    mayBeReordered = true;
    try (Elections elections = new Elections(metadata, node.brokerClientProperties(), log)) {
      List<PartitionState> due = new ArrayList<>(offline);
      due.removeIf(each -> !partitions.containsKey(each.id()));
      if (request.isPending()) {
        due.removeAll(request.carryOut(offline, elections));
      }
      if (mayIntervene) {
        elections.electIfSafe(due, partitions, metadataLog);
      }
      blocked.update(offline, elections.obstacles());
      mayBeReordered = !elections.restorePreferredLeaders()
          || offline.stream().anyMatch(each -> each.replicas().contains(node.nodeId()));
    }
  }

  /**
   * Returns the partitions that this broker acts on, and that have been offline for long enough.
   */
  private List<PartitionState> findOverduePartitions(List<PartitionState> offline) {
    long now = System.nanoTime();
    Map<TopicPartition, Long> since = new HashMap<>();
    offline.forEach(
        each -> since.put(each.id(), offlineSinceNanos.getOrDefault(each.id(), now - waitedNanos)));
    waitedNanos = 0;
    offlineSinceNanos = since;
    return offline.stream()
        .filter(each -> now - since.get(each.id()) >= GRACE.toNanos())
        .filter(each -> each.onlineReplicas().contains(node.nodeId()))
        .filter(each -> Collections.min(each.onlineReplicas()) == node.nodeId())
        .collect(Collectors.toList());
  }
}
