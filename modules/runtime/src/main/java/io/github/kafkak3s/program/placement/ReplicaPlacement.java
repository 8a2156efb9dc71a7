package io.github.kafkak3s.program.placement;

import io.github.kafkak3s.program.admin.DynamicConfigs;
import io.github.kafkak3s.program.admin.Log;
import io.github.kafkak3s.program.state.DesiredState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.common.TopicPartition;

/**
 * Gives restored partitions their replicas, with the mover's {@link Planner} and {@link Throttles}.
 * The backup program calls this class for topics that the mover leaves alone until they are
 * restored.
 */
public final class ReplicaPlacement {
  /**
   * How long to wait for an obstacle to clear. Kafka deletes a moved replica only after
   * {@code file.delete.delay.ms}, which is one minute by default.
   */
  private static final Duration OBSTACLE_TIMEOUT = Duration.ofSeconds(150);

  private static final long POLL_MILLIS = 200;
  private static final long RETRY_MILLIS = 1_000;

  private final Admin admin;
  private final DesiredState state;
  private final PlacementGoals goals;
  private final Log log;
  private final Duration obstacleTimeout;

  /**
   * Creates a placement for one cluster.
   *
   * @param leavingBrokers the ids of the brokers that must not receive replicas
   * @param throttleBytesPerSecond the rate per receiving broker; empty for the mover's default
   * @param log receives the reasons for waiting
   */
  public ReplicaPlacement(
      Admin admin,
      Set<Integer> leavingBrokers,
      OptionalLong throttleBytesPerSecond,
      Consumer<String> log) {
    this(admin, leavingBrokers, throttleBytesPerSecond, log, OBSTACLE_TIMEOUT);
  }

  public ReplicaPlacement(
      Admin admin,
      Set<Integer> leavingBrokers,
      OptionalLong throttleBytesPerSecond,
      Consumer<String> log,
      Duration obstacleTimeout) {
    List<String> lines = new ArrayList<>();
    leavingBrokers.forEach(id -> lines.add("drain " + id));
    throttleBytesPerSecond.ifPresent(rate -> lines.add("throttle " + rate));
    this.admin = admin;
    this.state = new DesiredState(lines);
    this.goals = new PlacementGoals(state);
    this.log = new Log(log);
    this.obstacleTimeout = obstacleTimeout;
  }

  /**
   * Moves staged partitions, which have one replica, to their brokers and waits until they have
   * moved. A repeated call resumes an interrupted call.
   *
   * @param replicationFactors the partitions, each with the number of replicas that it should have
   * @throws PlacementException if some partitions cannot be placed; the others have been placed
   */
  public void place(Map<TopicPartition, Integer> replicationFactors)
      throws PlacementException, ExecutionException, InterruptedException {
    DynamicConfigs configs = new DynamicConfigs(admin);
    awaitMoves(replicationFactors.keySet());
    ClusterLayout layout = ClusterLayout.read(admin);
    Throttles throttles = adoptThrottles(configs, layout, replicationFactors.keySet());
    Map<TopicPartition, Integer> staged = new HashMap<>(replicationFactors);
    for (Partition partition : layout.partitions()) {
      // A partition with a single replica looks the same before and after its placement.
      if (partition.replicas().size() > 1) {
        staged.remove(partition.id(), partition.replicas().size());
      }
    }
    List<String> obstacles = List.of();
    long deadline = System.nanoTime() + obstacleTimeout.toNanos();
    while (!staged.isEmpty()) {
      int before = staged.size();
      obstacles = placeBatch(configs, layout, throttles, staged);
      if (staged.size() < before) {
        deadline = System.nanoTime() + obstacleTimeout.toNanos();
      } else if (System.nanoTime() - deadline >= 0) {
        break;
      } else {
        obstacles.forEach(log::printOnce);
        Thread.sleep(RETRY_MILLIS);
      }
      layout = staged.isEmpty() ? layout : ClusterLayout.read(admin);
    }
    // Moves that the mover started before the restore still need the brokers' throttle rate.
    boolean hasOtherMoves =
        !admin.listPartitionReassignments().reassignments().get().isEmpty();
    throttles.removeAllThrottles(configs, hasOtherMoves ? Set.of() : layout.runningBrokerIds());
    if (!staged.isEmpty()) {
      throw new PlacementException(String.join(" ", obstacles));
    }
  }

