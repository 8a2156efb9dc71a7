package io.github.kafkak3s.inspect;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.Classpath;
import io.github.kafkak3s.Polling;
import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.compiler.SampleBundles;
import io.github.kafkak3s.node.DegradedCluster;
import io.github.kafkak3s.operations.kubectl.QueryResult;
import io.github.kafkak3s.operations.status.collect.KafkaTools;
import io.github.kafkak3s.operations.status.model.BrokerRegistration;
import io.github.kafkak3s.operations.status.model.DynamicBrokerSetting;
import io.github.kafkak3s.operations.status.model.KafkaQuery;
import io.github.kafkak3s.operations.status.model.KafkaState;
import io.github.kafkak3s.operations.status.model.LogDirs;
import io.github.kafkak3s.operations.status.model.Partition;
import io.github.kafkak3s.operations.status.model.Quorum;
import io.github.kafkak3s.operations.status.model.Topics;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the inspect program against a cluster with one running and one stopped broker.
 *
 * <p>The test JVM has the Kafka 3.9 client. The whole program runs in a child JVM, with the
 * broker's client version and with a hosts file instead of DNS.
 */
@Requires(Requirement.LINUX)
@Tag("slow")
class InspectTest {
  /** More topics than fit into one DescribeConfigs request. */
  private static final int BULK_TOPICS = 1_001;

  private static final String PASSWORD_PROPERTY = "listener.name.plaintext.ssl.key.password";
  private static final String API_SERVER_HOSTS_ENTRY = "127.0.0.1 kubernetes.default.svc\n";

  private static DegradedCluster cluster;
  private static ClusterDescriptions descriptions;
  private static Topics topicsOfNewCluster;

  @TempDir
  Path directory;

  private Process program;

  @BeforeAll
  static void startCluster() throws Exception {
    cluster = new DegradedCluster();
    cluster.start(config -> config.with("broker.rack", "zone-a"));
    topicsOfNewCluster = read("topics", new ClusterDescriptions(cluster.admin()).describeTopics())
        .topics();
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
    assertTrue(topicsOfNewCluster.isComplete());
    assertEquals(List.of(), topicsOfNewCluster.partitions());
  }

  @Test
  void describesOverridesAndInheritedMinIsrButNoOtherDefaults() throws Exception {
    assertEquals(Map.of("cleanup.policy", "compact,delete"), topics().configs().get("orders"));
    assertEquals(1, partitionOf("orders").minIsr());
  }

  @Test
  void describesUnderReplicatedPartitionInReplicaOrder() throws Exception {
    Partition partition = partitionOf("orders");
    assertTrue(partition.hasLeader());
    assertEquals(List.of(1, 0), partition.replicas());
    assertEquals(List.of(0), partition.inSync());
  }

  @Test
  void describesOfflinePartitionWithItsEligibleLeader() throws Exception {
    Partition partition = partitionOf("offline");
    assertFalse(partition.hasLeader());
    assertEquals(List.of(), partition.inSync());
    assertEquals(List.of(1), partition.eligible());
  }

  /** The reassignment cannot finish, because its target is the stopped broker. */
  @Test
  void describesRunningReassignment() throws Exception {
    cluster.reassign("moving", List.of(1));
    Partition partition =
        Polling.until(() -> partitionOf("moving"), each -> each.replicas().size() == 2);
    assertEquals(List.of(1), partition.adding());
    assertEquals(List.of(0), partition.removing());
  }

  @Test
  void needsOneMoreRequestForAThousandTopicsAndAHundredUsers() throws Exception {
    long before = countRequests();
    cluster.createTopics(IntStream.range(0, BULK_TOPICS)
        .mapToObj(i -> new NewTopic("bulk" + i, 1, (short) 1))
        .toList());
    setQuotasOfHundredUsers(1e6);
    try {
      assertEquals(before + 1, countRequests());
    } finally {
      setQuotasOfHundredUsers(null);
    }
    assertEquals(
        BULK_TOPICS,
        topics().configs().keySet().stream()
            .filter(name -> name.startsWith("bulk"))
            .count());
  }

  @Test
  void describesDynamicConfigsByScopeAndOmitsSensitiveValues() throws Exception {
    setBrokerConfig("0", PASSWORD_PROPERTY, "secret");
    setBrokerConfig("0", "log.cleaner.backoff.ms", "7000");
    setBrokerConfig("", "log.retention.ms", "86400000");
    List<DynamicBrokerSetting> expected = List.of(
        new DynamicBrokerSetting("", "log.retention.ms", "86400000"),
        new DynamicBrokerSetting("0", "log.cleaner.backoff.ms", "7000"));
    List<DynamicBrokerSetting> settings = Polling.until(
        () -> read("dynamicConfigs", descriptions.describeDynamicConfigs())
            .brokers()
            .dynamicSettings(),
        all -> all.containsAll(expected));
    // Kafka sets a cluster-wide min.insync.replicas by itself when ELR is enabled.
    assertEquals(
        expected,
        settings.stream()
            .filter(each -> !each.name().equals("min.insync.replicas"))
            .toList());
  }

