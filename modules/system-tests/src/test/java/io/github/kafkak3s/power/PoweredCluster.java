package io.github.kafkak3s.power;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.Polling;
import io.github.kafkak3s.loopback.AdminCommands;
import io.github.kafkak3s.loopback.BareNode;
import io.github.kafkak3s.loopback.GeneratedCluster;
import io.github.kafkak3s.loopback.InitContainer;
import io.github.kafkak3s.loopback.LoopbackClient;
import io.github.kafkak3s.loopback.LoopbackClient.Partition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A generated cluster without a provisioner, whose pods run their format script and their agent,
 * and can lose power and disks. Pods are named like {@code kafka-0}.
 */
final class PoweredCluster implements AutoCloseable {
  /** A topic with three partitions and three replicas. */
  static final String TOPIC = "orders";

  private static final String KAFKA_YAML = """
      apiVersion: kafka-k3s/v1
      kind: KafkaCluster
      metadata: {name: kafka, namespace: kafka}
      spec:
        version: %s
      """;

  private static final int CLIENT_PORT = 9092;
  static final String AGENT_PORT = "9309";

  private final GeneratedCluster cluster;
  private final Random random = new Random(1);
  private final List<String> withoutAgent = new ArrayList<>();

  private String agentProperties = " -Dkafka-k3s.unreadyDelaySeconds=0";
  private int acknowledged;
  private int groups;

  private PoweredCluster(GeneratedCluster cluster) {
    this.cluster = cluster;
  }

  /** Boots a new cluster with the given {@code spec} fields, and creates the {@link #TOPIC}. */
  static PoweredCluster start(String release, String spec, String... agentProperties)
      throws Exception {
    GeneratedCluster generated =
        GeneratedCluster.of(release, KAFKA_YAML.formatted(release) + spec.indent(2));
    try {
      for (BareNode node : generated.nodesByPodName().values()) {
        node.configure(node.options()
            .with("log.flush.offset.checkpoint.interval.ms", "300")
            .with("log.initial.task.delay.ms", "0"));
      }
      PoweredCluster started = new PoweredCluster(generated);
      Stream.of(agentProperties).forEach(started::setAgentProperty);
      started.boot(generated.nodesByPodName().keySet().toArray(String[]::new));
      for (BareNode node : generated.nodesByPodName().values()) {
        GeneratedCluster.awaitReady(node);
      }
      started.client().createTopic(TOPIC, 3, 3);
      return started;
    } catch (Exception | AssertionError e) {
      generated.close();
      throw e;
    }
  }

  BareNode node(String pod) {
    return cluster.node(pod);
  }

  LoopbackClient client() throws IOException, InterruptedException {
    LoopbackClient client = cluster.connectWithConfig(cluster.plaintextClientConfig(CLIENT_PORT));
    client.setClientConfigs(
        "default.api.timeout.ms=120000", "delivery.timeout.ms=120000", "max.block.ms=120000");
    return client;
  }

  /** Makes pods start like those of a bundle with older defaults, which elect no leaders. */
  void removeAgents(String... pods) {
    withoutAgent.addAll(List.of(pods));
  }

  void restoreAgents() {
    withoutAgent.clear();
  }

  /** Makes the pods that start from now on elect leaders without first waiting for Kafka. */
  PoweredCluster skipGracePeriod() {
    return setAgentProperty("electionGraceSeconds=0");
  }

  /** Sets a property such as {@code diskWatchdog=true} for the pods that start from now on. */
  PoweredCluster setAgentProperty(String property) {
    agentProperties += " -Dkafka-k3s." + property;
    return this;
  }

  /** Runs {@link AdminCommands}, and returns their output. */
  String administer(String... commands) throws IOException, InterruptedException {
    return client().administer(commands);
  }

  private String administerInNewJvm(String... commands) throws IOException, InterruptedException {
    List<String> arguments = new ArrayList<>(List.of(AdminCommands.class.getName()));
    arguments.addAll(List.of(commands));
    BareNode.ProcessResult result = node("kafka-0").runMainClass("-Xmx96m", Map.of(), arguments);
    assertEquals(0, result.exitCode(), result::toString);
    return result.output();
  }

  /**
   * Starts {@link AdminCommands} in the background, and returns once a condition holds or they have
   * ended.
   */
  Future<String> administerUntil(Callable<Boolean> condition, String... commands) {
    FutureTask<String> output = new FutureTask<>(() -> administerInNewJvm(commands));
    new Thread(output, "administrator").start();
    Polling.until(
        "the progress of " + List.of(commands), () -> condition.call() || output.isDone());
    return output;
  }

  long sumEndOffsets(String topic) throws IOException, InterruptedException {
    return administer("end-offsets " + topic)
        .lines()
        .filter(line -> line.startsWith(AdminCommands.END_OFFSET))
        .mapToLong(line -> Long.parseLong(line.substring(AdminCommands.END_OFFSET.length())))
        .sum();
  }

