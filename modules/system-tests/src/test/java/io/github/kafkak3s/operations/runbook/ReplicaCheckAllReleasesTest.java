package io.github.kafkak3s.operations.runbook;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.loopback.BareNode;
import io.github.kafkak3s.loopback.BareNodes;
import io.github.kafkak3s.loopback.LoopbackClient;
import io.github.kafkak3s.loopback.LoopbackKubectl;
import io.github.kafkak3s.loopback.Reproduces;
import io.github.kafkak3s.loopback.Runbook;
import java.util.List;
import org.junit.jupiter.api.Tag;

/**
 * Runs the documented replica check, which users perform before they delete a PVC, against real
 * brokers.
 */
@Tag("all-releases")
public class ReplicaCheckAllReleasesTest {
  private static final String SAFE_TO_DELETE_MESSAGE =
      "Every partition is in sync on another broker.";

  @Reproduces({})
  void listsOnlyPartitionsThatWouldBeLost(String release) throws Exception {
    LoopbackKubectl.assumeToolsAvailable(release);
    String check = Runbook.of("docs/replace-a-disk.md").findBlock(SAFE_TO_DELETE_MESSAGE);
    try (BareNodes nodes = BareNodes.of(release)) {
      nodes.createNode(0, nodes.combinedNodeConfig(0, 0)).format().startAndAwaitClientPort();
      BareNode affected =
          nodes.createNode(2, nodes.brokerConfig(2, 0)).format().startAndAwaitClientPort();
      LoopbackClient client = nodes.startClient(0);
      client.awaitQuorum(1, 2);
      LoopbackKubectl kubectl = new LoopbackKubectl(nodes.machine());

      client.createTopic("replicated", 2, 2);
      assertEquals(SAFE_TO_DELETE_MESSAGE, kubectl.run(check).strip());

      // Kafka places one of the two partitions on each broker, so the check must list exactly one
      // partition.
      client.createTopic("single", 2, 1);
      assertListsOneSingleReplicaPartition(kubectl.run(check));

      affected.stop();
      assertListsOneSingleReplicaPartition(kubectl.run(check));

      BareNode.ProcessResult failed = kubectl.tryRun(check.replace("--describe", "--unknown"));
      assertNotEquals(0, failed.exitCode());
      assertFalse(failed.output().contains(SAFE_TO_DELETE_MESSAGE), failed::output);
      String withoutId = kubectl.tryRun(check.replace("node_id=2", "node_id=")).output();
      assertFalse(withoutId.contains(SAFE_TO_DELETE_MESSAGE), withoutId);
    }
  }

  private static void assertListsOneSingleReplicaPartition(String output) {
    List<String> listed =
        output.lines().filter(line -> line.contains("Partition: ")).toList();
    assertEquals(1, listed.size(), output);
    assertTrue(listed.get(0).matches(".*Topic: single\\s.*Replicas: 2\\s.*"), output);
    assertFalse(output.contains(SAFE_TO_DELETE_MESSAGE), output);
  }
}
