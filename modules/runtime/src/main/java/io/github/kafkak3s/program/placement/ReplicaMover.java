package io.github.kafkak3s.program.placement;

import io.github.kafkak3s.program.admin.DynamicConfigs;
import io.github.kafkak3s.program.admin.Log;
import io.github.kafkak3s.program.memory.Memory;
import io.github.kafkak3s.program.placement.Obstacle.Effect;
import io.github.kafkak3s.program.state.DesiredState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.BrokerIdNotRegisteredException;

/**
 * Moves replicas in batches until they match the {@link PlacementGoals}. Each round reads the
 * cluster state and plans from scratch, so the process can be killed at any point and resumed by
 * another process.
 */
public final class ReplicaMover {
  /** The result of a round. */
  public enum Progress {
    /** Replicas are moving, or the mover is waiting for a temporary obstacle to clear. */
    BUSY,
    /** All moves that are possible have completed. */
    SETTLED,
    /** The remaining moves require user action; see {@link #failures}. */
    BLOCKED
  }

  /**
   * The size limit for a batch of reassignments. Small batches limit both the extra disk space in
   * use and the copying that is wasted if the commit is reverted.
   */
  public static final ReassignmentPlan.BatchLimit BATCH_LIMIT =
      (partitions, bytes) -> partitions >= 32 || (partitions >= 4 && bytes >= 256L << 20);

  /** How long to wait for a stopped broker, which may be restarting, before planning without it. */
  private static final Duration BROKER_TIMEOUT = Duration.ofMinutes(5);

  private final PlacementGoals goals;
  private final Log log;
  private final Throttles throttles;
  private final UnderfilledBrokers underfilled;
  private final MinIsrCaps minIsrCaps;
  private final Reassignments reassignments;
  private final RejectedMoves rejected = new RejectedMoves();
  private final SlowMoves slowMoves;
  private final Set<Integer> unregistered = new HashSet<>();
  private final Map<Integer, Long> stoppedSinceNanos = new HashMap<>();
  private boolean hasAdoptedTopicConfigs;
  private Map<TopicPartition, List<Integer>> previousAssignment = Map.of();
  private List<String> failures = List.of();

  public ReplicaMover(DesiredState state, PlacementGoals goals, Log log) {
    this.goals = goals;
    this.log = log;
    this.throttles = new Throttles(goals.throttleBytesPerSecond(), state);
    this.underfilled = new UnderfilledBrokers(goals);
    this.minIsrCaps = new MinIsrCaps(state, log);
    this.reassignments = new Reassignments(log);
    this.slowMoves = new SlowMoves(log);
  }

  /** Returns the reasons for the last {@link Progress#BLOCKED}, as messages for the user. */
  public List<String> blockingReasons() {
    return failures;
  }

  /**
   * Makes the next round unregister the removed brokers again, in case one of them restarted and
   * stopped between two rounds.
   */
  public void forgetUnregisteredBrokers() {
    unregistered.clear();
  }

  /** Returns whether the mover has temporarily lowered a topic's {@code min.insync.replicas}. */
  public boolean hasCapped(String topic) {
    return minIsrCaps.hasCapped(topic);
  }

  public Optional<String> slowMoveWarning() {
    return slowMoves.warning();
  }

  public boolean isCopying(String topic) {
    return throttles.isInBatch(topic);
  }

  /** Reads the cluster and starts at most one batch. */
  public Progress runRound(Admin admin) throws ExecutionException, InterruptedException {
    return runRound(admin, ClusterLayout.read(admin), Set.of());
  }

