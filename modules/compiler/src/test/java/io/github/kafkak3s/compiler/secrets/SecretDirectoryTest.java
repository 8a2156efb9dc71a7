package io.github.kafkak3s.compiler.secrets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.core.certificates.CertificateAuthority;
import io.github.kafkak3s.core.certificates.TlsIdentity;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the lifecycle of a cluster's Secrets: creation, adding users, rotation and recovery. */
class SecretDirectoryTest {
  @TempDir
  private Path temporary;

  private SecretDirectory.Result generateSecrets(Cluster cluster) throws Exception {
    return generateSecrets(cluster, false);
  }

  private SecretDirectory.Result generateSecrets(Cluster cluster, boolean isInUse)
      throws Exception {
    CommittedCaState committed = new CommittedCaState(committedCaPath(), isInUse, false);
    return new SecretDirectory(directory(), cluster, committed).generateMissingSecrets();
  }

  private Path committedCaPath() {
    return temporary.resolve("deploy/orders/orders-ca.crt");
  }

  private Path directory() {
    return temporary.resolve("secrets/orders");
  }

  private Map<String, String> readAllFiles() throws IOException {
    Map<String, String> texts = new TreeMap<>();
    try (Stream<Path> files = Files.list(directory())) {
      for (Path file : files.toList()) {
        texts.put(file.getFileName().toString(), Files.readString(file));
      }
    }
    return texts;
  }

  private String readSecretValue(String secret, String key) throws IOException {
    return SecretManifest.readValue(Files.readString(directory().resolve(secret + ".yaml")), key)
        .orElseThrow();
  }

  @Test
  @Requires(Requirement.POSIX)
  void firstRunCreatesAllSecretsWithOwnerOnlyPermissions() throws Exception {
    SecretDirectory.Result result = generateSecrets(SecuredCluster.withUsers("shop", "billing"));
    assertEquals(
        List.of("orders-tls", "orders-user-billing", "orders-user-shop"), result.createdSecrets());
    assertEquals(Optional.of("orders-ca"), result.createdCaSecret());
    assertEquals(
        List.of(
            ".gitignore",
            "orders-ca.yaml",
            "orders-tls.yaml",
            "orders-user-billing.yaml",
            "orders-user-shop.yaml"),
        List.copyOf(readAllFiles().keySet()));
    assertEquals("rwx------", permissions(directory()));
    for (String file : readAllFiles().keySet()) {
      assertEquals("rw-------", permissions(directory().resolve(file)), file);
    }
  }

  @Test
  void newSecretsAlsoTrustOldCaDuringRotation() throws Exception {
    String oldCa =
        TlsIdentity.toPem(CertificateAuthority.createForCluster("old").certificate());
    Files.writeString(Files.createDirectories(directory()).resolve("old-ca.crt"), oldCa);
    Cluster cluster = SecuredCluster.withUsers("shop");
    generateSecrets(cluster);
    String both = oldCa + Files.readString(committedCaPath());
    assertEquals(both, readSecretValue("orders-tls", "ca.crt"));
    assertEquals(both, readSecretValue("orders-user-shop", "ca.crt"));
    assertEquals(
        both.strip(),
        SecretManifest.readClientProperties(readAllFiles().get("orders-user-shop.yaml"))
            .getProperty("ssl.truststore.certificates")
            .strip());
    assertEquals(List.of(), generateSecrets(cluster).secretsWithOtherCa());
  }

  @Test
  void createsNoCaIfOldCaFileIsEmpty() throws Exception {
    Files.writeString(Files.createDirectories(directory()).resolve("old-ca.crt"), "");
    IOException failure =
        assertThrows(IOException.class, () -> generateSecrets(SecuredCluster.withUsers("shop")));
    assertTrue(failure.getMessage().startsWith("old-ca.crt does not contain"), failure::toString);
    assertFalse(Files.exists(committedCaPath()));
  }

