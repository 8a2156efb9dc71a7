package io.github.kafkak3s.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.apache.kafka.common.Node;
import org.junit.jupiter.api.Test;

class ReplicaAssignmentTest {
  @Test
  void neighboringBrokersAreInDifferentRacks() {
    List<Node> brokers = List.of(node(0, "a"), node(1, "a"), node(2, "b"), node(3, "b"));
    assertEquals(List.of(0, 2, 1, 3), ReplicaAssignment.interleaveByRack(brokers));
  }

  @Test
  void brokersWithoutRackAreOrderedById() {
    List<Node> brokers = List.of(node(7, null), node(3, null), node(5, null));
    assertEquals(List.of(3, 5, 7), ReplicaAssignment.interleaveByRack(brokers));
  }

  private static Node node(int id, String rack) {
    return new Node(id, "kafka-" + id, 9092, rack);
  }
}
