package io.github.kafkak3s.node.disk;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.node.common.SampleMetadata;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The disk of broker 0 hangs. */
class TakeoverTest {
  private static final List<Integer> THREE = List.of(0, 1, 2);
  private static final List<Integer> FIVE = List.of(0, 1, 2, 3, 4);

  private static boolean helps(SampleMetadata cluster, String... respondingHosts) {
    return Takeover.helps(0, cluster.response(), List.of(respondingHosts)::contains);
  }

  private static SampleMetadata leading(List<Integer> running, List<Integer> inSync) {
    return new SampleMetadata(running).partition(0, THREE, inSync);
  }

  @Test
  void keepsOnlyInSyncBrokerRunning() {
    assertFalse(helps(leading(THREE, List.of(0)), "kafka-1", "kafka-2"));
    assertFalse(helps(leading(THREE, List.of(0)).partition(1, THREE, THREE), "kafka-1", "kafka-2"));
  }

  @Test
  void shutsDownIfOnePartitionGetsAnotherLeader() {
    assertTrue(helps(leading(THREE, List.of(0)).partition(0, THREE, THREE), "kafka-1", "kafka-2"));
  }

  @Test
  void needsRespondingDisksOnSuccessor() {
    assertFalse(helps(leading(FIVE, List.of(0, 1)), "kafka-2", "kafka-3", "kafka-4"));
    assertTrue(helps(leading(FIVE, List.of(0, 2)), "kafka-2", "kafka-3", "kafka-4"));
  }

  @Test
  void countsOnlyBrokersThatAreStillRunning() {
    assertFalse(helps(leading(FIVE, THREE), "kafka-1", "kafka-2"));
    assertTrue(helps(leading(THREE, THREE), "kafka-1", "kafka-2"));
    assertFalse(helps(leading(THREE, THREE), "kafka-1"));
    assertFalse(helps(leading(List.of(0), List.of(0))));
  }

  @Test
  void shutsDownFollowerAndFencedBrokerUnlessPartitionWaitsForIt() {
    SampleMetadata fenced = new SampleMetadata(List.of(1, 2)).partition(1, THREE, List.of(1, 2));

    assertTrue(helps(new SampleMetadata(THREE).partition(1, THREE, THREE), "kafka-1", "kafka-2"));
    assertTrue(helps(fenced, "kafka-1", "kafka-2"));
    assertFalse(helps(fenced.offlinePartition(THREE), "kafka-1", "kafka-2"));
  }
}
