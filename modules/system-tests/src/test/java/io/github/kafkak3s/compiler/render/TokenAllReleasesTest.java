package io.github.kafkak3s.compiler.render;

import static io.github.kafkak3s.compiler.render.AccessAssertions.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.loopback.BareNode;
import io.github.kafkak3s.loopback.GeneratedCluster;
import io.github.kafkak3s.loopback.Reproduces;
import io.github.kafkak3s.loopback.TokenIssuer;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

/** Tests OAuth token authentication alongside password authentication. */
@Tag("all-releases")
class TokenAllReleasesTest {
  private static final String KAFKA_YAML = """
      apiVersion: kafka-k3s/v1
      kind: KafkaCluster
      metadata: {name: orders}
      spec:
        version: %s
        nodePools: {orders: {replicas: 1, storage: {size: 10Gi}}}
        tls: {secret: orders-tls}
        authentication: scram-sha-512
        oauth:
          issuer: %2$s
          audience: kafka
          usernameClaim: azp
          jwksEndpointUrl: %2$s/keys
          tokenEndpointUrl: %2$s/token
          certificateAuthority: |
      %3$s
        topics: {orders.placed: {}, orders.audit: {}}
        users:
          shop: {writes: [orders.placed]}
          billing: {reads: [orders.*]}
      """;

  @Reproduces(value = {})
  void acceptsValidTokensAlongsidePasswords(String release) throws Exception {
    try (TokenIssuer issuer = new TokenIssuer();
        GeneratedCluster cluster = GeneratedCluster.of(
            release,
            KAFKA_YAML.formatted(
                release, issuer.url(), issuer.caCertificatePem().indent(8)))) {
      cluster.formatAndStartAll();
      cluster.runProvisioner();
      String topic = "orders.placed";
      Path shop = cluster.clientConfigFromSecret("orders-user-shop", "client-oauth.properties");
      Path billing = cluster.clientConfigFromSecret("orders-user-billing");
      assertEquals(5, cluster.connectWithConfig(shop).produce(topic, 5));
      assertEquals(
          5, cluster.connectWithConfig(billing).consume(topic, "billing", 5), "with its password");
      assertRefused("TopicAuthorization", cluster, shop, "produce", "orders.audit", "1");

      String user = "orders-user-shop";
      Path token = cluster.clientConfigWithToken(user, issuer.createToken("shop", "kafka", 60));
      assertEquals(5, cluster.connectWithConfig(token).produce(topic, 5));
      Path stranger =
          cluster.clientConfigWithToken(user, issuer.createToken("stranger", "kafka", 60));
      assertRefused("TopicAuthorization", cluster, stranger, "produce", topic, "1");
      Path other = cluster.clientConfigWithToken(user, issuer.createToken("shop", "other", 60));
      assertRefused("SaslAuthentication", cluster, other, "reach", topic);
      Path broker =
          cluster.clientConfigWithToken(user, issuer.createToken("CN=orders", "kafka", 60));
      assertRefused("SaslAuthentication", cluster, broker, "produce", topic, "1");
      Path expired = cluster.clientConfigWithToken(user, issuer.createToken("shop", "kafka", -60));
      assertRefused("SaslAuthentication", cluster, expired, "reach", topic);

      BareNode node = cluster.node("orders-0").stop().configureJvm("-Dnothing=1");
      if (!release.startsWith("3.")) {
        BareNode.ProcessResult ended = node.start().awaitExit();
        assertTrue(ended.failedWith("oauthbearer.allowed.urls"), ended::toString);
      }
    }
  }

  /**
   * A broker fetches the OAuth provider's keys at startup and does not start without them, so a
   * provider outage also affects clients that use passwords.
   */
  @Reproduces(value = {})
  void brokerFailsToStartWhenProviderIsDown(String release) throws Exception {
    TokenIssuer issuer = new TokenIssuer();
    try (GeneratedCluster cluster = GeneratedCluster.of(
        release,
        KAFKA_YAML.formatted(release, issuer.url(), issuer.caCertificatePem().indent(8)))) {
      cluster.formatAndStartAll();
      BareNode node = cluster.node("orders-0").stop();
      issuer.close();
      BareNode.ProcessResult ended = node.start().awaitExit();
      assertTrue(
          ended.failedWith("DefaultJwtValidator defined in the")
              || ended.failedWith("initializing the VerificationKeyResolver"),
          ended::output);
    }
  }
}
