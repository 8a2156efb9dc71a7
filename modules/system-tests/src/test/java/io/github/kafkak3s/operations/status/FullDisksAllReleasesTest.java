package io.github.kafkak3s.operations.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Classpath;
import io.github.kafkak3s.Polling;
import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.Tmpfs;
import io.github.kafkak3s.compiler.SampleBundles;
import io.github.kafkak3s.loopback.BareNode;
import io.github.kafkak3s.loopback.GeneratedCluster;
import io.github.kafkak3s.loopback.LoopbackClient;
import io.github.kafkak3s.loopback.LoopbackKubectl;
import io.github.kafkak3s.loopback.Reproduces;
import io.github.kafkak3s.loopback.Runbook;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** Fills the disks of three unmodified brokers until none runs, and then follows the runbook. */
@Requires({Requirement.LINUX, Requirement.TMPFS})
@Tag("all-releases")
class FullDisksAllReleasesTest {
  private static final String KAFKA_YAML = """
      apiVersion: kafka-k3s/v1
      kind: KafkaCluster
      metadata: {name: kafka, namespace: kafka}
      spec:
        version: %s
        agent: false
        nodePools: {kafka: {replicas: 3, storage: {size: 10Gi}}}
        config:
          log.segment.bytes: %s
          log.retention.check.interval.ms: 1000
          log.segment.delete.delay.ms: 0
      """;
  private static final int DISK_MEBIBYTES = 48;
  private static final int RECORDS = 100;

  /**
   * A topic that must survive. Its name resembles a partition of the topic that fills the disks.
   */
  private static final String OTHER_TOPIC = "orders-1";

  @TempDir
  private Path directory;

  @Reproduces("KK6002")
  void warnsFirstAndRecoversByTheRunbook(String release) throws Exception {
    fillAndRecover(release, 2 << 20);
  }

  @Reproduces({})
  void recoversWhenPartitionHasOneSegment(String release) throws Exception {
    fillAndRecover(release, 1 << 30);
  }

  private void fillAndRecover(String release, int segmentBytes) throws Exception {
    LoopbackKubectl.assumeToolsAvailable(release);
    try (GeneratedCluster cluster =
            GeneratedCluster.of(release, KAFKA_YAML.formatted(release, segmentBytes));
        Tmpfs disks = new Tmpfs()) {
      for (String pod : cluster.nodesByPodName().keySet()) {
        disks.mount(cluster.volumeDirectory(pod), DISK_MEBIBYTES);
      }
      fillDisks(cluster);
      followRunbook(cluster, cluster.kubectl(), segmentBytes < DISK_MEBIBYTES << 20);
    }
  }

  private void fillDisks(GeneratedCluster cluster) throws Exception {
    cluster.formatAndStartAll();
    LoopbackClient client = connect(cluster);
    client.createTopic("orders", 1, 3);
    client.createTopic(OTHER_TOPIC, 3, 3);
    assertEquals(RECORDS, client.produce(OTHER_TOPIC, RECORDS));

    assertEquals(0, startProducer(cluster, 44).waitFor());
    StatusFixture status = new StatusFixture(directory);
    status.installFakeKubectl(cluster);
    String warning = Polling.until(
        () -> status.printStatus(cluster),
        text -> text.contains("kafka-0, kafka-1 and kafka-2 will stop when no space is left"));
    assertTrue(warning.contains("its largest topic is orders,"), warning);
    assertTrue(warning.contains("clients can write"), warning);

    Process producer = startProducer(cluster, 20);
    Collection<BareNode> nodes = cluster.nodesByPodName().values();
    Polling.until(
        "the quorum is lost", () -> nodes.stream().filter(BareNode::isRunning).count() < 2);
    producer.destroyForcibly().waitFor();
    for (BareNode node : nodes) {
      // The last broker cannot become a leader. Another process on its node uses the remaining
      // space.
      cluster
          .kubectl()
          .tryRun("head -c 1048576 /dev/zero > '" + node.dataDirectory() + "/../other'");
      assertEquals(0, node.dataDirectory().toFile().getUsableSpace());
      node.kill().start();
    }
    for (BareNode node : nodes) {
      assertNotEquals(0, node.awaitExit().exitCode());
    }
  }

  private static void followRunbook(
      GeneratedCluster cluster, LoopbackKubectl shell, boolean hasClosedSegments) throws Exception {
    Runbook page = cluster.runbook("docs/full-disks.md", "kafka-2");
    Collection<BareNode> nodes = cluster.nodesByPodName().values();
    for (BareNode node : nodes) {
      String cd = "cd '" + node.dataDirectory() + "'\n";
      assertTrue(shell.run(cd + page.findBlock("du -sk -- */")).endsWith("orders-0/\n"));
      shell.run(cd + page.findBlock("for segment in"));
      node.start();
    }
    for (BareNode node : nodes) {
      GeneratedCluster.awaitReady(node);
    }
    LoopbackClient client = connect(cluster);
    Polling.until(
        () -> client.partitions("orders").get(0),
        partition -> partition.inSync().size() == 3);
    // Reading verifies the remaining batches.
    assertEquals(RECORDS, client.consume("orders", "survivors", RECORDS));
    String logDirectory = cluster.node("kafka-0").dataDirectory().toString();
    String largest =
        shell.run(page.findBlock("sh -c 'du -sk", "/var/lib/kafka/data/kraft", logDirectory));
    assertTrue(largest.endsWith("/orders-0/\n"), largest);
    shell.run(page.findBlock("retention.bytes=", "1073741824", "4194304"));
    // Retention keeps a segment whose removal would leave less than the limit.
    long freeBytes = hasClosedSegments ? 35_000_000 : 20_000_000;
    Polling.until(
        "the disks have room",
        () -> nodes.stream()
            .allMatch(node -> node.dataDirectory().toFile().getUsableSpace() > freeBytes));
    assertEquals(RECORDS, client.produce("orders", RECORDS));
    assertEquals(RECORDS, client.consume(OTHER_TOPIC, "readers", RECORDS));
  }

  private static LoopbackClient connect(GeneratedCluster cluster) throws Exception {
    LoopbackClient client = cluster.connectWithConfig(cluster.plaintextClientConfig(9092));
    client.setTimeoutSeconds(120);
    client.setClientConfigs(
        "default.api.timeout.ms=90000", "delivery.timeout.ms=90000", "max.block.ms=90000");
    client.awaitQuorum(3, 3);
    return client;
  }

  private Process startProducer(GeneratedCluster cluster, int megabytes) throws IOException {
    String arguments = "--topic orders --record-size 100000 --throughput -1 --num-records "
        + megabytes * 10 + " --producer-props bootstrap.servers=kafka-bootstrap:9092 acks=all";
    return cluster.launchProgram(
        Classpath.of("kafka-" + SampleBundles.RELEASE).jars(),
        "org.apache.kafka.tools.ProducerPerformance",
        List.of(arguments.split(" ")),
        directory.resolve("producer.log"));
  }
}
