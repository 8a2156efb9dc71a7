package io.github.kafkak3s.e2e;

import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Scales a cluster with the restarter from one node to three, and then enables TLS. */
@OnCluster
class RestarterGrowthE2E {
  @RegisterExtension
  static final TestCluster testCluster = TestCluster.named("restarter-growth");

  private static final RestarterPod restarter = new RestarterPod(testCluster);

  private static ClientDeployment plaintextClient;

  @Test
  @Order(10)
  void scalesFromOneNodeToThree() {
    testCluster.runScenario("restarter: first apply of one node", ExpectedRestarts.none(), () -> {
      testCluster.deployWithGitOps();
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
          testCluster.deployEdit("replicas: 1", "replicas: 3");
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
      testCluster.deployEdit("plaintext: used", "plaintext: open");
      restarter.awaitEndOfUpdate();
      testCluster.startClient(testCluster.namespace(), "kafka-user-shop");
      testCluster.stopClient(plaintextClient);
    });
    testCluster.runScenario("restarter: adding TLS, step 3", ExpectedRestarts.rolling(), () -> {
      testCluster.deployEdit(", plaintext: open", "");
      restarter.awaitEndOfUpdate();
    });
  }
}
