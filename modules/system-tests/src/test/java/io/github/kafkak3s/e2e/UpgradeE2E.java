package io.github.kafkak3s.e2e;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * End-to-end tests that upgrade a cluster with TLS and users from an earlier plugin version and an
 * earlier Kafka version.
 */
@OnCluster
class UpgradeE2E {
  @RegisterExtension
  static final TestCluster testCluster = TestCluster.inNamespace("drill-released");

  @Test
  @Order(10)
  void deploysBundleFromEarlierPlugin() {
    testCluster.runScenario(
        "first apply of a bundle of defaults version 7, Kafka 4.2", ExpectedRestarts.none(), () -> {
          testCluster.project().copyReleasedCase("end-to-end");
          testCluster.applyManifests();
          testCluster.applySecrets();
          testCluster.startClient(testCluster.namespace(), "kafka-user-shop");
        });
  }

  @Test
  @Order(20)
  void pluginUpgradeRestartsNoPods() {
    testCluster.runScenario(
        "plugin upgraded from defaults version 7", ExpectedRestarts.none(), () -> {
          testCluster.project().mvn("check");
          testCluster.deploy();
          testCluster.awaitHealthyStatus();
        });
  }

  /**
   * The Kafka upgrade restarts all pods, so the pods also get the newest version of the plugin's
   * defaults.
   */
  @Test
  @Order(30)
  void upgradesKafkaWithRollingRestart() {
    testCluster.runScenario(
        "Kafka 4.2 to 4.3, and defaults 7 to 10", ExpectedRestarts.rolling(), () -> {
          testCluster
              .project()
              .replaceInKafkaYaml("version: 4.2.2", "version: " + TestCluster.KAFKA_VERSION);
          String log = testCluster.deploy();
          assertTrue(log.contains("node.jar has a ConfigMap of its own"), log);
        });
  }

  @Test
  @Order(40)
  void raisesMetadataVersionWithoutRestart() {
    testCluster.runScenario("metadataVersion 4.2 to 4.3", ExpectedRestarts.none(), () -> {
      assertMetadataVersion("4.2");
      testCluster.project().addSpecFields("metadataVersion: \"4.3\"");
      testCluster.deploy();
      testCluster.awaitRollout();
      assertMetadataVersion("4.3");
    });
  }

  private static void assertMetadataVersion(String version) {
    String describe = "/opt/kafka/bin/kafka-features.sh"
        + " --command-config /etc/kafka-k3s/client.properties"
        + " --bootstrap-server kafka-0.kafka.drill-released.svc.cluster.local:9094 describe";
    Wait.until("the metadata version is " + version, () -> {
      String features = testCluster.namespace().exec("kafka-0", "kafka", describe);
      assertTrue(features.contains("FinalizedVersionLevel: " + version + "-IV"), features);
      return true;
    });
  }
}
