package io.github.kafkak3s.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Takes a cluster with the restarter through the documented changes, starting from one node. */
@OnCluster
class RestarterLifecycleE2E {
  @RegisterExtension
  static final TestCluster testCluster = TestCluster.named("lifecycle");

  private static final RestarterPod restarter = new RestarterPod(testCluster);

  private static final String BROKER = "kafka-brokers-0";
  private static final String DRAIN = "drain: [" + BROKER + "]";

  /** A fourth broker, which has to share a Kubernetes node if there are only three. */
  private static final String BROKER_POOL =
      "    brokers: {roles: [broker], replicas: 1, firstNodeId: 100, spread: preferred, "
          + TestCluster.SMALL_POOL_FIELDS + "}\n";

  private static ClientDeployment plaintextClient;

  @Test
  @Order(10)
  void scalesFromOneNodeToThree() {
    testCluster.runScenario("restarter: first apply of one node", ExpectedRestarts.none(), () -> {
      testCluster.deployWithArgoCd();
      testCluster.writeKafkaYaml("""
          version: 4.2.2
          restarter: true
          validatingAdmissionPolicy: true
          nodePools:
            kafka: {replicas: 1, firstNodeId: 0, %s}
          config: {offsets.topic.num.partitions: 3, transaction.state.log.num.partitions: 3}
          """.formatted(TestCluster.SMALL_POOL_FIELDS));
      testCluster.deploy();
      plaintextClient = testCluster.startPlaintextClient();
    });
    testCluster.runScenario(
        "restarter: one node becomes three", ExpectedRestarts.onceEach("kafka-0"), () -> {
          deployEdit("replicas: 1", "replicas: 3");
          restarter.awaitEndOfUpdate();
          testCluster.awaitMoverLog("The cluster matches the declared state.");
        });
  }

  @Test
  @Order(20)
  void enablesTlsInThreeSteps() {
    testCluster.runScenario("restarter: adding TLS, step 1", ExpectedRestarts.rolling(), () -> {
      testCluster.project().addSpecFields("""
          tls: {secret: kafka-tls, plaintext: used}
          authentication: scram-sha-512
          users:
            shop: {writes: [drill], reads: [drill]}
          """);
      testCluster.project().mvn("generate");
      testCluster.applySecrets();
      testCluster.applyManifests();
      restarter.awaitEndOfUpdate();
    });
    testCluster.runScenario("restarter: adding TLS, step 2", ExpectedRestarts.rolling(), () -> {
      deployEdit("plaintext: used", "plaintext: open");
      restarter.awaitEndOfUpdate();
      testCluster.startClient(testCluster.namespace(), "kafka-user-shop");
      testCluster.stopClient(plaintextClient);
    });
    testCluster.runScenario("restarter: adding TLS, step 3", ExpectedRestarts.rolling(), () -> {
      deployEdit(", plaintext: open", "");
      restarter.awaitEndOfUpdate();
    });
  }

  @Test
  @Order(30)
  void addsBrokerThatMayShareKubernetesNode() {
    testCluster.runScenario(
        "restarter: a fourth broker with spread: preferred", ExpectedRestarts.none(), () -> {
          deployEdit("  nodePools:\n", "  nodePools:\n" + BROKER_POOL);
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
          deployEdit("version: 4.2.2", "version: " + TestCluster.KAFKA_VERSION);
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
          deployEdit(BROKER_POOL, "");
          testCluster.prune("statefulset/kafka-brokers");
          testCluster.awaitMoverLog("unregister broker 100");
        });
  }

  @Test
  @Order(60)
  void stopsAndStartsCluster() {
    testCluster.runScenario(
        "restarter: the cluster is stopped and started", ExpectedRestarts.rolling(), () -> {
          testCluster.project().addSpecFields("stopped: true");
          testCluster.deploy();
          Wait.until(
              "all pods of the cluster are gone",
              () -> testCluster
                  .namespace()
                  .kubectl("get", "pods", "-l", "kafka-k3s/cluster=kafka", "-o", "name")
                  .isEmpty());
          deployEdit("stopped: true", "");
          restarter.awaitEndOfUpdate();
          assertEquals(List.of(), restarter.evictedPods());
        });
  }

  private static void deployEdit(String text, String replacement) {
    testCluster.project().replaceInKafkaYaml(text, replacement);
    testCluster.deploy();
  }
}
