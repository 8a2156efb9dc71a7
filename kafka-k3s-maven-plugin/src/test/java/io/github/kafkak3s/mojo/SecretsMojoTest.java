package io.github.kafkak3s.mojo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.mockito.ArgumentMatchers.startsWith;
import static org.mockito.Mockito.mockingDetails;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.verifyNoMoreInteractions;
import static org.mockito.Mockito.when;

import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.inject.Inject;
import org.apache.maven.api.plugin.testing.Basedir;
import org.apache.maven.api.plugin.testing.InjectMojo;
import org.apache.maven.api.plugin.testing.MojoExtension;
import org.apache.maven.api.plugin.testing.MojoParameter;
import org.apache.maven.api.plugin.testing.MojoTest;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugin.logging.Log;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the output of the {@code secrets} goal. */
@MojoTest
@Basedir("src/test/resources/goals")
class SecretsMojoTest {
  private static final String ENVIRONMENTS = """
      environments:
        production: {}
        staging: {metadata: {namespace: staging}}
        test:
          metadata: {namespace: test}
          spec: {backup: {repository: "s3:https://s3.example.com/test"}}
      """;

  @Inject
  private Log log;

  @TempDir
  private Path temporary;

  @Inject
  private MavenSession session;

  private String configureSecretsDirectory(SecretsMojo secrets) throws Exception {
    when(session.getExecutionRootDirectory()).thenReturn(temporary.toString());
    MojoExtension.setVariableValueToObject(secrets, "secretsDirectory", temporary.toFile());
    MojoExtension.setVariableValueToObject(
        secrets, "outputDirectory", temporary.resolve("deploy").toFile());
    MojoExtension.setVariableValueToObject(
        secrets, "file", new File("src/test/resources/goals/secured.yaml").getAbsoluteFile());
    return secrets.module().paths().displayPath(temporary.resolve("orders"));
  }

  @Test
  @InjectMojo(goal = "secrets", pom = "pom.xml")
  void printsWrittenSecretsAndCommandsToApplyThem(SecretsMojo secrets) throws Exception {
    String directory = configureSecretsDirectory(secrets);
    secrets.execute();
    List<String> lines = mockingDetails(log).getInvocations().stream()
        .map(call -> call.getArguments()[0].toString())
        .toList();
    assertEquals(
        List.of(
            "To create the Secrets of orders, run:",
            "  kubectl create -f %1$s/orders-ca.yaml && kubectl create -f %1$s/orders-tls.yaml -f %1$s/orders-user-shop.yaml"
                .formatted(directory),
            ""),
        lines.subList(0, 3));
    verify(log)
        .info(startsWith("Wrote these Secrets to " + directory
            + ", readable only by you: orders-tls, orders-user-shop"));
    verify(log).warn(startsWith("orders-ca is a new certificate authority"));

    Files.delete(temporary.resolve("orders/orders-user-shop.yaml"));
    secrets.execute();
    String file = directory + "/orders-user-shop.yaml";
    verify(log).info("  kubectl create -f " + file);
    verify(log)
        .info("To replace Secrets that already exist in the cluster, run: kubectl replace -f "
            + file);

    Files.delete(temporary.resolve("orders/orders-user-shop.yaml"));
    Files.delete(temporary.resolve("orders/orders-ca.yaml"));
    String message = assertThrows(MojoFailureException.class, secrets::execute).getMessage();
    assertTrue(
        message.contains(
            "kubectl -n orders get secret --ignore-not-found -o yaml orders-ca orders-tls"
                + " orders-user-shop > " + directory + "/from_cluster.yaml"),
        message);
  }

  @Test
  @InjectMojo(goal = "secrets", pom = "pom.xml")
  void listsManySecretsInFiles(SecretsMojo secrets) throws Exception {
    String directory = configureSecretsDirectory(secrets);
    Path file = Files.writeString(
        temporary.resolve("kafka.yaml"),
        Files.readString(Path.of("src/test/resources/goals/secured.yaml"))
            .replace("shop: {}", usersInOwnNamespaces(100)));
    MojoExtension.setVariableValueToObject(secrets, "file", file.toFile());
    secrets.execute();

    verify(log)
        .info(
            "  kubectl create -f %1$s/orders-ca.yaml && xargs kubectl create < %1$s/new-secrets.txt"
                .formatted(directory));
    List<String> created = Files.readAllLines(temporary.resolve("orders/new-secrets.txt"));
    // Each user also gets a copy in its own namespace.
    assertEquals(201, created.size());
    assertEquals("-f=" + directory + "/orders-tls.yaml", created.get(0));
    assertEquals(
        102, Files.readAllLines(temporary.resolve("orders/all-secrets.txt")).size());
    String output = printedText();
    assertTrue(output.replace(directory, "").length() < 2_000, output);
  }