  /** Takes over the throttles that an interrupted call has left behind. */
  private Throttles adoptThrottles(
      DynamicConfigs configs, ClusterLayout layout, Set<TopicPartition> partitions)
      throws ExecutionException, InterruptedException {
    Throttles throttles = new Throttles(goals.throttleBytesPerSecond(), state);
    throttles.adoptBrokerThrottles(
        configs, configs.fetchBrokerOverrides(layout.runningBrokerIds()));
    if (throttles.hasActiveThrottles()) {
      throttles.adoptTopicThrottles(
          configs.fetchOverrides(layout.partitions().stream()
              .filter(partition -> partitions.contains(partition.id()))
              .map(partition -> DynamicConfigs.topicResource(partition.id().topic()))
              .collect(Collectors.toSet())),
          layout.runningBrokerIds(),
          anyTopic -> false);
    }
    return throttles;
  }

  /**
   * Places the staged partitions that can be placed now, and removes them from {@code staged}.
   * Returns the reasons why the others remain.
   */
  private List<String> placeBatch(
      DynamicConfigs configs,
      ClusterLayout layout,
      Throttles throttles,
      Map<TopicPartition, Integer> staged)
      throws ExecutionException, InterruptedException {
    Map<TopicPartition, Integer> batch = new HashMap<>();
    layout.partitions().stream()
        .filter(partition -> partition.hasLeader() && staged.containsKey(partition.id()))
        .forEach(partition -> batch.put(partition.id(), staged.get(partition.id())));
    if (batch.size() < staged.size()) {
      List<TopicPartition> leaderless = new ArrayList<>(staged.keySet());
      leaderless.removeIf(batch::containsKey);
      return List.of("There is no leader for " + Obstacle.namesOf(leaderless) + ".");
    }
    DiskUsage disks =
        DiskUsage.read(admin, layout.runningBrokerIds(), DiskUsage::bytesAboveReserve);
    ReassignmentPlan plan = Planner.planPlacement(layout, disks, goals, batch);
    List<String> obstacles = new ArrayList<>();
    plan.obstacles().forEach((obstacle, partitions) -> {
      obstacles.add(
          obstacle == Obstacle.TOO_FEW_BROKERS
              ? "Too few brokers are available for the replicas of " + Obstacle.namesOf(partitions)
                  + ". Add a broker, or lower replicationFactor."
              : obstacle.message(partitions));
      partitions.forEach(batch::remove);
    });
    if (!plan.moves().isEmpty()) {
      // Do not log each move, because a restore has thousands.
      Reassignments reassignments = new Reassignments(new Log(line -> {}));
      throttles.throttleNewReplicas(configs, plan);
      Map<TopicPartition, String> rejected = reassignments.start(admin, plan, disks);
      RejectedMoves.describe(rejected).ifPresent(obstacles::add);
      batch.keySet().removeAll(rejected.keySet());
      awaitMoves(batch.keySet());
      reassignments.electLeaders(admin);
    }
    staged.keySet().removeAll(batch.keySet());
    return obstacles;
  }

  private void awaitMoves(Set<TopicPartition> partitions)
      throws ExecutionException, InterruptedException {
    SlowMoves slowMoves = new SlowMoves(log);
    while (true) {
      Map<TopicPartition, PartitionReassignment> running =
          admin.listPartitionReassignments().reassignments().get();
      List<TopicPartition> copying =
          partitions.stream().filter(running::containsKey).collect(Collectors.toList());
      if (copying.isEmpty()) {
        return;
      }
      slowMoves.update(copying, System.nanoTime());
      Thread.sleep(POLL_MILLIS);
    }
  }
}
