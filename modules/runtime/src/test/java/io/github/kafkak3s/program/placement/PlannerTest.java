package io.github.kafkak3s.program.placement;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.program.state.DesiredState;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class PlannerTest {
  private static final Set<Integer> NO_BROKERS = Set.of();
  private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

  @Test
  void addedBrokerGetsItsShareOfReplicasAndLeaders() {
    SimulatedCluster cluster = SimulatedCluster.withBrokers(4);
    cluster.addTopic("orders", 12, 3, 3, 100);
    cluster.applyPlansUntilDone(Set.of(3));
    assertEquals(Map.of(0, 9, 1, 9, 2, 9, 3, 9), cluster.layout().replicaCounts());
    assertEquals(Map.of(0, 3, 1, 3, 2, 3, 3, 3), cluster.preferredLeaderCounts());
    assertEquals(900, cluster.copiedBytes());
  }

  @Test
  void balancesSinglePartitionTopicsByTotalReplicaCount() {
    SimulatedCluster cluster = SimulatedCluster.withBrokers(4);
    for (int topic = 0; topic < 12; topic++) {
      cluster.addPartition("topic-" + topic, topic % 3);
    }
    cluster.applyPlansUntilDone(Set.of(3));
    assertEquals(Map.of(0, 3, 1, 3, 2, 3, 3, 3), cluster.layout().replicaCounts());
  }

  @Test
  void brokersAddedToOneRackShareOnlyThatRacksReplicas() {
    SimulatedCluster cluster = SimulatedCluster.withRacks("a", "b", "c", "c", "c");
    cluster.addTopic("orders", 30, 3, 3, 100);
    cluster.applyPlansUntilDone(Set.of(3, 4));
    assertEquals(Map.of(0, 30, 1, 30, 2, 10, 3, 10, 4, 10), cluster.layout().replicaCounts());
  }

  @Test
  void keepsUnevenPlacementWhenNothingIsRequested() {
    SimulatedCluster cluster = SimulatedCluster.withBrokers(4);
    cluster.addTopic("orders", 12, 2, 2, 100);
    Map<TopicPartition, List<Integer>> before = cluster.layout().assignment();
    cluster.applyPlansUntilDone(NO_BROKERS, "topic orders replicas=2");
    assertEquals(before, cluster.layout().assignment());
  }

  @Test
  void drainWithoutSpareBrokerMovesSingleReplicasAndLeadership() {
    SimulatedCluster cluster = SimulatedCluster.withBrokers(3);
    cluster.addPartition("orders", 2, 0, 1);
    cluster.addPartition("cache", 2);
    ReassignmentPlan last = cluster.applyPlansUntilDone(NO_BROKERS, "drain 2");
    assertEquals(List.of(0, 1, 2), cluster.replicas("orders"));
    assertEquals(1, cluster.replicas("cache").size());
    assertEquals(Map.of(Obstacle.NO_OTHER_BROKER, List.of(ORDERS)), last.obstacles());
  }

  @Test
  void fullDiskInTheOnlyUnusedRackBlocksTheMove() {
    SimulatedCluster cluster = SimulatedCluster.withRacks("a", "b", "b", "a");
    cluster.addPartition("orders", 0, 1);
    cluster.setUsableBytes(2, 99);
    ReassignmentPlan last = cluster.applyPlansUntilDone(NO_BROKERS, "drain 1");
    assertEquals(List.of(0, 1), cluster.replicas("orders"));
    assertEquals(Map.of(Obstacle.NO_ROOM, List.of(ORDERS)), last.obstacles());
  }

  @Test
  void reportsNewBrokerWithTooLittleDiskSpace() {
    SimulatedCluster cluster = SimulatedCluster.withBrokers(2);
    cluster.addTopic("orders", 4, 1, 1, 100);
    cluster.setUsableBytes(1, 99);
    ReassignmentPlan last = cluster.applyPlansUntilDone(Set.of(1));
    assertEquals(Map.of(0, 4), cluster.layout().replicaCounts());
    assertEquals(Set.of(Obstacle.NO_ROOM_ON_NEW_BROKER), last.obstacles().keySet());
  }

  @Test
  void lowersReplicationFactorOnlyIfExplicitlyAllowed() {
    SimulatedCluster cluster = SimulatedCluster.withRacks("a", "b", "a");
    cluster.addPartition("orders", 0, 1, 2);
    cluster.applyPlansUntilDone(NO_BROKERS, "topic orders replicas=2", "replicate * replicas=1");
    assertEquals(List.of(0, 1, 2), cluster.replicas("orders"));
    cluster.applyPlansUntilDone(NO_BROKERS, "topic orders replicas=2", "shrink orders");
    assertEquals(List.of(0, 1), cluster.replicas("orders"));
    assertEquals(0, cluster.copiedBytes());
  }

  @Test
  void waitsToLowerReplicationFactorWhileAReplicaLags() {
    SimulatedCluster cluster = SimulatedCluster.withBrokers(3);
    cluster.addPartition(new Partition(ORDERS, List.of(0, 1, 2), List.of(2), true), 100);
    ReassignmentPlan last =
        cluster.applyPlansUntilDone(NO_BROKERS, "topic orders replicas=1", "shrink orders");
    assertEquals(Map.of(Obstacle.NOT_IN_SYNC, List.of(ORDERS)), last.obstacles());
  }

  @Test
  void raisingReplicationFactorSpreadsPreferredLeaders() {
    SimulatedCluster cluster = SimulatedCluster.withBrokers(3);
    cluster.addTopic("orders", 12, 1, 1, 100);
    cluster.addPartition("cache", 0);
    cluster.applyPlansUntilDone(NO_BROKERS, "replicate * replicas=3", "topic cache replicas=1");
    assertEquals(Map.of(0, 13, 1, 12, 2, 12), cluster.layout().replicaCounts());
    assertEquals(Map.of(0, 5, 1, 4, 2, 4), cluster.preferredLeaderCounts());
  }

  @Test
  void reportsPartitionWhoseOnlyReplicaIsOnARemovedBroker() {
    SimulatedCluster cluster = SimulatedCluster.withBrokers(3);
    cluster.addPartition("orders", 2);
    cluster.addPartition("payments", 2, 0);
    cluster.stop(2);
    ReassignmentPlan last = cluster.applyPlansUntilDone(NO_BROKERS, "removed 2");
    assertEquals(List.of(2), cluster.replicas("orders"));
    assertEquals(Set.of(0, 1), Set.copyOf(cluster.replicas("payments")));
    assertEquals(Map.of(Obstacle.ONLY_ON_REMOVED_BROKER, List.of(ORDERS)), last.obstacles());
  }

  @Test
  void reportsFewerRemainingBrokersThanReplicas() {
    SimulatedCluster cluster = SimulatedCluster.withBrokers(3);
    cluster.addPartition("orders", 0, 1, 2);
    cluster.stop(2);
    ReassignmentPlan last = cluster.applyPlansUntilDone(NO_BROKERS, "removed 2");
    assertEquals(Map.of(Obstacle.NO_REPLACEMENT, List.of(ORDERS)), last.obstacles());
  }

  @Test
  void usesAtMostHalfOfFreeSpaceAndStaysAboveWriteLimit() {
    assertEquals(400, DiskUsage.usableBytes(800, 1000));
    assertEquals(25, DiskUsage.usableBytes(150, 1000));
    assertEquals(5L << 30, DiskUsage.usableBytes(15L << 30, 100L << 30));
    assertEquals(0, DiskUsage.usableBytes(90, 1000));
  }

  @Test
  void cordonedBrokerKeepsItsReplicasButGetsNoMore() {
    SimulatedCluster cluster = SimulatedCluster.withBrokers(4);
    cluster.addPartition("orders", 1, 3);
    cluster.addPartition("audit", 0, 3);
    cluster.cordon(1);
    ReassignmentPlan last =
        cluster.applyPlansUntilDone(NO_BROKERS, "drain 3", "topic orders replicas=3");
    assertEquals(Map.of(), last.obstacles());
    assertEquals(Set.of(0, 1, 2), Set.copyOf(cluster.replicas("orders")));
    assertEquals(List.of(0, 2), cluster.replicas("audit"));
  }

  @Test
  void reportsCordonedBrokerThatIsTheOnlyPossibleTarget() {
    for (String goal : List.of("drain 1", "topic orders replicas=3")) {
      SimulatedCluster cluster = SimulatedCluster.withBrokers(3);
      cluster.addPartition("orders", 0, 1);
      cluster.cordon(2);
      assertEquals(
          Map.of(Obstacle.CORDONED, List.of(ORDERS)),
          cluster.applyPlansUntilDone(NO_BROKERS, goal).obstacles());
    }
  }

  @Test
  void drainsCordonedBroker() {
    SimulatedCluster cluster = SimulatedCluster.withBrokers(3);
    cluster.addPartition("orders", 0, 1);
    cluster.cordon(1);
    assertEquals(Map.of(), cluster.applyPlansUntilDone(NO_BROKERS, "drain 1").obstacles());
    assertEquals(List.of(0, 2), cluster.replicas("orders"));
  }

  @Test
  void leavesCordonedBrokerOutOfRebalancing() {
    SimulatedCluster cluster = SimulatedCluster.withBrokers(3);
    cluster.addTopic("orders", 12, 1, 2, 100);
    cluster.cordon(1);
    assertEquals(Map.of(), cluster.applyPlansUntilDone(Set.of(2)).obstacles());
    assertEquals(Map.of(0, 3, 1, 6, 2, 3), cluster.layout().replicaCounts());
  }

  @Test
  void reportsOpenMoveThatAwaitsARemainingReplicaWithoutStartingItAgain() {
    ReassignmentPlan plan = planWhileMoveFrom3To4AwaitsBroker2("drain 3");
    assertEquals(Map.of(), plan.moves());
    assertEquals(Map.of(Obstacle.MOVE_AWAITS_REPLICA, List.of(ORDERS)), plan.obstacles());
  }

  @Test
  void replacesAwaitedReplicaOfOpenMoveIfItsBrokerIsRemoved() {
    ReassignmentPlan plan = planWhileMoveFrom3To4AwaitsBroker2("drain 3", "removed 2");
    assertEquals(List.of(List.of(1, 4, 0)), List.copyOf(plan.moves().values()));
  }

  private static ReassignmentPlan planWhileMoveFrom3To4AwaitsBroker2(String... state) {
    SimulatedCluster cluster = SimulatedCluster.withBrokers(5);
    ClusterLayout layout = new ClusterLayout(
        Map.of(0, "a", 1, "a", 3, "a", 4, "a"),
        List.of(new Partition(ORDERS, List.of(1, 2, 3), List.of(1, 3, 4), true)),
        Map.of(ORDERS, new PartitionReassignment(List.of(1, 2, 4, 3), List.of(4), List.of(3))));
    return Planner.planNextBatch(
        layout.forPlanning(Set.of()),
        cluster.disks(),
        new PlacementGoals(new DesiredState(List.of(state))),
        NO_BROKERS,
        ReplicaMover.BATCH_LIMIT);
  }

  @Test
  void placesRestoredReplicasInDifferentRacksOfUnequalSize() {
    SimulatedCluster cluster = SimulatedCluster.withRacks("a", "a", "b");
    cluster.addTopic("orders", 30, 1, 1, 100);
    ReassignmentPlan plan = planPlacement(cluster, 2);
    assertEquals(
        List.of(15, 15, 30), Stream.of(0, 1, 2).map(plan.replicaLoad()::total).toList());
    assertEquals(
        List.of(10, 10, 10), Stream.of(0, 1, 2).map(plan.leaderLoad()::total).toList());
  }

  @Test
  void stagingBrokerKeepsOnlyItsShareOfRestoredPartitionsEvenWithoutFreeSpace() {
    SimulatedCluster cluster = SimulatedCluster.withBrokers(3);
    cluster.addTopic("orders", 12, 1, 1, 100);
    cluster.setUsableBytes(0, 0);
    ReassignmentPlan plan = planPlacement(cluster, 1);
    assertEquals(
        List.of(4, 4, 4), Stream.of(0, 1, 2).map(plan.replicaLoad()::total).toList());
  }

  @Test
  void restoredPartitionStaysStagedIfItsReplicasCannotBePlaced() {
    SimulatedCluster cluster = SimulatedCluster.withBrokers(2);
    cluster.addPartition("orders", 0);
    assertEquals(
        Map.of(Obstacle.TOO_FEW_BROKERS, List.of(ORDERS)),
        planPlacement(cluster, 2, "drain 1").obstacles());
    cluster.setUsableBytes(1, 99);
    ReassignmentPlan plan = planPlacement(cluster, 2);
    assertEquals(Map.of(Obstacle.NO_ROOM, List.of(ORDERS)), plan.obstacles());
    assertEquals(Map.of(), plan.moves());
  }

  private static ReassignmentPlan planPlacement(
      SimulatedCluster cluster, int factor, String... state) {
    return Planner.planPlacement(
        cluster.layout(),
        cluster.disks(),
        new PlacementGoals(new DesiredState(List.of(state))),
        cluster.layout().partitions().stream()
            .collect(Collectors.toMap(Partition::id, partition -> factor)));
  }
}