  @Test
  @InjectMojo(goal = "secrets", pom = "pom.xml")
  void adviceForAnotherCaDeletesOnlyTheNewFiles(SecretsMojo secrets) throws Exception {
    assertAdviceDeletesOnlyTheNewFiles(secrets, 1);
  }

  @Test
  @InjectMojo(goal = "secrets", pom = "pom.xml")
  void adviceForAnotherCaDeletesOnlyTheNewFilesOfManyUsers(SecretsMojo secrets) throws Exception {
    assertAdviceDeletesOnlyTheNewFiles(secrets, 12);
  }

  private void assertAdviceDeletesOnlyTheNewFiles(SecretsMojo secrets, int userCount)
      throws Exception {
    configureBackups(secrets, """
          tls: {secret: orders-tls}
          authentication: scram-sha-512
          users: {%s}
        """.formatted(usersInOwnNamespaces(userCount)));
    Path directory = Files.createDirectories(temporary.resolve("orders"));
    Files.writeString(directory.resolve("storage.yaml"), "kind: Secret");
    secrets.execute();

    Matcher removal =
        Pattern.compile("a different CA.* again: (.*rm .*) && .*kubectl").matcher(printedText());
    assertTrue(removal.find(), printedText());
    run("sh", "-c", removal.group(1));

    try (Stream<Path> files = Files.walk(temporary)) {
      assertEquals(
          List.of("kafka.yaml", "orders-backup-password.yaml", "storage.yaml"),
          files
              .map(file -> file.getFileName().toString())
              .filter(name -> name.endsWith(".yaml") || name.endsWith(".crt"))
              .sorted()
              .toList());
    }
  }

  private static String usersInOwnNamespaces(int count) {
    return IntStream.range(0, count)
        .mapToObj(i -> "u%1$s: {namespace: team-%1$s}".formatted(i))
        .collect(Collectors.joining(", "));
  }

  private String printedText() {
    return mockingDetails(log).getInvocations().stream()
        .map(call -> call.getArguments()[0].toString())
        .collect(Collectors.joining("\n"));
  }

  /**
   * Covers the case in which the Secret files exist locally but the cluster has lost its Secrets.
   */
  @Test
  @InjectMojo(goal = "secrets", pom = "pom.xml")
  void printsRestoreCommandWhenSecretsExistLocally(SecretsMojo secrets) throws Exception {
    String directory = configureSecretsDirectory(secrets);
    String back = "To create all missing Secrets, for example after the namespace was deleted,"
        + " run: kubectl create -f " + directory;
    secrets.execute();
    verify(log, never()).info(back);
    secrets.execute();
    verify(log).info("Kept the existing Secrets in " + directory + ". " + back);
    // Simulate a user that was added later.
    Files.delete(temporary.resolve("orders/orders-user-shop.yaml"));
    secrets.execute();
    verify(log).info(back);
    verify(log, times(2)).info(startsWith("If kubectl reports that namespace orders is not found"));
  }

  @Test
  @InjectMojo(goal = "secrets", pom = "pom.xml")
  void doesNotCreateSecondCaInFreshClone(SecretsMojo secrets) throws Exception {
    String directory = configureSecretsDirectory(secrets);
    secrets.execute();
    verify(log).info(startsWith("Commit "));
    for (File file : temporary.resolve("orders").toFile().listFiles()) {
      Files.delete(file.toPath());
    }
    Properties called = new Properties();
    called.setProperty("kafka-k3s.secretsDirectory", "safe");
    when(session.getUserProperties()).thenReturn(called);
    String message = assertThrows(MojoFailureException.class, secrets::execute).getMessage();
    assertTrue(
        message.endsWith(" \"-Dkafka-k3s.newSecrets=true\" \"-Dkafka-k3s.secretsDirectory=safe\""),
        message);
    assertTrue(
        message.startsWith(
            "No TLS or user Secret was written to " + directory
                + ": the cluster already has a CA, but the CA's private key is not in that directory. Fetch"),
        message);
    assertTrue(message.contains(" > " + directory + "/from_cluster.yaml\n"), message);

    MojoExtension.setVariableValueToObject(secrets, "newSecrets", true);
    secrets.execute();
    String again = assertThrows(MojoFailureException.class, secrets::execute).getMessage();
    assertTrue(again.endsWith("move the existing files elsewhere first"), again);
  }

  @Test
  @InjectMojo(goal = "secrets", pom = "pom.xml")
  void failureAboutTheCaDoesNotDenyTheWrittenBackupPassword(SecretsMojo secrets) throws Exception {
    configureBackups(secrets, "  bootstrap: false\n  tls: {secret: orders-tls}\n");

    String message = assertThrows(MojoFailureException.class, secrets::execute).getMessage();

    assertTrue(message.startsWith("No TLS or user Secret was written to "), message);
    verify(log).warn(startsWith("Keep a copy of "));
    String password = passwordLine("orders");
    MojoExtension.setVariableValueToObject(secrets, "newSecrets", true);
    secrets.execute();
    assertTrue(Files.exists(temporary.resolve("orders/orders-ca.yaml")));
    assertEquals(password, passwordLine("orders"));
  }

