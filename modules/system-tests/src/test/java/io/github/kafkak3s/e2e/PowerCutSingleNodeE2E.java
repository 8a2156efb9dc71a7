package io.github.kafkak3s.e2e;

import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Cuts the power of a single broker, while one client writes and another commits. */
@OnCluster
class PowerCutSingleNodeE2E {
  @RegisterExtension
  @Order(1)
  static final TestCluster testCluster = TestCluster.named("power-single");

  @RegisterExtension
  @Order(2)
  static final Lab lab = new Lab(testCluster);

  private static final PowerCuts cuts = new PowerCuts(testCluster, lab);
  private static ClientDeployment client;

  @Test
  @Order(10)
  void deploys() {
    testCluster.runScenario("first apply of one node", ExpectedRestarts.none(), () -> {
      testCluster.writeKafkaYaml(
          """
          version: %s
          nodePools: {kafka: {replicas: 1, %s}}
          tls: {secret: kafka-tls}
          authentication: scram-sha-512
          users: {shop: {superUser: true}}
          """.formatted(TestCluster.KAFKA_VERSION, TestCluster.SMALL_POOL_FIELDS));
      client = cuts.deployWithClients();
    });
  }

  @Test
  @Order(20)
  void losesNothing() {
    testCluster.runScenario("power cut of one node", PowerCuts.ANY_RESTARTS, () -> {
      lab.cutPower();
      cuts.bootAndAwaitWrites(Lab.KAFKA_NODES, client);
    });
  }
}
