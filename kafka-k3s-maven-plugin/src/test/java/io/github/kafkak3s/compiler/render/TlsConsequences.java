package io.github.kafkak3s.compiler.render;

import static io.github.kafkak3s.compiler.render.SecuredClusterTest.assertOnlyOwnCertificates;
import static io.github.kafkak3s.compiler.render.SecuredClusterTest.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.brokers.rehearse.LiveTraffic;
import io.github.kafkak3s.brokers.rehearse.Rehearsal.Traffic;
import io.github.kafkak3s.compiler.GoldenBundles;
import io.github.kafkak3s.core.certificates.Authority;
import io.github.kafkak3s.lab.BareNode;
import io.github.kafkak3s.lab.BareNodes;
import io.github.kafkak3s.lab.EmittedCluster;
import io.github.kafkak3s.lab.LabBundles;
import io.github.kafkak3s.lab.Reproduces;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Tests enabling and disabling TLS and authentication under client traffic, and the golden bundles
 * that start with both enabled.
 */
public class TlsConsequences {
  private static final String PLAIN = """
      apiVersion: kafka-k3s/v1
      kind: KafkaCluster
      metadata: {name: kafka}
      spec:
        version: %s
        nodePools: {kafka: {replicas: 3, storage: {size: 10Gi}}}
      """;

  private static final String USED = PLAIN + "  tls: {secret: kafka-tls, plaintext: used}\n";
  private static final String OPEN = PLAIN + "  tls: {secret: kafka-tls, plaintext: open}\n";
  private static final String TLS = PLAIN + "  tls: {secret: kafka-tls}\n";

  private static final String AUTHENTICATION = """
        authentication: scram-sha-512
        users: {ops: {superUser: true}}
      """;

  private static void assertNothingLost(LiveTraffic traffic) {
    Traffic seen = traffic.stopAndVerify();
    assertTrue(seen.acknowledged() > 0, seen::toString);
    assertEquals(seen.sent(), seen.acknowledged(), seen::toString);
    assertEquals(0, seen.lost(), seen::toString);
  }

  /**
   * Simulates a GitOps sync, running the provisioner during the rolling update. Prints the longest
   * time for which writes were blocked.
   */
  private static void applyChangeAndRoll(
      EmittedCluster cluster, String description, String kafkaYaml, LiveTraffic... traffic)
      throws Exception {
    cluster.change(kafkaYaml);
    CompletableFuture<Void> job = CompletableFuture.runAsync(cluster::provision);
    performRollingUpdate(cluster, description, traffic);
    job.join();
  }

  private static void performRollingUpdate(
      EmittedCluster cluster, String description, LiveTraffic... traffic) throws Exception {
    long pause = cluster.roll(traffic);
    System.out.println(description + ": writes paused for at most " + pause + " ms");
  }

  @Reproduces("KK9515")
  void enablesAndDisablesTlsInStagesWithoutLoss(String release) throws Exception {
    String plaintext = PLAIN.formatted(release);
    try (EmittedCluster cluster = EmittedCluster.of(release, plaintext)) {
      cluster.boot();
      LiveTraffic plain = cluster.startTraffic("plain", cluster.plainClient(9092));
      applyChangeAndRoll(cluster, "to used", USED.formatted(release) + AUTHENTICATION, plain);
      LiveTraffic secured = cluster.startTraffic("secured", cluster.client("kafka-user-ops"));
      applyChangeAndRoll(
          cluster, "to open", OPEN.formatted(release) + AUTHENTICATION, plain, secured);
      assertNothingLost(plain);
      applyChangeAndRoll(cluster, "to closed", TLS.formatted(release) + AUTHENTICATION, secured);
      applyChangeAndRoll(
          cluster, "back to open", OPEN.formatted(release) + AUTHENTICATION, secured);
      plain = cluster.startTraffic("again", cluster.plainClient(9092));
      applyChangeAndRoll(
          cluster, "back to used", USED.formatted(release) + AUTHENTICATION, plain, secured);
      assertNothingLost(secured);
      applyChangeAndRoll(cluster, "back to plaintext", plaintext, plain);
      assertNothingLost(plain);
    }
  }

