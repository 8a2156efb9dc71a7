package io.github.kafkak3s.scale;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.kafkak3s.compiler.SampleBundles;
import io.github.kafkak3s.core.kubernetes.Quantity;
import io.github.kafkak3s.loopback.BareNode;
import io.github.kafkak3s.loopback.GeneratedCluster;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures the programs of a bundle with hundreds of topics, on one broker with TLS and SCRAM. It
 * runs only if {@code -Dtest} names it. {@code -Dkafka-k3s.users} changes the larger size.
 */
class ManyTopicsBenchmark {
  private static final Size SMALL = new Size(30, 10, 0);
  private static final int USERS = Integer.getInteger("kafka-k3s.users", 100);
  private static final Size LARGE = new Size(3 * USERS, USERS, 5 * USERS);
  private static final int ROUNDS = 3;
  private static final String READY = "Topics and users match the declared state.";
  private static final String BACKUP = "backup: {repository: 'pvc:backups'}";

  /** The exporter collects every 30 seconds. */
  private static final int EXPORTER_SECONDS = 100;

  private record Size(int topics, int users, int groups) {
    List<String> command(String name) {
      return List.of(name, "" + topics, "" + users, "" + groups);
    }

    String kafkaYaml(String fields) {
      return """
          apiVersion: kafka-k3s/v1
          kind: KafkaCluster
          metadata: {name: kafka}
          spec:
            version: %s
            nodePools: {kafka: {replicas: 1, storage: {size: 100Gi}}}
            tls: {secret: kafka-tls}
            authentication: scram-sha-512
            topics: {%s}
            users: {%s}
          """.formatted(
                  SampleBundles.RELEASE,
                  repeat(
                      topics,
                      "topic-@: {partitions: " + PlainClient.PARTITIONS
                          + ", config: {retention.ms: 86400000}}"),
                  repeat(
                      users,
                      "user-@: {writes: [topic-@], reads: [topic-@], groups: [group-@], quotas: {producer_byte_rate: 1048576}}"))
          + fields.indent(2);
    }

    private static String repeat(int count, String entry) {
      return IntStream.range(0, count)
          .mapToObj(i -> entry.replace("@", "" + i))
          .collect(Collectors.joining(", "));
    }
  }

  /** Every time includes the start of a JVM, because a commit replaces the provisioner's pod. */
  @Test
  void printsTimes() throws Exception {
    for (Size size : List.of(SMALL, LARGE)) {
      System.out.println(size);
      try (GeneratedCluster cluster = start(size, "");
          MeasuredProcess plain =
              new HelperPods(cluster).startPlainClient(size.command("provision"))) {
        print("plain Admin client", plain.awaitOutput("applied"));
      }
      try (GeneratedCluster cluster = start(size, "")) {
        provision(new HelperPods(cluster), size);
        addTopics(cluster, size);
        LoopbackStatus status = new LoopbackStatus(cluster);
        for (int round = 0; round < ROUNDS; round++) {
          print("status", status.measure());
        }
      }
    }
  }

  /** Needs {@code -Dkafka-k3s.metrics}, the directory that {@code tools/metrics/build} fills. */
  @Test
  void exporterStaysWithinItsMemoryLimit() throws Exception {
    Path program = Path.of(System.getProperty("kafka-k3s.metrics", "programs"), "otelcol-contrib");
    assumeTrue(Files.exists(program), program + " does not exist");
    try (GeneratedCluster cluster = start(LARGE, "metrics: {}")) {
      HelperPods pods = new HelperPods(cluster);
      provision(pods, LARGE);
      URI metrics =
          URI.create("http://" + cluster.node(HelperPods.BROKER).address() + ":9308/metrics");
      try (MeasuredProcess exporter = pods.startExporter(program)) {
        long lags = 0;
        while (exporter.seconds() < EXPORTER_SECONDS) {
          Thread.sleep(10_000);
          lags = countLagSeries(metrics);
        }
        assertEquals(LARGE.groups() * (long) PlainClient.PARTITIONS, lags, exporter.output());
        checkMemory(pods, "exporter", exporter);
      }
    }
  }

