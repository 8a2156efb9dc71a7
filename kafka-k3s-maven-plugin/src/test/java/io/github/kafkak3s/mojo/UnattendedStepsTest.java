package io.github.kafkak3s.mojo;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import org.apache.maven.api.plugin.testing.Basedir;
import org.apache.maven.api.plugin.testing.MojoTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the plan's reminders for a cluster without the agent. */
@MojoTest
@Basedir("src/test/resources/goals")
class UnattendedStepsTest extends GitProjectCases {
  private static final String BOOTSTRAP_STEP = "set bootstrap: false in this commit";
  private static final String RENEWAL_STEP = "restart the Kafka pods after each renewal";

  @BeforeEach
  void writeKafkaYaml() throws IOException {
    Files.writeString(directory.resolve("kafka.yaml"), """
        apiVersion: kafka-k3s/v1
        kind: KafkaCluster
        metadata: {name: kafka}
        spec:
          version: 4.3.1
          agent: false
          bootstrap: true
          restarter: false
          tls: {certManager: {issuer: ca}}
          nodePools: {kafka: {replicas: 3, storage: {size: 20Gi}}}
          topics: {orders: {partitions: 3}}
        """);
  }

  @Test
  void everyChangeWarnsUntilBootstrapIsOff() throws Exception {
    commitToMain();
    assertFalse(run(plan).contains(BOOTSTRAP_STEP));

    edit("partitions: 3", "partitions: 6");
    assertTrue(run(generate).contains(BOOTSTRAP_STEP), this::loggedText);
    assertTrue(run(check).contains(BOOTSTRAP_STEP), this::loggedText);

    edit("bootstrap: true", "bootstrap: false");
    assertFalse(run(plan).contains(BOOTSTRAP_STEP), this::loggedText);
  }

  @Test
  void shortCertificateNeedsTheRestarterOrManualRestarts() throws Exception {
    assertFalse(run(plan).contains(RENEWAL_STEP), this::loggedText);

    edit("issuer: ca", "issuer: ca, duration: 24h");
    assertTrue(run(plan).contains(RENEWAL_STEP), this::loggedText);

    edit("restarter: false", "restarter: true");
    assertFalse(run(plan).contains(RENEWAL_STEP), this::loggedText);
  }
}