  @Reproduces("KK9515")
  void enablingTlsInOneStepIsolatesUpdatedNode(String release) throws Exception {
    String plaintext = PLAIN.formatted(release);
    try (EmittedCluster cluster = EmittedCluster.of(release, plaintext)) {
      cluster.boot();
      LiveTraffic plain = cluster.startTraffic("plain", cluster.plainClient(9092));
      cluster.change(TLS.formatted(release));
      assertUpdatedNodeIsIsolated(cluster);
      cluster.change(plaintext + "  listeners: {QUORUM: {port: 9093, for: controllers}}\n");
      assertUpdatedNodeIsIsolated(cluster);
      assertNothingLost(plain);
    }
  }

  /**
   * Asserts that the first updated pod cannot reach the other nodes and exits, causing a crash
   * loop.
   */
  private static void assertUpdatedNodeIsIsolated(EmittedCluster cluster) throws Exception {
    BareNode last = cluster.node("kafka-2");
    last.stop()
        .configure(BareNodes.withShortRegistrationTimeout(last.options()))
        .start();
    BareNode.ProcessResult ended = last.awaitExit();
    assertTrue(ended.exitCode() != 0, ended::toString);
  }

  @Reproduces("KK9512")
  void addsAuthenticationThroughSeparateListener(String release) throws Exception {
    String tls = TLS.formatted(release);
    String login = "    LOGIN: {port: 9097, for: clients}\n";
    String both = "    CLIENT_TLS: {port: 9095, for: clients, authentication: none}\n" + login;
    try (EmittedCluster cluster = EmittedCluster.of(release, tls)) {
      cluster.boot();
      LiveTraffic open = cluster.startTraffic("open", cluster.client("kafka-client"));
      applyChangeAndRoll(
          cluster, "logins beside", tls + AUTHENTICATION + "  listeners:\n" + both, open);
      LiveTraffic known = cluster.startTraffic("known", cluster.client("kafka-user-ops"));
      assertNothingLost(open);
      // Also renew the certificate, as may happen during any update.
      cluster.renewCertificate();
      applyChangeAndRoll(
          cluster, "logins alone", tls + AUTHENTICATION + "  listeners:\n" + login, known);
      assertNothingLost(known);
      assertRefused("Timeout", cluster, cluster.client("kafka-client"), "reach", "open");
    }
  }

  @Reproduces({})
  void caRotationNeedsThreeRollingRestarts(String release) throws Exception {
    String tls = TLS.formatted(release);
    try (EmittedCluster cluster = EmittedCluster.of(release, tls)) {
      cluster.boot();
      Authority old = cluster.authority();
      Authority next = old.createUnrelatedCaWithSameName();
      LiveTraffic traffic = cluster.startTraffic("orders", cluster.clientTrusting(9095, old, next));
      cluster.installCertificate(next, next);
      assertUpdatedNodeIsIsolated(cluster);
      for (Authority signer : List.of(old, next)) {
        cluster.installCertificate(signer, old, next);
        performRollingUpdate(cluster, "both authorities are trusted", traffic);
      }
      cluster.installCertificate(next, next);
      performRollingUpdate(cluster, "the new one alone", traffic);
      assertNothingLost(traffic);
    }
  }

  private static String readGoldenKafkaYaml(String name, String release) throws Exception {
    return Files.readString(
            CaseFiles.groupDirectory(GoldenBundles.GROUP).resolve(name).resolve("kafka.yaml"))
        .replace(LabBundles.RELEASE, release);
  }

  @Reproduces({})
  void goldenBundleGrantsDeclaredAccess(String release) throws Exception {
    try (EmittedCluster cluster =
        EmittedCluster.of(release, readGoldenKafkaYaml("secured", release))) {
      cluster.boot();
      cluster.provision();
      SecuredClusterTest.assertAccessControl(cluster);
    }
  }

  @Reproduces({})
  void authenticatesUsersByCertManagerCertificates(String release) throws Exception {
    try (EmittedCluster cluster =
        EmittedCluster.of(release, readGoldenKafkaYaml("cert-manager", release))) {
      cluster.boot();
      cluster.provision();
      cluster.connectAs(cluster.clientWithCertificate("events", 9094, false)).createTopic("orders");
      assertEquals(
          5,
          cluster
              .connectAs(cluster.clientWithCertificate("shop", 9095, false))
              .produce("orders", 5));
      assertRefused(
          "TopicAuthorization",
          cluster,
          cluster.clientWithCertificate("others", 9095, false),
          "produce",
          "orders",
          "1");
      assertRefused(
          "Ssl", cluster, cluster.clientWithCertificate("shop", 9095, true), "reach", "orders");
      assertOnlyOwnCertificates(cluster, "events", "orders");
    }
  }
}
