package io.github.kafkak3s.inspect;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.Classpath;
import io.github.kafkak3s.compiler.SampleBundles;
import io.github.kafkak3s.node.DegradedCluster;
import io.github.kafkak3s.node.Polling;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the inspect program against a cluster with one running and one stopped broker.
 *
 * <p>The test JVM has the Kafka 3.9 client. The whole program runs in a child JVM, with the
 * broker's client version and with a hosts file instead of DNS.
 */
@EnabledOnOs(value = OS.LINUX, disabledReason = "one loopback address per pod")
@Tag("slow")
class InspectTest {
  /** More topics than fit into one DescribeConfigs request. */
  private static final int BULK_TOPICS = 201;

  private static final String PASSWORD_PROPERTY = "listener.name.plaintext.ssl.key.password";
  private static final String API_SERVER_HOSTS_ENTRY = "127.0.0.1 kubernetes.default.svc\n";

  private static DegradedCluster cluster;
  private static ClusterDescriptions descriptions;
  private static String topicsOfNewCluster;

  @TempDir
  Path directory;

  private Process program;

  @BeforeAll
  static void startCluster() throws Exception {
    cluster = new DegradedCluster();
    cluster.start(config -> config.with("broker.rack", "zone-a"));
    topicsOfNewCluster = new ClusterDescriptions(cluster.admin()).describeTopics();
    cluster.createTopics(List.of(
        new NewTopic("orders", Map.of(0, List.of(1, 0)))
            .configs(Map.of("cleanup.policy", "compact,delete")),
        new NewTopic("offline", Map.of(0, List.of(1))),
        new NewTopic("moving", Map.of(0, List.of(0)))));
    cluster.stopSecondBroker();
    descriptions = new ClusterDescriptions(cluster.admin());
  }

  @AfterAll
  static void stopCluster() throws IOException {
    cluster.close();
  }

  @AfterEach
  void killProgram() {
    if (program != null) {
      program.destroyForcibly();
    }
  }

  @Test
  void reportsExplicitlyThatClusterHasNoTopics() {
    assertEquals("The cluster has no topics.\n", topicsOfNewCluster);
  }

  @Test
  void describesOverridesAndInheritedMinIsrButNoOtherDefaults() throws Exception {
    String header = topicLines("orders").get(0);
    assertEquals(
        Set.of("cleanup.policy=compact,delete", "min.insync.replicas=1"),
        Set.of(header.replace("Topic: orders\tConfigs: ", "").split(",(?=[a-z.]+=)")));
  }

  @Test
  void describesUnderReplicatedPartitionInReplicaOrder() throws Exception {
    assertEquals(
        "\tTopic: orders\tPartition: 0\tLeader: 0\tReplicas: 1,0\tIsr: 0\tElr: ",
        topicLines("orders").get(1));
  }

  @Test
  void describesOfflinePartitionWithItsEligibleLeader() throws Exception {
    assertEquals(
        "\tTopic: offline\tPartition: 0\tLeader: none\tReplicas: 1\tIsr: \tElr: 1",
        topicLines("offline").get(1));
  }

  /** The reassignment cannot finish, because its target is the stopped broker. */
  @Test
  void describesRunningReassignment() throws Exception {
    cluster.reassign("moving", List.of(1));
    assertEquals(
        "\tTopic: moving\tPartition: 0\tLeader: 0\tReplicas: 1,0\tIsr: 0"
            + "\tAdding Replicas: 1\tRemoving Replicas: 0\tElr: ",
        Polling.until(() -> topicLines("moving").get(1), line -> line.contains("\tReplicas: 1,0")));
  }

  @Test
  void describesConfigsOfTopicsBeyondFirstRequest() throws Exception {
    cluster.createTopics(IntStream.range(0, BULK_TOPICS)
        .mapToObj(i -> new NewTopic("bulk" + i, 1, (short) 1))
        .toList());
    assertEquals(
        BULK_TOPICS,
        descriptions
            .describeTopics()
            .lines()
            .filter(line -> line.matches("Topic: bulk[0-9]+\tConfigs: min.insync.replicas=1"))
            .count());
  }

  @Test
  void describesDynamicConfigsByScopeAndOmitsSensitiveValues() throws Exception {
    setBrokerConfig("0", PASSWORD_PROPERTY, "secret");
    setBrokerConfig("0", "log.cleaner.backoff.ms", "7000");
    setBrokerConfig("", "log.retention.ms", "86400000");
    String text = Polling.until(
        descriptions::describeDynamicConfigs,
        all -> all.contains("log.retention.ms") && all.contains("log.cleaner.backoff.ms"));
    // Kafka sets a cluster-wide min.insync.replicas by itself when ELR is enabled.
    assertEquals("""
        Default configs for brokers in the cluster are:
          log.retention.ms=86400000 sensitive=false synonyms={}
        Dynamic configs for broker 0 are:
          log.cleaner.backoff.ms=7000 sensitive=false synonyms={}
        """, text.replaceAll("  min.insync.replicas=.*\n", ""));
  }

