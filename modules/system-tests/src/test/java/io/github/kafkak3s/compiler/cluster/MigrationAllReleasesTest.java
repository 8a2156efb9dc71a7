package io.github.kafkak3s.compiler.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.DocumentationExamples;
import io.github.kafkak3s.compiler.SampleBundles;
import io.github.kafkak3s.loopback.GeneratedCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the migration between two clusters that docs/migrating.md describes, using the files and
 * all {@code kubectl} commands from that page. {@link #simulateKubectl} simulates each command with
 * local processes.
 */
@Tag("all-releases")
class MigrationAllReleasesTest {
  private static final Path MIGRATION_GUIDE =
      CaseFiles.repositoryRoot().resolve("docs/migrating.md");
  private static final String KUBECTL = "kubectl -n kafka ";
  private static final String CAUGHT_UP_MESSAGE = "caught up: 4 partitions";

  /**
   * The kafka.yaml of the source cluster. The user {@code mirror} has exactly the permissions that
   * docs/migrating.md lists.
   */
  private static final String SOURCE_KAFKA_YAML = """
      apiVersion: kafka-k3s/v1
      kind: KafkaCluster
      metadata: {name: old}
      spec:
        version: 4.3.1
        nodePools: {old: {replicas: 1, storage: {size: 10Gi}}}
        tls: {secret: old-tls}
        authentication: scram-sha-512
        topics:
          orders: {partitions: 3}
          scans.raw: {partitions: 1, config: {max.message.bytes: 4194304}}
        users:
          shop: {superUser: true}
          mirror:
            acls:
              - {operations: [read, describe-configs], resource: topic, name: orders}
              - {operations: [read, describe-configs], resource: topic, name: scans.raw}
              - {operations: [describe], resource: group, name: billing}
              - {operations: [describe], resource: transactional-id}
      """;

  private final Map<String, Path> secrets = new HashMap<>();
  private Path oldProperties;
  private MirrorPod mirror;

  @Test
  void migrationSkipsNoRecordAndCopiesNoAbortedRecord() throws Exception {
    Map<String, String> files = DocumentationExamples.readExampleFiles(MIGRATION_GUIDE);
    String kafkaYaml = files
        .get("kafka.yaml")
        .replace("replicas: 3", "replicas: 1")
        .replace("  extraManifests: [apps/mirror.yaml]\n", "    audit: {superUser: true}\n");
    // At first, omit the topic's max.message.bytes on the target cluster, so that MirrorMaker
    // stalls on a large record.
    String tooStrict = kafkaYaml.replace(", config: {max.message.bytes: 4Mi}", "");
    assertNotEquals(kafkaYaml, tooStrict);
    try (GeneratedCluster old = GeneratedCluster.of(SampleBundles.RELEASE, SOURCE_KAFKA_YAML);
        GeneratedCluster fresh = GeneratedCluster.of(SampleBundles.RELEASE, tooStrict)) {
      Files.write(
          hostsFileOf(fresh), Files.readAllLines(hostsFileOf(old)), StandardOpenOption.APPEND);
      for (GeneratedCluster cluster : List.of(old, fresh)) {
        cluster.formatAndStartAll();
        cluster.runProvisioner();
      }
      oldProperties = old.clientConfigFromSecret("old-user-mirror");
      secrets.put("kafka-user-mirror", fresh.clientConfigFromSecret("kafka-user-mirror"));
      mirror = new MirrorPod(fresh.machine(), files.get("apps/mirror.yaml"));
      Set<String> committed = new TreeSet<>(runClient(old, "old-user-shop", "produce", "before"));

      Deque<String> start = readKubectlCommands("Start copying");
      simulateKubectl(start.remove());
      awaitCommandOutput(start.remove(), output -> output.contains(CAUGHT_UP_MESSAGE));
      assertTrue(mirror.isReady());
      Set<String> billed = new TreeSet<>(runClient(old, "old-user-shop", "consume", "billing"));

      committed.addAll(runClient(old, "old-user-shop", "produce-large", "scan"));
      committed.addAll(runClient(old, "old-user-shop", "produce", "stalled"));
      Deque<String> stalled = readKubectlCommands("If copying stalls");
      awaitCommandOutput(stalled.remove(), log -> log.contains("RecordTooLargeException"));
      assertFalse(mirror.isReady());
      assertTrue(mirror.isRunning());
      fresh.switchKafkaYaml(kafkaYaml);
      fresh.runProvisioner();
      simulateKubectl(stalled.remove());
      committed.addAll(runClient(old, "old-user-shop", "produce", "last"));

      Deque<String> cutOver = readKubectlCommands("Cut over");
      awaitCommandOutput(
          cutOver.remove(), output -> output.contains("shop") && !output.contains("Ongoing"));
      billed.addAll(runClient(old, "old-user-shop", "consume", "billing"));
      awaitCommandOutput(cutOver.remove(), MigrationAllReleasesTest::showsNoLag);
      awaitCommandOutput(cutOver.remove(), output -> output.contains(CAUGHT_UP_MESSAGE));
      awaitCommandOutput(cutOver.remove(), MigrationAllReleasesTest::showsNoLag);
      simulateKubectl(cutOver.remove());
      assertTrue(start.isEmpty() && stalled.isEmpty() && cutOver.isEmpty());

      List<String> copied = runClient(fresh, "kafka-user-audit", "consume", "audit");
      assertEquals(committed, new TreeSet<>(copied));
      assertEquals(committed, billed);
      // The group must continue exactly where it stopped, so it must read the new records and no
      // others.
      Set<String> added = new TreeSet<>(runClient(fresh, "kafka-user-audit", "produce", "after"));
      assertEquals(
          added, new TreeSet<>(runClient(fresh, "kafka-user-billing", "consume", "billing")));
      System.out.printf("%s records committed, %s copied%n", committed.size(), copied.size());
    }
  }

  private static Path hostsFileOf(GeneratedCluster cluster) {
    return cluster.machine().directory().resolve("hosts");
  }

  /**
   * Returns the arguments of the {@code kubectl} commands under the given heading of
   * docs/migrating.md.
   */
  private static Deque<String> readKubectlCommands(String heading) throws IOException {
    return new ArrayDeque<>(Files.readAllLines(MIGRATION_GUIDE).stream()
        .dropWhile(line -> !line.equals("## " + heading))
        .skip(1)
        .takeWhile(line -> !line.startsWith("## "))
        .map(String::strip)
        .filter(line -> line.startsWith(KUBECTL))
        .map(line -> line.substring(KUBECTL.length()))
        .toList());
  }

  private String simulateKubectl(String command) throws IOException, InterruptedException {
    String exec = "exec deployment/mirror -- ";
    if (command.startsWith(exec)) {
      Properties old = new Properties();
      try (var reader = Files.newBufferedReader(oldProperties)) {
        old.load(reader);
      }
      String line = command
          .substring(exec.length())
          .replace("old-kafka:9092", old.getProperty("bootstrap.servers"));
      return mirror.exec(List.of(line.split(" ", -1)));
    }
    switch (command) {
      case "create secret generic old-kafka --from-file=client.properties=old.properties" -> {
        secrets.put("old-kafka", oldProperties);
        mirror.start(secrets);
      }
      case "rollout restart deployment/mirror" -> {
        mirror.stop();
        mirror.start(secrets);
      }
      case "scale deployment/mirror --replicas=0" -> mirror.stop();
      default -> assertEquals("logs deployment/mirror", command);
    }
    return mirror.log();
  }

  /** Repeats a command until its output satisfies the predicate. */
  private void awaitCommandOutput(String command, Predicate<String> expected) throws Exception {
    long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(4);
    for (String output = simulateKubectl(command);
        !expected.test(output);
        output = simulateKubectl(command)) {
      assertTrue(
          System.nanoTime() < end && mirror.isRunning(), command + "\n" + output + mirror.log());
      Thread.sleep(2_000);
    }
  }

  /** Returns whether {@code kafka-consumer-groups} shows a lag of 0 for all four partitions. */
  private static boolean showsNoLag(String output) {
    return output
            .lines()
            .filter(line -> line.matches("billing( +\\S+){4} +0 .*"))
            .count()
        == 4;
  }

  /** Runs a {@link MigrationClient} and returns the records that it committed or read. */
  private static List<String> runClient(GeneratedCluster cluster, String secret, String... action)
      throws IOException, InterruptedException {
    List<String> arguments =
        new ArrayList<>(List.of(cluster.clientConfigFromSecret(secret).toString()));
    arguments.addAll(List.of(action));
    Path directory = cluster.machine().directory();
    Path log = Files.createTempFile(directory, "client", ".log");
    List<String> command =
        cluster.machine().buildCommandLine("-Xmx96m", MigrationClient.class.getName(), arguments);
    Process process = cluster.machine().launch(command, directory, Map.of(), log);
    assertTrue(
        process.waitFor(3, TimeUnit.MINUTES) && process.exitValue() == 0, Files.readString(log));
    return Files.readAllLines(log).stream()
        .filter(line -> line.startsWith("record "))
        .toList();
  }
}
