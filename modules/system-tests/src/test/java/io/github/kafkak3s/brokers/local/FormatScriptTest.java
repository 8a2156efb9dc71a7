package io.github.kafkak3s.brokers.local;

import static io.github.kafkak3s.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.CompileOptions;
import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.compiler.Manifest;
import io.github.kafkak3s.compiler.SampleBundles;
import io.github.kafkak3s.compiler.previous.CommittedBundles;
import io.github.kafkak3s.compiler.spec.SourceFiles;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.yaml.YamlNode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the generated format script in the shells of both images and tests when it formats a disk.
 */
@Requires({Requirement.LINUX, Requirement.DASH, Requirement.BUSYBOX})
@Tag("slow")
class FormatScriptTest {
  private static final String BOOTSTRAP_DISABLED = "bootstrap=false\n";

  /**
   * The last Kafka release for which the format script relies only on {@code format.policy} to
   * decide whether an empty controller disk may be formatted.
   */
  private static final String LAST_RELEASE_WITHOUT_EMPTY_DISK_CHECK = "4.0.2";

  @TempDir
  Path directory;

  static Stream<Shell> shells() throws IOException {
    return Stream.of(Shell.dash(), Shell.busybox());
  }

  /** A pod's format script and input files, rewritten to use local paths. */
  private final class InitContainer {
    private final Shell shell;
    private final String pod;
    private final Path script;
    private final Path properties;
    private final Path policy;
    private final Path disks;
    private final Path message = directory.resolve("termination-log");

    /** Prepares the script, with {@code tool} as the stub for {@code kafka-storage}. */
    InitContainer(Shell shell, String caseName, String pod, String tool) throws IOException {
      this(shell, caseName, LAST_RELEASE_WITHOUT_EMPTY_DISK_CHECK, pod, tool, "exit 9");
    }

    /**
     * Prepares the format script for a pod.
     *
     * @param tool the shell code that replaces {@code kafka-storage}
     * @param program the shell code that replaces the empty-disk check, which queries the other
     *     controllers
     */
    InitContainer(
        Shell shell, String caseName, String release, String pod, String tool, String program)
        throws IOException {
      this(shell, SampleBundles.bundle(caseName, release), pod, tool, program);
    }

    InitContainer(Shell shell, Path bundle, String pod, String tool, String program)
        throws IOException {
      this.shell = shell;
      this.pod = pod;
      Path location = Files.createDirectories(directory.resolve(pod));
      this.disks = location.resolve("disks");
      YamlNode data = Manifest.readAll(bundle).stream()
          .filter(
              manifest -> !manifest.root().textAt("data", pod + ".properties").isEmpty())
          .map(manifest -> manifest.root().at("data"))
          .findFirst()
          .orElseThrow();
      this.properties = Files.writeString(
          location.resolve(pod + ".properties"),
          data.textAt(pod + ".properties").replace("/var/lib/kafka", disks.toString()));
      this.policy =
          Files.writeString(location.resolve("format.policy"), data.textAt("format.policy"));
      Path checkpoint = metaPropertiesFile("data").resolveSibling("bootstrap.checkpoint");
      String writeCheckpoint =
          "mkdir -p '%s'; : >'%s'\n".formatted(checkpoint.getParent(), checkpoint);
      Path storage = writeExecutable(location.resolve("kafka-storage"), writeCheckpoint + tool);
      Path run = writeExecutable(location.resolve("kafka-run-class"), program);
      this.script = Files.writeString(
          location.resolve("format.sh"),
          data.textAt("format.sh")
              .replace("/etc/kafka-k3s", location.toString())
              .replace("/var/lib/kafka", disks.toString())
              .replace("/opt/kafka/bin/kafka-storage.sh", storage.toString())
              .replace("/opt/kafka/bin/kafka-run-class.sh", run.toString())
              .replace("/opt/kafka/bin/kafka-topics.sh", run.toString())
              .replace("/tmp/format-anyway", location.resolve("format-anyway").toString())
              .replace("sleep 10", "exit 75")
              .replace("/dev/termination-log", message.toString()));
    }

    private static Path writeExecutable(Path file, String script) throws IOException {
      Files.writeString(file, "#!/bin/sh\n" + script + "\n");
      assertTrue(file.toFile().setExecutable(true));
      return file;
    }

    Path metaPropertiesFile(String volume) {
      return disks.resolve(volume).resolve("kraft").resolve("meta.properties");
    }

    /** Writes a file below the log directory of a volume. */
    Path writeToDisk(String volume, String name, byte[] content) throws IOException {
      Path file = metaPropertiesFile(volume).resolveSibling(name);
      Files.createDirectories(file.getParent());
      return Files.write(file, content);
    }

