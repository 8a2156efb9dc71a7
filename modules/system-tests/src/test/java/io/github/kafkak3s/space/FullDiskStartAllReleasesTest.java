package io.github.kafkak3s.space;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.Tmpfs;
import io.github.kafkak3s.loopback.GeneratedCluster;
import io.github.kafkak3s.loopback.LoopbackClient;
import io.github.kafkak3s.loopback.Reproduces;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** Restarts a killed Kafka node on a full disk, with and without the check in its command. */
@Requires({Requirement.LINUX, Requirement.TMPFS, Requirement.BASH})
@Tag("all-releases")
class FullDiskStartAllReleasesTest {
  private static final String POD = "kafka-0";
  private static final String TOPIC = "orders";
  private static final int RECORDS = 100;
  private static final int INODES = 2000;
  private static final String TRUNCATION = "Corruption found in segment 0, truncating to offset 0";
  private static final String KAFKA_YAML = """
      apiVersion: kafka-k3s/v1
      kind: KafkaCluster
      metadata: {name: kafka, namespace: kafka}
      spec:
        version: %s
        agent: false
        nodePools: {kafka: {replicas: 1, storage: {size: 1Gi}}}
        config: {offsets.topic.num.partitions: 1, group.initial.rebalance.delay.ms: 0}
      """;

  @Reproduces(
      value = {},
      from = "4.0")
  void kafkaErasesItsMetadataLog(String release) throws Exception {
    try (GeneratedCluster cluster = GeneratedCluster.of(release, KAFKA_YAML.formatted(release));
        Tmpfs disk = new Tmpfs()) {
      writeRecordsAndKill(cluster, disk);
      removeHolesFromMetadataIndexes(cluster);
      leaveFree(cluster, 0);

      String log = cluster.node(POD).start().awaitLog(TRUNCATION).kill().log();

      assertTrue(
          log.lines()
              .anyMatch(line -> line.contains("__cluster_metadata-0") && line.contains(TRUNCATION)),
          log);
    }
  }

  @Reproduces({})
  void checkKeepsAllRecordsUntilThereIsRoom(String release) throws Exception {
    try (GeneratedCluster cluster = GeneratedCluster.of(release, KAFKA_YAML.formatted(release));
        Tmpfs disk = new Tmpfs()) {
      writeRecordsAndKill(cluster, disk);

      leaveFree(cluster, 0);
      assertEquals(1, runCheck(cluster));
      leaveFree(cluster, 63);
      assertEquals(1, runCheck(cluster));
      leaveFree(cluster, 64);
      assertEquals(0, runCheck(cluster));

      assertStartsWithAllRecords(cluster);
    }
  }

  @Reproduces({})
  void checkKeepsAllRecordsUntilThereAreFreeInodes(String release) throws Exception {
    try (GeneratedCluster cluster = GeneratedCluster.of(release, KAFKA_YAML.formatted(release));
        Tmpfs disk = new Tmpfs()) {
      writeRecordsAndKill(cluster, disk);
      disk.limitInodes(INODES);
      List<Path> files = useUpInodes(cluster.volumeDirectory(POD));

      assertEquals(1, runCheck(cluster));
      // The broker starts with the fewest inodes that the check accepts.
      for (Path file : files.subList(0, INODES / 10 - 1)) {
        Files.delete(file);
      }
      assertEquals(1, runCheck(cluster));
      Files.delete(files.get(files.size() - 1));
      assertEquals(0, runCheck(cluster));
      assertStartsWithAllRecords(cluster);

      disk.limitInodes(0);
      assertEquals(0, runCheck(cluster));
    }
  }

  /** Creates empty files until the disk has no inode left, and returns them. */
  private static List<Path> useUpInodes(Path volume) {
    List<Path> files = new ArrayList<>();
    assertThrows(IOException.class, () -> {
      for (int i = 0; i < INODES; i++) {
        files.add(Files.createFile(volume.resolve("empty-" + i)));
      }
    });
    return files;
  }

  private static void assertStartsWithAllRecords(GeneratedCluster cluster) throws Exception {
    GeneratedCluster.awaitReady(cluster.node(POD).start());
    assertEquals(RECORDS, connect(cluster).consume(TOPIC, "billing", RECORDS));
    cluster.node(POD).kill();
  }

  private static void writeRecordsAndKill(GeneratedCluster cluster, Tmpfs disk) throws Exception {
    disk.mount(cluster.volumeDirectory(POD), 200);
    cluster.formatAndStartAll();
    LoopbackClient client = connect(cluster);
    // With a shorter metadata log, its index would be empty, and recovery would free a page.
    client.createTopic(TOPIC, 100, 1);
    assertEquals(RECORDS, client.produce(TOPIC, RECORDS));
    cluster.node(POD).kill();
  }

  /**
   * Replaces each sparse index with a short one, which recovery rebuilds. Unlike on a disk, reading
   * a hole needs space on tmpfs, so Kafka would crash before it recovers the log.
   */
  private static void removeHolesFromMetadataIndexes(GeneratedCluster cluster) throws IOException {
    Path log = cluster.volumeDirectory(POD).resolve("kraft/__cluster_metadata-0");
    for (String suffix : List.of(".index", ".timeindex")) {
      Files.write(log.resolve("0".repeat(20) + suffix), new byte[24]);
    }
  }

  private static LoopbackClient connect(GeneratedCluster cluster) throws Exception {
    return cluster.connectWithConfig(cluster.plaintextClientConfig(9092));
  }

  private static void leaveFree(GeneratedCluster cluster, int mebibytes) throws IOException {
    Tmpfs.leaveFree(cluster.volumeDirectory(POD).resolve("filler"), mebibytes);
  }

  /** Runs the script of the Kafka container's command, and returns its exit code. */
  private static int runCheck(GeneratedCluster cluster) throws Exception {
    List<String> command = cluster
        .objectsOfKind("StatefulSet")
        .get(0)
        .textsAt("spec", "template", "spec", "containers", "0", "command");
    String script = command
        .get(command.indexOf("-c") + 1)
        .replace("/var/lib/kafka/data", cluster.volumeDirectory(POD).toString());
    return new ProcessBuilder("/bin/bash", "-c", script, "bash", "true")
        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
        .start()
        .waitFor();
  }
}
