package io.github.kafkak3s.compiler.render;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.loopback.GeneratedCluster;
import java.nio.file.Path;

/** Assertions about what the clients of a secured cluster may do. */
final class AccessAssertions {
  private AccessAssertions() {}

  /** Asserts the allowed and denied operations for the users {@code shop} and {@code billing}. */
  static void assertAccessControl(GeneratedCluster cluster) throws Exception {
    String topic = "orders.placed";
    Path shop = cluster.clientConfigFromSecret("orders-user-shop");
    Path billing = cluster.clientConfigFromSecret("orders-user-billing");
    assertEquals(5, cluster.connectWithConfig(shop).produce(topic, 5));
    assertEquals(5, cluster.connectWithConfig(billing).consume(topic, "billing", 5));

    assertRefused("TopicAuthorization", cluster, shop, "produce", "orders.audit", "1");
    // The error is a cluster authorization error, because a user without any write permission
    // cannot even obtain a producer ID.
    assertRefused("ClusterAuthorization", cluster, billing, "produce", topic, "1");
    assertRefused("GroupAuthorization", cluster, billing, "consume", topic, "others", "1");
    Path wrong = cluster.clientConfigWithWrongPassword("orders-user-shop");
    assertRefused("SaslAuthentication", cluster, wrong, "reach", topic);
    assertRefused("Timeout", cluster, cluster.plaintextClientConfig(9095), "reach", topic);
    assertAcceptsOnlyClusterCaCertificates(cluster, "orders", topic);
  }

  /** Asserts that the internal listener accepts only certificates signed by the cluster's CA. */
  static void assertAcceptsOnlyClusterCaCertificates(
      GeneratedCluster cluster, String name, String topic) throws Exception {
    cluster
        .connectWithConfig(cluster.clientConfigWithCertificate(name, 9094, false))
        .describeTopic(topic);
    assertRefused(
        "Ssl", cluster, cluster.clientConfigWithCertificate(name, 9094, true), "reach", topic);
  }

  static void assertRefused(
      String expectedError, GeneratedCluster cluster, Path client, String... request)
      throws Exception {
    String refusal = cluster.connectWithConfig(client).expectFailure(request);
    assertTrue(refusal.contains(expectedError), () -> expectedError + " expected: " + refusal);
  }
}