    /** Runs the script and returns its exit code followed by its output. */
    String run(String... arguments) throws Exception {
      Files.deleteIfExists(message);
      List<String> command = new ArrayList<>(shell.command());
      command.add(script.toString());
      command.addAll(List.of(arguments));
      ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
      builder.environment().clear();
      builder.environment().putAll(Map.of("PATH", shell.path(), "POD_NAME", pod));
      Process process = builder.start();
      String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      return process.waitFor() + " " + said;
    }

    void assertFormats() throws Exception {
      assertEquals(
          "0 format --ignore-formatted --cluster-id=q3mBf0RzTkSVh7nXw2LdYA --config " + properties
              + "\n",
          run());
      assertFalse(Files.exists(message));
    }

    void assertRefusesToFormat(String policyText) throws Exception {
      Files.writeString(policy, policyText);
      String said = run();
      assertTrue(said.startsWith("1 " + pod + " has an empty metadata disk"), said);
      assertTrue(said.contains("spec.reformat"), "suggests a fix: " + said);
      assertEquals(said, "1 " + Files.readString(message));
    }
  }

  @ParameterizedTest
  @MethodSource("shells")
  void formatsAnEmptyControllerDiskOnlyUntilTheClusterHasFormed(Shell shell) throws Exception {
    InitContainer init = new InitContainer(shell, "three-combined", "kafka-1", "echo \"$@\"");
    init.assertFormats();
    init.assertRefusesToFormat(BOOTSTRAP_DISABLED);
    init.assertRefusesToFormat(BOOTSTRAP_DISABLED + "reformat=kafka-2\n");
    init.assertRefusesToFormat(BOOTSTRAP_DISABLED + "reformat=kafka-10\n");
    init.assertRefusesToFormat(BOOTSTRAP_DISABLED + "reformat=my-kafka-1\n");
    Files.writeString(init.policy, BOOTSTRAP_DISABLED + "reformat=kafka-2\nreformat=kafka-1\n");
    init.assertFormats();
    Files.delete(init.policy);
    assertTrue(init.run().startsWith("1 "), "without a policy nothing is formatted");
    Files.writeString(init.policy, BOOTSTRAP_DISABLED);
    Files.createDirectories(init.metaPropertiesFile("data").resolveSibling("__cluster_metadata-0"));
    Files.writeString(init.metaPropertiesFile("data"), "formatted");
    init.assertFormats();
  }

  @ParameterizedTest
  @MethodSource("shells")
  void controllerRunsEmptyDiskCheckUntilFormatted(Shell shell) throws Exception {
    InitContainer init = new InitContainer(
        shell, "three-combined", "4.3.1", "kafka-1", "echo \"$@\"", "echo asks \"$@\"");
    Path metadata = init.metaPropertiesFile("data").resolveSibling("__cluster_metadata-0");
    String asks = "asks io.github.kafkak3s.node.EmptyDisk " + init.properties + " " + init.policy;
    assertTrue(init.run().startsWith("0 " + asks + "\nformat --ignore-formatted "));
    Files.createDirectories(metadata);
    init.assertFormats();
    Path permission = Files.createFile(metadata.resolveSibling("may-format"));
    assertTrue(init.run().startsWith("0 " + asks), "formatting was interrupted");
    Files.delete(permission);
    Files.delete(metadata);

    InitContainer failing = new InitContainer(
        shell, "three-combined", "4.3.1", "kafka-2", "echo \"$@\"", "echo failed; exit 1");
    assertEquals("1 failed\n", failing.run());
    InitContainer broker = new InitContainer(
        shell,
        "dedicated-3-3",
        "4.3.1",
        "orders-brokers-b-0",
        "echo \"$@\"",
        "echo failed; exit 1");
    broker.assertFormats();
  }

  @ParameterizedTest
  @MethodSource("shells")
  void podKeepsConfigCopyUntilDiskIsReformatted(Shell shell) throws Exception {
    InitContainer init =
        new InitContainer(shell, "three-combined", "kafka-1", "test ! -f \"$0.fails\"");
    Path copy = Files.createDirectories(directory.resolve("copy"));
    Path kept = copy.resolve("kafka-1.properties");
    Path failure = Files.createFile(init.script.resolveSibling("kafka-storage.fails"));
    assertEquals("1 ", init.run(copy.toString()));
    assertFalse(Files.exists(kept), "options that the tool rejects are not kept");
    Files.delete(failure);
    assertEquals("0 ", init.run(copy.toString()));
    String first = Files.readString(init.properties);
    assertEquals(first, Files.readString(kept));

    Files.createDirectories(init.metaPropertiesFile("data").getParent());
    Files.writeString(init.metaPropertiesFile("data"), "formatted");
    Files.writeString(init.properties, first + "newer=true\n");
    assertEquals("0 ", init.run(copy.toString()));
    assertEquals(first, Files.readString(kept), "after a restart of its node");
    Files.delete(init.metaPropertiesFile("data"));
    assertEquals("0 ", init.run(copy.toString()));
    assertEquals(first + "newer=true\n", Files.readString(kept), "with an empty disk");
  }

