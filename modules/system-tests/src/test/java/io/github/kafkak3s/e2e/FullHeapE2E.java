package io.github.kafkak3s.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.operations.status.model.NodeUsage;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Runs the faulty clients that fill a heap against three small brokers without connection limits.
 */
@OnCluster
class FullHeapE2E {
  @RegisterExtension
  static final TestCluster testCluster = TestCluster.named("heap");

  /** The faulty client's topic is not synced, so that a slow disk does not limit its rate. */
  private static final String FAULTY_TOPIC =
      "faulty: {partitions: 30, config: {flush.messages: " + Long.MAX_VALUE + "}}";

  @Test
  @Order(10)
  void deploysClusterWithoutConnectionLimits() {
    testCluster.runScenario(
        "first apply without connection limits", ExpectedRestarts.none(), () -> {
          testCluster.writeKafkaYaml(
              """
          version: %s
          nodePools:
            kafka: {replicas: 3, %s}
          tls: {secret: kafka-tls}
          authentication: scram-sha-512
          config: {max.connections: 2147483647}
          users: {shop: {superUser: true}}
          """.formatted(TestCluster.KAFKA_VERSION, TestCluster.SMALL_POOL_FIELDS));
          testCluster.deployEdit("  topics:\n", "  topics:\n    " + FAULTY_TOPIC + "\n");
          testCluster.applySecrets();
          testCluster.awaitRollout();
          testCluster.startClient(testCluster.namespace(), "kafka-user-shop");
        });
  }

  @Test
  @Order(20)
  void reachesSteadyStateWithNewProducerPerRecord() {
    testCluster.runScenario("a new producer per record", ExpectedRestarts.none(), () -> {
      FaultyPod faulty = FaultyPod.start(testCluster, "producers", "producers", 330_000);
      List<Long> producerIds = new ArrayList<>();
      Wait.until("the faulty client has finished", () -> {
        NodeUsage usage = NodeUsage.parse(
            testCluster.namespace().exec("kafka-0", "kafka", "cat /tmp/usage"), Instant.now());
        long count = usage.producerIds().orElseThrow();
        if (!producerIds.contains(count)) {
          producerIds.add(count);
          System.out.println(Instant.now() + " " + count + " producer ids, heap "
              + usage.heap().orElseThrow().describe());
        }
        return faulty.result().isPresent();
      });
      assertEquals(330_000, faulty.awaitResult());
      // A fifth of the heap holds 206,000 ids.
      assertTrue(Collections.max(producerIds) < 225_000, producerIds::toString);
      testCluster.awaitStatus("Kafka forgets the idle producers of topic faulty early");
      double expiration = gauge("kafka_node_producer_id_expiration_seconds");
      // The agent halves Kafka's default of a day, down to a minute.
      assertTrue(expiration >= 60 && expiration <= 43_200, expiration + " s");
      faulty.delete();
    });
  }

  private static double gauge(String name) {
    String metrics = testCluster
        .namespace()
        .exec("kafka-0", "kafka", "wget -q -O - http://127.0.0.1:9309/metrics");
    return metrics
        .lines()
        .filter(line -> line.startsWith(name + " "))
        .mapToDouble(line -> Double.parseDouble(line.substring(name.length())))
        .findFirst()
        .orElseThrow(() -> new AssertionError(name + " is missing from " + metrics));
  }

  @Test
  @Order(30)
  void recoversFromLeakWithoutConnectionLimits() {
    testCluster.runScenario(
        "leaked connections without limits",
        ExpectedRestarts.none().ignoringRestartsOf("kafka-0", "kafka-1", "kafka-2"),
        () -> {
          // One pod may run out of file descriptors before the heaps are full.
          List<FaultyPod> leaks = List.of(
              FaultyPod.start(testCluster, "leak-1", "connections", 6_000),
              FaultyPod.start(testCluster, "leak-2", "connections", 6_000));
          int leaked = leaks.stream().mapToInt(FaultyPod::awaitResult).sum();
          leaks.forEach(FaultyPod::delete);
          System.out.println(Instant.now() + " the leak of " + leaked + " connections has stopped");
          testCluster.awaitRollout();
          String exitCodes = testCluster
              .namespace()
              .kubectl(
                  "get",
                  "pods",
                  "-l=kafka-k3s/node",
                  "-o=jsonpath={.items[*].status.containerStatuses[0].lastState.terminated.exitCode}");
          System.out.println(Instant.now() + " all pods are ready after exit codes " + exitCodes);
          assertTrue(exitCodes.matches("3( 3)*"), "no exit for lack of heap: " + exitCodes);
        });
  }
}
