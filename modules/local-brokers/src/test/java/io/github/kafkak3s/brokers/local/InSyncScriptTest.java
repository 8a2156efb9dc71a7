package io.github.kafkak3s.brokers.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.manifests.nodes.InSyncScript;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the readiness probe script in the images' shells, with a stub for {@code kafka-topics}. */
@Requires({Requirement.LINUX, Requirement.DASH, Requirement.BUSYBOX, Requirement.BASH})
@Tag("slow")
class InSyncScriptTest {
  private static final String UNRELATED_PARTITIONS = """
      \tTopic: orders\tPartition: 0\tLeader: 7\tReplicas: 7,1,12\tIsr: 7,12\tElr: \tLastKnownElr:\s
      \tTopic: orders\tPartition: 1\tLeader: 12\tReplicas: 21,12,7\tIsr: 12,7
      \tTopic: big\tPartition: 2\tLeader: none\tReplicas: 2,1,7\tIsr: 1\tElr: N/A\tLastKnownElr: N/A
      """;

  /**
   * Lines of {@code kafka-topics} output in which node 2 is out of sync, as printed by Kafka 4.3.1,
   * by Kafka 3.9.2 and during a reassignment.
   */
  private static final List<String> OUT_OF_SYNC_LINES = List.of(
      "\tTopic: a\tPartition: 0\tLeader: 7\tReplicas: 2,7,1\tIsr: 7,1\tElr: \tLastKnownElr: \n",
      "\tTopic: b\tPartition: 3\tLeader: 12\tReplicas: 12,2\tIsr: 12\tElr: N/A\tLastKnownElr: N/A\n",
      "\tTopic: c\tPartition: 9\tLeader: 1\tReplicas: 1,7,2\tIsr: 1,7\tAdding Replicas: 2"
          + "\tRemoving Replicas: 7\tElr: \n",
      "\tTopic: d\tPartition: 1\tLeader: 1\tReplicas: 1,2\tIsr: 1");

  @TempDir
  Path directory;

  static Stream<Shell> shells() throws IOException {
    Shell bash = new Shell(List.of("bash", "--posix"), "/usr/bin:/bin");
    return Stream.of(Shell.dash(), Shell.busybox(), bash);
  }

  /** A simulated pod whose Kafka node ID (2) differs from its ordinal (0). */
  private final class Pod {
    private final Shell shell;
    private final Path location = Files.createTempDirectory(directory, "a pod ");

    Pod(Shell shell) throws IOException {
      this.shell = shell;
      Files.writeString(location.resolve("kafka-0.properties"), """
          node.id=2
          inter.broker.listener.name=REPLICATION
          advertised.listeners=OLD_REPLICATION://old:1,REPLICATION://kafka-0.kafka:9091,CLIENT://b:9
          log.dirs=/nowhere

          log.dirs=%1$s/data-0,%1$s/data-1
          """.formatted(location));
      for (String kept : List.of("data-0/__cluster_metadata-0", "data-1/old-0.5c-delete")) {
        Files.createDirectories(location.resolve(kept));
      }
      setProcessStartTime(100);
      stubKafkaTopics("echo 'Error while executing topic command : no topics are known'; exit 1");
    }

    /** Creates the directories of three partition replicas, spread over two disks. */
    Pod withReplicas() throws IOException {
      for (String replica : List.of("data-0/a-0", "data-1/b-3", "data-1/__consumer_offsets-49")) {
        Files.createDirectories(location.resolve(replica));
      }
      return this;
    }

    void setProcessStartTime(int startTime) throws IOException {
      Files.writeString(
          location.resolve("stat"),
          "1 (java) S 0 1 1 0 -1 4194560 9 8 7 6 5 4 3 2 20 0 80 0 %s 6 7".formatted(startTime));
    }

    void stubKafkaTopics(String script) throws IOException {
      Path tool = Files.writeString(location.resolve("tool"), "#!/bin/sh\n" + script + "\n");
      assertTrue(tool.toFile().setExecutable(true));
    }

    void stubToolOutput(String lines) throws IOException {
      Path file = Files.writeString(location.resolve("lines"), lines);
      stubKafkaTopics("echo \"$@\" >'" + location.resolve("asked") + "'; cat '" + file + "'");
    }

    String toolArguments() throws IOException {
      return Files.readString(location.resolve("asked")).strip();
    }

    /** Runs the probe and returns its exit code followed by its output. */
    String runProbe() throws Exception {
      String home = location.toString();
      String tool = "timeout 50 '" + location.resolve("tool") + "' --command-config x";
      Path script = Files.writeString(
          location.resolve("probe"), new InSyncScript(home, home, home + "/stat", tool).text());
      List<String> command = new ArrayList<>(shell.command());
      command.add(script.toString());
      ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
      builder.environment().clear();
      builder.environment().putAll(Map.of("PATH", shell.path(), "POD_NAME", "kafka-0"));
      Process process = builder.start();
      String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      return (process.waitFor() + " " + said).strip();
    }
  }

  @ParameterizedTest
  @MethodSource("shells")
  void countsOnlyOutOfSyncReplicasOnThisBroker(Shell shell) throws Exception {
    Pod pod = new Pod(shell).withReplicas();
    for (String line : OUT_OF_SYNC_LINES) {
      pod.stubToolOutput(UNRELATED_PARTITIONS + line);
      assertEquals("1 kafka-0 copies 1 of 3 partitions", pod.runProbe(), line);
    }
    pod.stubToolOutput(OUT_OF_SYNC_LINES.get(1) + UNRELATED_PARTITIONS + OUT_OF_SYNC_LINES.get(0));
    assertEquals("1 kafka-0 copies 2 of 3 partitions", pod.runProbe());
    assertEquals(
        "--command-config x --bootstrap-server kafka-0.kafka:9091 --describe"
            + " --under-replicated-partitions",
        pod.toolArguments());
  }

  @ParameterizedTest
  @MethodSource("shells")
  void cachesSuccessUntilKafkaRestarts(Shell shell) throws Exception {
    Pod pod = new Pod(shell).withReplicas();
    pod.stubToolOutput(UNRELATED_PARTITIONS);
    assertEquals("0", pod.runProbe());
    pod.stubKafkaTopics("echo asked; exit 1");
    assertEquals("0", pod.runProbe());
    pod.setProcessStartTime(101);
    assertEquals("1 kafka-0 does not respond to kafka-topics.", pod.runProbe());
    pod.stubToolOutput("");
    assertEquals("0", pod.runProbe());
  }

  @ParameterizedTest
  @MethodSource("shells")
  void passesWithoutQueryWhenBrokerHasNoReplicas(Shell shell) throws Exception {
    assertEquals("0", new Pod(shell).runProbe());
  }

  @ParameterizedTest
  @MethodSource("shells")
  void includesToolErrorWhenKafkaDoesNotRespond(Shell shell) throws Exception {
    assertEquals(
        "1 kafka-0 does not respond to kafka-topics."
            + " Error while executing topic command : no topics are known",
        new Pod(shell).withReplicas().runProbe());
  }

  @ParameterizedTest
  @MethodSource("shells")
  void failsWhenDiskIsUnreadable(Shell shell) throws Exception {
    Pod pod = new Pod(shell).withReplicas();
    RunDirectory.deleteRecursively(pod.location.resolve("data-1"));
    assertTrue(pod.runProbe().startsWith("1 ls: "), pod::toString);
  }
}
