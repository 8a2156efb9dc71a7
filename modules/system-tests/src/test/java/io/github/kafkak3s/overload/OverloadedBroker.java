package io.github.kafkak3s.overload;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Polling;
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
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.FutureTask;
import org.apache.kafka.common.utils.Utils;

/**
 * A generated broker with TLS, SCRAM, G1, the agent and a heap of 256 MiB, and a correct client
 * that keeps writing to it.
 */
final class OverloadedBroker implements AutoCloseable {
  /** Whether the broker behaves as before defaults version 10, for comparison. */
  private static final boolean IS_UNPROTECTED =
      Boolean.getBoolean("kafka-k3s.overload.unprotected");

  /** Kafka's own defaults. */
  private static final String WITHOUT_LIMITS = "max.connections: 2147483647,"
      + " max.connections.per.ip: 2147483647, log.cleaner.dedupe.buffer.size: 134217728,"
      + " connection.failed.authentication.delay.ms: 100, connections.max.reauth.ms: 0";

  private static final String KAFKA_YAML = """
      apiVersion: kafka-k3s/v1
      kind: KafkaCluster
      metadata: {name: kafka}
      spec:
        version: %s
        nodePools: {kafka: {replicas: 1, storage: {size: 1Gi}, heap: 256m, jvmOptions: [%s]}}
        tls: {secret: kafka-tls}
        authentication: scram-sha-512
        config: {%s}
        topics: {correct: {partitions: 1}, faulty: {partitions: 10}, quiet: {partitions: 1}}
        users:
          shop: {superUser: true}
          billing: {reads: [faulty], groups: [billing]}
      """;

  private final String kafkaYaml;
  private final GeneratedCluster cluster;
  private final List<Process> faultyClients = new ArrayList<>();
  private final Locale formerLocale = Locale.getDefault(Locale.Category.FORMAT);
  private CorrectClient correctClient;

  /** Prepares the broker, with the given entries of {@code spec.config}. */
  OverloadedBroker(String release, String config) throws Exception {
    kafkaYaml = IS_UNPROTECTED
        ? KAFKA_YAML.formatted(
            release,
            "-XX:-ExitOnOutOfMemoryError, -Dkafka-k3s.producerIdLimit=false",
            WITHOUT_LIMITS)
        : KAFKA_YAML.formatted(release, "", config);
    cluster = GeneratedCluster.of(release, kafkaYaml);
  }

  /** Starts the broker and the correct client. */
  void start() throws Exception {
    PropertiesLines generated = cluster.generatedConfig("kafka-0");
    String buffer = "log.cleaner.dedupe.buffer.size";
    node()
        .configure(node()
            .options()
            // The JVM of the tests cannot resolve the host names of pods.
            .with(
                "advertised.listeners",
                generated.get("advertised.listeners").replaceFirst("[^/]+:9095", clientAddress()))
            .with(buffer, generated.get(buffer))
            // Syncing each batch would slow the faulty clients down to a harmless rate.
            .with("log.flush.interval.messages", Long.toString(Long.MAX_VALUE))
            .with("log.retention.check.interval.ms", "15000"));
    cluster.installCertificate(cluster.clusterCa(), cluster.clusterCa());
    node().format();
    startBroker();
    cluster.runProvisioner();
    // SCRAM authentication fails in locales with non-ASCII digits.
    Locale.setDefault(Locale.Category.FORMAT, Locale.ROOT);
    correctClient = new CorrectClient(clientProperties());
  }

  /** Kills the broker, so that its next start has to recover the logs. */
  void crashAndRestart() throws Exception {
    node().kill();
    startBroker();
  }

  private void startBroker() throws Exception {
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
    return runFaultyClientAs("shop", mistake, count);
  }

  /** Runs a faulty client as the super user "shop", or as "billing", which has only one group. */
  int runFaultyClientAs(String user, String mistake, int count) throws IOException {
    String address = "127.0.0." + (2 + faultyClients.size());
    Path log = cluster.machine().directory().resolve("faulty.log");
    List<String> arguments =
        List.of(clientConfig(user).toString(), address, mistake, Integer.toString(count));
    Process client =
        cluster.machine().startChild("-Xmx512m", FaultyClient.class.getName(), arguments, log);
    faultyClients.add(client);
    Optional<Integer> served = FaultyClient.findResult(client.inputReader().lines());
    assertTrue(served.isPresent(), Files.readString(log));
    System.out.printf(
        "%s: served %s of %s; the broker %s%n",
        mistake, served.get(), count, node().isRunning() ? "runs" : "has exited");
    return served.get();
  }

  /**
   * Asserts that the running client, a new client and the provisioner work, and that no record is
   * lost.
   */
  void assertUnharmed() throws Exception {
    assertTrue(node().isRunning(), "the broker has exited");
    cluster.runProvisioner();
    correctClient.assertEveryRecordIsStored();
  }

  /**
   * Asserts that the provisioner creates a topic while no client can connect. It then kills the
   * faulty clients, because the provisioner finishes only after it has verified the passwords.
   */
  void assertProvisionerCreatesTopicAndStopFaultyClients() throws Exception {
    cluster.switchKafkaYaml(kafkaYaml.replace("topics: {", "topics: {late: {}, "));
    FutureTask<String> provisioner = new FutureTask<>(cluster::runProvisioner);
    new Thread(provisioner, "provisioner").start();
    Polling.until(
        "the topic exists", () -> Files.isDirectory(node().dataDirectory().resolve("late-0")));
    faultyClients.forEach(Process::destroyForcibly);
    provisioner.get();
  }

  Properties clientProperties() throws IOException {
    return Utils.loadProps(clientConfig("shop").toString());
  }

  private Path clientConfig(String user) throws IOException {
    return Files.writeString(
        cluster.clientConfigFromSecret("kafka-user-" + user),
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