  @Test
  void listsOnlyRunningBrokersWithKafka39Client() throws Exception {
    assertEquals(brokerLine(0, "zone-a unfenced"), descriptions.describeBrokers());
  }

  @Test
  void describesDisksOfRunningBrokersOnly() throws Exception {
    String json = Polling.until(
        descriptions::describeLogDirs,
        all -> all.contains("{\"partition\":\"orders-0\",\"size\":0}"));
    assertEquals(
        "{\"brokers\":[{\"broker\":0,\"logDirs\":"
            + "[{\"totalBytes\":N,\"usableBytes\":N,\"partitions\":[]}]}]}\n",
        json.replaceAll("\\{\"partition\":\"[^\"]+\",\"size\":0},?", "")
            .replaceAll("Bytes\":[1-9][0-9]*", "Bytes\":N"));
  }

  @Test
  void programPrintsEverySectionAndDeletesItsJar() throws Exception {
    startProgram(API_SERVER_HOSTS_ENTRY, "bootstrap.servers=" + cluster.address(0));
    String output = awaitExit(0);
    for (String expected : List.of(
        "\tTopic: orders\tPartition: 0\tLeader: 0\t",
        "LeaderId: 0\nCurrentVoters: [0]\n",
        "Dynamic configs for broker 0 are:\n",
        brokerLine(0, "zone-a unfenced"),
        brokerLine(1, "null fenced"),
        "{\"brokers\":[{\"broker\":0,",
        "Host names resolve.\n")) {
      assertTrue(output.contains(expected), expected + " is missing from:\n" + output);
    }
    assertFalse(output.contains("Exception"), output);
    assertFalse(Files.exists(directory.resolve("inspect.jar")));
  }

  @Test
  void programReportsTimeoutAndStillChecksDnsIfBrokerIsDown() throws Exception {
    startProgram(
        API_SERVER_HOSTS_ENTRY,
        "bootstrap.servers=" + cluster.address(1),
        "request.timeout.ms=500",
        "default.api.timeout.ms=500");
    String output = awaitExit(0);
    assertTrue(output.contains("TimeoutException"), output);
    assertFalse(output.contains("The cluster has no topics."), output);
    assertFalse(output.contains("LeaderId"), output);
    assertTrue(output.endsWith("Host names resolve.\n"), output);
  }

  @Test
  void programReportsHostNamesThatDoNotResolve() throws Exception {
    startProgram("", "bootstrap.servers=kafka-0:9092");
    String output = awaitExit(0);
    assertTrue(output.contains("No resolvable bootstrap"), output);
    assertTrue(output.contains("UnknownHostException"), output);
    assertFalse(output.contains("Host names resolve."), output);
  }

  /** A program that outlived {@code kubectl exec} would keep using the broker's memory. */
  @Test
  void programExitsWhenCallerDisconnects() throws Exception {
    startProgram(API_SERVER_HOSTS_ENTRY, "bootstrap.servers=" + cluster.address(1));
    program.getOutputStream().close();
    assertEquals("", awaitExit(3));
  }

  private static List<String> topicLines(String topic) throws Exception {
    return descriptions
        .describeTopics()
        .lines()
        .filter(line -> line.contains("Topic: " + topic + "\t"))
        .toList();
  }

  private static String brokerLine(int id, String rackAndState) {
    return id + " " + cluster.nodes().address(id) + " 9092 " + rackAndState + " broker\n";
  }

  private static void setBrokerConfig(String broker, String name, String value) throws Exception {
    cluster
        .admin()
        .incrementalAlterConfigs(Map.of(
            new ConfigResource(ConfigResource.Type.BROKER, broker),
            List.of(new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET))))
        .all()
        .get();
  }

  /** Starts the jar with the two libraries that the {@code status} goal puts on its class path. */
  private void startProgram(String hosts, String... clientConfig) throws IOException {
    Path jar = Files.copy(CaseFiles.runtimeJar("inspect"), directory.resolve("inspect.jar"));
    Stream<Path> libraries = Classpath.of("kafka-" + SampleBundles.RELEASE).jars().stream()
        .filter(each -> each.getFileName().toString().matches("(kafka-clients|slf4j-api)-.*"));
    program = new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx64m",
            "-XX:TieredStopAtLevel=1",
            "-Djdk.net.hosts.file=" + Files.writeString(directory.resolve("hosts"), hosts),
            "-cp",
            Stream.concat(Stream.of(jar), libraries)
                .map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator)),
            Inspect.class.getName(),
            jar.toString())
        .redirectErrorStream(true)
        .redirectOutput(directory.resolve("output").toFile())
        .start();
    program
        .getOutputStream()
        .write((String.join("\n", clientConfig) + "\n\n").getBytes(StandardCharsets.UTF_8));
    program.getOutputStream().flush();
  }

  /** Waits for the program to exit with the given code, and returns its output. */
  private String awaitExit(int exitCode) throws Exception {
    assertTrue(program.waitFor(Polling.TIMEOUT.toSeconds(), TimeUnit.SECONDS));
    String output = Files.readString(directory.resolve("output"));
    assertEquals(exitCode, program.exitValue(), output);
    return output;
  }
}
