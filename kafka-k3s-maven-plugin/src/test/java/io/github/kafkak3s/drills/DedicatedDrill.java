package io.github.kafkak3s.drills;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * End-to-end test with dedicated controllers. A single broker is used to check that the cluster
 * keeps its metadata.
 */
@OnCluster
class DedicatedDrill {
  private static final String CONTROLLER = "kafka-controllers-";

  @RegisterExtension
  static final Drill drill = Drill.named("dedicated");

  private static Client client;

  @Test
  @Order(10)
  void deploysClusterWithDedicatedControllers() {
    drill.runScenario("first apply with dedicated controllers", Restarts.none(), () -> {
      drill.writeKafkaYaml("""
          version: %1$s
          nodePools:
            controllers: {roles: [controller], replicas: 3, firstNodeId: 0, %2$s}
            kafka: {roles: [broker], replicas: 1, firstNodeId: 100, %2$s}
          """.formatted(Drill.KAFKA, Drill.SMALL));
      drill.deploy();
      client = drill.startPlaintextClient();
    });
  }

  @Test
  @Order(20)
  void recoversWhenActiveControllerLosesDisk() {
    String pod = CONTROLLER + drill.activeController(CONTROLLER + 0);
    drill.runScenario(
        "lost disk of a dedicated controller, the active one", Restarts.of(pod), () -> {
          drill.crashAndLoseDisk(pod);
          drill.awaitStatus();
          // A controller pod is ready once its port is open, which does not prove that it joined
          // the
          // quorum.
          Wait.until(
              pod + " has copied the metadata of the topic",
              () -> !drill
                  .namespace()
                  .exec(pod, "kafka", "grep -l drill " + Drill.METADATA + "/*.log")
                  .isEmpty());
        });
  }

  /** Checks the test harness itself: the client must detect deleted records. */
  @Test
  @Order(90)
  void clientDetectsLostRecords() {
    drill.skipAfterFailure();
    drill.namespace().exec("kafka-0", "kafka", """
        echo '{"version": 1, "partitions": [{"topic": "drill", "partition": 0, "offset": 1}]}' >/tmp/first
        /opt/kafka/bin/kafka-delete-records.sh --bootstrap-server kafka-bootstrap:9092 --offset-json-file /tmp/first
        """);
    assertEquals(1, client.count().lost());
  }
}