  @Test
  @InjectMojo(goal = "secrets", pom = "pom.xml")
  void refusesToWriteIntoManifestDirectory(SecretsMojo secrets) throws Exception {
    String directory = configureSecretsDirectory(secrets);
    Path bundle = Files.createDirectory(temporary.resolve("orders"));
    Files.createFile(bundle.resolve("kustomization.yaml"));
    assertEquals(
        "No TLS or user Secret was written to " + directory
            + ", because the files in that directory are committed to Git. Set"
            + " kafka-k3s.secretsDirectory to another directory",
        assertThrows(MojoFailureException.class, secrets::execute).getMessage());
    assertEquals(1, bundle.toFile().list().length);
  }

  @Test
  @InjectMojo(goal = "secrets", pom = "pom.xml")
  @Tag("slow")
  void createsNoBackupPasswordOnceBackupsAreCommitted(SecretsMojo secrets) throws Exception {
    configureBackups(secrets, "");
    Path password = temporary.resolve("orders/orders-backup-password.yaml");
    git("init");
    writeBackupObjects("orders");
    secrets.execute();
    Files.delete(password);
    git("add", "deploy");
    secrets.execute();
    Files.delete(password);

    git("-c", "user.name=Test", "-c", "user.email=test@example.com", "commit", "-m", "Back up");
    MojoExtension.setVariableValueToObject(secrets, "newSecrets", true);
    secrets.execute();
    assertFalse(Files.exists(password));
    verify(log).warn(startsWith("No backup password was created, because the repository"));

    MojoExtension.setVariableValueToObject(secrets, "newBackupPassword", true);
    secrets.execute();
    assertTrue(Files.exists(password));
  }

  @Test
  @InjectMojo(goal = "secrets", pom = "pom.xml")
  void givesOnePasswordToEnvironmentsThatShareRepository(SecretsMojo secrets) throws Exception {
    configureBackups(secrets, ENVIRONMENTS);
    secrets.execute();
    assertEquals(passwordLine("production"), passwordLine("staging"));
    assertNotEquals(passwordLine("production"), passwordLine("test"));
    verify(log)
        .warn(startsWith("staging shares its backup repository with production. These clusters"));
  }

  @Test
  @InjectMojo(goal = "secrets", pom = "pom.xml")
  @Tag("slow")
  void createsNoPasswordForRepositoryOfAnotherEnvironment(SecretsMojo secrets) throws Exception {
    configureBackups(secrets, ENVIRONMENTS);
    writeBackupObjects("production");
    git("init");
    git("add", "deploy");
    git("-c", "user.name=Test", "-c", "user.email=test@example.com", "commit", "-m", "Back up");
    MojoExtension.setVariableValueToObject(secrets, "environment", "staging");
    secrets.execute();
    assertFalse(Files.exists(temporary.resolve("staging/orders-backup-password.yaml")));
  }

  private void configureBackups(SecretsMojo secrets, String moreLines) throws Exception {
    configureSecretsDirectory(secrets);
    Path file = Files.writeString(temporary.resolve("kafka.yaml"), """
        apiVersion: kafka-k3s/v1
        kind: KafkaCluster
        metadata: {name: orders, namespace: orders}
        spec:
          version: 4.3.1
          nodePools: {orders: {replicas: 1, storage: {size: 9Gi}}}
          backup: {repository: "s3:https://s3.example.com/backups"}
        """ + moreLines);
    MojoExtension.setVariableValueToObject(secrets, "file", file.toFile());
  }

  private void writeBackupObjects(String directory) throws Exception {
    Path bundle = Files.createDirectories(temporary.resolve("deploy").resolve(directory));
    Files.writeString(bundle.resolve("orders-backup-program-configmap.yaml"), "kind: ConfigMap");
  }

  private String passwordLine(String environment) throws Exception {
    return Files.readAllLines(temporary.resolve(environment + "/orders-backup-password.yaml"))
        .stream()
        .filter(line -> line.contains("RESTIC_PASSWORD"))
        .findFirst()
        .orElseThrow();
  }

  private void git(String... arguments) throws Exception {
    List<String> command = new ArrayList<>(List.of("git", "-c", "commit.gpgSign=false"));
    command.addAll(List.of(arguments));
    run(command.toArray(String[]::new));
  }

  private void run(String... command) throws Exception {
    Process process = new ProcessBuilder(command)
        .directory(temporary.toFile())
        .redirectErrorStream(true)
        .start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), output);
  }

  @Test
  @InjectMojo(goal = "secrets", pom = "pom.xml")
  @MojoParameter(name = "skipSecrets", value = "true")
  void honorsSkipFlag(SecretsMojo secrets) throws Exception {
    secrets.execute();
    verify(log).info("Skipping secrets: kafka-k3s.secrets.skip is set");
    verifyNoMoreInteractions(log);
  }
}
