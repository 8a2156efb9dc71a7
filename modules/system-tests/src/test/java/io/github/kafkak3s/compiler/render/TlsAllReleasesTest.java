package io.github.kafkak3s.compiler.render;

import static io.github.kafkak3s.compiler.render.AccessAssertions.assertAcceptsOnlyClusterCaCertificates;
import static io.github.kafkak3s.compiler.render.AccessAssertions.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.brokers.rehearse.LiveTraffic;
import io.github.kafkak3s.brokers.rehearse.Rehearsal.Traffic;
import io.github.kafkak3s.compiler.GoldenBundles;
import io.github.kafkak3s.compiler.SampleBundles;
import io.github.kafkak3s.core.certificates.CertificateAuthority;
import io.github.kafkak3s.loopback.BareNode;
import io.github.kafkak3s.loopback.BareNodes;
import io.github.kafkak3s.loopback.GeneratedCluster;
import io.github.kafkak3s.loopback.Reproduces;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;

/**
 * Tests enabling and disabling TLS and authentication under client traffic, and the golden bundles
 * that start with both enabled.
 */
@Tag("all-releases")
public class TlsAllReleasesTest {
  private static final String PLAINTEXT_KAFKA_YAML = """
      apiVersion: kafka-k3s/v1
      kind: KafkaCluster
      metadata: {name: kafka}
      spec:
        version: %s
        nodePools: {kafka: {replicas: 3, storage: {size: 10Gi}}}
      """;

  private static final String PLAINTEXT_USED_YAML =
      PLAINTEXT_KAFKA_YAML + "  tls: {secret: kafka-tls, plaintext: used}\n";
  private static final String PLAINTEXT_OPEN_YAML =
      PLAINTEXT_KAFKA_YAML + "  tls: {secret: kafka-tls, plaintext: open}\n";
  private static final String TLS_ONLY_YAML = PLAINTEXT_KAFKA_YAML + "  tls: {secret: kafka-tls}\n";

  private static final String AUTHENTICATION_FIELDS = """
        authentication: scram-sha-512
        users: {ops: {superUser: true}}
      """;

  private static void assertNothingLost(LiveTraffic traffic) {
    Traffic seen = traffic.stopAndVerify();
    assertTrue(seen.acknowledged() > 0, seen::toString);
    assertEquals(seen.sent(), seen.acknowledged(), seen::toString);
    assertEquals(0, seen.lost(), seen::toString);
  }

  /** Simulates a GitOps sync, running the provisioner during the rolling update. */
  private static void applyChangeWithRollingUpdate(
      GeneratedCluster cluster, String kafkaYaml, LiveTraffic... traffic) throws Exception {
    cluster.switchKafkaYaml(kafkaYaml);
    CompletableFuture<Void> job = CompletableFuture.runAsync(cluster::runProvisioner);
    performRollingUpdate(cluster, traffic);
    job.join();
  }

  private static void performRollingUpdate(GeneratedCluster cluster, LiveTraffic... traffic)
      throws Exception {
    cluster.runRollingUpdate(traffic);
    for (LiveTraffic each : traffic) {
      each.assertPausedAtMost(LiveTraffic.HANDOVER_PAUSE);
    }
  }

  @Reproduces("KK9515")
  void enablesAndDisablesTlsInStagesWithoutLoss(String release) throws Exception {
    String plaintext = PLAINTEXT_KAFKA_YAML.formatted(release);
    try (GeneratedCluster cluster = GeneratedCluster.of(release, plaintext)) {
      cluster.formatAndStartAll();
      LiveTraffic plain = cluster.startTraffic("plain", cluster.plaintextClientConfig(9092));
      applyChangeWithRollingUpdate(
          cluster, PLAINTEXT_USED_YAML.formatted(release) + AUTHENTICATION_FIELDS, plain);
      LiveTraffic secured =
          cluster.startTraffic("secured", cluster.clientConfigFromSecret("kafka-user-ops"));
      applyChangeWithRollingUpdate(
          cluster, PLAINTEXT_OPEN_YAML.formatted(release) + AUTHENTICATION_FIELDS, plain, secured);
      assertNothingLost(plain);
      applyChangeWithRollingUpdate(
          cluster, TLS_ONLY_YAML.formatted(release) + AUTHENTICATION_FIELDS, secured);
      applyChangeWithRollingUpdate(
          cluster, PLAINTEXT_OPEN_YAML.formatted(release) + AUTHENTICATION_FIELDS, secured);
      plain = cluster.startTraffic("again", cluster.plaintextClientConfig(9092));
      applyChangeWithRollingUpdate(
          cluster, PLAINTEXT_USED_YAML.formatted(release) + AUTHENTICATION_FIELDS, plain, secured);
      assertNothingLost(secured);
      applyChangeWithRollingUpdate(cluster, plaintext, plain);
      assertNothingLost(plain);
    }
  }

