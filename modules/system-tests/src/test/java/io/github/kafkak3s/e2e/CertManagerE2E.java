package io.github.kafkak3s.e2e;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** End-to-end test of docs/cert-manager.md with passwords. Skipped without cert-manager. */
@OnCluster
class CertManagerE2E {
  @RegisterExtension
  static final TestCluster testCluster = TestCluster.named("cert-manager");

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
    testCluster.runScenario("cert-manager, SCRAM: first start", ExpectedRestarts.none(), () -> {
      cluster.deploy("scram-sha-512");
      cluster.awaitStatusContaining("ClusterIssuer " + cluster.issuerName() + " does not exist");
      cluster.createIssuers();
      updateSecrets();
      client = cluster.startClient();
    });
    cluster.assertNetworkPoliciesAreEnforced();
  }

  @Test
  @Order(2)
  void newClientWithOldSecretConnectsAfterCaIsRenewed() {
    testCluster.runScenario(
        "cert-manager, SCRAM: CA renewed with its key", ExpectedRestarts.none(), () -> {
          cluster.renewCa("{\"duration\": \"87601h\"}");
          testCluster.stopClient(client);
          client = cluster.startClient();
        });
    String status = testCluster.awaitHealthyStatus();
    assertFalse(status.contains("The CA "), status);
  }

  @Test
  @Order(3)
  void statusReportsChangedCaAndClientsConnectWithUpdatedSecrets() {
    testCluster.runScenario("cert-manager, SCRAM: CA replaced", ExpectedRestarts.none(), () -> {
      testCluster.stopClient(client);
      cluster.renewCa(
          "{\"duration\": \"2160h\", \"privateKey\": {\"rotationPolicy\": \"Always\"}}");
      String status = cluster.awaitStatusContaining("The CA of Kafka changed on ");
      assertTrue(status.contains("The CA CN=kafka-ca expires on "), status);
      updateSecrets();
      client = cluster.startClient();
    });
  }

  private static void updateSecrets() {
    testCluster
        .project()
        .sh(cluster.docCommandsUnderHeading("## Passwords, tokens or no authentication"))
        .outputOrFail();
  }
}