  private static String permissions(Path path) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
  }

  /**
   * A password that the user provides is used unchanged, including special characters, so that
   * existing clients keep working.
   */
  @Test
  @Requires(Requirement.POSIX)
  void usesProvidedPasswordInAllClientFiles() throws Exception {
    Cluster cluster = SecuredCluster.withUsers("shop", "scada");
    String own = "pa\"ss\\w=#'ö d";
    Files.createDirectories(directory());
    Path file = directory().resolve("orders-user-scada.yaml");
    String written =
        """
        apiVersion: v1
        kind: Secret
        metadata: {name: orders-user-scada}
        data: {password: %s}
        """.formatted(Base64.getEncoder().encodeToString(own.getBytes(StandardCharsets.UTF_8)));
    Files.writeString(file, written);
    assertTrue(generateSecrets(cluster).createdSecrets().contains("orders-user-scada"));
    assertEquals(own, readSecretValue("orders-user-scada", "password"));
    assertTrue(
        readSecretValue("orders-user-scada", "librdkafka.json").contains("pa\\\"ss\\\\w=#'ö d"));
    assertEquals("rw-------", permissions(file));
    SecretDirectory.Result again = generateSecrets(cluster);
    assertEquals(List.of(), again.createdSecrets());
    assertEquals(List.of(), again.passwordMismatches());

    Files.writeString(
        file, Files.readString(file).replaceFirst("(?m)^  password: .*", "  password: other"));
    assertEquals(List.of("orders-user-scada"), generateSecrets(cluster).passwordMismatches());
  }

  @Test
  void copiesUserSecretToApplicationNamespace() throws Exception {
    Cluster cluster = SecuredCluster.withSpecFields(
        "tls: {secret: orders-tls}",
        "authentication: scram-sha-512",
        "users: {shop: {namespace: web}, billing: {namespace: shop}}");
    assertTrue(generateSecrets(cluster).createdSecrets().contains("web_orders-user-shop"));
    String copy = readAllFiles().get("web_orders-user-shop.yaml");
    assertTrue(copy.contains("  name: orders-user-shop\n") && copy.contains("namespace: web\n"));
    assertEquals(
        readSecretValue("orders-user-shop", "client.properties"),
        readSecretValue("web_orders-user-shop", "client.properties"));
    assertFalse(
        readAllFiles().containsKey("shop_orders-user-billing.yaml"),
        "no copy for the cluster's own namespace");
    assertEquals(List.of(), generateSecrets(cluster).createdSecrets());
  }

  /**
   * A Secret that contains only a password must not count as evidence that the running cluster's CA
   * has been fetched.
   */
  @Test
  void passwordOnlySecretDoesNotCreateSecondCa() throws Exception {
    Files.createDirectories(directory());
    Files.writeString(
        directory().resolve("orders-user-shop.yaml"),
        "{apiVersion: v1, kind: Secret, stringData: {password: secret}}");
    assertThrows(
        GeneralSecurityException.class,
        () -> generateSecrets(SecuredCluster.withUsers("shop"), true));
  }

  @Test
  void secondRunChangesNothing() throws Exception {
    Cluster cluster = SecuredCluster.withUsers("shop");
    generateSecrets(cluster);
    Map<String, String> before = readAllFiles();
    assertEquals(
        new SecretDirectory.Result(
            List.of(),
            List.of("orders-tls", "orders-user-shop"),
            Optional.empty(),
            false,
            List.of(),
            List.of(),
            false),
        generateSecrets(cluster));
    assertEquals(before, readAllFiles());
  }

  @Test
  void newUserTrustsExistingCa() throws Exception {
    generateSecrets(SecuredCluster.withUsers("shop"));
    Map<String, String> before = readAllFiles();
    SecretDirectory.Result result = generateSecrets(SecuredCluster.withUsers("shop", "a.b-c"));
    assertEquals(List.of("orders-user-a.b-c"), result.createdSecrets());
    assertEquals(
        readSecretValue("orders-user-shop", "ca.crt"),
        readSecretValue("orders-user-a.b-c", "ca.crt"));
    Map<String, String> after = readAllFiles();
    after.remove("orders-user-a.b-c.yaml");
    assertEquals(before, after);
  }

  @Test
  void regeneratesDeletedSecrets() throws Exception {
    Cluster cluster = SecuredCluster.withUsers("shop", "billing");
    generateSecrets(cluster);
    Map<String, String> before = readAllFiles();
    for (String name : List.of("orders-tls", "orders-user-shop")) {
      Files.delete(directory().resolve(name + ".yaml"));
      assertEquals(List.of(name), generateSecrets(cluster).createdSecrets());
      assertNotEquals(before.remove(name + ".yaml"), readAllFiles().get(name + ".yaml"));
    }
    assertTrue(readAllFiles().entrySet().containsAll(before.entrySet()));
    assertEquals(readSecretValue("orders-ca", "tls.crt"), readSecretValue("orders-tls", "ca.crt"));
  }

  @Test
  void doesNotReplaceMissingCa() throws Exception {
    generateSecrets(SecuredCluster.withUsers("shop"));
    Files.delete(directory().resolve("orders-ca.yaml"));
    Map<String, String> before = readAllFiles();
    Cluster grown = SecuredCluster.withUsers("shop", "billing");
    assertEquals(
        "orders-ca.yaml is missing. That file holds the CA that signed the certificates in the other Secrets",
        assertThrows(GeneralSecurityException.class, () -> generateSecrets(grown))
            .getMessage());
    assertEquals(before, readAllFiles());
  }

  @Test
  void reusesCaExportedFromCluster() throws Exception {
    Cluster cluster = SecuredCluster.withUsers("shop");
    generateSecrets(cluster);
    String certificate = readSecretValue("orders-ca", "tls.crt");
    String returned = "apiVersion: v1\nkind: Secret\ndata:\n  tls.crt: %s\n  tls.key: %s\n"
        .formatted(
            encodeBase64(certificate), encodeBase64(readSecretValue("orders-ca", "tls.key")));
    for (String file : readAllFiles().keySet()) {
      Files.delete(directory().resolve(file));
    }
    Files.writeString(directory().resolve("orders-ca.yaml"), returned);
    assertEquals(Optional.empty(), generateSecrets(cluster).createdCaSecret());
    assertEquals(certificate, readSecretValue("orders-tls", "ca.crt"));
  }

  /** Returns the {@code kubectl get} output for the named Secrets, and empties the directory. */
  private String exportSecretsAndClearDirectory(String... names) throws IOException {
    StringBuilder list = new StringBuilder("apiVersion: v1\nkind: List\nitems:\n");
    for (String name : names) {
      list.append("- kind: Secret\n  metadata: {name: ").append(name).append("}\n  data:\n");
      for (String key : List.of("tls.crt", "tls.key", "ca.crt", "password")) {
        SecretManifest.readValue(Files.readString(directory().resolve(name + ".yaml")), key)
            .ifPresent(value -> list.append("    " + key + ": " + encodeBase64(value) + "\n"));
      }
    }
    for (String file : readAllFiles().keySet()) {
      Files.delete(directory().resolve(file));
    }
    return list.toString();
  }

  @Test
  @Requires(Requirement.POSIX)
  void requiresFetchingExistingCaOnAnotherMachine() throws Exception {
    generateSecrets(SecuredCluster.withUsers("shop"));
    String authority = Files.readString(committedCaPath());
    assertEquals(readSecretValue("orders-ca", "tls.crt"), authority);
    String password = readSecretValue("orders-user-shop", "password");
    String fetched = exportSecretsAndClearDirectory("orders-ca", "orders-tls", "orders-user-shop");

    Cluster grown = SecuredCluster.withUsers("shop", "billing");
    assertEquals(
        "the cluster already has a CA, but the CA's private key is not in that directory",
        assertThrows(GeneralSecurityException.class, () -> generateSecrets(grown, true))
            .getMessage());
    assertEquals(List.of(".gitignore"), List.copyOf(readAllFiles().keySet()));

    Path answer = directory().resolve("from_cluster.yaml");
    Files.writeString(answer, "");
    assertEquals(
        "from_cluster.yaml contains no Secret. Either kubectl failed to fetch the Secrets, or its"
            + " context points to another cluster",
        assertThrows(GeneralSecurityException.class, () -> generateSecrets(grown, true))
            .getMessage());

    Files.writeString(answer, fetched);
    assertEquals(List.of("orders-user-billing"), generateSecrets(grown, true).createdSecrets());
    assertFalse(Files.exists(answer));
    assertEquals("rw-------", permissions(directory().resolve("orders-ca.yaml")));
    assertEquals(password, readSecretValue("orders-user-shop", "password"));
    assertEquals(authority, readSecretValue("orders-user-billing", "ca.crt"));
  }

  @Test
  void detectsMismatchedCa() throws Exception {
    generateSecrets(SecuredCluster.withUsers("shop"));
    String other = Files.readString(directory().resolve("orders-user-shop.yaml"));
    String fetched = exportSecretsAndClearDirectory("orders-ca", "orders-tls");
    Files.delete(committedCaPath());
    generateSecrets(SecuredCluster.withUsers("shop"));

    Files.writeString(directory().resolve("from_cluster.yaml"), fetched);
    Cluster cluster = SecuredCluster.withUsers("shop");
    assertEquals(
        "orders-ca.yaml holds a different certificate authority than the cluster uses",
        assertThrows(GeneralSecurityException.class, () -> generateSecrets(cluster))
            .getMessage());
    Files.delete(directory().resolve("from_cluster.yaml"));

    Files.writeString(directory().resolve("orders-user-shop.yaml"), other);
    assertEquals(List.of("orders-user-shop"), generateSecrets(cluster).secretsWithOtherCa());

    exportSecretsAndClearDirectory("orders-ca");
    Files.writeString(directory().resolve("from_cluster.yaml"), fetched);
    assertThrows(GeneralSecurityException.class, () -> generateSecrets(cluster));
  }

  private static String encodeBase64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }

  @Test
  void reportsInvalidCaWithoutLeakingContent() throws Exception {
    Cluster cluster = SecuredCluster.withUsers("shop");
    generateSecrets(cluster);
    Path authority = directory().resolve("orders-ca.yaml");
    String nodes = Files.readString(directory().resolve("orders-tls.yaml"));
    String good = Files.readString(authority);
    Files.delete(directory().resolve("orders-user-shop.yaml"));
    for (String bad : List.of(
        "",
        "{",
        "[]",
        "stringData: {tls.crt: 'ENC[AES256_GCM,data:hidden]', tls.key: 'ENC[hidden]'}",
        good.replace("BEGIN PRIVATE", "BEGIN EC PRIVATE"),
        good.replaceAll("(?s)(-----BEGIN PRIVATE KEY-----\\s+)\\S+", "$1hidden"),
        good.replaceAll("(?s)  tls.key.*", "") + nodes.replaceAll("(?s).*(  tls.key)", "$1"),
        nodes)) {
      Files.writeString(authority, bad);
      String message = assertThrows(GeneralSecurityException.class, () -> generateSecrets(cluster))
          .getMessage();
      assertTrue(
          message.startsWith("orders-ca.yaml cannot be used to sign certificates: "), message);
      assertFalse(message.contains("hidden"), message);
    }
    assertFalse(Files.exists(directory().resolve("orders-user-shop.yaml")));
  }

  @Test
  void rejectsSecretNameCollision() {
    Cluster cluster = SecuredCluster.withSpecFields("tls: {secret: orders-ca}");
    assertThrows(GeneralSecurityException.class, () -> generateSecrets(cluster));
    assertFalse(Files.exists(directory().resolve("orders-ca.yaml")));
  }

  @Test
  @Requires(Requirement.POSIX)
  void followsSymlinkAndKeepsConflictingFile() throws Exception {
    Path elsewhere = Files.createDirectory(temporary.resolve("elsewhere"));
    Files.createDirectories(directory().getParent());
    Files.createSymbolicLink(directory(), elsewhere);
    Cluster cluster = SecuredCluster.withUsers("shop");
    generateSecrets(cluster);
    assertTrue(Files.exists(elsewhere.resolve("orders-ca.yaml")));

    Files.delete(directory());
    Files.writeString(directory(), "mine");
    assertThrows(FileAlreadyExistsException.class, () -> generateSecrets(cluster));
    assertEquals("mine", Files.readString(directory()));
  }

  @Test
  void generatesOnlyPasswordsWithCertManager() throws Exception {
    String tls = "tls: {certManager: {issuer: internal}}";
    String users = "users: {shop: {}}";
    assertEquals(
        List.of("orders-user-shop"),
        generateSecrets(SecuredCluster.withSpecFields(tls, "authentication: scram-sha-512", users))
            .createdSecrets());
    assertEquals(
        new SecretDirectory.Result(
            List.of(), List.of(), Optional.empty(), false, List.of(), List.of(), false),
        generateSecrets(SecuredCluster.withSpecFields(tls, "authentication: mutual-tls", users)));
  }
}
