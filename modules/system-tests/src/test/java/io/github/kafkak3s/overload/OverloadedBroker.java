package io.github.kafkak3s.overload;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.PropertiesLines;
import io.github.kafkak3s.loopback.BareNode;
import io.github.kafkak3s.loopback.GeneratedCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import org.apache.kafka.common.utils.Utils;

/**
 * A generated broker with TLS, SCRAM, G1, the agent and a heap of 256 MiB, and a correct client
 * that keeps writing to it.
 */
final class OverloadedBroker implements AutoCloseable {
  /** Kafka's own defaults, which bundles before defaults version 10 use. */
  static final String WITHOUT_LIMITS = "max.connections: 2147483647,"
      + " max.connections.per.ip: 2147483647, producer.id.expiration.ms: 86400000,"
      + " log.cleaner.dedupe.buffer.size: 134217728, queued.max.request.bytes: -1,"
      + " connection.failed.authentication.delay.ms: 100, connections.max.reauth.ms: 0";

  /** The factor by which the broker's periods are shortened. */
  private static final int TIME_SCALE = FaultyClient.PRODUCERS_PER_SECOND / 100;

  private static final String KAFKA_YAML = """
      apiVersion: kafka-k3s/v1
      kind: KafkaCluster
      metadata: {name: kafka}
      spec:
        version: %s
        nodePools: {kafka: {replicas: 1, storage: {size: 1Gi}, heap: 256m}}
        tls: {secret: kafka-tls}
        authentication: scram-sha-512
        config: {%s}
        topics: {correct: {partitions: 1}, faulty: {partitions: 1}}
        users: {shop: {superUser: true}}
      """;

  private final GeneratedCluster cluster;
  private final List<Process> faultyClients = new ArrayList<>();
  private final Locale formerLocale = Locale.getDefault(Locale.Category.FORMAT);
  private CorrectClient correctClient;

  /** Prepares the broker, with the given entries of {@code spec.config}. */
  OverloadedBroker(String release, String config) throws Exception {
    cluster = GeneratedCluster.of(release, KAFKA_YAML.formatted(release, config));
  }

  /** Starts the broker and the correct client. */
  void start() throws Exception {
    PropertiesLines generated = cluster.generatedConfig("kafka-0");
    String buffer = "log.cleaner.dedupe.buffer.size";
    String expiration = "producer.id.expiration.ms";
    node()
        .configure(node()
            .options()
            // The JVM of the tests cannot resolve the host names of pods.
            .with(
                "advertised.listeners",
                generated.get("advertised.listeners").replaceFirst("[^/]+:9095", clientAddress()))
            .with(buffer, generated.get(buffer))
            .with(expiration, scaled(Long.parseLong(generated.get(expiration))))
            .with("producer.id.expiration.check.interval.ms", scaled(600_000))
            .with("log.retention.check.interval.ms", scaled(300_000)));
    cluster.installCertificate(cluster.clusterCa(), cluster.clusterCa());
    node().format();
    startBroker();
    cluster.runProvisioner();
    // SCRAM authentication fails in locales with non-ASCII digits.
    Locale.setDefault(Locale.Category.FORMAT, Locale.ROOT);
    correctClient = new CorrectClient(clientProperties());
  }

  private static String scaled(long millis) {
    return Long.toString(millis / TIME_SCALE);
  }

  void startBroker() throws Exception {
    Path options = Files.writeString(
        cluster.machine().directory().resolve("jvm-options"),
        "-Xms256m -Xmx256m -XX:-UseSerialGC -XX:+UseG1GC " + node().agentJvmOption());
    GeneratedCluster.awaitReady(node().start("@" + options));
  }

  BareNode node() {
    return cluster.node("kafka-0");
  }

  /** Runs a {@link FaultyClient} at a new address, and returns how often the broker served it. */
  int runFaultyClient(String mistake, int count) throws IOException {
    String address = "127.0.0." + (2 + faultyClients.size());
    Path log = cluster.machine().directory().resolve("faulty.log");
    List<String> arguments =
        List.of(clientConfig().toString(), address, mistake, Integer.toString(count));
    Process client =
        cluster.machine().startChild("-Xmx512m", FaultyClient.class.getName(), arguments, log);
    faultyClients.add(client);
    String result = client
        .inputReader()
        .lines()
        .filter(line -> line.startsWith(FaultyClient.RESULT_PREFIX))
        .findFirst()
        .orElse("");
    assertFalse(result.isEmpty(), Files.readString(log));
    System.out.printf(
        "%s: %s of %s; the broker %s%n",
        mistake, result, count, node().isRunning() ? "runs" : "has exited");
    return Integer.parseInt(result.substring(FaultyClient.RESULT_PREFIX.length()));
  }

  /**
   * Asserts that the running client, a new client and the provisioner work, and that no record is
   * lost.
   */
  void assertUnharmed() throws Exception {
    assertServesRunningClientAndProvisioner();
    correctClient.assertEveryRecordIsStored();
  }

  /** Runs the provisioner, and then stops the correct client. */
  void assertServesRunningClientAndProvisioner() throws Exception {
    assertTrue(node().isRunning(), "the broker has exited");
    cluster.runProvisioner();
    assertTrue(correctClient.stop() > 0);
  }

  void stopFaultyClients() {
    faultyClients.forEach(client -> client.destroyForcibly().onExit().join());
  }

  Properties clientProperties() throws IOException {
    return Utils.loadProps(clientConfig().toString());
  }

  private Path clientConfig() throws IOException {
    return Files.writeString(
        cluster.clientConfigFromSecret("kafka-user-shop"),
        "\nbootstrap.servers=" + clientAddress(),
        StandardOpenOption.APPEND);
  }

  private String clientAddress() {
    return node().address() + ":9095";
  }

  @Override
  public void close() throws IOException {
    if (correctClient != null) {
      correctClient.close();
    }
    Locale.setDefault(Locale.Category.FORMAT, formerLocale);
    cluster.close();
  }
}
