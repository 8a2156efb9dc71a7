package io.github.kafkak3s.compiler.secrets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.core.certificates.CertificateAuthority;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.network.ConnectionMode;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.ssl.SslFactory;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

/**
 * Tests that Kafka's own classes can load the generated client files and complete a TLS handshake
 * with the broker certificate.
 */
class ClientPropertiesTest {
  private final CertificateAuthority authority;

  ClientPropertiesTest() throws Exception {
    authority = CertificateAuthority.createForCluster("orders");
  }

  private String generateSecret(Cluster cluster, String name) throws Exception {
    return new ClusterSecrets(cluster)
        .generateManifest(name, Optional.of(authority), Optional.empty(), Optional.empty());
  }

  /** Returns the producer config parsed from a Secret's client file. */
  private static Map<String, ?> parseProducerConfig(String secret) throws Exception {
    return parseProducerConfig(secret, "client.properties");
  }

  private static Map<String, ?> parseProducerConfig(String secret, String file) throws Exception {
    Properties options = new Properties();
    options.load(new StringReader(SecretManifest.readValue(secret, file).orElseThrow()));
    options.put("key.serializer", StringSerializer.class);
    options.put("value.serializer", StringSerializer.class);
    return new ProducerConfig(options).values();
  }

  private SslFactory createServerSslFactory(Cluster cluster, String clientAuth) throws Exception {
    String secret = generateSecret(cluster, "orders-tls");
    Map<String, Object> options = new HashMap<>();
    options.put("ssl.protocol", "TLSv1.3");
    options.put("ssl.client.auth", clientAuth);
    options.put("ssl.keystore.type", "PEM");
    options.put("ssl.keystore.certificate.chain", readAsPassword(secret, "tls.crt"));
    options.put("ssl.keystore.key", readAsPassword(secret, "tls.key"));
    options.put("ssl.truststore.type", "PEM");
    options.put("ssl.truststore.certificates", readAsPassword(secret, "ca.crt"));
    SslFactory factory = new SslFactory(ConnectionMode.SERVER);
    factory.configure(options);
    return factory;
  }

  private static Password readAsPassword(String secret, String key) {
    return new Password(SecretManifest.readValue(secret, key).orElseThrow());
  }

  /** Performs a TLS handshake and returns the server's session. */
  private static SSLSession handshake(SslFactory server, Map<String, ?> client, String host)
      throws SSLException {
    try (SslFactory factory = new SslFactory(ConnectionMode.CLIENT)) {
      factory.configure(client);
      SSLEngine here = factory.createSslEngine(host, 9095);
      SSLEngine there = server.createSslEngine("client", 1);
      ByteBuffer up = ByteBuffer.allocate(1 << 17);
      ByteBuffer down = ByteBuffer.allocate(1 << 17);
      while (isHandshakePending(here) || isHandshakePending(there)) {
        advanceHandshake(here, down, up);
        advanceHandshake(there, up, down);
      }
      return there.getSession();
    }
  }

  private static boolean isHandshakePending(SSLEngine engine) {
    return engine.getSession().getProtocol().equals("NONE")
        || engine.getHandshakeStatus() != HandshakeStatus.NOT_HANDSHAKING;
  }

  private static void advanceHandshake(SSLEngine engine, ByteBuffer in, ByteBuffer out)
      throws SSLException {
    ByteBuffer data = ByteBuffer.allocate(1 << 17);
    engine.wrap(ByteBuffer.allocate(0), out);
    in.flip();
    engine.unwrap(in, data);
    in.compact();
    for (Runnable task = engine.getDelegatedTask(); task != null; ) {
      task.run();
      task = engine.getDelegatedTask();
    }
  }

  private void assertConnectsToAllHosts(
      Cluster cluster, Map<String, ?> client, String clientAuth, String user, String... outside)
      throws Exception {
    List<String> hosts = new ArrayList<>(List.of(outside));
    hosts.addAll(List.of("orders-bootstrap", "orders-bootstrap.shop.svc", cluster.bootstrapHost()));
    cluster.pools().get(0).nodes().forEach(node -> hosts.add(node.host()));
    try (SslFactory nodes = createServerSslFactory(cluster, clientAuth)) {
      for (String host : hosts) {
        SSLSession session = handshake(nodes, client, host);
        if (!user.isEmpty()) {
          assertEquals(user, session.getPeerPrincipal().getName());
        }
      }
      assertThrows(SSLException.class, () -> handshake(nodes, client, "billing-bootstrap"));
    }
  }

  @Test
  void clientCertificateAuthenticatesUser() throws Exception {
    Cluster cluster = SecuredCluster.withSpecFields(
        "tls: {secret: orders-tls}",
        "authentication: mutual-tls",
        "users: {shop: {}}",
        "listeners:",
        "  LAN: {port: 9097, for: clients, expose: {type: LoadBalancer, host: k3s.lan, port: 9092}}",
        "  OFFICE: {port: 9099, for: clients, expose: {type: NodePort, host: 192.0.2.210, port: 31090}}");
    Map<String, ?> client = parseProducerConfig(generateSecret(cluster, "orders-user-shop"));
    assertConnectsToAllHosts(cluster, client, "required", "CN=shop", "k3s.lan", "192.0.2.210");
  }

  @Test
  void jaasConfigUsesPasswordFromSecret() throws Exception {
    Cluster cluster = SecuredCluster.withUsers("shop");
    String secret = generateSecret(cluster, "orders-user-shop");
    Map<String, ?> client = parseProducerConfig(secret);
    assertConnectsToAllHosts(cluster, client, "none", "");
    assertEquals("SASL_SSL", client.get("security.protocol"));
    assertEquals("SCRAM-SHA-512", client.get("sasl.mechanism"));
    assertEquals(
        Map.of(
            "username",
            "shop",
            "password",
            SecretManifest.readValue(secret, "password").orElseThrow()),
        JaasContext.loadClientContext(client).configurationEntries().get(0).getOptions());
  }

  @Test
  void certificateCoversExternalAddresses() throws Exception {
    Cluster cluster = SecuredCluster.withSpecFields(
        "tls: {secret: orders-tls}",
        "listeners:",
        "  LAN: {port: 9097, for: clients, expose: {type: LoadBalancer, host: 192.0.2.10}}",
        "  WEB: {port: 9098, for: clients, expose: {type: Traefik, host: kafka.example.com}}");
    String secret = generateSecret(cluster, "orders-client");
    Map<String, ?> web = parseProducerConfig(secret, "client-web.properties");
    assertEquals(List.of("kafka.example.com:443"), web.get("bootstrap.servers"));
    try (SslFactory nodes = createServerSslFactory(cluster, "none")) {
      handshake(nodes, web, "kafka.example.com");
      handshake(nodes, web, "orders-2.kafka.example.com");
      handshake(nodes, parseProducerConfig(secret, "client-lan.properties"), "192.0.2.10");
      assertThrows(SSLException.class, () -> handshake(nodes, web, "192.0.2.11"));
    }
  }

  @Test
  void connectsWithTlsWithoutAuthentication() throws Exception {
    Cluster cluster = SecuredCluster.withSpecFields("tls: {secret: orders-tls}");
    assertConnectsToAllHosts(
        cluster, parseProducerConfig(generateSecret(cluster, "orders-client")), "none", "");
  }
}