  /** Needs restic. */
  @Test
  void backupAndRestoreStayWithinTheirMemoryLimits(@TempDir Path repository) throws Exception {
    try (GeneratedCluster cluster = start(LARGE, BACKUP)) {
      HelperPods pods = new HelperPods(cluster);
      pods.startBackupProgram("check", repository).awaitSuccess();
      provision(pods, LARGE);
      pods.startPlainClient(LARGE.command("produce")).awaitSuccess();
      checkMemory(pods, "backup", pods.startBackupProgram("backup", repository).awaitSuccess());
    }
    Instant before = Instant.now().plusSeconds(2).truncatedTo(ChronoUnit.SECONDS);
    try (GeneratedCluster cluster = start(LARGE, BACKUP + "\nrestore: {before: " + before + "}")) {
      HelperPods pods = new HelperPods(cluster);
      checkMemory(
          pods, "restore", pods.startBackupProgram("restore", repository).awaitSuccess());
      int records = LARGE.topics() * PlainClient.PARTITIONS * PlainClient.RECORDS_PER_PARTITION;
      pods.startPlainClient(LARGE.command("count"))
          .awaitOutput(records + " records, " + LARGE.groups() + " groups");
    }
  }

  private static GeneratedCluster start(Size size, String fields) throws Exception {
    GeneratedCluster cluster = GeneratedCluster.of(SampleBundles.RELEASE, size.kafkaYaml(fields));
    BareNode broker = cluster.node(HelperPods.BROKER);
    String listeners =
        new HelperPods(cluster).withAddresses(broker.options().get("advertised.listeners"));
    broker.configure(broker.options().with("advertised.listeners", listeners));
    cluster.installCertificate(cluster.clusterCa(), cluster.clusterCa());
    broker.format().start("-Xmx512m").awaitLog("Kafka Server started");
    return cluster;
  }

  private static void provision(HelperPods pods, Size size) throws Exception {
    try (MeasuredProcess pod = pods.startProvisioner()) {
      print(
          "first provisioning",
          pod.await(() -> pod.output()
                  .lines()
                  .filter(line -> line.startsWith("set the password of user user-"))
                  .count()
              >= size.users()));
      print("  until the pod is ready", pod.awaitOutput(READY));
      checkMemory(pods, "provision", pod);
    }
    pods.startPlainClient(size.command("commit")).awaitSuccess();
  }

  private static void addTopics(GeneratedCluster cluster, Size size) throws Exception {
    for (int added = 1; added <= ROUNDS; added++) {
      cluster.switchKafkaYaml(new Size(size.topics() + added, size.users(), 0).kafkaYaml(""));
      try (MeasuredProcess pod = new HelperPods(cluster).startProvisioner()) {
        print("one more topic", pod.awaitOutput("create topic "));
        print("  until the pod is ready", pod.awaitOutput(READY));
      }
    }
  }

  private static long countLagSeries(URI metrics) throws IOException {
    try (InputStream response = metrics.toURL().openStream()) {
      return new String(response.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> line.startsWith("kafka_consumer_group_lag{"))
          .count();
    }
  }

  private static void checkMemory(HelperPods pods, String container, MeasuredProcess process) {
    String limit = pods.container(container).textAt("resources", "limits", "memory");
    long peak = process.peakMebibytes();
    print(
        "container " + container + ", peak of " + peak + "Mi, limit of " + limit,
        process.seconds());
    assertTrue(peak << 20 < Quantity.parse(limit).orElseThrow().amount().longValue());
  }

  private static void print(String name, double seconds) {
    System.out.printf(Locale.ROOT, "  %s: %.2f s%n", name, seconds);
  }
}
