package io.github.kafkak3s.brokers.local.secure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.brokers.local.LocalChange;
import io.github.kafkak3s.brokers.local.LocalException;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.manifests.LintContext;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.bundle.Bundle;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TestCredentialsTest {
  private static final Set<String> HOST_NAMES =
      Set.of("events-0.events-peers.streaming.svc.cluster.local", "localhost");
  private static final Set<String> ADDRESSES = Set.of("127.1.2.10", "127.0.0.1");
  private static final Pattern SECRET_REFERENCE =
      Pattern.compile("\\$\\{testcredentials:([^:}]+):([^}]+)}");
  private static final String KEY_STORE_PROPERTIES = """
          ssl.keystore.type=PEM
          ssl.keystore.key=${dir:/etc/kafka-tls:tls.key}
          ssl.keystore.certificate.chain=${dir:/etc/kafka-tls:tls.crt}
          ssl.truststore.type=PEM
          ssl.truststore.certificates=${dir:/etc/kafka-tls:ca.crt}
      """;

  @TempDir
  Path directory;

  /**
   * Returns the secured test bundle with text replacements applied. The arguments alternate between
   * old and new text, and each old text must occur in the bundle.
   */
  private static ManifestModel securedBundleWith(String... changes) throws IOException {
    Map<String, String> texts =
        new TreeMap<>(CaseFiles.readFiles(CaseFiles.groupDirectory("rehearse").resolve("secured")));
    for (int i = 0; i < changes.length; i += 2) {
      String from = changes[i];
      String to = changes[i + 1];
      assertTrue(texts.values().stream().anyMatch(text -> text.contains(from)), from);
      texts.replaceAll((file, text) -> text.replace(from, to));
    }
    return buildModel(texts);
  }

  private static ManifestModel buildModel(Map<String, String> texts) {
    Findings findings = new Findings();
    ManifestSet set =
        ManifestSet.of(new Bundle("secured", new TreeMap<>(texts)), "deploy", findings);
    assertEquals(List.of(), findings.sorted());
    return ManifestModel.of(set, LintContext.NONE, new OptionCatalogues());
  }

  /**
   * Returns a bundle with one pod that is configured through environment variables. Additional
   * variables are given as {@code name: value}.
   */
  private static ManifestModel bundleWithImage(String image, String prefix, String... variables) {
    StringBuilder text = new StringBuilder("""
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: kafka, namespace: events}
        spec:
          serviceName: kafka
          replicas: 1
          selector: {matchLabels: {app: kafka}}
          template:
            metadata: {labels: {app: kafka}}
            spec:
              containers:
              - name: kafka
                image: IMAGE
                env:
                - {name: PREFIXPROCESS_ROLES, value: "broker,controller"}
                - {name: PREFIXNODE_ID, value: "0"}
                - {name: PREFIXCONTROLLER_LISTENER_NAMES, value: CONTROLLER}
                - {name: PREFIXLISTENERS, value: "CLIENT://:9092,CONTROLLER://:9093"}
                - name: PREFIXLISTENER_SECURITY_PROTOCOL_MAP
                  value: CLIENT:SASL_SSL,CONTROLLER:SSL
                - {name: PREFIXINTER_BROKER_LISTENER_NAME, value: CLIENT}
                - {name: PREFIXSASL_MECHANISM_INTER_BROKER_PROTOCOL, value: PLAIN}
                - {name: PREFIXSASL_ENABLED_MECHANISMS, value: PLAIN}
        """.replace("IMAGE", image).replace("PREFIX", prefix));
    for (String variable : variables) {
      String[] parts = variable.split(": ");
      text.append("        - {name: ")
          .append(parts[0])
          .append(", ")
          .append(
              parts[1].equals("SECRET")
                  ? "valueFrom: {secretKeyRef: {name: kafka, key: " + parts[0] + "}}}\n"
                  : "value: " + parts[1] + "}\n");
    }
    return buildModel(Map.of("kafka.yaml", text.toString()));
  }

  private TestCredentials credentials(ManifestModel bundle) throws LocalException {
    return TestCredentials.of(bundle, bundle.nodes(), directory.resolve("clients"));
  }

  private Map<String, String> writePodCredentials(TestCredentials credentials, ManifestModel bundle)
      throws LocalException {
    return credentials.writePodCredentials(
        bundle.nodes().get(0), HOST_NAMES, ADDRESSES, directory.resolve("secrets"));
  }

  /** Resolves secret file references in the same way as Kafka's config provider. */
  private Map<String, String> resolveReferences(Map<String, String> options) {
    Map<String, String> resolved = new LinkedHashMap<>();
    options.forEach((option, value) -> {
      Matcher matcher = SECRET_REFERENCE.matcher(value);
      resolved.put(
          option,
          matcher.replaceAll(found -> Matcher.quoteReplacement(
              readText(directory.resolve(found.group(1)).resolve(found.group(2))))));
    });
    return resolved;
  }

  private static String readText(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  /** Loads a Kafka node's key store and trust store with Kafka's own SSL engine factory. */
  private DefaultSslEngineFactory loadStores(ManifestModel bundle, Map<String, String> options) {
    Map<String, Object> all = new HashMap<>();
    for (Map<String, String> each :
        List.of(effectiveConfigOf(bundle), resolveReferences(options))) {
      each.forEach((option, value) -> {
        if (option.startsWith("ssl.")) {
          boolean isSecret = option.contains("password")
              || option.endsWith("keystore.key")
              || option.endsWith("chain")
              || option.endsWith("certificates");
          all.put(option, isSecret ? new Password(value) : value);
        }
      });
    }
    all.remove("ssl.cipher.suites");
    all.put("ssl.protocol", "TLSv1.3");
    DefaultSslEngineFactory factory = new DefaultSslEngineFactory();
    factory.configure(all);
    return factory;
  }

  private static Map<String, String> effectiveConfigOf(ManifestModel bundle) {
    Map<String, String> effective = new LinkedHashMap<>();
    bundle
        .nodes()
        .get(0)
        .effectiveConfig()
        .allProperties()
        .forEach(fact -> fact.value().ifPresent(value -> effective.put(fact.name(), value)));
    return effective;
  }

  private static X509Certificate certificate(KeyStore store) throws Exception {
    String alias = Collections.list(store.aliases()).get(0);
    return (X509Certificate) store.getCertificateChain(alias)[0];
  }

  private static void assertTrustStoreVerifiesKey(DefaultSslEngineFactory stores) throws Exception {
    KeyStore trusted = stores.truststore();
    String alias = Collections.list(trusted.aliases()).get(0);
    certificate(stores.keystore()).verify(trusted.getCertificate(alias).getPublicKey());
  }

  private String certificateSubjectWith(String... changes) throws Exception {
    ManifestModel bundle = securedBundleWith(changes);
    try (TestCredentials credentials = credentials(bundle)) {
      return certificate(
              loadStores(bundle, writePodCredentials(credentials, bundle)).keystore())
          .getSubjectX500Principal()
          .getName();
    }
  }

  @Test
  void overridesSecuritySettingsOfSecuredBundle() throws Exception {
    ManifestModel bundle = securedBundleWith();
    try (TestCredentials credentials = credentials(bundle)) {
      Map<String, String> lines = new LinkedHashMap<>();
      writePodCredentials(credentials, bundle)
          .forEach((option, value) -> lines.put(
              option,
              value.replace(ProviderPaths.forReference(directory.resolve("secrets")), "DIR")));
      Map<String, String> expected = new LinkedHashMap<>();
      expected.put("ssl.keystore.key", "${testcredentials:DIR:key.pem}");
      expected.put("ssl.keystore.certificate.chain", "${testcredentials:DIR:chain.pem}");
      expected.put("ssl.truststore.certificates", "${testcredentials:DIR:ca.pem}");
      expected.put(
          "listener.name.client.scram-sha-512.sasl.jaas.config",
          "org.apache.kafka.common.security.scram.ScramLoginModule required;");
      expected.put("super.users", "User:kafka-broker;User:admin;User:kafka-k3s-client");
      expected.put("config.providers.dir.param.allowed.paths", directory.toString());
      expected.put(
          "config.providers.testcredentials.class",
          "org.apache.kafka.common.config.provider.DirectoryConfigProvider");
      expected.put("config.providers", "dir,testcredentials");
      assertEquals(List.copyOf(expected.entrySet()), List.copyOf(lines.entrySet()));
      assertEquals(List.of(), credentials.describeUnsupportedMechanisms());
    }
  }

  @Test
  void certificateHasBundleSubjectAndPodSans() throws Exception {
    ManifestModel bundle = securedBundleWith();
    try (TestCredentials credentials = credentials(bundle)) {
      DefaultSslEngineFactory stores = loadStores(bundle, writePodCredentials(credentials, bundle));
      assertTrustStoreVerifiesKey(stores);
      X509Certificate certificate = certificate(stores.keystore());
      assertEquals(
          "CN=kafka-broker,O=Example", certificate.getSubjectX500Principal().getName());
      Set<String> names = new TreeSet<>();
      for (List<?> name : certificate.getSubjectAlternativeNames()) {
        names.add(name.get(1).toString());
      }
      Set<String> expected = new TreeSet<>(HOST_NAMES);
      expected.addAll(ADDRESSES);
      assertEquals(expected, names);
    }
  }

  @Test
  void takesSubjectFromCertificateResource() throws Exception {
    assertEquals(
        "CN=kafka-broker,OU=Messaging,O=Example,C=DE",
        certificateSubjectWith(
            "    organizations:\n    - Example\n",
            "    countries: [DE]\n    organizations:\n    - Example\n"
                + "    organizationalUnits: [Messaging]\n"));
    assertEquals(
        "CN=a\\, b,O=Example",
        certificateSubjectWith("commonName: kafka-broker", "commonName: a, b"));
    assertEquals(
        "CN=events,OU=x",
        certificateSubjectWith("commonName: kafka-broker", "literalSubject: CN=events,OU=x"));
    assertEquals(
        "",
        certificateSubjectWith(
            "  commonName: kafka-broker\n  subject:\n    organizations:\n    - Example\n", ""));
  }

  @Test
  void derivesSubjectFromSuperUserWithoutCertificateResource() throws Exception {
    String elsewhere = "secretName: events-tls\n  commonName";
    assertEquals(
        "CN=kafka-broker",
        certificateSubjectWith(elsewhere, "secretName: other-tls\n  commonName"));
    assertEquals(
        "CN=rehearsal,OU=kafka-broker",
        certificateSubjectWith(
            elsewhere,
            "secretName: other-tls\n  commonName",
            "RULE:^CN=([^,]+).*$/$1/,DEFAULT",
            "RULE:^CN=[^,]+,OU=(.*)$/$1/"));
    assertEquals(
        "CN=events,O=Example",
        certificateSubjectWith(
            elsewhere,
            "secretName: other-tls\n  commonName",
            "RULE:^CN=([^,]+).*$/$1/,DEFAULT",
            "DEFAULT",
            "super.users=User:kafka-broker;",
            "super.users=User:CN=events,O=Example;"));
  }

  @Test
  void kafkaLoadsStoresInEveryFormat() throws Exception {
    List<String> forms = List.of(
        // Inline PEM with an encrypted key.
        KEY_STORE_PROPERTIES.strip() + "\n    ssl.key.password=${dir:/etc/kafka-tls:password}\n",
        "ssl.keystore.type=PEM\n    ssl.keystore.location=/etc/kafka-tls/tls.pem\n"
            + "    ssl.truststore.type=PEM\n    ssl.truststore.location=/etc/kafka-tls/ca.crt\n",
        "ssl.keystore.type=PEM\n    ssl.keystore.location=/etc/kafka-tls/tls.pem\n"
            + "    ssl.key.password=secret\n"
            + "    ssl.truststore.type=PEM\n    ssl.truststore.location=/etc/kafka-tls/ca.crt\n",
        // A store without a type, which Kafka treats as JKS.
        "ssl.keystore.location=/etc/kafka-tls/k.jks\n    ssl.keystore.password=changeit\n"
            + "    ssl.truststore.location=/etc/kafka-tls/t.jks\n"
            + "    ssl.truststore.password=changeit\n",
        "ssl.keystore.type=PKCS12\n    ssl.keystore.location=/etc/kafka-tls/k.p12\n"
            + "    ssl.keystore.password=changeit\n    ssl.key.password=changeit\n"
            + "    ssl.truststore.type=JKS\n    ssl.truststore.location=/etc/kafka-tls/t.jks\n");
    int number = 0;
    for (String form : forms) {
      ManifestModel bundle = securedBundleWith(KEY_STORE_PROPERTIES, "    " + form);
      try (TestCredentials credentials = credentials(bundle)) {
        Map<String, String> options = credentials.writePodCredentials(
            bundle.nodes().get(0), HOST_NAMES, ADDRESSES, directory.resolve("secrets-" + number++));
        assertTrustStoreVerifiesKey(loadStores(bundle, options));
        assertFalse(options.toString().contains("changeit"), form);
        assertFalse(credentials.localChanges().toString().contains("changeit"), form);
      }
    }
  }

  @Test
  void addsTrustStoreToEveryTlsListener() throws Exception {
    ManifestModel bundle = securedBundleWith(
        "    ssl.truststore.type=PEM\n"
            + "    ssl.truststore.certificates=${dir:/etc/kafka-tls:ca.crt}\n",
        "");
    try (TestCredentials credentials = credentials(bundle)) {
      Map<String, String> options = writePodCredentials(credentials, bundle);
      for (String listener : List.of("broker", "client", "controller")) {
        String prefix = "listener.name." + listener + ".ssl.truststore.";
        assertEquals("PEM", options.get(prefix + "type"));
        assertTrue(Files.exists(Path.of(options.get(prefix + "location"))));
      }
    }
  }

  @Test
  void replacesStoresFromConfluentImageVariables() throws Exception {
    ManifestModel bundle = bundleWithImage(
        "confluentinc/cp-kafka:8.1.0",
        "KAFKA_",
        "KAFKA_SSL_KEYSTORE_FILENAME: kafka.jks",
        "KAFKA_SSL_KEYSTORE_CREDENTIALS: keystore-password",
        "KAFKA_SSL_KEY_CREDENTIALS: key-password",
        "KAFKA_SSL_TRUSTSTORE_FILENAME: trust.jks",
        "KAFKA_SSL_TRUSTSTORE_CREDENTIALS: trust-password",
        "KAFKA_LISTENER_NAME_CLIENT_PLAIN_SASL_JAAS_CONFIG: SECRET",
        "KAFKA_CONFLUENT_LICENSE: SECRET");
    try (TestCredentials credentials = credentials(bundle)) {
      Map<String, String> options = writePodCredentials(credentials, bundle);
      assertTrustStoreVerifiesKey(loadStores(bundle, options));
      assertEquals("", options.get("confluent.license"));
      assertTrue(
          options
              .get("listener.name.client.plain.sasl.jaas.config")
              .contains("username=\"kafka-k3s-broker\""),
          options::toString);
      assertTrue(
          credentials.localChanges().stream()
              .anyMatch(each -> each.subject().endsWith("sasl.jaas.config")
                  && each.from().equals("a key of a Secret")),
          () -> credentials.localChanges().toString());
    }
  }

  @Test
  void createsStoresForBitnamiImage() throws Exception {
    ManifestModel bundle =
        bundleWithImage("bitnami/kafka:4.0.0", "KAFKA_CFG_", "KAFKA_TLS_TYPE: PEM");
    try (TestCredentials credentials = credentials(bundle)) {
      Map<String, String> options = writePodCredentials(credentials, bundle);
      for (String listener : List.of("client", "controller")) {
        String prefix = "listener.name." + listener + ".";
        Map<String, String> own = new LinkedHashMap<>();
        options.forEach((option, value) -> own.put(option.replace(prefix, ""), value));
        assertTrustStoreVerifiesKey(loadStores(bundle, own));
      }
      assertTrue(options.containsKey("listener.name.client.plain.sasl.jaas.config"));
    }
  }

  @Test
  void usesRsaKeysForRsaCipherSuites() throws Exception {
    ManifestModel bundle = securedBundleWith(
        "ssl.keystore.type=PEM",
        "ssl.cipher.suites=TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384\n    ssl.keystore.type=PEM");
    assertEquals("RSA", keyAlgorithm(bundle));
    assertEquals("EC", keyAlgorithm(securedBundleWith()));
  }

  private String keyAlgorithm(ManifestModel bundle) throws Exception {
    try (TestCredentials credentials = credentials(bundle)) {
      return loadStores(bundle, writePodCredentials(credentials, bundle))
          .truststore()
          .getCertificate("kafka0")
          .getPublicKey()
          .getAlgorithm();
    }
  }

  @Test
  void neverReportsSecretsAndDeletesThemOnClose() throws Exception {
    ManifestModel bundle = securedBundleWith(
        "CONTROLLER:SSL",
        "CONTROLLER:SASL_SSL",
        "sasl.enabled.mechanisms=SCRAM-SHA-512",
        "sasl.enabled.mechanisms=SCRAM-SHA-512\n    sasl.mechanism.controller.protocol=PLAIN\n"
            + "    listener.name.controller.sasl.enabled.mechanisms=PLAIN\n"
            + "    listener.name.controller.plain.sasl.jaas.config=org.apache.kafka.common.security"
            + ".plain.PlainLoginModule required username=\"quorum\" password=\"hunter2\""
            + " user_quorum=\"hunter2\" user_spare=\"hunter3\";");
    String said;
    List<String> secrets = new ArrayList<>();
    try (TestCredentials credentials = credentials(bundle)) {
      Map<String, String> options = writePodCredentials(credentials, bundle);
      KafkaNode node = bundle.nodes().get(0);
      List<String> words =
          credentials.withTestScramUsers(node, node.formatCommand().displayArguments());
      credentials.writeClientProperties("CLIENT", "localhost:9092");
      credentials.writeRefusedClientConfigs("CLIENT", "localhost:9092");
      assertEquals(
          "org.apache.kafka.common.security.plain.PlainLoginModule required"
              + " username=\"quorum\" password=\"PASSWORD\""
              + " user_quorum=\"PASSWORD\" user_spare=\"PASSWORD\";",
          options
              .get("listener.name.controller.plain.sasl.jaas.config")
              .replaceAll("\\$\\{testcredentials:[^:}]+:password-[0-9]+}", "PASSWORD"));
      said = options
          + words.toString()
          + credentials.localChanges()
          + credentials.describeUnsupportedMechanisms();
      for (Path file : listFiles()) {
        if (file.endsWith("format.args")) {
          Matcher matcher = Pattern.compile("password=([^]]+)").matcher(readText(file));
          while (matcher.find()) {
            secrets.add(matcher.group(1));
          }
        } else if (file.getFileName().toString().startsWith("password")) {
          secrets.add(readText(file));
        } else if (readText(file).contains("PRIVATE KEY")) {
          readText(file).lines().skip(1).findFirst().ifPresent(secrets::add);
        }
      }
    }
    assertTrue(secrets.size() >= 8, secrets::toString);
    secrets.addAll(List.of("hunter2", "hunter3"));
    secrets.forEach(secret -> assertFalse(said.contains(secret), said));
    assertEquals(List.of(), listFiles());
    assertFalse(Files.exists(directory.resolve("secrets")));
    assertFalse(Files.exists(directory.resolve("clients")));
  }

  private List<Path> listFiles() throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      return files.filter(Files::isRegularFile).sorted().toList();
    }
  }

  @Test
  @Requires(Requirement.POSIX)
  void secretFilesAreOwnerOnly() throws Exception {
    ManifestModel bundle = securedBundleWith();
    try (TestCredentials credentials = credentials(bundle)) {
      writePodCredentials(credentials, bundle);
      credentials.writeClientProperties("CLIENT", "localhost:9092");
      credentials.withTestScramUsers(bundle.nodes().get(0), List.of());
      assertTrue(listFiles().size() >= 5, listFiles().toString());
      for (Path file : listFiles()) {
        assertEquals(
            "rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
        assertEquals(
            "rwx------",
            PosixFilePermissions.toString(Files.getPosixFilePermissions(file.getParent())));
      }
    }
  }

  @Test
  void formatAddsBundleUsersAndTestClients() throws Exception {
    ManifestModel bundle = securedBundleWith();
    try (TestCredentials credentials = credentials(bundle)) {
      KafkaNode node = bundle.nodes().get(0);
      List<String> words =
          credentials.withTestScramUsers(node, node.formatCommand().displayArguments());
      Path file = directory.resolve("clients").resolve("format.args").toAbsolutePath();
      assertEquals(
          List.of(
              "--ignore-formatted",
              "--cluster-id",
              "q3mBf0RzTkSVh7nXw2LdYA",
              "--config",
              "/etc/kafka-config/events-0.properties",
              "@" + file),
          words);
      List<String> users = new ArrayList<>();
      Matcher matcher = Pattern.compile(
              "--add-scram\nSCRAM-SHA-512=\\[name=([^,]+),password=.{32}]")
          .matcher(readText(file));
      while (matcher.find()) {
        users.add(matcher.group(1));
      }
      assertEquals(
          List.of(
              "admin",
              "orders",
              TestCredentials.SUPER_USER_CLIENT,
              TestCredentials.UNAUTHORIZED_CLIENT),
          users);
      assertEquals(
          List.of(new LocalChange(
              List.of("events-0"),
              "--add-scram",
              "SCRAM-SHA-512 for admin, orders",
              "SCRAM-SHA-512 for admin, orders, kafka-k3s-client, kafka-k3s-unauthorized",
              "passwords come from Secrets that are not in the manifests")),
          credentials.localChanges());
    }
  }

  @Test
  void omitsBrokerScramUserThatBundleNeverCreates() throws Exception {
    String broker = "listener.name.broker.scram-sha-512.sasl.jaas.config=org.apache.kafka.common"
        + ".security.scram.ScramLoginModule required username=\"inter\" password=\"x\";\n    ";
    ManifestModel bundle = securedBundleWith(
        "BROKER:SSL",
        "BROKER:SASL_SSL",
        "sasl.enabled.mechanisms=",
        broker
            + "sasl.mechanism.inter.broker.protocol=SCRAM-SHA-512\n    sasl.enabled.mechanisms=");
    try (TestCredentials credentials = credentials(bundle)) {
      credentials.withTestScramUsers(bundle.nodes().get(0), List.of());
      String words = readText(directory.resolve("clients").resolve("format.args"));
      assertTrue(words.contains("name=orders"));
      assertFalse(words.contains("name=inter"));
    }
  }

  private static Properties properties(Path file) throws IOException {
    Properties properties = new Properties();
    properties.load(new StringReader(Files.readString(file)));
    return properties;
  }

  @Test
  void clientConfigMatchesListenerSecurity() throws Exception {
    ManifestModel bundle = securedBundleWith();
    try (TestCredentials credentials = credentials(bundle)) {
      writePodCredentials(credentials, bundle);
      Properties good = properties(credentials.writeClientProperties("client", "a:9092,b:9092"));
      assertEquals("a:9092,b:9092", good.get("bootstrap.servers"));
      assertEquals("SASL_SSL", good.get("security.protocol"));
      assertEquals("SCRAM-SHA-512", good.get("sasl.mechanism"));
      assertTrue(good.getProperty("sasl.jaas.config").contains("username=\"kafka-k3s-client\""));
      assertEquals(
          Map.of(
              "a wrong password", "SaslAuthenticationException",
              "no ACL", "TopicAuthorizationException"),
          expectedRejections(credentials, "CLIENT"));
      assertEquals(
          Map.of(
              "a certificate from an untrusted CA", "SslAuthenticationException",
              "no ACL", "TopicAuthorizationException"),
          expectedRejections(credentials, "BROKER"));
      assertTrue(credentials.isSecured("CLIENT"));
      assertFalse(credentials.isSecured("CONTROLLER"));
    }
  }

  private static Map<String, String> expectedRejections(
      TestCredentials credentials, String listener) throws LocalException {
    return credentials.writeRefusedClientConfigs(listener, "a:9092").stream()
        .collect(Collectors.toMap(RefusedClient::description, RefusedClient::exception));
  }

  @Test
  void skipsAclCheckWhenAccessIsUnrestricted() throws Exception {
    for (String change :
        List.of("    allow.everyone.if.no.acl.found=true\n    super.users=", "    super.users=")) {
      boolean isOpen = change.contains("allow");
      ManifestModel bundle = isOpen
          ? securedBundleWith("    super.users=", change)
          : securedBundleWith(
              "    authorizer.class.name="
                  + "org.apache.kafka.metadata.authorizer.StandardAuthorizer\n",
              "");
      try (TestCredentials credentials = credentials(bundle)) {
        assertFalse(credentials
            .writePodCredentials(
                bundle.nodes().get(0),
                HOST_NAMES,
                ADDRESSES,
                directory.resolve(isOpen ? "open" : "unauthorized"))
            .containsKey("super.users"));
        assertEquals(
            Map.of("a wrong password", "SaslAuthenticationException"),
            expectedRejections(credentials, "CLIENT"));
      }
    }
  }

  @Test
  void omitsListenerWithUnsupportedMechanism() throws Exception {
    ManifestModel bundle = securedBundleWith(
        "sasl.enabled.mechanisms=SCRAM-SHA-512",
        "sasl.enabled.mechanisms=GSSAPI\n"
            + "    listener.name.client.gssapi.sasl.jaas.config=${dir:/etc/kafka-tls:jaas}");
    try (TestCredentials credentials = credentials(bundle)) {
      Map<String, String> options = writePodCredentials(credentials, bundle);
      assertTrue(credentials.isOmitted("CLIENT"));
      assertFalse(credentials.isOmitted("BROKER"));
      assertEquals(
          List.of("listener CLIENT: there are no test credentials for GSSAPI, so the listener is"
              + " left out"),
          credentials.describeUnsupportedMechanisms());
      assertEquals("", options.get("listener.name.client.gssapi.sasl.jaas.config"));
      assertEquals(List.of(), credentials.withTestScramUsers(bundle.nodes().get(0), List.of()));
      assertEquals(List.of(), credentials.writeRefusedClientConfigs("CLIENT", "a:9092"));
    }
  }

  @Test
  void usesUnsignedTokensForOauth() throws Exception {
    ManifestModel bundle = securedBundleWith(
        "sasl.enabled.mechanisms=SCRAM-SHA-512",
        "sasl.enabled.mechanisms=OAUTHBEARER\n"
            + "    listener.name.client.oauthbearer.sasl.jaas.config=${dir:/etc/kafka-tls:jaas}");
    try (TestCredentials credentials = credentials(bundle)) {
      Map<String, String> options = writePodCredentials(credentials, bundle);
      assertEquals(List.of(), credentials.describeUnsupportedMechanisms());
      String module =
          "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required";
      assertEquals(module + ";", options.get("listener.name.client.oauthbearer.sasl.jaas.config"));
      Path client = credentials.writeClientProperties("CLIENT", "a:9092");
      assertTrue(Files.readString(client)
          .contains(module + " unsecuredLoginStringClaim_sub=\"kafka-k3s-client\";"));
    }
  }

  @Test
  void keepsOnlySupportedMechanisms() throws Exception {
    ManifestModel bundle = securedBundleWith(
        "sasl.enabled.mechanisms=SCRAM-SHA-512", "sasl.enabled.mechanisms=GSSAPI,SCRAM-SHA-512");
    try (TestCredentials credentials = credentials(bundle)) {
      Map<String, String> options = writePodCredentials(credentials, bundle);
      assertFalse(credentials.isOmitted("CLIENT"));
      assertEquals(
          List.of("listener CLIENT: there are no test credentials for GSSAPI"),
          credentials.describeUnsupportedMechanisms());
      assertEquals("SCRAM-SHA-512", options.get("listener.name.client.sasl.enabled.mechanisms"));
    }
  }

  private static String errorMessageFor(String... changes) throws IOException {
    ManifestModel bundle = securedBundleWith(changes);
    return assertThrows(
            LocalException.class,
            () -> TestCredentials.of(bundle, bundle.nodes(), Path.of("clients")))
        .getMessage();
  }

  @Test
  void rejectsUnsupportedInterBrokerMechanismAndCustomAuthorizer() throws Exception {
    assertEquals(
        "deploy/configmap.yaml:8:5: nodes authenticate to each other at listener BROKER of pod"
            + " events-0 by GSSAPI, but it accepts only SCRAM-SHA-512, so Kafka exits. Set"
            + " sasl.mechanism.inter.broker.protocol to a mechanism of sasl.enabled.mechanisms.",
        errorMessageFor("BROKER:SSL", "BROKER:SASL_SSL"));
    assertEquals(
        "deploy/configmap.yaml:8:5: nodes authenticate to each other at listener BROKER of pod"
            + " events-0 by GSSAPI, for which there are no test credentials. Use an environment"
            + " whose nodes use SSL, PLAIN or SCRAM.",
        errorMessageFor(
            "BROKER:SSL", "BROKER:SASL_SSL", "mechanisms=SCRAM-SHA-512", "mechanisms=GSSAPI"));
    assertEquals(
        "deploy/configmap.yaml:37:5: authorizer.class.name of pod events-0 is"
            + " org.example.Authorizer, which is not part of Kafka, so the pod cannot run locally."
            + " Choose an environment of kafka.yaml that does not use this class.",
        errorMessageFor(
            "org.apache.kafka.metadata.authorizer.StandardAuthorizer", "org.example.Authorizer"));
  }

  @Test
  void infersSuperUsersWhenValueIsUnknown() throws Exception {
    ManifestModel bundle = securedBundleWith(
        "super.users=User:kafka-broker;User:admin", "super.users=${dir:/etc/kafka-tls:supers}");
    try (TestCredentials credentials = credentials(bundle)) {
      assertEquals(
          "User:kafka-broker;User:kafka-k3s-client",
          writePodCredentials(credentials, bundle).get("super.users"));
    }
  }

  @Test
  void keepsReferencesToBundleFiles() throws Exception {
    ManifestModel bundle = securedBundleWith(
        "num.partitions=3",
        "num.partitions=${dir:/etc/kafka-config:partitions}",
        "  events-0.properties: |",
        "  partitions: \"7\"\n  events-0.properties: |");
    try (TestCredentials credentials = credentials(bundle)) {
      assertFalse(writePodCredentials(credentials, bundle).containsKey("num.partitions"));
    }
  }

  @Test
  void rejectsReferenceToFileOutsideBundle() throws Exception {
    ManifestModel bundle =
        securedBundleWith("num.partitions=3", "num.partitions=${dir:/etc/kafka-tls:partitions}");
    try (TestCredentials credentials = credentials(bundle)) {
      String message = assertThrows(
              LocalException.class, () -> writePodCredentials(credentials, bundle))
          .getMessage();
      assertEquals(
          "deploy/configmap.yaml:17:5: num.partitions of pod events-0 is"
              + " ${dir:/etc/kafka-tls:partitions}, which refers to a file that is not in the"
              + " manifests. Write the value itself, or add the file to the manifests.",
          message);
    }
  }

  @Test
  void removesThirdPartyConfigProvider() throws Exception {
    ManifestModel bundle = securedBundleWith(
        "config.providers=dir",
        "config.providers=vault\n    config.providers.vault.class=org.example.VaultProvider",
        "${dir:/etc/kafka-tls:",
        "${vault:/secret/kafka:");
    try (TestCredentials credentials = credentials(bundle)) {
      Map<String, String> options = writePodCredentials(credentials, bundle);
      assertEquals("testcredentials", options.get("config.providers"));
      assertTrustStoreVerifiesKey(loadStores(bundle, options));
    }
  }

  @Test
  void plaintextClusterNeedsNoCredentials() throws Exception {
    String map = "listener.security.protocol.map=BROKER:SSL,CLIENT:SASL_SSL,CONTROLLER:SSL\n";
    ManifestModel bundle = securedBundleWith(
        map,
        "listener.security.protocol.map=BROKER:PLAINTEXT,CLIENT:PLAINTEXT,CONTROLLER:PLAINTEXT\n",
        KEY_STORE_PROPERTIES,
        "",
        "    config.providers=dir\n",
        "",
        "    authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer\n",
        "");
    try (TestCredentials credentials = credentials(bundle)) {
      assertEquals(Map.of(), writePodCredentials(credentials, bundle));
      KafkaNode node = bundle.nodes().get(0);
      assertEquals(List.of("-t", "x"), credentials.withTestScramUsers(node, List.of("-t", "x")));
      assertEquals(List.of(), credentials.localChanges());
      assertFalse(credentials.isSecured("CLIENT"));
    }
    assertEquals(List.of(), listFiles());
  }

  /**
   * Tests that ANONYMOUS is not made a super user if the Kafka nodes themselves are anonymous.
   * Doing so would hide the fact that the authorizer rejects the Kafka nodes in the real cluster.
   */
  @Test
  void doesNotMakeAnonymousSuperUserWhenNodesAreAnonymous() throws Exception {
    ManifestModel bundle = securedBundleWith(
        "listener.security.protocol.map=BROKER:SSL,CLIENT:SASL_SSL,CONTROLLER:SSL\n",
        "listener.security.protocol.map=BROKER:PLAINTEXT,CLIENT:PLAINTEXT,CONTROLLER:PLAINTEXT\n");
    try (TestCredentials credentials = credentials(bundle)) {
      assertFalse(writePodCredentials(credentials, bundle).containsKey("super.users"));
    }
  }
}
