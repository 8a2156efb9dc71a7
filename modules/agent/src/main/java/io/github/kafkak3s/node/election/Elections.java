package io.github.kafkak3s.node.election;

import io.github.kafkak3s.node.common.PartitionState;
import io.github.kafkak3s.node.evidence.ClusterHistory;
import io.github.kafkak3s.node.evidence.MetadataLog;
import io.github.kafkak3s.program.admin.Connection;
import io.github.kafkak3s.program.admin.Log;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.MetadataResponseData;

/**
 * One round of leader elections, with connections to the brokers that were running at its start.
 * Several brokers may hold elections at once, because they all rank the replicas in the same way.
 * An error that concerns one partition becomes its {@link Obstacle}, and does not end the round.
 */
public final class Elections implements AutoCloseable {
  /** Limits the time between reading a log and electing its replica. */
  private static final int PARTITIONS_PER_BATCH = 100;

  /** Selects the partitions of a batch that get their best replica as the leader. */
  private interface Selection {
    List<Candidates> select(List<Candidates> batch) throws ExecutionException, InterruptedException;
  }

  private final RunningBrokers brokers;
  private final Admin admin;
  private final OriginalOrders originalOrders;
  private final Outcomes outcomes;
  private final Log log;

  /**
   * Connects to the brokers of a Metadata response.
   *
   * @param client the client config for the inter-broker listener
   */
  public Elections(MetadataResponseData metadata, Properties client, Log log) {
    Properties config = new Properties();
    config.putAll(client);
    config.put(
        AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG,
        metadata.brokers().stream()
            .map(broker -> broker.host() + ":" + broker.port())
            .collect(Collectors.joining(",")));
    this.admin = Connection.createClient(config);
    this.brokers = new RunningBrokers(metadata, client);
    this.originalOrders = new OriginalOrders(admin, brokers, log);
    this.outcomes = new Outcomes(log);
    this.log = log;
  }

  /**
   * Elects the best replica of each offline partition, if the {@link ElectionRule} allows that.
   *
   * @param published the logs that agents have published, including those of fenced brokers
   */
  public void electIfSafe(
      List<PartitionState> offline,
      Map<TopicPartition, List<ReplicaLog>> published,
      MetadataLog metadataLog)
      throws IOException, ExecutionException, InterruptedException {
    elect(offline, batch -> selectSafe(batch, published, metadataLog));
  }

  /**
   * Elects the best running replica of each offline partition, even if an absent broker may have
   * more records. A partition stays offline if a broker that has not started yet is known to have a
   * better replica.
   *
   * @param held the brokers that are held back or are loading their logs
   * @return the partitions that wait for such a broker
   */
  public Set<TopicPartition> electBestRunning(
      List<PartitionState> offline, Collection<PeerLogs> held)
      throws IOException, ExecutionException, InterruptedException {
    Set<TopicPartition> deferred = new HashSet<>();
    for (PartitionState partition : offline) {
      if (partition.onlineReplicas().isEmpty() && !heldLogsOf(partition, held).isEmpty()) {
        deferred.add(partition.id());
      }
    }
    elect(offline, batch -> {
      List<Candidates> selected = new ArrayList<>();
      for (Candidates candidates : batch) {
        TopicPartition id = candidates.partition().id();
        Optional<ReplicaLog> better = heldLogsOf(candidates.partition(), held).stream()
            .filter(log -> log.isAheadOf(candidates.best()))
            .findFirst();
        if (better.isPresent()) {
          deferred.add(id);
          outcomes.blocked(id, Obstacle.HELD_REPLICA, better.get() + ", " + candidates);
        } else {
          selected.add(candidates);
        }
      }
      return selected;
    });
    return deferred;
  }

  private static List<ReplicaLog> heldLogsOf(PartitionState partition, Collection<PeerLogs> held) {
    return held.stream()
        .flatMap(peer -> peer.knownPartOf(partition.uniqueId()).stream())
        .filter(log -> partition.offlineReplicas().contains(log.broker()))
        .collect(Collectors.toList());
  }