  @ParameterizedTest
  @MethodSource("shells")
  void copiesConfigAgainIfPowerFailedDuringCopy(Shell shell) throws Exception {
    InitContainer init = new InitContainer(shell, "three-combined", "kafka-1", "true");
    Path copy = Files.createDirectories(directory.resolve("copy"));
    assertEquals("0 ", init.run(copy.toString()));
    Files.writeString(init.metaPropertiesFile("data"), "formatted");
    Files.writeString(copy.resolve("format.policy"), "");
    Path marker = Files.createFile(copy.resolve(".incomplete"));

    assertEquals("0 ", init.run(copy.toString()));

    assertEquals(Files.readString(init.policy), Files.readString(copy.resolve("format.policy")));
    assertFalse(Files.exists(marker));
  }

  @ParameterizedTest
  @MethodSource("shells")
  void marksBrokerOnlyWhenItFormatsDisk(Shell shell) throws Exception {
    InitContainer init = new InitContainer(shell, "three-combined", "kafka-1", "true");
    Path marker = init.metaPropertiesFile("data").resolveSibling("new-disk");

    assertEquals("0 ", init.run());
    assertTrue(Files.deleteIfExists(marker));

    Files.writeString(init.metaPropertiesFile("data"), "formatted");
    assertEquals("0 ", init.run());
    assertFalse(Files.exists(marker));
  }

  @ParameterizedTest
  @MethodSource("shells")
  void refusesDiskWithDataFromAnotherInstallation(Shell shell) throws Exception {
    for (String directory : List.of("data", ".", "kafka-log1")) {
      InitContainer init = new InitContainer(shell, "three-combined", "kafka-1", "echo \"$@\"");
      Path other = init.disks
          .resolve("data")
          .resolve(directory)
          .resolve("meta.properties")
          .normalize();
      Files.createDirectories(other.getParent());
      Files.writeString(other, "version=1\n");
      String said = init.run();
      assertTrue(said.startsWith("1 kafka-1 has a disk with records of another"), said);
      assertTrue(said.contains(": " + other + ". "), said);
      assertEquals(said, "1 " + Files.readString(init.message));
      Files.delete(other);
    }
  }

  @ParameterizedTest
  @MethodSource("shells")
  void reusesExistingLogDirectoryOfSameNodeId(Shell shell) throws Exception {
    InitContainer init = new InitContainer(shell, "taken-over", "kafka-1", "echo \"$@\"");
    Path volume = init.disks.resolve("data");
    Files.createDirectories(volume.resolve("kafka-log2"));
    Files.writeString(volume.resolve("kafka-log2/meta.properties"), "node.id=2\n");
    assertTrue(init.run().startsWith("1 kafka-1 has a disk with records of another"));
    Files.createDirectories(volume.resolve("kafka-log1/__cluster_metadata-0"));
    Files.writeString(volume.resolve("kafka-log1/meta.properties"), "node.id=1\n");
    init.assertFormats();
  }

  /**
   * Tests that a controller refuses a disk from a ZooKeeper-based cluster. Such a disk has records
   * but no metadata log, so the node would start as an empty voter and delete the records.
   */
  @ParameterizedTest
  @MethodSource("shells")
  void refusesZooKeeperDiskOnController(Shell shell) throws Exception {
    InitContainer init = new InitContainer(shell, "three-combined", "kafka-1", "echo \"$@\"");
    Files.createDirectories(init.metaPropertiesFile("data").resolveSibling("orders-0"));
    Files.writeString(init.metaPropertiesFile("data"), "version=0\nbroker.id=1\n");
    init.assertRefusesToFormat(BOOTSTRAP_DISABLED);
  }

  @ParameterizedTest
  @MethodSource("shells")
  void formatsAnEmptyBrokerDiskAtAnyTime(Shell shell) throws Exception {
    InitContainer broker =
        new InitContainer(shell, "dedicated-3-3", "orders-brokers-b-0", "echo \"$@\"");
    Files.writeString(broker.policy, BOOTSTRAP_DISABLED);
    broker.assertFormats();
    new InitContainer(shell, "dedicated-3-3", "orders-controllers-0", "echo \"$@\"")
        .assertRefusesToFormat(BOOTSTRAP_DISABLED);
  }

