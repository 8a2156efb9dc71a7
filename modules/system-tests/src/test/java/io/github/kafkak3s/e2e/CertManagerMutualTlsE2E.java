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

  private static ClientDeployment client;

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
    testCluster.runScenario(
        "cert-manager, mutual-tls: first start", ExpectedRestarts.none(), () -> {
          cluster.createIssuers();
          cluster.deploy("mutual-tls");
          applyUserManifests();
          client = cluster.startClient();
        });
    cluster.assertNetworkPoliciesAreEnforced();
  }

  @Test
  @Order(2)
  void reapplyingManifestsRestoresDeletedSecret() {
    testCluster.runScenario(
        "cert-manager, mutual-tls: Secret deleted", ExpectedRestarts.none(), () -> {
          testCluster.stopClient(client);
          TestNamespace web = cluster.clientNamespace();
          web.kubectl("delete", "secret", CertManagerCluster.SECRET);
          Wait.until(
              "cert-manager has created the Secret again",
              () -> !web.kubectl("get", "secret", CertManagerCluster.SECRET).isEmpty());
          applyUserManifests();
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
          () -> forward.output().contains("Clients can connect with ") || !forward.isAlive());
      assertTrue(forward.output().contains("Clients can connect with "), forward.output());
    }
  }

  private static void applyUserManifests() {
    testCluster.project().sh(cluster.docCommandsUnderHeading("## Mutual TLS")).outputOrFail();
  }
}