  /** Returns why the elections of this round have left partitions offline. */
  public Map<TopicPartition, Obstacle> obstacles() {
    return outcomes.obstacles();
  }

  /**
   * Gives back their preferred leaders to the partitions that any broker has reordered and that are
   * online again. Returns whether no other partition is reordered.
   */
  public boolean restorePreferredLeaders()
      throws IOException, ExecutionException, InterruptedException {
    return originalOrders.restore().isEmpty();
  }

  private void elect(List<PartitionState> offline, Selection selection)
      throws IOException, ExecutionException, InterruptedException {
    for (int start = 0; start < offline.size(); start += PARTITIONS_PER_BATCH) {
      int end = Math.min(offline.size(), start + PARTITIONS_PER_BATCH);
      List<Candidates> batch = new ArrayList<>();
      for (PartitionState partition : offline.subList(start, end)) {
        readCandidates(partition).ifPresent(batch::add);
      }
      new RankedElection(admin, brokers, originalOrders, outcomes).run(selection.select(batch));
    }
  }

  private Optional<Candidates> readCandidates(PartitionState partition) {
    List<ReplicaLog> logs = new ArrayList<>();
    try {
      for (ReplicaReader replica : brokers.replicasOf(partition)) {
        replica.readLog(partition.id()).ifPresent(logs::add);
      }
    } catch (IOException e) {
      reportUnreadable(partition, e);
      return Optional.empty();
    }
    return logs.isEmpty() ? Optional.empty() : Optional.of(new Candidates(partition, logs));
  }

  private List<Candidates> selectSafe(
      List<Candidates> batch,
      Map<TopicPartition, List<ReplicaLog>> published,
      MetadataLog metadataLog)
      throws ExecutionException, InterruptedException {
    Map<Candidates, Set<Map<String, String>>> overrides = readOverrides(batch);
    ClusterHistory history = readHistory(metadataLog);
    List<Candidates> safe = new ArrayList<>();
    for (Candidates candidates : overrides.keySet()) {
      PartitionState partition = candidates.partition();
      history.learnReplicas(partition.uniqueId(), partition.replicas());
      try {
        new ElectionRule(candidates, history)
            .findObstacle(
                published.getOrDefault(partition.id(), List.of()), overrides.get(candidates))
            .ifPresentOrElse(
                obstacle -> outcomes.blocked(partition.id(), obstacle, candidates.toString()),
                () -> safe.add(candidates));
      } catch (IOException e) {
        reportUnreadable(partition, e);
      }
    }
    return safe;
  }

  private Map<Candidates, Set<Map<String, String>>> readOverrides(List<Candidates> batch) {
    Map<Candidates, Set<Map<String, String>>> overrides = new LinkedHashMap<>();
    for (Candidates candidates : batch) {
      PartitionState partition = candidates.partition();
      try {
        Set<Map<String, String>> views = new HashSet<>();
        for (ReplicaReader replica : brokers.replicasOf(partition)) {
          views.add(replica.overridesOf(partition.id().topic()));
        }
        overrides.put(candidates, views);
      } catch (IOException e) {
        reportUnreadable(partition, e);
      }
    }
    return overrides;
  }

  /** Returns the history up to now. If it cannot be read, the result proves nothing. */
  private ClusterHistory readHistory(MetadataLog metadataLog)
      throws ExecutionException, InterruptedException {
    long committed = admin.describeMetadataQuorum().quorumInfo().get().highWatermark();
    try {
      return metadataLog.readUpTo(committed - 1);
    } catch (IOException | RuntimeException e) {
      log.printOnce("The elections have no evidence, because the metadata log is unreadable: " + e);
      return new ClusterHistory(committed);
    }
  }

  private void reportUnreadable(PartitionState partition, IOException error) {
    outcomes.blocked(partition.id(), Obstacle.UNREADABLE, String.valueOf(error.getMessage()));
  }

  @Override
  public void close() {
    brokers.close();
    admin.close(Duration.ZERO);
  }
}
