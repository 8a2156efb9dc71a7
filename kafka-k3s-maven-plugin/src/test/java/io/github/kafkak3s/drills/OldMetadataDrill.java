package io.github.kafkak3s.drills;

import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * End-to-end tests with a metadata version below 3.7, where controllers do not answer admin client
 * requests.
 */
@OnCluster
class OldMetadataDrill {
  @RegisterExtension
  static final Drill drill = Drill.named("metadata");

  @Test
  @Order(10)
  void deploysClusterWithOldMetadataVersion() {
    drill.runScenario("first apply with metadataVersion 3.6", Restarts.none(), () -> {
      drill.writeKafkaYaml("""
          version: %s
          metadataVersion: "3.6"
          nodePools:
            kafka: {replicas: 3, %s}
          tls: {secret: kafka-tls}
          authentication: scram-sha-512
          users:
            shop: {writes: [drill], reads: [drill]}
          """.formatted(Drill.KAFKA, Drill.SMALL));
      drill.deploy();
      drill.applySecrets();
      drill.startClient(drill.namespace(), "kafka-user-shop");
    });
  }

  @Test
  @Order(20)
  void recoversWhenNodeLosesDisk() {
    String pod = "kafka-" + (drill.activeController("kafka-0") + 1) % 3;
    drill.runScenario(
        "metadataVersion 3.6: lost disk", Restarts.of(pod), () -> drill.loseDisks(pod));
  }
}