  @Test
  void listsOnlyRunningBrokersWithKafka39Client() throws Exception {
    assertEquals(
        List.of(new BrokerRegistration(0, "zone-a", false)),
        read("brokers", descriptions.describeBrokers()).brokers().registered());
  }

  @Test
  void describesDisksOfRunningBrokersOnly() throws Exception {
    LogDirs logDirs = Polling.until(
        () -> read("logDirs", descriptions.describeLogDirs()).logDirs(),
        all -> all.fullestDisk(0)
            .filter(disk -> disk.replicas().containsKey("orders-0"))
            .isPresent());
    assertEquals(Set.of(0), logDirs.disks().keySet());
    assertTrue(logDirs.fullestDisk(0).orElseThrow().free() > 0);
  }

  @Test
  void programPrintsEverySectionAndDeletesItsJar() throws Exception {
    startProgram(API_SERVER_HOSTS_ENTRY, "bootstrap.servers=" + cluster.address(0));
    String output = awaitExit(0);
    KafkaState state = parse(output);
    assertEquals(Quorum.of(0, 1), state.quorum());
    assertTrue(state.topics().configs().containsKey("orders"), output);
    assertEquals(List.of(1), state.brokers().stoppedIds());
    assertEquals(Set.of(0), state.logDirs().disks().keySet());
    assertEquals(Optional.of(Map.of()), state.users());
    assertEquals(KafkaQuery.DnsState.RESOLVED, state.query().dnsState());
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
    KafkaState state = parse(output);
    assertTrue(state.query().isSlow(), output);
    assertEquals(Quorum.UNKNOWN, state.quorum());
    assertEquals(KafkaQuery.DnsState.RESOLVED, state.query().dnsState());
  }

  @Test
  void programReportsHostNamesThatDoNotResolve() throws Exception {
    startProgram("", "bootstrap.servers=kafka-0:9092");
    String output = awaitExit(0);
    assertEquals(KafkaQuery.DnsState.UNRESOLVED, parse(output).query().dnsState(), output);
  }

  /** A program that outlived {@code kubectl exec} would keep using the broker's memory. */
  @Test
  void programExitsWhenCallerDisconnects() throws Exception {
    startProgram(API_SERVER_HOSTS_ENTRY, "bootstrap.servers=" + cluster.address(1));
    program.getOutputStream().close();
    assertEquals(Quorum.UNKNOWN, parse(awaitExit(3)).quorum());
  }

  /** Returns the number of requests that the client sends for the topics and the users. */
  private static long countRequests() throws Exception {
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.address(0)))) {
      admin.describeCluster().nodes().get();
      Metric requests = admin.metrics().values().stream()
          .filter(each -> each.metricName().name().equals("request-total"))
          .filter(each -> each.metricName().group().equals("admin-client-metrics"))
          .findFirst()
          .orElseThrow();
      double start = (double) requests.metricValue();
      new ClusterDescriptions(admin).describeTopics();
      new UserDescriptions(admin).describeUsers();
      return Math.round((double) requests.metricValue() - start);
    }
  }

  /** A null rate removes the quotas. */
  private static void setQuotasOfHundredUsers(Double rate) throws Exception {
    List<ClientQuotaAlteration> quotas = IntStream.range(0, 100)
        .mapToObj(i -> new ClientQuotaAlteration(
            new ClientQuotaEntity(Map.of(ClientQuotaEntity.USER, "user" + i)),
            List.of(new ClientQuotaAlteration.Op("producer_byte_rate", rate))))
        .toList();
    cluster.admin().alterClientQuotas(quotas).all().get();
    Polling.until(
        new UserDescriptions(cluster.admin())::describeUsers,
        users -> users.isEmpty() == (rate == null));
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

  private static Topics topics() throws Exception {
    return read("topics", descriptions.describeTopics()).topics();
  }

  private static Partition partitionOf(String topic) throws Exception {
    return topics().partitions().stream()
        .filter(each -> each.topic().equals(topic))
        .findFirst()
        .orElseThrow();
  }

  /** Reads one section as the {@code status} goal does, which needs a quorum leader to trust it. */
  private static KafkaState read(String section, Object data) {
    return parse(Inspect.line("quorum", "data", Map.of("leader", 0)) + "\n"
        + Inspect.line(section, "data", data));
  }

  private static KafkaState parse(String output) {
    return KafkaTools.parse(new QueryResult(output, ""), Map.of());
  }
}