  /** Starts at most one batch, which moves no replica of the excluded topics. */
  public Progress runRound(Admin admin, ClusterLayout layout, Set<String> excludedTopics)
      throws ExecutionException, InterruptedException {
    DynamicConfigs configs = new DynamicConfigs(admin);
    Map<ConfigResource, Map<String, String>> brokerConfigs =
        configs.fetchBrokerOverrides(layout.runningBrokerIds());
    throttles.adoptBrokerThrottles(configs, brokerConfigs);
    adoptTopicConfigs(admin, layout);
    throttles.releaseInSyncReplicas(configs, layout);
    unregistered.removeAll(layout.runningBrokerIds());
    underfilled.readAndSetMarkers(configs, layout, brokerConfigs);
    Set<Integer> stopped = stoppedBrokers(layout);
    stoppedSinceNanos.keySet().retainAll(stopped);
    stopped.forEach(id -> stoppedSinceNanos.putIfAbsent(id, System.nanoTime()));
    if (superviseRunningMoves(admin, layout, stopped)) {
      previousAssignment = Map.of();
      return Progress.BUSY;
    }
    DiskUsage disks = DiskUsage.read(admin, layout.runningBrokerIds(), DiskUsage::usableBytes);
    ReassignmentPlan plan = Planner.planNextBatch(
        layout.forPlanning(excludedPartitions(layout, excludedTopics)),
        disks,
        goals,
        underfilled.ids(),
        BATCH_LIMIT);
    boolean hasWork = !plan.moves().isEmpty()
        || !plan.obstacles().isEmpty()
        || !underfilled.ids().isEmpty()
        || throttles.hasActiveThrottles()
        || minIsrCaps.hasActiveCaps();
    if (hasWork && (!isAssignmentStable(layout) || shouldWaitForBrokers(stopped))) {
      return Progress.BUSY;
    }
    if (hasWork) {
      disks.cordonedBrokers().stream()
          .filter(id -> !goals.isLeaving(id))
          .forEach(id -> log.printOnce("broker " + id + " is cordoned, and gets no new replicas"));
    }
    reassignments.electLeaders(admin);
    if (!plan.moves().isEmpty()) {
      previousAssignment = Map.of();
      log.allowRepeats();
      throttles.throttleNewReplicas(configs, plan);
      minIsrCaps.capTopicsInPlan(admin, plan);
      rejected.record(plan, reassignments.start(admin, plan, disks));
      return Progress.BUSY;
    }
    // The copy of a partition without a leader resumes later, and then needs its overrides.
    if (layout.reassignments().isEmpty()) {
      minIsrCaps.removeCaps(admin);
      throttles.removeAllThrottles(configs, layout.runningBrokerIds());
    }
    if (!plan.hasObstacleWithEffect(Effect.WAIT)) {
      underfilled.removeMarkers(configs, brokerConfigs);
    }
    return reportResultAndUnregisterBrokers(admin, layout, plan, stopped);
  }

  private Set<TopicPartition> excludedPartitions(ClusterLayout layout, Set<String> topics) {
    Set<TopicPartition> excluded = new HashSet<>(rejected.abandonedPartitions());
    layout.partitions().stream()
        .map(Partition::id)
        .filter(id -> topics.contains(id.topic()))
        .forEach(excluded::add);
    return excluded;
  }

  /** Takes over the topic overrides of an interrupted mover. Only the first round reads them. */
  private void adoptTopicConfigs(Admin admin, ClusterLayout layout)
      throws ExecutionException, InterruptedException {
    if (!hasAdoptedTopicConfigs) {
      Map<ConfigResource, Map<String, String>> overrides = new DynamicConfigs(admin)
          .fetchOverrides(layout.partitions().stream()
              .map(partition -> DynamicConfigs.topicResource(partition.id().topic()))
              .collect(Collectors.toSet()));
      minIsrCaps.adoptExistingCaps(Memory.read(admin), overrides);
      throttles.adoptTopicThrottles(overrides, layout.runningBrokerIds(), minIsrCaps::hasCapped);
      hasAdoptedTopicConfigs = true;
    }
  }

  /**
   * Cancels obsolete reassignments and returns whether any reassignment is still in progress.
   * Reassignments that cannot progress do not count, because they would block all other moves:
   * those of partitions without a leader, and those that only await a remaining replica.
   */
  private boolean superviseRunningMoves(Admin admin, ClusterLayout layout, Set<Integer> stopped)
      throws ExecutionException, InterruptedException {
    // Cancel reassignments to a broker that stays down, because they would block all other moves.
    // If the mover has set no throttles, another tool started them, so leave them alone.
    Set<Integer> unavailable = new HashSet<>(stopped);
    unavailable.removeIf(id -> !throttles.hasActiveThrottles() || mayBeRestarting(id));
    reassignments.cancelObsolete(
        admin, layout, id -> goals.isLeaving(id) || unavailable.contains(id), underfilled.ids());
    List<TopicPartition> copying = layout.partitions().stream()
        .filter(each -> each.hasLeader()
            && layout.reassignments().containsKey(each.id())
            && !layout.awaitsRemainingReplica(each))
        .map(Partition::id)
        .collect(Collectors.toList());
    slowMoves.update(copying, System.nanoTime());
    return !copying.isEmpty();
  }

