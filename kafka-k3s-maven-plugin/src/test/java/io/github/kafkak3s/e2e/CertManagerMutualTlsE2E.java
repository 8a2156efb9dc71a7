package io.github.kafkak3s.e2e;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * End-to-end test of docs/cert-manager.md with {@code mutual-tls}. Skipped without cert-manager.
 */
@OnCluster
class CertManagerMutualTlsE2E {
  @RegisterExtension
  static final TestCluster testCluster = TestCluster.named("mutual-tls");

  private static final CertManagerCluster cluster = new CertManagerCluster(testCluster);

  private static Client client;

  @BeforeAll
  static void requireCertManager() {
    cluster.assumeCertManager();
  }

  @AfterAll
  static void deleteIssuers() {
    cluster.deleteIssuers();
  }

  @Test
  @Order(1)
  void clientInAnotherNamespaceNeedsOnlyItsSecret() {
    testCluster.runScenario("cert-manager, mutual-tls: first start", Restarts.none(), () -> {
      cluster.createIssuers();
      cluster.deploy("mutual-tls");
      applyUsers();
      client = cluster.startClient();
    });
    cluster.assertPoliciesAreEnforced();
  }

  @Test
  @Order(2)
  void deletedSecretIsCompleteAfterApplyingAgain() {
    testCluster.runScenario("cert-manager, mutual-tls: Secret deleted", Restarts.none(), () -> {
      testCluster.stopClient(client);
      Namespace web = cluster.clientNamespace();
      web.kubectl("delete", "secret", CertManagerCluster.SECRET);
      Wait.until(
          "cert-manager has created the Secret again",
          () -> !web.kubectl("get", "secret", CertManagerCluster.SECRET).isEmpty());
      applyUsers();
      client = cluster.startClient();
    });
  }

  @Test
  @Order(3)
  void forwardUsesCertificateFromCertManager() {
    testCluster.skipAfterFailure();
    try (Command forward =
        testCluster.project().startMvn("forward", "-Dkafka-k3s.forward.port=39092")) {
      Wait.until(
          "forward is ready or has failed",
          () -> forward.output().contains("For clients: ") || !forward.isAlive());
      assertTrue(forward.output().contains("For clients: "), forward.output());
    }
  }

  private static void applyUsers() {
    testCluster.project().sh(cluster.commandsAfter("## Mutual TLS")).outputOrFail();
  }
}
