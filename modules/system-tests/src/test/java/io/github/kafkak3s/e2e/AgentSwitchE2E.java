package io.github.kafkak3s.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Boots three nodes with the agent through GitOps, and switches them to unmodified Kafka with one
 * commit while a client writes. Every commit runs this class, also on slow machines, so it sets no
 * limit for a pause of writes.
 */
@OnCluster
class AgentSwitchE2E {
  @RegisterExtension
  static final TestCluster testCluster = TestCluster.named("switch");

  private static final List<String> PODS = List.of("kafka-0", "kafka-1", "kafka-2");

  @Test
  @Order(10)
  void bootsWithAgentOnFirstApply() {
    testCluster.runScenario("first apply with the agent", ExpectedRestarts.none(), () -> {
      testCluster.deployWithGitOps();
      testCluster.writeKafkaYaml(
          """
          version: %s
          agent: true
          validatingAdmissionPolicy: true
          nodePools:
            kafka: {replicas: 3, %s}
          config: {offsets.topic.num.partitions: 3}
          tls: {secret: kafka-tls}
          authentication: scram-sha-512
          users:
            shop: {writes: [drill], reads: [drill]}
          """.formatted(TestCluster.KAFKA_VERSION, TestCluster.SMALL_POOL_FIELDS));
      testCluster.deploy();
      testCluster.applySecrets();
      testCluster.startClient(testCluster.namespace(), "kafka-user-shop");
      testCluster.awaitHealthyStatus();
      assertEquals(PODS, podsWithAgent());
    });
  }

  @Test
  @Order(20)
  void switchesToUnmodifiedKafkaWithoutLosingRecords() {
    testCluster.runScenario(
        "switch to agent: false", ExpectedRestarts.onceEach(PODS.toArray(String[]::new)), () -> {
          testCluster.deployEdit("agent: true", "agent: false\n  bootstrap: false");
          testCluster.awaitHealthyStatus();
          assertEquals(List.of(), podsWithAgent());
        });
  }

  private static List<String> podsWithAgent() {
    return PODS.stream()
        .filter(pod -> commandLineOfKafka(pod).contains("-javaagent:"))
        .toList();
  }

  private static String commandLineOfKafka(String pod) {
    return Wait.forResult(
        pod + " answers", () -> testCluster.namespace().exec(pod, "kafka", "cat /proc/1/cmdline"));
  }
}
