package io.github.kafkak3s.node.recovery;

import io.github.kafkak3s.node.common.AgentContext;
import io.github.kafkak3s.node.common.ClusterView;
import io.github.kafkak3s.node.common.KafkaGauges;
import io.github.kafkak3s.node.common.NodeConnection;
import io.github.kafkak3s.node.common.NodeProperties;
import io.github.kafkak3s.node.common.PartitionState;
import io.github.kafkak3s.node.election.Elections;
import io.github.kafkak3s.node.election.ReplicaLog;
import io.github.kafkak3s.node.evidence.MetadataLog;
import io.github.kafkak3s.node.evidence.ReplicaReporter;
import io.github.kafkak3s.program.admin.Log;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.MetadataResponseData;

/**
 * Brings a running broker's offline partitions back online, if that loses no acknowledged record.
 * After a power cut, Kafka waits for particular brokers, because it assumes that the others have
 * lost unsynced records. Of a partition's running replicas, the broker with the lowest id acts.
 *
 * <p>This class also runs the {@link ReplicaReporter}, which records the evidence for later
 * elections, and carries out an administrator's request to elect the best running replicas even if
 * records may be lost. The {@link ShortLogGuard} uses it until the broker has started, and one
 * background thread afterwards.
 */
public final class LeaderRecovery {
  /** The pause is short, because a new partition has no evidence until the next report. */
  public static final long PAUSE_MILLIS = 500;

  /** The pause after a report or its failure, which limits the cost while much is changing. */
  private static final long REPORT_PAUSE_MILLIS = 2_000;

  /** The pause between two rounds, because each round reads all offline replicas. */
  private static final long ROUND_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);

  /**
   * How long Kafka gets to elect a leader by itself. The awaited broker is the better choice,
   * because it may also have records that were written with {@code acks=1}. The property lets a
   * test shorten the time.
   */
  static final long GRACE_NANOS =
      TimeUnit.SECONDS.toNanos(Long.getLong("kafka-k3s.electionGraceSeconds", 60));

  private final NodeProperties node;
  private final boolean mayIntervene;
  private final RequestFile request;
  private final BlockedPartitions blocked;
  private final ClusterView view;
  private final MetadataLog metadataLog;
  private final ReplicaReporter reporter;
  private final Log log = new Log(System.out);
  private final Log reportLog = new Log(System.out);
  private Map<TopicPartition, Long> offlineSinceNanos = Map.of();
  private volatile long waitedNanos;
  private long nextRoundNanos = System.nanoTime();

  /** Whether an election of any broker may have left a partition's replicas in another order. */
  private boolean mayBeReordered = true;

  public LeaderRecovery(AgentContext context) throws IOException {
    this.node = context.node();
    this.mayIntervene = context.mayIntervene();
    this.request = new RequestFile(context.directory().resolve("elect-leaders"));
    this.blocked = new BlockedPartitions(context.directory());
    this.view = context.view();
    this.metadataLog =
        new MetadataLog(node.logDirectories().get(0), KafkaGauges::appliedMetadataOffset);
    this.reporter = new ReplicaReporter(node, metadataLog);
    context.reports().addUsage(blocked::report);
  }

  /** Does whatever is due, and returns the milliseconds until the next run. */
  public long run() throws IOException, InterruptedException {
    if (view.brokers().isEmpty()) {
      // The broker has not started yet.
      return PAUSE_MILLIS;
    }
    long pauseMillis = report();
    if (!view.hasOfflinePartitions()
        && !request.isPending()
        && !mayBeReordered
        && blocked.isEmpty()) {
      offlineSinceNanos = Map.of();
      log.allowRepeats();
    } else if (System.nanoTime() - nextRoundNanos >= 0) {
      try {
        runRound();
      } catch (IOException | ExecutionException | RuntimeException e) {
        log.printOnce("The recovery of offline partitions has failed, and is retried: " + e);
      }
      nextRoundNanos = System.nanoTime() + ROUND_PAUSE_NANOS;
    }
    return pauseMillis;
  }

  private long report() {
    try {
      boolean wasDue = reporter.reportIfDue();
      reportLog.allowRepeats();
      return wasDue ? REPORT_PAUSE_MILLIS : PAUSE_MILLIS;
    } catch (IOException | ReflectiveOperationException | RuntimeException e) {
      reportLog.printOnce("The report of the in-sync replicas has failed, and is retried: " + e);
      return REPORT_PAUSE_MILLIS;
    }
  }

  private void runRound() throws IOException, ExecutionException, InterruptedException {
    MetadataResponseData metadata = fetchMetadata(node.brokerAddress());
    Map<TopicPartition, List<ReplicaLog>> overdue = new HashMap<>();
    findOverduePartitions(PartitionState.offlineAmong(PartitionState.allIn(metadata)))
        .forEach(partition -> overdue.put(partition.id(), List.of()));
    elect(metadata, overdue, metadataLog);
  }

  /**
   * Elects other leaders for a broker that has not started yet, and returns whether no partition is
   * blocked.
   *
   * @param address the address of a running broker
   * @param partitions the partitions, each with the logs that its leader must supersede
   */
  boolean handOver(
      String address, Map<TopicPartition, List<ReplicaLog>> partitions, MetadataLog history)
      throws IOException, ExecutionException, InterruptedException {
    if ((mayIntervene && !partitions.isEmpty()) || request.isPending()) {
      elect(fetchMetadata(address), partitions, history);
    }
    return blocked.isEmpty();
  }

  boolean needsPerson(TopicPartition partition) {
    return blocked.needsPerson(partition);
  }

  /** Counts the time for which the broker has already waited for other brokers before its start. */
  void shortenFirstGracePeriod(long nanos) {
    waitedNanos = nanos;
    mayBeReordered = true;
  }

  private MetadataResponseData fetchMetadata(String address) throws IOException {
    try (NodeConnection broker = new NodeConnection(address, node.brokerClientProperties())) {
      return broker.fetchMetadata();
    }
  }

  private void elect(
      MetadataResponseData metadata,
      Map<TopicPartition, List<ReplicaLog>> partitions,
      MetadataLog history)
      throws IOException, ExecutionException, InterruptedException {
    List<PartitionState> offline = PartitionState.offlineAmong(PartitionState.allIn(metadata));
    mayBeReordered = true;
    try (Elections elections = new Elections(metadata, node.brokerClientProperties(), log)) {
      if (request.isPending()) {
        elections.electBestRunning(offline);
        request.delete();
      } else if (mayIntervene) {
        List<PartitionState> due = new ArrayList<>(offline);
        due.removeIf(each -> !partitions.containsKey(each.id()));
        elections.electIfSafe(due, partitions, history);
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
        .filter(each -> now - since.get(each.id()) >= GRACE_NANOS)
        .filter(each -> each.onlineReplicas().contains(node.nodeId()))
        .filter(each -> Collections.min(each.onlineReplicas()) == node.nodeId())
        .collect(Collectors.toList());
  }
}
