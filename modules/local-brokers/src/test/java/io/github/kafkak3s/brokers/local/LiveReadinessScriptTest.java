package io.github.kafkak3s.brokers.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.core.diagnostics.Resources;
import io.github.kafkak3s.manifests.nodes.LiveReadinessScript;
import io.github.kafkak3s.manifests.nodes.LiveReadinessScript.Check;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the readiness probe of unmodified Kafka. Stubs replace {@code kafka-topics}, and
 * {@code sleep}, during which the simulated Kafka writes its files.
 */
@Requires({Requirement.LINUX, Requirement.BUSYBOX, Requirement.BASH})
@Tag("slow")
class LiveReadinessScriptTest {
  private static final String STORE_METADATA = "echo >>data-0/__cluster_metadata-0/2.log;";
  private static final String WRITE_CHECKPOINT = "echo >>data-0/replication-offset-checkpoint;";
  private static final String BEHIND = "Topic: a\tPartition: 0\tLeader: 7\tReplicas: 2,7\tIsr: 7\n";

  @TempDir
  Path directory;

  static Stream<Shell> shells() throws IOException {
    String busyboxTools = Shell.busybox().path();
    return Stream.of(
        Shell.busybox(),
        new Shell(List.of("/bin/bash"), busyboxTools),
        new Shell(List.of("/bin/bash"), "/usr/bin:/bin"));
  }

  @BeforeEach
  void createPod() throws IOException {
    write("kafka-0.properties", """
        node.id=2
        inter.broker.listener.name=REPLICATION
        advertised.listeners=REPLICATION://kafka-0.kafka:9091,CLIENT://b:9
        log.dirs=data-0,data-1
        """);
    write("data-0/__cluster_metadata-0/1.log", "");
    write("data-0/__cluster_metadata-0/2.log", "");
    write("data-0/a-0/0.log", "");
    write("data-1/meta.properties", "");
    write("partitions", "");
    startKafka(100);
  }

  @ParameterizedTest
  @MethodSource("shells")
  void runsToolOnlyAfterStartOrSilence(Shell shell) throws Exception {
    String working = STORE_METADATA + WRITE_CHECKPOINT;
    assertEquals("0", probe(shell, working));
    write("partitions", BEHIND);
    assertEquals("0", probe(shell, working));

    assertEquals(
        "1 kafka-0 has stored no metadata for 15 seconds."
            + " It cannot reach the quorum's leader, or its disk hangs.",
        probe(shell, WRITE_CHECKPOINT));
    assertEquals("1 kafka-0 copies 1 of 1 partitions", probe(shell, working));
    write("partitions", "");
    assertEquals("0", probe(shell, working));

    Files.delete(directory.resolve("partitions"));
    startKafka(101);
    assertEquals("1 kafka-0 does not respond to kafka-topics.", probe(shell, working));
  }

  @ParameterizedTest
  @MethodSource("shells")
  void needsCheckpointsOnlyWithReplicas(Shell shell) throws Exception {
    assertEquals(
        "1 kafka-0 has written no checkpoint for 15 seconds. One of its disks may hang.",
        probe(shell, STORE_METADATA));
    RunDirectory.deleteRecursively(directory.resolve("data-0/a-0"));
    assertEquals("0", probe(shell, STORE_METADATA));
  }

  @ParameterizedTest
  @MethodSource("shells")
  void onlyBrokerWatchesCheckpointsWithoutRunningTool(Shell shell) throws Exception {
    Set<Check> checks = Set.of(Check.CLOCK, Check.METADATA, Check.VOLUMES);
    write("partitions", BEHIND);
    assertEquals("0", probe(shell, checks, STORE_METADATA + WRITE_CHECKPOINT));
    assertTrue(
        probe(shell, checks, STORE_METADATA).startsWith("1 kafka-0 has written no checkpoint"));
  }

  @ParameterizedTest
  @MethodSource("shells")
  void controllerWatchesSeparateMetadataDirectory(Shell shell) throws Exception {
    write("kafka-0.properties", "log.dirs=data-1\nmetadata.log.dir=data-0\n");
    Set<Check> checks = Set.of(Check.CLOCK, Check.METADATA);
    assertEquals("0", probe(shell, checks, STORE_METADATA));
    assertTrue(probe(shell, checks, "").startsWith("1 kafka-0 has stored no metadata"));
  }

  @ParameterizedTest
  @MethodSource("shells")
  void largeStepBackFailsUntilKafkaRestarts(Shell shell) throws Exception {
    Set<Check> checks = Set.of(Check.CLOCK);
    long now = Instant.now().getEpochSecond();
    assertEquals("0", probe(shell, checks, ""));
    assertTrue(
        Long.parseLong(Files.readString(directory.resolve("latest-time.100")).strip()) >= now);
    write("latest-time.100", Long.toString(now + 90));
    assertEquals("0", probe(shell, checks, ""));

    write("latest-time.100", Long.toString(now + 3600));
    for (int i = 0; i < 2; i++) {
      assertTrue(probe(shell, checks, "").startsWith("1 kafka-0 must be restarted"));
    }
    startKafka(101);
    assertEquals("0", probe(shell, checks, ""));
  }

  private void startKafka(int startTime) throws IOException {
    write("stat", "1 (java) S 0 1 1 0 -1 4194560 9 8 7 6 5 4 3 2 20 0 80 0 " + startTime + " 6 7");
  }

  private void write(String name, String text) throws IOException {
    Files.createDirectories(directory.resolve(name).getParent());
    Files.writeString(directory.resolve(name), text);
  }

  private String probe(Shell shell, String kafkaWrites) throws Exception {
    return probe(shell, EnumSet.allOf(Check.class), kafkaWrites);
  }

  /** Returns the probe's exit code followed by its output. */
  private String probe(Shell shell, Set<Check> checks, String kafkaWrites) throws Exception {
    write("topics", "cat partitions\n");
    write(
        "probe",
        "sleep() { " + kafkaWrites + " :; }\n"
            + new LiveReadinessScript(checks, ".", ".", ".", "stat", "/bin/sh topics", 64)
                .text(Resources.readText(LiveReadinessScript.class, LiveReadinessScript.TEMPLATE)));
    List<String> command = new ArrayList<>(shell.command());
    command.add("probe");
    ProcessBuilder builder =
        new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true);
    builder.environment().clear();
    builder.environment().putAll(Map.of("PATH", shell.path(), "POD_NAME", "kafka-0"));
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return (process.waitFor() + " " + output).strip();
  }
}
