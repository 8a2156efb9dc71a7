package io.github.kafkak3s.e2e;

import static io.github.kafkak3s.e2e.Lab.KAFKA_NODES;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Freezes the data volumes of three default brokers, while a client writes to three partitions. */
@OnCluster
class HungDiskE2E {
  @RegisterExtension
  @Order(1)
  static final TestCluster testCluster = TestCluster.named("hung");

  @RegisterExtension
  @Order(2)
  static final Lab lab = new Lab(testCluster);

  private static final PowerCuts cuts = new PowerCuts(testCluster, lab);
  private static ClientDeployment client;

  @Test
  @Order(10)
  void deploys() {
    testCluster.runScenario("first apply", ExpectedRestarts.none(), () -> {
      testCluster.writeKafkaYaml("""
          version: %s
          nodePools:
            kafka: {replicas: 3, storage: {size: 10Gi}, jvmOptions: ["-XX:TieredStopAtLevel=1"]}
          config: {auto.leader.rebalance.enable: false}
          tls: {secret: kafka-tls}
          authentication: scram-sha-512
          users: {shop: {superUser: true}}
          """.formatted(TestCluster.KAFKA_VERSION));
      testCluster.deploy();
      testCluster.applySecrets();
      client = cuts.startClient();
    });
  }

  @Test
  @Order(20)
  void failsOverFromLeader() {
    String pod = "kafka-" + (testCluster.activeControllerId("kafka-0") + 1) % 3;
    testCluster.runScenario("a leader's disk hangs", ExpectedRestarts.onceEach(pod), () -> {
      assertTrue(leadsPartition(pod));
      freezeUntilBrokerHasLeft(pod);
    });
  }

  /**
   * The broker of the previous scenario leads nothing, because Kafka does not rebalance the
   * leaders.
   */
  @Test
  @Order(30)
  void dropsFollower() {
    String pod = PowerCuts.PODS.stream()
        .filter(each -> !leadsPartition(each))
        .findFirst()
        .orElseThrow();
    testCluster.runScenario(
        "a follower's disk hangs",
        ExpectedRestarts.onceEach(pod),
        () -> freezeUntilBrokerHasLeft(pod));
  }

  @Test
  @Order(40)
  void failsOverFromActiveController() {
    String pod = "kafka-" + testCluster.activeControllerId("kafka-0");
    testCluster.runScenario(
        "the active controller's disk hangs", ExpectedRestarts.onceEach(pod), () -> {
          cuts.electPreferredLeaders(pod);
          assertTrue(leadsPartition(pod));
          freezeUntilBrokerHasLeft(pod);
        });
  }

  @Test
  @Order(50)
  void keepsBrokersRunningWhenAllDisksHang() {
    testCluster.runScenario("all disks hang for two minutes", ExpectedRestarts.none(), () -> {
      try {
        KAFKA_NODES.forEach(number -> lab.node(number, "freeze"));
        Thread.sleep(Duration.ofMinutes(2).toMillis());
      } finally {
        KAFKA_NODES.forEach(number -> lab.node(number, "thaw"));
      }
    });
  }

  private static boolean leadsPartition(String pod) {
    return cuts.describeTopic(pod).contains("Leader: " + pod.substring("kafka-".length()));
  }

  private static void freezeUntilBrokerHasLeft(String pod) {
    int node = lab.nodeOf(pod);
    Instant start = Instant.now();
    lab.node(node, "freeze");
    try {
      cuts.awaitWritesSince(start, client);
      Wait.until(
          pod + " has closed its listeners",
          () -> testCluster
              .namespace()
              .kubectl("logs", pod, "-c", "kafka")
              .contains("Stopped socket server request processors"));
      testCluster.awaitStatus("Kafka's disk on node node-" + node + " does not respond");
    } finally {
      lab.node(node, "thaw");
    }
  }
}
