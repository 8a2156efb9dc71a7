package io.github.kafkak3s.program.placement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.program.state.DesiredState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.apache.kafka.common.TopicPartition;

/**
 * Property-based tests of the planner's invariants on random clusters. Every test also checks that
 * the planner terminates.
 */
class PlannerPropertiesTest {
  private static final String SEED = "20260101";

  /**
   * A random cluster with racks, lagging replicas, stopped brokers, small disks and random
   * placement goals.
   */
  private static final class Scenario {
    private final String[] racks;
    private final SimulatedCluster cluster;
    private final List<String> state = new ArrayList<>();
    private final Set<Integer> underfilled = new TreeSet<>();
    private final PlacementGoals goals;

    Scenario(long seed) {
      Random random = new Random(seed);
      racks = new String[2 + random.nextInt(7)];
      int rackCount = random.nextInt(5);
      for (int id = 0; id < racks.length; id++) {
        racks[id] = rackCount == 0 ? "own-" + id : "rack-" + random.nextInt(rackCount);
      }
      cluster = SimulatedCluster.withRacks(racks);
      boolean hasFaults = random.nextBoolean();
      for (int topic = random.nextInt(6); topic >= 0; topic--) {
        addTopic("topic-" + topic, hasFaults, random);
      }
      for (int id = 0; id < racks.length; id++) {
        switch (random.nextInt(8)) {
          case 0 -> state.add("drain " + id);
          case 1 -> state.add("removed " + id);
          case 2, 3 -> underfilled.add(id);
          default -> {}
        }
        if (hasFaults && random.nextInt(8) == 0) {
          cluster.stop(id);
        } else if (hasFaults && random.nextInt(4) == 0) {
          cluster.setUsableBytes(id, random.nextInt(5_000));
        }
      }
      goals = new PlacementGoals(new DesiredState(state));
    }

    private void addTopic(String name, boolean hasFaults, Random random) {
      int maxFactor = Math.min(4, racks.length);
      int factor = 1 + random.nextInt(maxFactor);
      List<Integer> brokers = IntStream.range(0, factor + random.nextInt(racks.length - factor + 1))
          .boxed()
          .collect(Collectors.toList());
      for (int number = random.nextInt(25); number >= 0; number--) {
        Collections.shuffle(brokers, random);
        List<Integer> replicas = brokers.subList(0, factor);
        List<Integer> inSync = new ArrayList<>(replicas);
        if (hasFaults && factor > 1 && random.nextInt(10) == 0) {
          inSync.remove(random.nextInt(factor));
        }
        cluster.addPartition(
            new Partition(new TopicPartition(name, number), replicas, inSync, true),
            random.nextInt(1_000));
      }
      if (random.nextBoolean()) {
        state.add("topic " + name + " replicas=" + (1 + random.nextInt(maxFactor)));
        state.add("shrink " + name);
      }
    }

    ReassignmentPlan applyPlansUntilDone(SimulatedCluster.BatchCheck check) {
      return cluster.applyPlansUntilDone(underfilled, state, check);
    }

    long rackCount(Collection<Integer> brokers) {
      return brokers.stream().map(id -> racks[id]).distinct().count();
    }
  }

  @Property(seed = SEED)
  void neverLowersTheInSyncCountBelowTheReplicationFactor(@ForAll long seed) {
    Scenario scenario = new Scenario(seed);
    scenario.applyPlansUntilDone(plan -> plan.moves().forEach((partition, target) -> {
      int factor = scenario.goals.replicationFactor(partition);
      int before = SimulatedCluster.inSyncReplicas(partition).size();
      int after = SimulatedCluster.inSyncReplicas(
              SimulatedCluster.afterReassignment(partition, target))
          .size();
      assertTrue(partition.hasLeader());
      assertTrue(after >= Math.min(before, factor), partition.replicas() + " to " + target);
      assertEquals(target.size(), Set.copyOf(target).size());
      assertTrue(target.size() >= Math.min(factor, partition.replicas().size()));
      assertTrue(target.size() <= factor);
    }));
  }

