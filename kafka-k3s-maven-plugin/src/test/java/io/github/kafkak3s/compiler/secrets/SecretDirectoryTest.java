package io.github.kafkak3s.compiler.secrets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.compiler.cluster.Cluster;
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

  private SecretDirectory.Result complete(Cluster cluster) throws Exception {
    return complete(cluster, false);
  }

  private SecretDirectory.Result complete(Cluster cluster, boolean isInUse) throws Exception {
    CommittedAuthority committed = new CommittedAuthority(certificate(), isInUse, false);
    return new SecretDirectory(directory(), cluster, committed).complete();
  }

  private Path certificate() {
    return temporary.resolve("deploy/orders/orders-ca.crt");
  }

  private Path directory() {
    return temporary.resolve("secrets/orders");
  }

  private Map<String, String> texts() throws IOException {
    Map<String, String> texts = new TreeMap<>();
    try (Stream<Path> files = Files.list(directory())) {
      for (Path file : files.toList()) {
        texts.put(file.getFileName().toString(), Files.readString(file));
      }
    }
    return texts;
  }

  private String value(String secret, String key) throws IOException {
    return SecretManifest.read(Files.readString(directory().resolve(secret + ".yaml")), key)
        .orElseThrow();
  }

  @Test
  void firstRunCreatesAllSecretsWithOwnerOnlyPermissions() throws Exception {
    SecretDirectory.Result result = complete(SecuredCluster.withUsers("shop", "billing"));
    assertEquals(
        List.of("orders-tls", "orders-user-billing", "orders-user-shop"), result.written());
    assertEquals(Optional.of("orders-ca"), result.newAuthority());
    assertEquals(
        List.of(
            ".gitignore",
            "orders-ca.yaml",
            "orders-tls.yaml",
            "orders-user-billing.yaml",
            "orders-user-shop.yaml"),
        List.copyOf(texts().keySet()));
    assertEquals("rwx------", permissions(directory()));
    for (String file : texts().keySet()) {
      assertEquals("rw-------", permissions(directory().resolve(file)), file);
    }
  }

  private static String permissions(Path path) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
  }

  /**
   * A password that the user provides is used unchanged, including special characters, so that
   * existing clients keep working.
   */
  @Test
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
    assertTrue(complete(cluster).written().contains("orders-user-scada"));
    assertEquals(own, value("orders-user-scada", "password"));
    assertTrue(value("orders-user-scada", "librdkafka.json").contains("pa\\\"ss\\\\w=#'ö d"));
    assertEquals("rw-------", permissions(file));
    SecretDirectory.Result again = complete(cluster);
    assertEquals(List.of(), again.written());
    assertEquals(List.of(), again.inconsistent());

    Files.writeString(
        file, Files.readString(file).replaceFirst("(?m)^  password: .*", "  password: other"));
    assertEquals(List.of("orders-user-scada"), complete(cluster).inconsistent());
  }

  @Test
  void copiesUserSecretToApplicationNamespace() throws Exception {
    Cluster cluster = SecuredCluster.with(
        "tls: {secret: orders-tls}",
        "authentication: scram-sha-512",
        "users: {shop: {namespace: web}, billing: {namespace: shop}}");
    assertTrue(complete(cluster).written().contains("web_orders-user-shop"));
    String copy = texts().get("web_orders-user-shop.yaml");
    assertTrue(copy.contains("  name: orders-user-shop\n") && copy.contains("namespace: web\n"));
    assertEquals(
        value("orders-user-shop", "client.properties"),
        value("web_orders-user-shop", "client.properties"));
    assertFalse(
        texts().containsKey("shop_orders-user-billing.yaml"),
        "no copy for the cluster's own namespace");
    assertEquals(List.of(), complete(cluster).written());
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
        GeneralSecurityException.class, () -> complete(SecuredCluster.withUsers("shop"), true));
  }

  @Test
  void secondRunChangesNothing() throws Exception {
    Cluster cluster = SecuredCluster.withUsers("shop");
    complete(cluster);
    Map<String, String> before = texts();
    assertEquals(
        new SecretDirectory.Result(
            List.of(),
            List.of("orders-tls", "orders-user-shop"),
            Optional.empty(),
            false,
            List.of(),
            List.of(),
            false),
        complete(cluster));
    assertEquals(before, texts());
  }

  @Test
  void newUserTrustsExistingCa() throws Exception {
    complete(SecuredCluster.withUsers("shop"));
    Map<String, String> before = texts();
    SecretDirectory.Result result = complete(SecuredCluster.withUsers("shop", "a.b-c"));
    assertEquals(List.of("orders-user-a.b-c"), result.written());
    assertEquals(value("orders-user-shop", "ca.crt"), value("orders-user-a.b-c", "ca.crt"));
    Map<String, String> after = texts();
    after.remove("orders-user-a.b-c.yaml");
    assertEquals(before, after);
  }

  @Test
  void regeneratesDeletedSecrets() throws Exception {
    Cluster cluster = SecuredCluster.withUsers("shop", "billing");
    complete(cluster);
    Map<String, String> before = texts();
    for (String name : List.of("orders-tls", "orders-user-shop")) {
      Files.delete(directory().resolve(name + ".yaml"));
      assertEquals(List.of(name), complete(cluster).written());
      assertNotEquals(before.remove(name + ".yaml"), texts().get(name + ".yaml"));
    }
    assertTrue(texts().entrySet().containsAll(before.entrySet()));
    assertEquals(value("orders-ca", "tls.crt"), value("orders-tls", "ca.crt"));
  }

  @Test
  void doesNotReplaceMissingCa() throws Exception {
    complete(SecuredCluster.withUsers("shop"));
    Files.delete(directory().resolve("orders-ca.yaml"));
    Map<String, String> before = texts();
    Cluster grown = SecuredCluster.withUsers("shop", "billing");
    assertEquals(
        "orders-ca.yaml is missing: it holds the CA that signed the other Secrets",
        assertThrows(GeneralSecurityException.class, () -> complete(grown)).getMessage());
    assertEquals(before, texts());
  }

  @Test
  void reusesCaExportedFromCluster() throws Exception {
    Cluster cluster = SecuredCluster.withUsers("shop");
    complete(cluster);
    String certificate = value("orders-ca", "tls.crt");
    String returned = "apiVersion: v1\nkind: Secret\ndata:\n  tls.crt: %s\n  tls.key: %s\n"
        .formatted(encoded(certificate), encoded(value("orders-ca", "tls.key")));
    for (String file : texts().keySet()) {
      Files.delete(directory().resolve(file));
    }
    Files.writeString(directory().resolve("orders-ca.yaml"), returned);
    assertEquals(Optional.empty(), complete(cluster).newAuthority());
    assertEquals(certificate, value("orders-tls", "ca.crt"));
  }

  /** Returns the {@code kubectl get} output for the named Secrets, and empties the directory. */
  private String fetched(String... names) throws IOException {
    StringBuilder list = new StringBuilder("apiVersion: v1\nkind: List\nitems:\n");
    for (String name : names) {
      list.append("- kind: Secret\n  metadata: {name: ").append(name).append("}\n  data:\n");
      for (String key : List.of("tls.crt", "tls.key", "ca.crt", "password")) {
        SecretManifest.read(Files.readString(directory().resolve(name + ".yaml")), key)
            .ifPresent(value -> list.append("    " + key + ": " + encoded(value) + "\n"));
      }
    }
    for (String file : texts().keySet()) {
      Files.delete(directory().resolve(file));
    }
    return list.toString();
  }

  @Test
  void requiresFetchingExistingCaOnAnotherMachine() throws Exception {
    complete(SecuredCluster.withUsers("shop"));
    String authority = Files.readString(certificate());
    assertEquals(value("orders-ca", "tls.crt"), authority);
    String password = value("orders-user-shop", "password");
    String fetched = fetched("orders-ca", "orders-tls", "orders-user-shop");

    Cluster grown = SecuredCluster.withUsers("shop", "billing");
    assertEquals(
        "the cluster has a certificate authority, and its key is not there",
        assertThrows(GeneralSecurityException.class, () -> complete(grown, true))
            .getMessage());
    assertEquals(List.of(".gitignore"), List.copyOf(texts().keySet()));

    Path answer = directory().resolve("from_cluster.yaml");
    Files.writeString(answer, "");
    assertEquals(
        "from_cluster.yaml has no Secret: kubectl failed, or its context is another cluster",
        assertThrows(GeneralSecurityException.class, () -> complete(grown, true))
            .getMessage());

    Files.writeString(answer, fetched);
    assertEquals(List.of("orders-user-billing"), complete(grown, true).written());
    assertFalse(Files.exists(answer));
    assertEquals("rw-------", permissions(directory().resolve("orders-ca.yaml")));
    assertEquals(password, value("orders-user-shop", "password"));
    assertEquals(authority, value("orders-user-billing", "ca.crt"));
  }

  @Test
  void detectsMismatchedCa() throws Exception {
    complete(SecuredCluster.withUsers("shop"));
    String other = Files.readString(directory().resolve("orders-user-shop.yaml"));
    String fetched = fetched("orders-ca", "orders-tls");
    Files.delete(certificate());
    complete(SecuredCluster.withUsers("shop"));

    Files.writeString(directory().resolve("from_cluster.yaml"), fetched);
    Cluster cluster = SecuredCluster.withUsers("shop");
    assertEquals(
        "orders-ca.yaml holds a different certificate authority than the cluster uses",
        assertThrows(GeneralSecurityException.class, () -> complete(cluster)).getMessage());
    Files.delete(directory().resolve("from_cluster.yaml"));

    Files.writeString(directory().resolve("orders-user-shop.yaml"), other);
    assertEquals(List.of("orders-user-shop"), complete(cluster).untrusted());

    fetched("orders-ca");
    Files.writeString(directory().resolve("from_cluster.yaml"), fetched);
    assertThrows(GeneralSecurityException.class, () -> complete(cluster));
  }

  private static String encoded(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }

  @Test
  void reportsInvalidCaWithoutLeakingContent() throws Exception {
    Cluster cluster = SecuredCluster.withUsers("shop");
    complete(cluster);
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
      String message =
          assertThrows(GeneralSecurityException.class, () -> complete(cluster)).getMessage();
      assertTrue(message.startsWith("orders-ca.yaml cannot sign: "), message);
      assertFalse(message.contains("hidden"), message);
    }
    assertFalse(Files.exists(directory().resolve("orders-user-shop.yaml")));
  }

  @Test
  void rejectsSecretNameCollision() {
    Cluster cluster = SecuredCluster.with("tls: {secret: orders-ca}");
    assertThrows(GeneralSecurityException.class, () -> complete(cluster));
    assertFalse(Files.exists(directory().resolve("orders-ca.yaml")));
  }

  @Test
  void followsSymlinkAndKeepsConflictingFile() throws Exception {
    Path elsewhere = Files.createDirectory(temporary.resolve("elsewhere"));
    Files.createDirectories(directory().getParent());
    Files.createSymbolicLink(directory(), elsewhere);
    Cluster cluster = SecuredCluster.withUsers("shop");
    complete(cluster);
    assertTrue(Files.exists(elsewhere.resolve("orders-ca.yaml")));

    Files.delete(directory());
    Files.writeString(directory(), "mine");
    assertThrows(FileAlreadyExistsException.class, () -> complete(cluster));
    assertEquals("mine", Files.readString(directory()));
  }

  @Test
  void generatesOnlyPasswordsWithCertManager() throws Exception {
    String tls = "tls: {certManager: {issuer: internal}}";
    String users = "users: {shop: {}}";
    assertEquals(
        List.of("orders-user-shop"),
        complete(SecuredCluster.with(tls, "authentication: scram-sha-512", users))
            .written());
    assertEquals(
        new SecretDirectory.Result(
            List.of(), List.of(), Optional.empty(), false, List.of(), List.of(), false),
        complete(SecuredCluster.with(tls, "authentication: mutual-tls", users)));
  }
}
