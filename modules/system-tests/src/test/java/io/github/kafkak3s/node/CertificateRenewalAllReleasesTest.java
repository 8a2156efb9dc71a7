package io.github.kafkak3s.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.PropertiesLines;
import io.github.kafkak3s.core.certificates.CertificateAuthority;
import io.github.kafkak3s.core.certificates.TlsIdentity;
import io.github.kafkak3s.loopback.BareNode;
import io.github.kafkak3s.loopback.BareNodes;
import io.github.kafkak3s.loopback.LoopbackClient;
import io.github.kafkak3s.loopback.Reproduces;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import javax.security.auth.x500.X500Principal;
import org.junit.jupiter.api.Tag;

/**
 * Renews certificates while Kafka runs, and tests which operations still work after the old
 * certificates expire. The files are behind symbolic links, as in a Secret volume.
 */
@Tag("all-releases")
class CertificateRenewalAllReleasesTest {
  /** The lifetime of the first certificate, long enough to start three nodes on a busy machine. */
  private static final Duration LIFETIME = Duration.ofSeconds(150);

  private static final int BROKER_PORT = 9094;
  private static final int[] VOTERS = {0, 1, 2};

  /** How nodes reload a renewed certificate, and how controllers authenticate to each other. */
  private enum RenewalMode {
    /**
     * The test triggers the reload by altering a config on each broker. Controllers use client
     * certificates.
     */
    ALTERED("SSL"),
    /**
     * The test triggers the reload by altering a config on each broker. Controllers use a password.
     */
    ALTERED_WITH_PASSWORD("SASL_SSL"),
    /**
     * {@link RenewingSslEngineFactory} reloads the certificate. Controllers use client
     * certificates.
     */
    ENGINE_FACTORY("SSL");

    private final String controllerProtocol;

    RenewalMode(String controllerProtocol) {
      this.controllerProtocol = controllerProtocol;
    }
  }

  private static PropertiesLines nodeConfig(BareNodes nodes, int id, RenewalMode renewal) {
    String store = nodes.workingDirectory().resolve("volume/keystore.pem").toString();
    PropertiesLines options = nodes
        .combinedNodeConfig(id, VOTERS)
        .with(
            "listeners",
            nodes.formatListener("PLAINTEXT", id) + ",BROKER://" + nodes.address(id) + ":"
                + BROKER_PORT + "," + nodes.formatListener("CONTROLLER", id))
        .with(
            "advertised.listeners",
            "PLAINTEXT://kafka-" + id + ":" + BareNodes.CLIENT_PORT + ",BROKER://kafka-" + id + ":"
                + BROKER_PORT)
        .with("inter.broker.listener.name", "BROKER")
        .with(
            "listener.security.protocol.map",
            "PLAINTEXT:PLAINTEXT,BROKER:SSL,CONTROLLER:" + renewal.controllerProtocol)
        .with("ssl.truststore.type", "PEM")
        .with(
            "ssl.truststore.location",
            nodes.workingDirectory().resolve("volume/ca.crt").toString())
        .with("listener.name.broker.ssl.client.auth", "required")
        // Close idle connections quickly, so that no connection from the last leader election is
        // still open when the certificate expires.
        .with("connections.max.idle.ms", "10000")
        .with("default.replication.factor", "3")
        .with("min.insync.replicas", "2");
    if (renewal == RenewalMode.ENGINE_FACTORY) {
      options = options
          .without("ssl.truststore.type")
          .without("ssl.truststore.location")
          .with("ssl.engine.factory.class", RenewingSslEngineFactory.class.getName())
          .with("lab.tls.directory", nodes.workingDirectory().resolve("volume").toString());
    } else {
      for (String listener : List.of("broker", "controller")) {
        String prefix = "listener.name." + listener + ".ssl.keystore.";
        options = options.with(prefix + "type", "PEM").with(prefix + "location", store);
      }
    }
    return renewal == RenewalMode.ALTERED_WITH_PASSWORD
        ? options
            .with("sasl.mechanism.controller.protocol", "PLAIN")
            .with("listener.name.controller.sasl.enabled.mechanisms", "PLAIN")
            .with(
                "listener.name.controller.plain.sasl.jaas.config",
                "org.apache.kafka.common.security.plain.PlainLoginModule required"
                    + " username=\"node\" password=\"of-the-lab\" user_node=\"of-the-lab\";")
        : options.with("listener.name.controller.ssl.client.auth", "required");
  }

  /**
   * Updates the certificate files as the kubelet does: writes a new directory, then points the
   * {@code ..data} symlink to it.
   */
  private static BigInteger mountCertificate(BareNodes nodes, TlsIdentity identity, String version)
      throws IOException, GeneralSecurityException {
    Path volume = Files.createDirectories(nodes.workingDirectory().resolve("volume"));
    Path data = Files.createDirectory(volume.resolve(".." + version));
    String key = identity.keyPem(Optional.empty());
    Map<String, String> files = Map.of(
        "tls.key",
        key,
        "tls.crt",
        identity.chainPem(),
        "ca.crt",
        TlsIdentity.toPem(identity.chain().get(1)),
        "keystore.pem",
        key + identity.chainPem());
    for (Map.Entry<String, String> file : files.entrySet()) {
      Files.writeString(data.resolve(file.getKey()), file.getValue());
    }
    Path next = Files.createSymbolicLink(volume.resolve("..data_tmp"), data.getFileName());
    Files.move(next, volume.resolve("..data"), StandardCopyOption.ATOMIC_MOVE);
    for (String name : files.keySet()) {
      if (!Files.exists(volume.resolve(name))) {
        Files.createSymbolicLink(volume.resolve(name), Path.of("..data", name));
      }
    }
    return identity.chain().get(0).getSerialNumber();
  }