  /**
   * Tests the format script with the real {@code kafka-storage} tool, on a node with two disks. The
   * metadata log is on the first disk.
   */
  @Test
  void storageToolFormatsOnlyEmptyDisks() throws Exception {
    try (BareNodeEnvironment machine =
        BareNodeEnvironment.of(LAST_RELEASE_WITHOUT_EMPTY_DISK_CHECK, List.of("kafka-0"))) {
      String tool =
          machine.buildCommandLine("-Xmx96m", "kafka.tools.StorageTool", List.of()).stream()
              .map(word -> "'" + word + "'")
              .collect(Collectors.joining(" ", "exec ", " \"$@\""));
      InitContainer init = new InitContainer(Shell.SYSTEM, "jbod", "kafka-0", tool);
      assertTrue(init.run().startsWith("0 "));
      String identity = Files.readString(init.metaPropertiesFile("data-0"));
      assertTrue(identity.contains("node.id=0"), identity);
      assertTrue(identity.contains("cluster.id=q3mBf0RzTkSVh7nXw2LdYA"), identity);

      // Simulate the directory that Kafka creates on its first start.
      Files.createDirectories(
          init.metaPropertiesFile("data-0").resolveSibling("__cluster_metadata-0"));
      Files.writeString(init.policy, BOOTSTRAP_DISABLED);
      RunDirectory.deleteRecursively(init.disks.resolve("data-1"));
      assertTrue(init.run().startsWith("0 "));
      assertTrue(Files.exists(init.metaPropertiesFile("data-1")), "a lost data disk is formatted");
      assertEquals(identity, Files.readString(init.metaPropertiesFile("data-0")));

      String script = Files.readString(init.script);
      Files.writeString(
          init.script, script.replace("q3mBf0RzTkSVh7nXw2LdYA", "Zz1mBf0RzTkSVh7nXw2LdY"));
      String said = init.run();
      assertTrue(said.startsWith("1 ") && said.contains("cluster.id"), said);
      assertEquals(identity, Files.readString(init.metaPropertiesFile("data-0")));

      RunDirectory.deleteRecursively(init.disks.resolve("data-0"));
      init.assertRefusesToFormat(BOOTSTRAP_DISABLED);
    }
  }

  /** The fixture replaces the pause between two attempts with exit code 75. */
  @ParameterizedTest
  @MethodSource("shells")
  void emptyBrokerWithoutAgentWaitsUntilOthersLeadItsPartitions(Shell shell) throws Exception {
    Path answer = directory.resolve("partitions");
    InitContainer init = new InitContainer(
        shell, "without-agent", "4.3.1", "kafka-1", "echo \"$@\"", "cat '" + answer + "'");
    Files.writeString(init.policy, BOOTSTRAP_DISABLED + "reformat=kafka-1\n");
    init.writeToDisk("data-0", "bootstrap.checkpoint", new byte[0]);
    String waits = "75 kafka-1 has an empty disk, and waits until ";
    assertContains(waits + "another broker responds.", init.run());

    String harmless = """
        \tTopic: a\tPartition: 0\tLeader: 0\tReplicas: 1,0,2\tIsr: 0,2\tElr: \tLastKnownElr:\s
        \tTopic: only-here\tPartition: 0\tLeader: none\tReplicas: 1\tIsr: \tElr: 1
        \tTopic: elsewhere\tPartition: 1\tLeader: none\tReplicas: 11,21\tIsr: 11
        \tTopic: b\tPartition: 1\tLeader: 11\tReplicas: 11,1\tIsr: 11
        """;
    Files.writeString(answer, harmless + """
        \tTopic: c\tPartition: 0\tLeader: none\tReplicas: 0,2,1\tIsr: \tElr: 1
        \tTopic: c\tPartition: 1\tLeader: 1\tReplicas: 1,2\tIsr: 1
        """);
    assertContains(waits + "other brokers lead 2 of its partitions.", init.run());
    Path permission = Files.createFile(init.script.resolveSibling("format-anyway"));
    init.assertFormats();
    Files.delete(permission);

    Files.writeString(answer, harmless);
    init.assertFormats();
    Files.writeString(answer, "");
    init.assertFormats();
  }

