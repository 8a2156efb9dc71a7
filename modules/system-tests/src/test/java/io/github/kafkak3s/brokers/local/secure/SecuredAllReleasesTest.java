package io.github.kafkak3s.brokers.local.secure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.brokers.local.LocalBundles;
import io.github.kafkak3s.brokers.local.LocalCluster;
import io.github.kafkak3s.brokers.local.LocalSettings;
import io.github.kafkak3s.brokers.local.LocalSettings.Addressing;
import io.github.kafkak3s.brokers.local.TestKafkaJars;
import io.github.kafkak3s.brokers.rehearse.Rehearsal;
import io.github.kafkak3s.brokers.rehearse.Rehearsal.Verdict;
import io.github.kafkak3s.brokers.rehearse.RehearsalRun;
import io.github.kafkak3s.brokers.rehearse.RehearsalSettings;
import io.github.kafkak3s.brokers.rehearse.Step;
import io.github.kafkak3s.compiler.SampleBundles;
import io.github.kafkak3s.manifests.ManifestModel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs secured bundles on real brokers and tests that only clients with valid test credentials are
 * accepted. Use {@code -Dkafka-k3s.releases=4.3.1,4.4.0} to select Kafka releases.
 */
@Tag("all-releases")
class SecuredAllReleasesTest {
  private static final int RECORDS = 50;
  private static final long TIMEOUT_SECONDS = 180;

  @TempDir
  Path directory;

  static Stream<String> releases() {
    return SampleBundles.selectedReleases();
  }

  @ParameterizedTest(name = "mTLS and SCRAM, Kafka {0}")
  @MethodSource("releases")
  void worksWithMtlsBetweenBrokersAndScramForClients(String release) throws Exception {
    assertOnlyValidClientsAreAccepted(
        LocalBundles.loadModel(CaseFiles.groupDirectory("rehearse").resolve("secured")),
        release,
        Addressing.OWN_ADDRESSES,
        false,
        List.of("a wrong password", "no ACL"));
  }

  @Test
  void worksAsSingleNodeOnFreePorts() throws Exception {
    assertOnlyValidClientsAreAccepted(
        LocalBundles.loadModel(CaseFiles.groupDirectory("rehearse").resolve("secured")),
        "4.3.1",
        Addressing.OWN_PORTS,
        true,
        List.of("a wrong password", "no ACL"));
  }

  @ParameterizedTest(name = "PLAIN and mTLS, Kafka {0}")
  @MethodSource("releases")
  void worksWithPlainBetweenNodesAndMtlsForClients(String release) throws Exception {
    assertOnlyValidClientsAreAccepted(
        LocalBundles.loadModel(bundleWithSwappedAuthentication()),
        release,
        Addressing.OWN_ADDRESSES,
        false,
        List.of("a certificate from an untrusted CA", "no ACL"));
  }

  @Test
  void rehearsalPassesWithoutLeakingSecrets() throws Exception {
    ManifestModel bundle =
        LocalBundles.loadModel(CaseFiles.groupDirectory("rehearse").resolve("secured"));
    try (LocalCluster local = LocalCluster.prepare(
        bundle,
        bundle.clusters().get(0),
        LocalBundles.jars("4.3.1"),
        new LocalSettings(
            directory.resolve("run"), Addressing.OWN_ADDRESSES, Optional.empty(), false))) {
      Rehearsal rehearsal = RehearsalRun.run(
          bundle,
          bundle.clusters().get(0),
          local,
          new RehearsalSettings(
              EnumSet.of(Step.FORM, Step.TOPICS, Step.ROLL, Step.VERIFY), Duration.ofMinutes(10)),
          (line, isMilestone) -> {});
      assertEquals(Verdict.HOLDS, rehearsal.verdict(), rehearsal::toString);
      String topics = rehearsal.steps().get(Step.TOPICS.ordinal()).summary();
      assertTrue(topics.endsWith(". Kafka rejected 2 unauthorized clients"), topics);
      String told = rehearsal.toString();
      List<String> secrets = collectSecrets(directory.resolve("run"));
      assertTrue(secrets.size() >= 8, secrets::toString);
      secrets.forEach(secret -> assertFalse(told.contains(secret)));
    }
  }

  /** Returns a variant of the secured bundle with SASL between Kafka nodes and mTLS for clients. */
  private Path bundleWithSwappedAuthentication() throws IOException {
    Map<String, String> texts = new LinkedHashMap<>(
        CaseFiles.readFiles(CaseFiles.groupDirectory("rehearse").resolve("secured")));
    String config = texts.get("configmap.yaml");
    String plain = "org.apache.kafka.common.security.plain.PlainLoginModule required";
    String login = plain + " username=\"kafka-broker\" password=\"${dir:/etc/kafka-tls:broker}\""
        + " user_kafka-broker=\"${dir:/etc/kafka-tls:broker}\";";
    Map<String, String> changes = new LinkedHashMap<>();
    changes.put(
        "BROKER:SSL,CLIENT:SASL_SSL,CONTROLLER:SSL",
        "BROKER:SASL_SSL,CLIENT:SSL,CONTROLLER:SASL_PLAINTEXT");
    changes.put("listener.name.broker.ssl.client.auth", "listener.name.client.ssl.client.auth");
    changes.put("ssl.keystore.type=PEM", "ssl.keystore.password=${dir:/etc/kafka-tls:password}");
    changes.put(
        "ssl.keystore.key=${dir:/etc/kafka-tls:tls.key}",
        "ssl.keystore.location=/etc/kafka-tls/keystore.jks");
    changes.put(
        "ssl.keystore.certificate.chain=${dir:/etc/kafka-tls:tls.crt}",
        "ssl.key.password=${dir:/etc/kafka-tls:password}");
    changes.put("sasl.enabled.mechanisms=SCRAM-SHA-512", "sasl.enabled.mechanisms=PLAIN");
    changes.put(
        "listener.name.client.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram"
            + ".ScramLoginModule required;",
        "sasl.mechanism.inter.broker.protocol=PLAIN\n"
            + "    sasl.mechanism.controller.protocol=PLAIN\n"
            + "    listener.name.broker.plain.sasl.jaas.config=" + login + "\n"
            + "    listener.name.controller.plain.sasl.jaas.config=" + login);
    for (Map.Entry<String, String> change : changes.entrySet()) {
      assertTrue(config.contains(change.getKey()), change.getKey());
      config = config.replace(change.getKey(), change.getValue());
    }
    texts.put("configmap.yaml", config);
    Path turned = Files.createDirectory(directory.resolve("bundle"));
    CaseFiles.replaceContents(turned, texts);
    return turned;
  }