  /**
   * A partition may lose its replica in a rack only if that rack has no running broker that stays
   * in the cluster, or if the replication factor is lowered.
   */
  @Property(seed = SEED)
  void neverLowersRackDiversity(@ForAll long seed) {
    Scenario scenario = new Scenario(seed);
    Set<Integer> running = scenario.cluster.layout().runningBrokerIds();
    Set<String> usableRacks = running.stream()
        .filter(id -> !scenario.goals.isLeaving(id))
        .map(id -> scenario.racks[id])
        .collect(Collectors.toSet());
    scenario.applyPlansUntilDone(plan -> plan.moves().forEach((partition, target) -> {
      List<Integer> keepable = new ArrayList<>(partition.replicas());
      keepable.removeIf(id -> !running.contains(id) || !usableRacks.contains(scenario.racks[id]));
      // A replica on a leaving or stopped broker that cannot be moved yet still counts toward the
      // replication factor, regardless of its rack.
      long stuck = target.stream()
          .filter(id -> scenario.goals.isLeaving(id) || !running.contains(id))
          .count();
      assertTrue(
          scenario.rackCount(target)
              >= Math.min(scenario.rackCount(keepable), target.size() - stuck),
          partition.replicas() + " to " + target + " in " + List.of(scenario.racks));
    }));
  }

  /** Also new brokers get their share, which must not undo the spread. */
  @Property(seed = SEED, tries = 200)
  void spreadsEveryPartitionEvenlyOverDeclaredRacks(@ForAll long seed) {
    Random random = new Random(seed);
    int brokers = 3 + random.nextInt(6);
    SimulatedCluster cluster = SimulatedCluster.withBrokers(brokers);
    int factor = 2 + random.nextInt(Math.min(4, brokers - 2));
    cluster.addTopic("orders", 12, factor, brokers - 1, 100);
    List<Integer> racks = random.ints(brokers, 0, 3).boxed().toList();
    String[] state = IntStream.range(0, brokers)
        .mapToObj(id -> "rack " + id + " zone-" + racks.get(id))
        .toArray(String[]::new);

    cluster.applyPlansUntilDone(Set.of(brokers - 1), state);

    for (Partition partition : cluster.layout().partitions()) {
      List<Integer> used = partition.replicas().stream().map(racks::get).toList();
      int most = used.stream()
          .mapToInt(rack -> Collections.frequency(used, rack))
          .max()
          .orElseThrow();
      assertEquals(factor, used.size());
      for (int rack : racks) {
        int count = Collections.frequency(used, rack);
        assertTrue(
            count >= most - 1 || count == Collections.frequency(racks, rack),
            () -> used + " of " + racks);
      }
    }
  }

  @Property(seed = SEED)
  void copiesOnlyToRunningRemainingBrokersWithDiskSpace(@ForAll long seed) {
    Scenario scenario = new Scenario(seed);
    scenario.applyPlansUntilDone(plan -> {
      DiskUsage disks = scenario.cluster.disks();
      Map<Integer, Long> incoming = new HashMap<>();
      for (Partition partition : plan.moves().keySet()) {
        plan.receivingBrokersOf(partition)
            .forEach(id -> incoming.merge(id, disks.partitionBytes(partition), Long::sum));
      }
      incoming.forEach((id, bytes) -> {
        assertTrue(scenario.cluster.layout().runningBrokerIds().contains(id));
        assertFalse(scenario.goals.isLeaving(id));
        assertTrue(bytes <= disks.usableBytes(id));
      });
    });
  }

  @Property(seed = SEED)
  void everyPartitionReachesItsGoalOrIsReported(@ForAll long seed) {
    Scenario scenario = new Scenario(seed);
    ReassignmentPlan last = scenario.applyPlansUntilDone(plan -> {});
    for (Partition partition : scenario.cluster.layout().partitions()) {
      boolean isInPlace = partition.replicas().size() == scenario.goals.replicationFactor(partition)
          && partition.replicas().stream().noneMatch(scenario.goals::isLeaving);
      assertTrue(isInPlace
          || last.obstacles().values().stream().anyMatch(ids -> ids.contains(partition.id())));
    }
  }

  @Property(seed = SEED, tries = 300)
  void scalingUpBalancesBrokersAndCopiesAlmostNoReplicaTwice(@ForAll long seed) {
    Random random = new Random(seed);
    int before = 3 + random.nextInt(4);
    int after = before + 1 + random.nextInt(3);
    SimulatedCluster cluster = SimulatedCluster.withBrokers(after);
    for (int topic = 5 + random.nextInt(20); topic > 0; topic--) {
      cluster.addTopic("topic-" + topic, 1 + random.nextInt(30), 3, before, 1);
    }
    Set<Integer> added = IntStream.range(before, after).boxed().collect(Collectors.toSet());
    cluster.applyPlansUntilDone(added);
    Map<Integer, Integer> counts = cluster.layout().replicaCounts();
    double share = cluster.layout().partitions().size() * 3.0 / after;
    for (int id : added) {
      assertEquals(share, counts.get(id), Math.max(2, share / 10), counts::toString);
    }
    int minimum = added.stream().mapToInt(counts::get).sum();
    assertTrue(cluster.copiedBytes() <= 1.1 * minimum, cluster.copiedBytes() + " of " + minimum);
  }
}