  /** Starts pods, each as soon as its init container has ended. Does not wait for Kafka. */
  void boot(String... pods) throws Exception {
    Map<String, InitContainer> formatting = new LinkedHashMap<>();
    for (String pod : pods) {
      if (logDirectories(pod).stream()
          .allMatch(each -> Files.exists(each.resolve("meta.properties")))) {
        startKafka(pod);
      } else {
        formatting.put(pod, cluster.startInitContainer(pod));
      }
    }
    for (Map.Entry<String, InitContainer> init : formatting.entrySet()) {
      BareNode.ProcessResult result = init.getValue().awaitExit();
      assertEquals(0, result.exitCode(), result::toString);
      startKafka(init.getKey());
    }
  }

  private void startKafka(String pod) throws IOException {
    BareNode node = node(pod);
    Files.writeString(node.directory().resolve("format.policy"), cluster.formatPolicy(pod));
    node.configureJvm(
        withoutAgent.contains(pod)
            ? "-Dagent=none"
            : node.agentJvmOption() + " -Dkafka-k3s.peerChecks=true" + agentProperties);
    node.addVariable("USAGE_PORT", AGENT_PORT);
    node.start();
  }

  /** Kills pods at once, and removes the records that they have not synced. */
  void cutPower(String... pods) throws IOException {
    Instant now = Instant.now();
    List<UnsyncedTails> disks = Stream.of(pods)
        .filter(pod -> node(pod).options().get("process.roles").contains("broker"))
        .flatMap(pod -> logDirectories(pod).stream())
        .map(UnsyncedTails::new)
        .toList();
    for (UnsyncedTails disk : disks) {
      disk.awaitRecoveryPointsAfter(now);
    }
    Stream.of(pods).parallel().forEach(pod -> node(pod).kill());
    for (UnsyncedTails disk : disks) {
      disk.cutOff(random);
    }
  }

  List<Path> logDirectories(String pod) {
    return Stream.of(node(pod).options().get("log.dirs").split(",", -1))
        .map(Path::of)
        .toList();
  }

  /** Empties all disks of a pod that is down. */
  void emptyDisks(String pod) throws IOException {
    for (Path directory : logDirectories(pod)) {
      emptyDisk(directory);
    }
  }

  static void emptyDisk(Path logDirectory) throws IOException {
    try (Stream<Path> files = Files.walk(logDirectory)) {
      for (Path each : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(each);
      }
    }
  }

  /** Commits a transaction, and writes further records without a transaction. */
  void write() throws IOException, InterruptedException {
    acknowledged += client().produceInTransaction(TOPIC, 50);
    acknowledged += client().produce(TOPIC, 50);
  }

  int acknowledgedRecords() {
    return acknowledged;
  }

  /** Reads the committed records of the topic, up to the given number. */
  int read(int records) throws IOException, InterruptedException {
    groups++;
    return client().consumeAll(TOPIC, "group-" + groups, records);
  }

  void assertNoRecordLost() throws IOException, InterruptedException {
    assertEquals(acknowledged, read(acknowledged));
  }

  /** Waits until every partition of the topic has a leader and exactly the given ISR. */
  void awaitInSync(Integer... brokers) throws IOException, InterruptedException {
    awaitPartitions(each -> each.leader() >= 0 && each.inSync().equals(Set.of(brokers)));
  }

  void awaitPartitions(Predicate<Partition> condition) throws IOException, InterruptedException {
    awaitPartitions(TOPIC, condition);
  }

  void awaitPartitions(String topic, Predicate<Partition> condition)
      throws IOException, InterruptedException {
    LoopbackClient client = client();
    Polling.await("the partitions of " + topic)
        // Each poll creates a Kafka client, which takes CPU time from the starting brokers.
        .pollInterval(Duration.ofMillis(500))
        .until(() -> client.partitions(topic), all -> all.stream().allMatch(condition));
  }

  /**
   * Runs the block of the page "After a power cut" that has the given text, and returns its output.
   */
  String followRunbook(String text) throws IOException, InterruptedException {
    return cluster.kubectl().run(cluster.runbook("docs/power-cut.md", "kafka-0").findBlock(text));
  }

  /** Runs a block of that page which reads a file from the pod's {@code /tmp}. */
  void followRunbook(String text, Path file) throws IOException, InterruptedException {
    String block = cluster.runbook("docs/power-cut.md", "kafka-0").findBlock(text);
    cluster.kubectl().run("cp '" + file + "' \"$POD/tmp\"\n" + block);
  }

  /** Runs the command that {@code status} prints for partitions that stay offline. */
  void requestElections(String pod) throws IOException {
    Files.createFile(node(pod).directory().resolve("elect-leaders"));
  }

  /** Runs {@code sh /tmp/replicas} in a pod. */
  BareNode.ProcessResult runReplicasScript(String pod, String arguments)
      throws IOException, InterruptedException {
    return cluster
        .kubectl()
        .tryRun("sh '" + node(pod).directory().resolve("replicas") + "' " + arguments);
  }

  @Override
  public void close() throws IOException {
    cluster.close();
  }
}
