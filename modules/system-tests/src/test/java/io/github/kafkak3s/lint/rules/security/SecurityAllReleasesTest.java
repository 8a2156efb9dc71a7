package io.github.kafkak3s.lint.rules.security;

import static io.github.kafkak3s.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.PropertiesLines;
import io.github.kafkak3s.loopback.BareNode;
import io.github.kafkak3s.loopback.BareNodes;
import io.github.kafkak3s.loopback.LoopbackClient;
import io.github.kafkak3s.loopback.Reproduces;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;

/** Reproduces the effects of authorizer, SCRAM and TLS misconfigurations. */
@Tag("all-releases")
public class SecurityAllReleasesTest {
  private static final String STANDARD_AUTHORIZER_CLASS =
      "org.apache.kafka.metadata.authorizer.StandardAuthorizer";

  private static final char[] KEY_STORE_PASSWORD = "secret".toCharArray();

  private static PropertiesLines configWithAuthorizer(BareNodes nodes) {
    return nodes.combinedNodeConfig(0, 0).with("authorizer.class.name", STANDARD_AUTHORIZER_CLASS);
  }

  @Reproduces("KK8012")
  void nodeExitsWhenNotSuperUser(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      BareNode node = nodes.createNode(0, configWithAuthorizer(nodes)).format().start();
      BareNode.ProcessResult ended = node.awaitExit();
      assertTrue(ended.failedWith("CLUSTER_AUTHORIZATION_FAILED"), ended::toString);
    }
  }

  @Reproduces("KK8012")
  void replicationFailsWhenBrokerUserIsMissingFromJaas(String release) throws Exception {
    String module = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
    String shop = "username=\"shop\" password=\"secret\"";
    try (BareNodes nodes = BareNodes.of(release)) {
      BareNode broker = null;
      for (int id = 0; id < 2; id++) {
        PropertiesLines options = (id == 0
                ? nodes.combinedNodeConfig(0, 0)
                : nodes.brokerConfig(1, 0))
            .with("listener.security.protocol.map", "PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT")
            .with("inter.broker.listener.name", "PLAINTEXT")
            .with("sasl.enabled.mechanisms", "PLAIN")
            .with("sasl.mechanism.inter.broker.protocol", "PLAIN")
            .with(
                "listener.name.plaintext.plain.sasl.jaas.config",
                module + "username=\"kafka\" password=\"secret\" user_shop=\"secret\";");
        broker = nodes.createNode(id, options).format().startAndAwaitClientPort();
      }
      LoopbackClient client = nodes.startClient(0, 1);
      client.setClientConfigs(
          "security.protocol=SASL_PLAINTEXT",
          "sasl.mechanism=PLAIN",
          "sasl.jaas.config=" + module + shop + ";");
      client.createTopic("orders", 2, 2);
      broker.awaitLog("Authentication failed: Invalid username or password");
    }
  }

  @Reproduces("KK8013")
  void anonymousSuperUserPassesEveryAcl(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      nodes
          .createNode(0, configWithAuthorizer(nodes).with("super.users", "User:ANONYMOUS"))
          .format()
          .startAndAwaitClientPort();
      LoopbackClient client = nodes.startClient(0);
      client.createTopic("orders", 1, 1);
      client.restrictTopicToPrincipal("orders", "User:alice");
      assertEquals(5, client.produce("orders", 5));
    }
  }

  @Reproduces("KK8013")
  void firstAclDeniesAllOtherUsers(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      nodes
          .createNode(0, configWithAuthorizer(nodes).with("allow.everyone.if.no.acl.found", "true"))
          .format()
          .startAndAwaitClientPort();
      LoopbackClient client = nodes.startClient(0);
      client.createTopic("orders", 1, 1);
      assertEquals(5, client.produce("orders", 5));
      client.restrictTopicToPrincipal("orders", "User:alice");
      assertContains("TopicAuthorizationException", client.expectFailure("produce", "orders", "1"));
    }
  }

  @Reproduces("KK8015")
  void scramBetweenControllersPreventsFirstElection(String release) throws Exception {
    String jaas = "org.apache.kafka.common.security.scram.ScramLoginModule required "
        + "username=\"kafka\" password=\"secret\";";
    try (BareNodes nodes = BareNodes.of(release)) {
      BareNode first = nodes.createNode(
          0, BareNodes.withShortRegistrationTimeout(configWithControllerScram(nodes, 0, jaas)));
      BareNode second = nodes.createNode(
          1, BareNodes.withShortRegistrationTimeout(configWithControllerScram(nodes, 1, jaas)));
      for (BareNode node : List.of(first, second)) {
        node.format("--add-scram", "SCRAM-SHA-512=[name=kafka,password=secret]").start();
      }
      assertEquals(1, first.awaitExit().exitCode());
      assertEquals(1, second.awaitExit().exitCode());
      assertContains("Authentication failed", first.log() + second.log());
    }
  }

  private static PropertiesLines configWithControllerScram(BareNodes nodes, int id, String jaas) {
    return nodes
        .combinedNodeConfig(id, 0, 1)
        .with("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:SASL_PLAINTEXT")
        .with("sasl.mechanism.controller.protocol", "SCRAM-SHA-512")
        .with("listener.name.controller.sasl.enabled.mechanisms", "SCRAM-SHA-512")
        .with("listener.name.controller.scram-sha-512.sasl.jaas.config", jaas);
  }

  @Reproduces("KK8017")
  void anyCertificateNamePassesWithoutHostnameVerification(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      PropertiesLines checked =
          configWithControllerTls(nodes, createSelfSignedKeyStore(nodes.workingDirectory()));
      BareNode refused = nodes
          .createNode(0, BareNodes.withShortRegistrationTimeout(checked))
          .format()
          .start();
      BareNode.ProcessResult ended = refused.awaitExit();
      assertEquals(1, ended.exitCode());
      assertContains("SSL handshake failed", ended.output());
      nodes
          .createNode(0, checked.with("ssl.endpoint.identification.algorithm", ""))
          .startAndAwaitClientPort();
    }
  }

  @Reproduces("KK5019")
  void nonPkcs8KeyIsRejected(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      PropertiesLines options = nodes
          .combinedNodeConfig(0, 0)
          .with("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:SSL")
          .with("ssl.keystore.type", "PEM")
          .with(
              "ssl.keystore.location",
              writeSec1PemFile(nodes.workingDirectory()).toString());
      BareNode.ProcessResult ended =
          nodes.createNode(0, options).format().start().awaitExit();
      assertEquals(1, ended.exitCode());
      assertContains("Private key could not be loaded", ended.output());
    }
  }

  /**
   * Writes a key in cert-manager's default format ({@code BEGIN EC PRIVATE KEY}) with its
   * certificate.
   */
  private static Path writeSec1PemFile(Path directory) throws Exception {
    KeyStore store =
        KeyStore.getInstance(createSelfSignedKeyStore(directory).toFile(), KEY_STORE_PASSWORD);
    byte[] whole = store.getKey("elsewhere", KEY_STORE_PASSWORD).getEncoded();
    // PKCS#8 is a sequence of a version, an algorithm and the SEC 1 key.
    int algorithm = derContentOffset(whole, 0) + 3;
    int older = derContentOffset(whole, derContentOffset(whole, algorithm) + whole[algorithm + 1]);
    String text = encodePem("EC PRIVATE KEY", Arrays.copyOfRange(whole, older, whole.length))
        + encodePem("CERTIFICATE", store.getCertificate("elsewhere").getEncoded());
    return Files.writeString(directory.resolve("elsewhere.pem"), text);
  }

  /** Returns the offset of a DER value's content, after its tag and length. */
  private static int derContentOffset(byte[] der, int start) {
    return der[start + 1] >= 0 ? start + 2 : start + 2 + (der[start + 1] & 0x7F);
  }

  private static String encodePem(String label, byte[] content) {
    return "-----BEGIN %s-----\n%s\n-----END %s-----\n"
        .formatted(
            label, Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content), label);
  }

  private static PropertiesLines configWithControllerTls(BareNodes nodes, Path store) {
    return nodes
        .combinedNodeConfig(0, 0)
        .with("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:SSL")
        .with("ssl.keystore.type", "PKCS12")
        .with("ssl.keystore.location", store.toString())
        .with("ssl.keystore.password", "secret")
        .with("ssl.key.password", "secret")
        .with("ssl.truststore.type", "PKCS12")
        .with("ssl.truststore.location", store.toString())
        .with("ssl.truststore.password", "secret");
  }

  /** Creates a self-signed certificate for a host name outside the cluster. */
  private static Path createSelfSignedKeyStore(Path directory) throws Exception {
    Path store = directory.resolve("elsewhere.p12");
    Process keytool = new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
            "-J-Duser.language=en",
            "-genkeypair",
            "-alias",
            "elsewhere",
            "-keyalg",
            "EC",
            "-dname",
            "CN=elsewhere",
            "-ext",
            "SAN=dns:elsewhere",
            "-storetype",
            "PKCS12",
            "-storepass",
            "secret",
            "-keystore",
            store.toString())
        .redirectErrorStream(true)
        .redirectOutput(directory.resolve("keytool.log").toFile())
        .start();
    assertTrue(keytool.waitFor(60, TimeUnit.SECONDS));
    assertEquals(0, keytool.exitValue());
    return store;
  }
}