  @Reproduces("KK9515")
  void enablingTlsInOneStepIsolatesUpdatedNode(String release) throws Exception {
    String plaintext = PLAINTEXT_KAFKA_YAML.formatted(release);
    try (GeneratedCluster cluster = GeneratedCluster.of(release, plaintext)) {
      cluster.formatAndStartAll();
      LiveTraffic plain = cluster.startTraffic("plain", cluster.plaintextClientConfig(9092));
      cluster.switchKafkaYaml(TLS_ONLY_YAML.formatted(release));
      assertUpdatedNodeIsIsolated(cluster);
      cluster.switchKafkaYaml(
          plaintext + "  listeners: {QUORUM: {port: 9093, for: controllers}}\n");
      assertUpdatedNodeIsIsolated(cluster);
      assertNothingLost(plain);
    }
  }

  /**
   * Asserts that the first updated pod cannot reach the other nodes and exits, causing a crash
   * loop.
   */
  private static void assertUpdatedNodeIsIsolated(GeneratedCluster cluster) throws Exception {
    BareNode last = cluster.node("kafka-2");
    last.stop()
        .configure(BareNodes.withShortRegistrationTimeout(last.options()))
        .start();
    BareNode.ProcessResult ended = last.awaitExit();
    assertTrue(ended.exitCode() != 0, ended::toString);
  }

  @Reproduces("KK9512")
  void addsAuthenticationThroughSeparateListener(String release) throws Exception {
    String tls = TLS_ONLY_YAML.formatted(release);
    String login = "    LOGIN: {port: 9097, for: clients}\n";
    String both = "    CLIENT_TLS: {port: 9095, for: clients, authentication: none}\n" + login;
    try (GeneratedCluster cluster = GeneratedCluster.of(release, tls)) {
      cluster.formatAndStartAll();
      LiveTraffic open =
          cluster.startTraffic("open", cluster.clientConfigFromSecret("kafka-client"));
      applyChangeWithRollingUpdate(
          cluster, tls + AUTHENTICATION_FIELDS + "  listeners:\n" + both, open);
      LiveTraffic known =
          cluster.startTraffic("known", cluster.clientConfigFromSecret("kafka-user-ops"));
      assertNothingLost(open);
      // Also renew the certificate, as may happen during any update.
      cluster.renewCertificate();
      applyChangeWithRollingUpdate(
          cluster, tls + AUTHENTICATION_FIELDS + "  listeners:\n" + login, known);
      assertNothingLost(known);
      assertRefused(
          "Timeout", cluster, cluster.clientConfigFromSecret("kafka-client"), "reach", "open");
    }
  }

  @Reproduces({})
  void caRotationNeedsThreeRollingRestarts(String release) throws Exception {
    String tls = TLS_ONLY_YAML.formatted(release);
    try (GeneratedCluster cluster = GeneratedCluster.of(release, tls)) {
      cluster.formatAndStartAll();
      CertificateAuthority old = cluster.clusterCa();
      CertificateAuthority next = old.createUnrelatedCaWithSameName();
      LiveTraffic traffic =
          cluster.startTraffic("orders", cluster.clientConfigTrusting(9095, old, next));
      cluster.installCertificate(next, next);
      assertUpdatedNodeIsIsolated(cluster);
      for (CertificateAuthority signer : List.of(old, next)) {
        cluster.installCertificate(signer, old, next);
        performRollingUpdate(cluster, traffic);
      }
      cluster.installCertificate(next, next);
      performRollingUpdate(cluster, traffic);
      assertNothingLost(traffic);
    }
  }

  private static String readGoldenKafkaYaml(String name, String release) throws Exception {
    return Files.readString(
            CaseFiles.groupDirectory(GoldenBundles.GROUP).resolve(name).resolve("kafka.yaml"))
        .replace(SampleBundles.RELEASE, release);
  }

  @Reproduces({})
  void goldenBundleGrantsDeclaredAccess(String release) throws Exception {
    try (GeneratedCluster cluster =
        GeneratedCluster.of(release, readGoldenKafkaYaml("secured", release))) {
      cluster.formatAndStartAll();
      cluster.runProvisioner();
      AccessAssertions.assertAccessControl(cluster);
    }
  }

  @Reproduces({})
  void authenticatesUsersByCertManagerCertificates(String release) throws Exception {
    try (GeneratedCluster cluster =
        GeneratedCluster.of(release, readGoldenKafkaYaml("cert-manager", release))) {
      cluster.formatAndStartAll();
      cluster.runProvisioner();
      cluster
          .connectWithConfig(cluster.clientConfigWithCertificate("events", 9094, false))
          .createTopic("orders");
      assertEquals(
          5,
          cluster
              .connectWithConfig(cluster.clientConfigWithCertificate("shop", 9095, false))
              .produce("orders", 5));
      assertRefused(
          "TopicAuthorization",
          cluster,
          cluster.clientConfigWithCertificate("others", 9095, false),
          "produce",
          "orders",
          "1");
      assertRefused(
          "Ssl",
          cluster,
          cluster.clientConfigWithCertificate("shop", 9095, true),
          "reach",
          "orders");
      assertAcceptsOnlyClusterCaCertificates(cluster, "events", "orders");
    }
  }
}
