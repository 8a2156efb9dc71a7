package io.github.kafkak3s.drills;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * End-to-end tests that upgrade a cluster with TLS and users from an earlier plugin version and an
 * earlier Kafka version.
 */
@OnCluster
class UpgradeDrill {
  @RegisterExtension
  static final Drill drill = Drill.inNamespace("drill-released");

  @Test
  @Order(10)
  void deploysBundleFromEarlierPlugin() {
    drill.runScenario("first apply of a bundle of 623fef81, Kafka 4.2", Restarts.none(), () -> {
      drill.project().copyReleased("end-to-end");
      drill.apply();
      drill.applySecrets();
      drill.startClient(drill.namespace(), "kafka-user-shop");
    });
  }

  @Test
  @Order(20)
  void pluginUpgradeRestartsNoPods() {
    drill.runScenario("plugin upgraded from 623fef81", Restarts.none(), () -> {
      drill.project().mvn("check");
      drill.deploy();
      drill.awaitStatus();
    });
  }

  /** The upgrade restarts all pods, so they also get the newest defaults. */
  @Test
  @Order(30)
  void upgradesKafkaWithRollingRestart() {
    drill.runScenario("Kafka 4.2 to 4.3, and defaults 7 to 8", Restarts.rolling(), () -> {
      drill.project().edit("version: 4.2.2", "version: " + Drill.KAFKA);
      String log = drill.deploy();
      assertTrue(log.contains("node.jar has a ConfigMap of its own"), log);
    });
  }

  @Test
  @Order(40)
  void raisesMetadataVersionWithoutRestart() {
    drill.runScenario("metadataVersion 4.2 to 4.3", Restarts.none(), () -> {
      assertMetadataVersion("4.2");
      drill.project().add("metadataVersion: \"4.3\"");
      drill.deploy();
      drill.awaitRollout();
      assertMetadataVersion("4.3");
    });
  }

  private static void assertMetadataVersion(String version) {
    String describe = "/opt/kafka/bin/kafka-features.sh"
        + " --command-config /etc/kafka-k3s/client.properties"
        + " --bootstrap-server kafka-0.kafka.drill-released.svc.cluster.local:9094 describe";
    Wait.until("the metadata version is " + version, () -> {
      String features = drill.namespace().exec("kafka-0", "kafka", describe);
      assertTrue(features.contains("FinalizedVersionLevel: " + version + "-IV"), features);
      return true;
    });
  }
}
