package io.github.kafkak3s.node.election;

import static org.apache.kafka.common.config.TopicConfig.FLUSH_MESSAGES_INTERVAL_CONFIG;
import static org.apache.kafka.common.config.TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG;

import io.github.kafkak3s.node.common.PartitionState;
import io.github.kafkak3s.node.evidence.BrokerHistory;
import io.github.kafkak3s.node.evidence.ClusterHistory;
import io.github.kafkak3s.node.evidence.Durability;
import io.github.kafkak3s.program.admin.TopicConfigQuery;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Decides whether the best running replica may be elected without a person. It may if that removes
 * no acknowledged record from the last disk that has it.
 *
 * <p><b>The rule.</b> The best log must supersede the other known logs. In addition, either all
 * logs are known, or fewer than {@code min.insync.replicas} replicas lack a proof. A replica has a
 * proof if it is running, syncs every append, and was reported in sync after the last change of the
 * two settings and of the partition's set of replicas.
 *
 * <p><b>The argument.</b> A replica with a proof has every record that was acknowledged before its
 * report. A record that was acknowledged after all those reports was written under the present
 * settings, to at least {@code min.insync.replicas} of the present replicas. One of them has a
 * proof, and so has synced the record. The metadata log shows every change in between, also to a
 * broker that was down. This assumes that a replica that has lost synced records is reported as
 * new, and that a leader has applied a change by the time another broker reports after that change.
 *
 * <p><b>The cases that it drops.</b> A replica has no proof if it has not been in sync since such a
 * change, even a harmless change, or since the start of the metadata log on this node's disk.
 */
final class ElectionRule {
  private final Candidates candidates;
  private final PartitionState partition;
  private final ClusterHistory history;

  /**
   * Creates the rule for one partition.
   *
   * @param history reaches beyond the time at which all other arguments of this class were read
   */
  ElectionRule(Candidates candidates, ClusterHistory history) {
    this.candidates = candidates;
    this.partition = candidates.partition();
    this.history = history;
  }

  /**
   * Returns the reason to wait for a person, if there is one.
   *
   * @param published the logs that agents have published, including those of fenced brokers
   * @param overrides the topic's config overrides, as each running replica sees them
   */
  Optional<Obstacle> findObstacle(List<ReplicaLog> published, Set<Map<String, String>> overrides)
      throws IOException {
    List<ReplicaLog> others = new ArrayList<>(candidates.others());
    Set<Integer> compared = new HashSet<>(candidates.brokers());
    for (ReplicaLog log : published) {
      if (compared.add(log.broker())) {
        others.add(log);
      }
    }
    boolean areAllDisksCompared = compared.containsAll(partition.replicas());
    if (!areAllDisksCompared && !overrides.stream().allMatch(this::haveEnoughReplicasProof)) {
      return Optional.of(Obstacle.UNPROVEN);
    }
    ReplicaLog best = candidates.best();
    boolean areOffsetsCurrent = history.broker(best.broker()).lastInSync(partition.id())
        >= Math.max(history.lastRecovery(partition.uniqueId()), unchangedSince());
    for (ReplicaLog other : others) {
      if (!best.supersedes(other, areOffsetsCurrent)) {
        return Optional.of(Obstacle.CONFLICT);
      }
    }
    return Optional.empty();
  }

  private boolean haveEnoughReplicasProof(Map<String, String> overrides) {
    long since = unchangedSince();
    int minIsr = partition.replicas().size();
    if (overrides.containsKey(MIN_IN_SYNC_REPLICAS_CONFIG)) {
      minIsr = Math.min(
          minIsr, Integer.parseInt(overrides.get(MIN_IN_SYNC_REPLICAS_CONFIG).trim()));
    } else {
      // Any replica may have been the leader, and a leader uses its own default.
      for (int id : partition.replicas()) {
        BrokerHistory broker = history.broker(id);
        minIsr = Math.min(minIsr, broker.defaults().map(Durability::minIsr).orElse(1));
        since = Math.max(since, broker.defaultsSince());
      }
    }
    int withoutProof = partition.replicas().size();
    for (int id : candidates.brokers()) {
      BrokerHistory broker = history.broker(id);
      if (broker.lastInSync(partition.id()) >= since && syncsEveryAppend(broker, overrides)) {
        withoutProof--;
      }
    }
    return withoutProof < minIsr;
  }

  private long unchangedSince() {
    return history.unchangedSince(partition.uniqueId());
  }

  private static boolean syncsEveryAppend(BrokerHistory broker, Map<String, String> overrides) {
    return overrides.containsKey(FLUSH_MESSAGES_INTERVAL_CONFIG)
        ? TopicConfigQuery.syncsEveryAppend(overrides)
        : broker.defaults().filter(Durability::syncsEveryAppend).isPresent();
  }
}