  /** Returns the serial number of the certificate that a listener presents. */
  private static BigInteger presentedSerialNumber(BareNode node, int port)
      throws IOException, GeneralSecurityException {
    X509TrustManager any = new X509TrustManager() {
      @Override
      public void checkClientTrusted(X509Certificate[] chain, String type) {}

      @Override
      public void checkServerTrusted(X509Certificate[] chain, String type) {}

      @Override
      public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
      }
    };
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, new TrustManager[] {any}, null);
    try (SSLSocket socket =
        (SSLSocket) context.getSocketFactory().createSocket(node.address(), port)) {
      return ((X509Certificate) socket.getSession().getPeerCertificates()[0]).getSerialNumber();
    }
  }

  private static void awaitPresentedCertificate(BareNode node, BigInteger serial) throws Exception {
    Instant end = Instant.now().plusSeconds(60);
    for (int port : List.of(BROKER_PORT, BareNodes.CONTROLLER_PORT)) {
      while (!presentedSerialNumber(node, port).equals(serial)) {
        assertTrue(Instant.now().isBefore(end), node.address() + ":" + port + " is not renewed");
        Thread.sleep(200);
      }
    }
  }

  /**
   * Starts the nodes, renews their certificates without a restart, waits until the old certificates
   * expire, and kills the quorum leader.
   *
   * @return the killed node
   */
  private static BareNode expireCertificatesAndKillLeader(
      BareNodes labNodes, RenewalMode renewal, LoopbackClient client) throws Exception {
    CertificateAuthority authority =
        CertificateAuthority.createForTests(CertificateAuthority.KeyType.EC);
    List<String> names = List.of("kafka-0", "kafka-1", "kafka-2");
    X500Principal subject = new X500Principal("CN=kafka");
    List<BareNode> nodes = new ArrayList<>();
    for (int id : VOTERS) {
      nodes.add(labNodes.createNode(id, nodeConfig(labNodes, id, renewal)).format());
    }
    TlsIdentity first = authority.withLifetime(LIFETIME).issue(subject, names, List.of());
    mountCertificate(labNodes, first, "first");
    for (BareNode node : nodes) {
      node.start();
    }
    client.awaitQuorum(VOTERS.length, VOTERS.length);
    client.createTopic("orders");
    BigInteger serial =
        mountCertificate(labNodes, authority.issue(subject, names, List.of()), "second");
    for (int id : VOTERS) {
      if (renewal != RenewalMode.ENGINE_FACTORY) {
        // Trigger a certificate reload. Any config change does that, even if it sets the default
        // value.
        client.setBrokerConfig(id, "background.threads", "10");
      }
      awaitPresentedCertificate(nodes.get(id), serial);
    }
    Instant expiry = first.chain().get(0).getNotAfter().toInstant().plusSeconds(5);
    assertTrue(Instant.now().isBefore(expiry), "the first certificates were too short-lived");
    Thread.sleep(Duration.between(Instant.now(), expiry).toMillis());
    assertEquals(10, client.produce("orders", 10));
    return nodes.get(client.awaitQuorum(VOTERS.length, VOTERS.length).leader()).kill();
  }

  /** Asserts that the quorum elects a new leader and that the killed node rejoins. */
  private static void assertQuorumSurvivesCertificateExpiry(String release, RenewalMode renewal)
      throws Exception {
    try (BareNodes lab = BareNodes.of(release)) {
      LoopbackClient client = lab.startClient(VOTERS);
      client.setTimeoutSeconds(150);
      BareNode killed = expireCertificatesAndKillLeader(lab, renewal, client);
      client.setClientConfigs("default.api.timeout.ms=120000", "delivery.timeout.ms=120000");
      client.createTopic("after", 1, 1);
      assertEquals(10, client.produce("orders", 10));
      killed.start();
      client.awaitQuorum(VOTERS.length, VOTERS.length);
    }
  }

  @Reproduces({})
  void renewalNeedsNoRestartWithSaslBetweenControllers(String release) throws Exception {
    assertQuorumSurvivesCertificateExpiry(release, RenewalMode.ALTERED_WITH_PASSWORD);
  }

  @Reproduces({})
  void renewalNeedsNoRestartWithCustomEngineFactory(String release) throws Exception {
    assertQuorumSurvivesCertificateExpiry(release, RenewalMode.ENGINE_FACTORY);
  }

  @Reproduces({})
  void renewalNeedsRestartWithMtlsBetweenControllers(String release) throws Exception {
    try (BareNodes lab = BareNodes.of(release)) {
      LoopbackClient client = lab.startClient(VOTERS);
      expireCertificatesAndKillLeader(lab, RenewalMode.ALTERED, client);
      client.setClientConfigs("default.api.timeout.ms=60000");
      String refusal = client.expectFailure("create", "after");
      assertTrue(refusal.contains("Timeout"), refusal);
    }
  }
}