  @ParameterizedTest
  @MethodSource("shells")
  void firstControllerOfScaledUpClusterFormsOnlyOnRequest(Shell shell) throws Exception {
    Path project = Files.createDirectory(directory.resolve("project"));
    String single = """
        apiVersion: kafka-k3s/v1
        kind: KafkaCluster
        metadata: {name: kafka, namespace: kafka}
        spec:
          version: 4.3.1
          agent: false
          nodePools: {kafka: {replicas: 1, storage: {size: 10Gi}}}
        """;
    String scaled = single.replace("replicas: 1", "replicas: 3");
    Path bundle = project.resolve("deploy/kafka");
    for (String commit : List.of(single, scaled + "  bootstrap: false\n", scaled)) {
      Path file = Files.writeString(project.resolve("kafka.yaml"), commit);
      Compilation compilation = KafkaCompiler.compile(
              new SourceFiles(project, file),
              CommittedBundles.of(bundle.getParent(), "deploy"),
              CompileOptions.NONE,
              new Findings())
          .orElseThrow();
      CaseFiles.replaceContents(bundle, compilation.bundles().get(0).files());
    }
    InitContainer first = new InitContainer(shell, bundle, "kafka-0", "echo \"$@\"", "exit 9");

    assertContains("75 kafka-0 has an empty metadata disk, and waits", first.run());
    Files.createFile(first.script.resolveSibling("format-anyway"));
    assertContains("0 format ", first.run());
    assertContains(
        "--no-initial-controllers",
        new InitContainer(shell, bundle, "kafka-1", "echo \"$@\"", "exit 9").run());
  }

  @ParameterizedTest
  @MethodSource("shells")
  void podWithoutAgentKeepsHoldsAndRemovesEvidence(Shell shell) throws Exception {
    InitContainer init = new InitContainer(shell, "formerly-with-agent", "kafka-0", "echo \"$@\"");
    Files.writeString(init.policy, "bootstrap=true\n");
    List<Path> evidence = new ArrayList<>();
    for (String name : List.of("lineage", "last-report", "orders-0/was-in-sync")) {
      evidence.add(init.writeToDisk("data-0", name, new byte[0]));
      evidence.add(init.writeToDisk("data-1", name, new byte[0]));
    }

    for (String name : List.of("new-disk", "lost-records", "lineage-conflict")) {
      Path hold = init.writeToDisk("data-0", name, new byte[0]);
      assertTrue(init.run().startsWith("1 The agent was holding kafka-0 back"));
      Files.delete(hold);
    }
    assertTrue(evidence.stream().allMatch(Files::exists));

    init.assertFormats();
    assertTrue(evidence.stream().noneMatch(Files::exists));
  }

  @ParameterizedTest
  @MethodSource("shells")
  void podThatStillHasAgentKeepsItsFilesAfterReboot(Shell shell) throws Exception {
    InitContainer init = new InitContainer(shell, "formerly-with-agent", "kafka-0", "exit 9");
    Path copy = Files.createDirectory(directory.resolve("copy"));
    Files.copy(init.properties, copy.resolve("kafka-0.properties"));
    init.writeToDisk("data-0", "meta.properties", new byte[0]);
    init.writeToDisk("data-1", "meta.properties", new byte[0]);
    init.writeToDisk("data-0", "lost-records", new byte[0]);
    Path lineage = init.writeToDisk("data-0", "lineage", new byte[0]);

    assertEquals("0 ", init.run(copy.toString()));
    assertTrue(Files.exists(lineage));
  }

  @ParameterizedTest
  @MethodSource("shells")
  void podWithoutAgentRebuildsOnlyZeroedIndexesOfClosedSegments(Shell shell) throws Exception {
    InitContainer init = new InitContainer(shell, "without-agent", "kafka-0", "true");
    init.writeToDisk("data-0", "meta.properties", new byte[0]);
    byte[] intact = ByteBuffer.allocate(12).putLong(1_800_000_000_000L).array();
    byte[] zeroedEnd = Arrays.copyOf(intact, 24);
    Map<String, byte[]> timeIndexes = Map.of(
        "a-0/1",
        intact,
        "a-0/2",
        zeroedEnd,
        "a-0/3",
        new byte[0],
        "a-0/4",
        zeroedEnd,
        "b-0/1",
        zeroedEnd);
    Map<String, Path> offsetIndexes = new HashMap<>();
    for (String segment : timeIndexes.keySet()) {
      init.writeToDisk("data-1", segment + ".timeindex", timeIndexes.get(segment));
      offsetIndexes.put(segment, init.writeToDisk("data-1", segment + ".index", new byte[0]));
    }

    assertTrue(init.run().startsWith("0 "));

    offsetIndexes.values().removeIf(Files::exists);
    assertEquals(Set.of("a-0/2"), offsetIndexes.keySet());
  }
}
