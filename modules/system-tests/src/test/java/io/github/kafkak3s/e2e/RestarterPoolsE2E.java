package io.github.kafkak3s.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Adds, upgrades and removes a second pool of a cluster with TLS and the restarter. */
@OnCluster
class RestarterPoolsE2E {
  @RegisterExtension
  static final TestCluster testCluster = TestCluster.named("restarter-pools");

  private static final RestarterPod restarter = new RestarterPod(testCluster);

  private static final String BROKER = "kafka-brokers-0";
  private static final String DRAIN = "drain: [" + BROKER + "]";

  /** A fourth broker, which has to share a Kubernetes node if there are only three. */
  private static final String BROKER_POOL =
      "    brokers: {roles: [broker], replicas: 1, firstNodeId: 100, spread: preferred, "
          + TestCluster.SMALL_POOL_FIELDS + "}\n";

  @Test
  @Order(10)
  void deploysThreeNodes() {
    testCluster.runScenario(
        "restarter: first apply of three nodes", ExpectedRestarts.none(), () -> {
          testCluster.deployWithGitOps();
          testCluster.writeKafkaYaml("""
          version: 4.2.2
          restarter: true
          validatingAdmissionPolicy: true
          nodePools:
            kafka: {replicas: 3, firstNodeId: 0, %s}
          config: {offsets.topic.num.partitions: 3}
          tls: {secret: kafka-tls}
          authentication: scram-sha-512
          users:
            shop: {writes: [drill], reads: [drill]}
          """.formatted(TestCluster.SMALL_POOL_FIELDS));
          testCluster.deploy();
          testCluster.applySecrets();
          testCluster.startClient(testCluster.namespace(), "kafka-user-shop");
        });
  }

  @Test
  @Order(30)
  void addsBrokerThatMayShareKubernetesNode() {
    testCluster.runScenario(
        "restarter: a fourth broker with spread: preferred", ExpectedRestarts.none(), () -> {
          testCluster.deployEdit("  nodePools:\n", "  nodePools:\n" + BROKER_POOL);
          testCluster.awaitMoverLog("The cluster matches the declared state.");
        });
  }

  @Test
  @Order(40)
  void upgradesTwoPools() {
    testCluster.runScenario(
        "restarter: Kafka upgrade of two pools",
        ExpectedRestarts.onceEach("kafka-0", "kafka-1", "kafka-2", BROKER),
        () -> {
          testCluster.deployEdit("version: 4.2.2", "version: " + TestCluster.KAFKA_VERSION);
          restarter.awaitEndOfUpdate();
          assertEquals(List.of("kafka-2", "kafka-1", "kafka-0", BROKER), restarter.evictedPods());
        });
  }

  @Test
  @Order(50)
  void drainsAndRemovesBroker() {
    testCluster.runScenario(
        "restarter: a broker is drained and removed", ExpectedRestarts.none(), () -> {
          testCluster.project().addSpecFields(DRAIN);
          testCluster.deploy();
          testCluster.awaitMoverLog("broker 100 is empty");
          testCluster.project().replaceInKafkaYaml(DRAIN, "");
          testCluster.deployEdit(BROKER_POOL, "");
          testCluster.prune("statefulset/kafka-brokers");
          testCluster.awaitMoverLog("unregister broker 100");
        });
  }

  @Test
  @Order(60)
  void stopsAndStartsCluster() {
    testCluster.runScenario(
        "restarter: the cluster is stopped and started",
        ExpectedRestarts.onceEach("kafka-0", "kafka-1", "kafka-2"),
        () -> {
          testCluster.project().addSpecFields("stopped: true");
          testCluster.deploy();
          testCluster.awaitStop();
          testCluster.deployEdit("stopped: true", "");
          restarter.awaitEndOfUpdate();
          assertEquals(List.of(), restarter.evictedPods());
        });
  }
}
