package io.github.kafkak3s.e2e;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.overload.FaultyClient;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Fills a listener with the connections of four pods. The brokers are smaller than in
 * {@link OverloadE2E}, because a slow machine cannot open 9,000 connections before Kafka closes
 * idle ones.
 */
@OnCluster
class LeakingPodsE2E {
  @RegisterExtension
  static final TestCluster testCluster = TestCluster.named("leaks");

  private static final String SECRET = "kafka-user-shop";

  @Test
  void connectedClientKeepsWritingWhileListenerIsFull() {
    testCluster.runScenario("first apply", ExpectedRestarts.none(), () -> {
      testCluster.writeKafkaYaml(
          """
          version: %s
          nodePools:
            kafka: {replicas: 3, %s}
          tls: {secret: kafka-tls}
          authentication: scram-sha-512
          users: {shop: {superUser: true}}
          """.formatted(TestCluster.KAFKA_VERSION, TestCluster.SMALL_POOL_FIELDS));
      testCluster
          .project()
          .replaceInKafkaYaml(
              "  topics:\n", "  topics:\n    " + FaultyClient.TOPIC + ": {partitions: 1}\n");
      testCluster.deploy();
      testCluster.applySecrets();
      testCluster.awaitRollout();
      testCluster.startClient(testCluster.namespace(), SECRET);
    });
    testCluster.runScenario("four pods leak connections", ExpectedRestarts.none(), () -> {
      List<FaultyPod> leaks = IntStream.range(0, 4)
          .mapToObj(number -> FaultyPod.start(testCluster, "leak-" + number, "connections", 10_000))
          .toList();
      int leaked = leaks.stream().mapToInt(FaultyPod::awaitResult).sum();
      assertTrue(leaked > 2_300 && leaked <= 2_400, leaked + " connections");
      testCluster.awaitStatus("new clients cannot connect to kafka-");
      leaks.forEach(FaultyPod::delete);
    });
  }
}
