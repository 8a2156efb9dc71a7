package io.github.kafkak3s.e2e;

import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * End-to-end tests with a metadata version below 3.7, where controllers do not answer admin client
 * requests.
 */
@OnCluster
class OldMetadataE2E {
  @RegisterExtension
  static final TestCluster testCluster = TestCluster.named("metadata");

  @Test
  @Order(10)
  void deploysClusterWithOldMetadataVersion() {
    testCluster.runScenario("first apply with metadataVersion 3.6", ExpectedRestarts.none(), () -> {
      testCluster.writeKafkaYaml(
          """
          version: %s
          metadataVersion: "3.6"
          nodePools:
            kafka: {replicas: 3, %s}
          tls: {secret: kafka-tls}
          authentication: scram-sha-512
          users:
            shop: {writes: [drill], reads: [drill]}
          """.formatted(TestCluster.KAFKA_VERSION, TestCluster.SMALL_POOL_FIELDS));
      testCluster.deploy();
      testCluster.applySecrets();
      testCluster.startClient(testCluster.namespace(), "kafka-user-shop");
    });
  }

  @Test
  @Order(20)
  void recoversWhenNodeLosesDisk() {
    String pod = "kafka-" + (testCluster.activeControllerId("kafka-0") + 1) % 3;
    testCluster.runScenario(
        "metadataVersion 3.6: lost disk",
        ExpectedRestarts.onceEach(pod),
        () -> testCluster.loseDisks(pod));
  }
}