  /**
   * Returns whether the replica assignment is unchanged since the previous round. The check is
   * needed because a broker briefly lists both the old and the new replicas after the controller
   * has completed a reassignment.
   */
  private boolean isAssignmentStable(ClusterLayout layout) {
    Map<TopicPartition, List<Integer>> before = previousAssignment;
    previousAssignment = layout.assignment();
    return previousAssignment.equals(before);
  }

  /** Returns the brokers that are not running, excluding brokers that are draining or removed. */
  private Set<Integer> stoppedBrokers(ClusterLayout layout) {
    Set<Integer> stopped = new TreeSet<>(layout.replicaCounts().keySet());
    stopped.addAll(goals.addedBrokers());
    layout.reassignments().values().forEach(running -> stopped.addAll(running.addingReplicas()));
    stopped.removeIf(id -> layout.runningBrokerIds().contains(id) || goals.isLeaving(id));
    return stopped;
  }

  private boolean shouldWaitForBrokers(Set<Integer> stopped) {
    stopped.forEach(id -> log.printOnce("waiting for broker " + id + " to start"));
    return stopped.stream().anyMatch(this::mayBeRestarting);
  }

  private boolean mayBeRestarting(int stoppedBroker) {
    return System.nanoTime() - stoppedSinceNanos.get(stoppedBroker) < BROKER_TIMEOUT.toNanos();
  }

  /**
   * Reports the result once no more replicas can move, and unregisters removed brokers that hold no
   * replicas.
   */
  private Progress reportResultAndUnregisterBrokers(
      Admin admin, ClusterLayout layout, ReassignmentPlan plan, Set<Integer> stopped)
      throws ExecutionException, InterruptedException {
    Set<Integer> withReplicas = layout.replicaCounts().keySet();
    boolean isWaiting = plan.hasObstacleWithEffect(Effect.WAIT) || minIsrCaps.hasActiveCaps();
    for (int id : goals.addedBrokers()) {
      if (stopped.contains(id) && !withReplicas.contains(id)) {
        log.printOnce("waiting for broker " + id + " to start");
        isWaiting = true;
      }
    }
    for (int id : goals.drainingBrokers()) {
      if (!withReplicas.contains(id)) {
        log.printOnce("broker " + id + " is empty");
      }
    }
    for (int id : goals.removedBrokers()) {
      if (layout.runningBrokerIds().contains(id)) {
        log.printOnce("waiting for removed broker " + id + " to stop");
        isWaiting = true;
      } else if (!withReplicas.contains(id) && !unregistered.contains(id)) {
        unregister(admin, id);
        unregistered.add(id);
      }
    }
    obstacleMessages(plan, Effect.NONE).forEach(log::printOnce);
    obstacleMessages(plan, Effect.WAIT).forEach(log::printOnce);
    failures = new ArrayList<>(obstacleMessages(plan, Effect.FAIL));
    rejected.message().ifPresent(failures::add);
    if (!failures.isEmpty()) {
      return Progress.BLOCKED;
    }
    return isWaiting ? Progress.BUSY : Progress.SETTLED;
  }

  private static List<String> obstacleMessages(ReassignmentPlan plan, Effect effect) {
    return plan.obstacles().entrySet().stream()
        .filter(obstacle -> obstacle.getKey().effect() == effect)
        .map(obstacle -> obstacle.getKey().message(obstacle.getValue()))
        .collect(Collectors.toList());
  }

  /**
   * Unregisters a broker, ignoring the error if it is not registered. The registration is not
   * checked first, because Kafka 3.9 cannot list stopped brokers.
   */
  private void unregister(Admin admin, int id) throws ExecutionException, InterruptedException {
    try {
      admin.unregisterBroker(id).all().get();
      log.printOnce("unregister broker " + id);
    } catch (ExecutionException e) {
      if (!(e.getCause() instanceof BrokerIdNotRegisteredException)) {
        throw e;
      }
    }
  }
}