  private void assertOnlyValidClientsAreAccepted(
      ManifestModel bundle,
      String release,
      Addressing addressing,
      boolean isSingleNode,
      List<String> rejectedClients)
      throws Exception {
    Path run = directory.resolve("run");
    List<String> secrets;
    try (LocalCluster cluster = LocalCluster.prepare(
        bundle,
        bundle.clusters().get(0),
        TestKafkaJars.of(release),
        new LocalSettings(run, addressing, Optional.empty(), isSingleNode))) {
      LocalBundles.startAndAwaitReady(cluster);
      Path client = cluster.writeClientProperties(cluster.preferredClientListener());
      assertEquals(
          Integer.toString(RECORDS),
          runClient(cluster, "round-trip", client.toString(), "orders", "" + RECORDS));
      Map<String, String> expected = new LinkedHashMap<>();
      Map<String, String> got = new LinkedHashMap<>();
      for (RefusedClient refused : cluster.refusedClients()) {
        expected.put(refused.description(), refused.exception());
        got.put(
            refused.description(),
            runClient(cluster, "describe", refused.properties().toString(), "orders"));
      }
      assertEquals(expected, got);
      assertEquals(rejectedClients, List.copyOf(expected.keySet()));
      secrets = collectSecrets(run);
      // Check that secrets were found. Even a single node has four passwords and two lines of
      // private key.
      assertTrue(secrets.size() >= 6, secrets::toString);
      String replacements = cluster.localChanges().toString();
      secrets.forEach(secret -> assertFalse(replacements.contains(secret)));
    }
    // After the cluster is closed, the logs and other files must remain, but must not contain any
    // secret.
    Map<Path, String> left = readFiles(run);
    assertTrue(left.keySet().stream().anyMatch(file -> file.endsWith("kafka.log")));
    for (String secret : secrets) {
      left.forEach((file, text) -> assertFalse(text.contains(secret), file::toString));
    }
    assertEquals(List.of(), filesInDirectoriesNamed(run, "secrets"));
    assertEquals(List.of(), filesInDirectoriesNamed(run, "clients"));
  }

  private static String runClient(LocalCluster cluster, String... arguments) throws Exception {
    Path errors = Files.createTempFile("client", ".log");
    Process process =
        cluster.startChild(SecuredClientMain.class.getName(), "96m", List.of(arguments), errors);
    CompletableFuture<String> said = CompletableFuture.supplyAsync(() -> readOutput(process));
    try {
      assertTrue(process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS), () -> text(errors));
      return said.join()
          .lines()
          .filter(line -> line.startsWith("answer "))
          .map(line -> line.substring("answer ".length()))
          .findFirst()
          .orElseThrow(() -> new AssertionError(text(errors)));
    } finally {
      process.destroyForcibly();
      Files.delete(errors);
    }
  }

  private static String readOutput(Process process) {
    try {
      return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Collects every password and every private key line from the run directory. */
  private static List<String> collectSecrets(Path run) throws IOException {
    List<String> secrets = new ArrayList<>();
    for (Map.Entry<Path, String> file : readFiles(run).entrySet()) {
      String directory = file.getKey().getParent().getFileName().toString();
      String name = file.getKey().getFileName().toString();
      if (directory.equals("secrets") && name.startsWith("password")) {
        secrets.add(file.getValue());
      } else if (directory.equals("secrets") && name.startsWith("key")
          || directory.equals("clients") && name.endsWith(".pem")) {
        String key = file.getValue().split("-----END")[0];
        key.lines().skip(1).filter(line -> line.length() > 20).forEach(secrets::add);
      } else if (name.equals("format.args")) {
        file.getValue()
            .lines()
            .filter(line -> line.contains("password="))
            .map(line -> line.substring(line.indexOf("password=") + 9, line.length() - 1))
            .forEach(secrets::add);
      }
    }
    return secrets.stream().distinct().toList();
  }

  private static List<Path> filesInDirectoriesNamed(Path run, String parent) throws IOException {
    return readFiles(run).keySet().stream()
        .filter(file -> file.getParent().getFileName().toString().equals(parent))
        .toList();
  }

  /** Reads all files except Kafka's data volumes, whose index files are large and sparse. */
  private static Map<Path, String> readFiles(Path run) throws IOException {
    Map<Path, String> texts = new LinkedHashMap<>();
    try (Stream<Path> files = Files.walk(run)) {
      for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
        if (!run.relativize(file).toString().contains("volumes")) {
          texts.put(file, text(file));
        }
      }
    }
    return texts;
  }

  private static String text(Path file) {
    try {
      return new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      return e.toString();
    }
  }
}
