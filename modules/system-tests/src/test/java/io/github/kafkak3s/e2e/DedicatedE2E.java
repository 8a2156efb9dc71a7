package io.github.kafkak3s.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * End-to-end test with dedicated controllers. A single broker is used to check that the cluster
 * keeps its metadata.
 */
@OnCluster
class DedicatedE2E {
  private static final String CONTROLLER_POD_PREFIX = "kafka-controllers-";

  @RegisterExtension
  static final TestCluster testCluster = TestCluster.named("dedicated");

  private static ClientDeployment client;

  @Test
  @Order(10)
  void deploysClusterWithDedicatedControllers() {
    testCluster.runScenario(
        "first apply with dedicated controllers", ExpectedRestarts.none(), () -> {
          testCluster.writeKafkaYaml(
              """
          version: %1$s
          nodePools:
            controllers: {roles: [controller], replicas: 3, firstNodeId: 0, %2$s}
            kafka: {roles: [broker], replicas: 1, firstNodeId: 100, %2$s}
          """.formatted(TestCluster.KAFKA_VERSION, TestCluster.SMALL_POOL_FIELDS));
          testCluster.deploy();
          client = testCluster.startPlaintextClient();
        });
  }

  @Test
  @Order(20)
  void recoversWhenActiveControllerLosesDisk() {
    String pod = CONTROLLER_POD_PREFIX + testCluster.activeControllerId(CONTROLLER_POD_PREFIX + 0);
    testCluster.runScenario(
        "lost disk of a dedicated controller, the active one",
        ExpectedRestarts.onceEach(pod),
        () -> {
          testCluster.crashPodAndDeleteDisk(pod);
          testCluster.awaitHealthyStatus();
          // Also check the metadata log, because a controller pod is ready once its port is open,
          // which does not prove that it joined the quorum.
          Wait.until(
              pod + " has copied the metadata of the topic",
              () -> !testCluster
                  .namespace()
                  .exec(
                      pod,
                      "kafka",
                      "grep -l drill " + TestCluster.METADATA_LOG_DIRECTORY + "/*.log")
                  .isEmpty());
        });
  }

  /** Checks the test harness itself: the client must detect deleted records. */
  @Test
  @Order(90)
  void clientDetectsLostRecords() {
    testCluster.skipAfterFailure();
    testCluster.namespace().exec("kafka-0", "kafka", """
        echo '{"version": 1, "partitions": [{"topic": "drill", "partition": 0, "offset": 1}]}' >/tmp/first
        /opt/kafka/bin/kafka-delete-records.sh --bootstrap-server kafka-bootstrap:9092 --offset-json-file /tmp/first
        """);
    assertEquals(1, client.takeRecordCounts().lost());
  }
}
