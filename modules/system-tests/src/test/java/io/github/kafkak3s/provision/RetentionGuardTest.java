package io.github.kafkak3s.provision;

import static io.github.kafkak3s.compiler.transition.GeneratedCommit.first;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Polling;
import io.github.kafkak3s.PropertiesLines;
import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.compiler.transition.GeneratedCommit;
import io.github.kafkak3s.loopback.BareNode;
import io.github.kafkak3s.loopback.BareNodes;
import io.github.kafkak3s.program.admin.DynamicConfigs;
import io.github.kafkak3s.program.admin.Log;
import io.github.kafkak3s.program.admin.TopicRemover;
import io.github.kafkak3s.program.memory.Fact;
import io.github.kafkak3s.program.memory.Memory;
import io.github.kafkak3s.program.retention.Limit;
import io.github.kafkak3s.program.state.DesiredState;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Deploys generated commits to two brokers, and counts which of a topic's old records remain. */
@Requires(Requirement.LINUX)
@Tag("slow")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RetentionGuardTest {
  private static final int RECORDS = 1_000;
  private static final Duration RECORD_AGE = Duration.ofDays(30);
  private static final int APPLIED = 0;
  private static final int WAITING = 1;
  private static final int HELD = 2;
  private static final Map<String, String> FOREVER = Map.of("retention.ms", "-1");
  private static final Map<String, String> COMPACT = Map.of("cleanup.policy", "compact");

  private static PlaintextCluster cluster;
  private static BareNode leader;
  private static BareNode otherBroker;

  @TempDir
  private Path directory;

  @BeforeAll
  static void startCluster() throws Exception {
    cluster = new PlaintextCluster();
    leader = cluster.startBroker(0, RetentionGuardTest::withFrequentRetentionChecks);
    otherBroker = cluster.startBroker(1).awaitPort(BareNodes.CLIENT_PORT);
    cluster.awaitBrokers(0, 1);
    cluster.createTopic("expiring", 0, Map.of("retention.ms", "1"));
    cluster.runPass(new DesiredState(List.of()), new Log(line -> {}));
  }

  private static PropertiesLines withFrequentRetentionChecks(PropertiesLines config) {
    return config
        .with("log.retention.check.interval.ms", "100")
        .with("log.initial.task.delay.ms", "0");
  }

  /** Each test declares only its own topics, so it would abandon the holds of earlier tests. */
  @AfterEach
  void forgetDeclarations() throws Exception {
    Memory memory = Memory.read(cluster.admin());
    memory.retain(Fact.DECLARED_RETENTION, Set.of());
    memory.save();
    cluster.awaitMetadataOnAllBrokers();
  }

  @AfterAll
  static void stopCluster() throws IOException {
    cluster.close();
  }

  @Test
  void keepsRecordsOfAdoptedCompactedTopic() throws Exception {
    createFilledTopic("customers", Map.of("cleanup.policy", "compact"));
    GeneratedCommit adopted = first(topic("customers", "retention.ms: 7d"));
    assertTrue(deploy(adopted, HELD).contains("set \"cleanup.policy: compact\""));
    assertEquals(
        Map.of("cleanup.policy", "compact", "retention.ms", "604800000"),
        cluster.overridesOf("customers"));
    assertRemaining(RECORDS, "customers");
    deploy(adopted.next(topic("customers", "retention.ms: 7d, cleanup.policy: compact")), APPLIED);
    assertRemaining(RECORDS, "customers");
  }

  @Test
  void removesRetentionOnlyWithAcceptedCommit() throws Exception {
    createFilledTopic("ledger", Map.of("retention.ms", "31536000000"));
    GeneratedCommit original = first(topic("ledger", ""));
    GeneratedCommit year = original.next(topic("ledger", "retention.ms: 365d"));
    deploy(year, APPLIED);
    GeneratedCommit removed = year.next(topic("ledger", ""));
    assertEquals("KK9522", removed.checkAgainst(year).get(0).rule().id());
    deploy(original, HELD);
    assertRemaining(RECORDS, "ledger");
    deploy(removed, APPLIED);
    assertRemaining(0, "ledger");
  }

  @Test
  void holdsPlainRevertToCommitThatOnceLoweredTheRetention() throws Exception {
    cluster.createTopic("reverted", 0, FOREVER);
    GeneratedCommit lowered =
        first(topic("reverted", "retention.ms: -1")).next(topic("reverted", "retention.ms: 1d"));
    deploy(lowered, APPLIED);
    deploy(lowered.next(topic("reverted", "retention.ms: -1")), APPLIED);
    writeOldRecords("reverted");
    deploy(lowered, HELD);
    loseMemory();
    deploy(lowered, HELD);
    assertRemaining(RECORDS, "reverted");
  }

  @Test
  void holdsReplacedValueThatIsSetAgainByHandUntilConfirmed() throws Exception {
    cluster.createTopic("manual", 0, FOREVER);
    String forever = topic("manual", "retention.ms: -1");
    String day = topic("manual", "retention.ms: 1d");
    GeneratedCommit lowered = first(forever).next(day);
    deploy(lowered, APPLIED);
    new DynamicConfigs(cluster.admin()).alter(DynamicConfigs.topicResource("manual"), FOREVER);
    cluster.awaitMetadataOnAllBrokers();
    writeOldRecords("manual");
    String output = deploy(lowered, HELD);
    assertTrue(output.contains("set \"retention.ms: -1\""), output);
    assertRemaining(RECORDS, "manual");
    deploy(confirm(lowered, output, day), APPLIED);
    assertRemaining(0, "manual");
  }

  @Test
  void appliesReductionAfterSkippedCommits() throws Exception {
    createFilledTopic("skipped", FOREVER);
    deploy(
        first(topic("skipped", "retention.ms: -1"))
            .next(topic("skipped", "retention.ms: 90d"))
            .next(topic("skipped", "retention.ms: 10d"))
            .next(topic("skipped", "retention.ms: 10d, max.message.bytes: 500000")),
        APPLIED);
    assertRemaining(0, "skipped");
  }

  @Test
  void compactsEmptyTopicWithoutRequest() throws Exception {
    cluster.createTopic("early", 0, Map.of());
    deploy(first(topic("early", "cleanup.policy: compact")), APPLIED);
    assertEquals(COMPACT, cluster.overridesOf("early"));
  }

  @Test
  void neitherExpiresNorCompactsUntilDeclaredCompactionIsConfirmed() throws Exception {
    createFilledTopic("keys", Map.of("retention.ms", "31536000000"));
    String compact = topic("keys", "cleanup.policy: compact");
    String output = deploy(first(compact), HELD);
    assertTrue(output.contains("the topic grows"), output);
    assertEquals(Limit.KEEP_EVERYTHING, cluster.overridesOf("keys"));
    deploy(confirm(first(compact), output, compact), APPLIED);
    assertEquals(COMPACT, cluster.overridesOf("keys"));
    assertRemaining(RECORDS, "keys");
  }

  @Test
  void neitherExpiresNorCompactsAfterCompactionIsReverted() throws Exception {
    GeneratedCommit original = first(topic("events", ""));
    cluster.createTopic("events", 0, Map.of());
    deploy(original.next(topic("events", "cleanup.policy: compact")), APPLIED);
    writeOldRecords("events");
    deploy(original, HELD);
    assertEquals(FOREVER, cluster.overridesOf("events"));
    assertRemaining(RECORDS, "events");
  }

  @Test
  void freesFullDiskTwiceWithTheSameEdit() throws Exception {
    cluster.createTopic("full", 0, FOREVER);
    GeneratedCommit normal = first(topic("full", "retention.ms: -1"));
    for (int incident = 0; incident < 2; incident++) {
      writeOldRecords("full");
      deploy(normal.nextAfter("commit" + incident, topic("full", "retention.ms: 1h")), APPLIED);
      assertRemaining(0, "full");
      deploy(normal, APPLIED);
    }
  }

  @Test
  void appliesRequestOfEarlierReleaseOnlyOnce() throws Exception {
    createFilledTopic("released", FOREVER);
    List<String> lowered =
        List.of("replaces released time=-1 id=3fa9c1d2e4b5", "topic released retention.ms=1000");
    loseMemory();
    deploy(lowered, APPLIED);
    assertTrue(cluster
        .admin()
        .describeClientQuotas(ClientQuotaFilter.all())
        .entities()
        .get()
        .containsKey(new ClientQuotaEntity(
            Map.of(ClientQuotaEntity.CLIENT_ID, "kafka-k3s-retention-3fa9c1d2e4b5"))));
    assertRemaining(0, "released");
    deploy(List.of("topic released retention.ms=-1"), APPLIED);
    writeOldRecords("released");
    deploy(lowered, HELD);
    assertRemaining(RECORDS, "released");
  }

  @Test
  void documentedRevertKeepsTheRecords() throws Exception {
    createFilledTopic("undone", FOREVER);
    GeneratedCommit raised =
        first(topic("undone", "retention.ms: 7d")).next(topic("undone", "retention.ms: -1"));
    deploy(raised, APPLIED);

    deploy(raised.revertTo(topic("undone", "retention.ms: 7d")), HELD);
    deploy(raised.revertTo("topics: {undone: {state: absent}}"), HELD);

    assertRemaining(RECORDS, "undone");
  }

  @Test
  void deletesRecreatedTopicOnlyWithANewCommit() throws Exception {
    String present = "topics: {emptied: {partitions: 1}}";
    String absent = "topics: {emptied: {state: absent}}";
    GeneratedCommit deleted = first(present).nextAfter("first", absent);
    deploy(deleted, APPLIED);
    GeneratedCommit recreated = deleted.next(present);
    deploy(recreated, APPLIED);

    deploy(deleted, HELD);

    assertTrue(
        deploy(recreated.nextAfter("third", absent), APPLIED).contains("delete topic emptied"));
  }

  @Test
  void localBrokersRepeatADeletionWithTheSameId() throws Exception {
    for (int edit = 0; edit < 2; edit++) {
      deploy(List.of("cluster local", "topic scratch"), APPLIED);
      assertTrue(deploy(List.of("cluster local", "topic scratch absent id=1"), APPLIED)
          .contains("delete topic scratch"));
    }
  }

  @Test
  void deletesAbsentTopicOnlyOnce() throws Exception {
    createFilledTopic("phoenix", FOREVER);
    GeneratedCommit absent =
        first("topics: {phoenix: {}}").next("topics: {phoenix: {state: absent}}");
    assertTrue(deploy(absent, APPLIED).contains("delete topic phoenix"));
    createFilledTopic("phoenix", FOREVER);
    GeneratedCommit later =
        absent.next("topics: {phoenix: {state: absent}, neighbour: {partitions: 1}}");
    deploy(later, HELD);
    loseMemory();
    deploy(later, HELD);
    assertRemaining(RECORDS, "phoenix");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void topicKeepsItsOverridesIfItsDeletionFails(int failingRequest) throws Exception {
    String name = "survivor" + failingRequest;
    cluster.createTopic(name, 0, FOREVER);
    Uuid id = cluster.admin().listTopics().namesToListings().get().get(name).topicId();
    AtomicInteger requests = new AtomicInteger();
    Admin failing = (Admin) Proxy.newProxyInstance(
        Admin.class.getClassLoader(), new Class<?>[] {Admin.class}, (proxy, method, arguments) -> {
          if (method.getName().equals("deleteTopics")
              && requests.incrementAndGet() == failingRequest) {
            throw new KafkaException("rejected");
          }
          return method.invoke(cluster.admin(), arguments);
        });
    assertThrows(KafkaException.class, () -> new TopicRemover(failing).delete(name, id));
    assertEquals(FOREVER, cluster.overridesOf(name));
  }

  @Test
  void pauseLetsOnlyCommitsThatKeepMoreThrough() throws Exception {
    String paused = "provisioner: {paused: true}";
    cluster.createTopic("pay", 0, Map.of());
    GeneratedCommit raised = first(topic("pay", "")).next(topic("pay", "retention.ms: -1"), paused);
    deploy(raised, APPLIED);
    writeOldRecords("pay");
    GeneratedCommit lowered = raised.next(topic("pay", "retention.ms: 90d"), paused);
    deploy(lowered, HELD);
    assertEquals(FOREVER, cluster.overridesOf("pay"));
    assertRemaining(RECORDS, "pay");

    Map<String, String> emergency = Map.of("retention.ms", "1000");
    new DynamicConfigs(cluster.admin()).alter(DynamicConfigs.topicResource("pay"), emergency);
    cluster.awaitMetadataOnAllBrokers();
    deploy(lowered, HELD);
    assertEquals(emergency, cluster.overridesOf("pay"));
  }

  @Test
  void repairsOverrideThatOneBrokerKeptFromDeletedTopic() throws Exception {
    cluster.createTopic("stale", 1, Map.of("retention.ms", "1000", "max.message.bytes", "99"));
    cluster.createTopic("clean", 1, Map.of("retention.ms", "1000"));
    cluster.admin().deleteTopics(List.of("stale")).all().get();
    deploy(List.of("topic clean absent"), APPLIED);
    cluster.createTopic("stale", 1, Map.of());
    cluster.createTopic("clean", 1, Map.of());
    List<String> state = List.of("topic stale", "topic clean");
    List<String> log = new ArrayList<>();
    try (Reconciler running = new Reconciler(
        new Arguments("unused.state", directory.resolve("client.properties").toString()),
        new DesiredState(state),
        new Log(log::add))) {
      assertEquals(List.of(), running.runPass().unapplied());
      otherBroker.stop().startAndAwaitClientPort();
      cluster.awaitBrokers(0, 1);
      cluster.awaitMetadataOnAllBrokers();
      assertEquals(List.of(), running.runPass().unapplied());
    }
    assertEquals(
        List.of(
            "topic stale: max.message.bytes removed (was 99), retention.ms removed (was 1000)",
            "topic stale: reset max.message.bytes and retention.ms, which a broker had kept after the removal"),
        log);
    assertEquals(Provision.APPLIED_MESSAGE, deploy(state, APPLIED));
  }

  @Test
  @Order(Integer.MAX_VALUE)
  void removesOverrideOnlyWhenEveryBrokerRunsWithTheNewDefault() throws Exception {
    createFilledTopic("orders", FOREVER);
    GeneratedCommit moved = first(topic("orders", "retention.ms: -1"))
        .next(topic("orders", "").replace("log.retention.bytes", "log.retention.ms"));
    assertTrue(deploy(moved, WAITING).contains("broker 0 still has a default"));
    assertRemaining(RECORDS, "orders");
    otherBroker.stop();
    startWithUnlimitedRetention(leader.stop());
    cluster.awaitBrokers(0);
    assertTrue(deploy(moved, WAITING).contains("broker 1 is down"));
    startWithUnlimitedRetention(otherBroker);
    cluster.awaitBrokers(0, 1);
    deploy(moved, APPLIED);
    assertEquals(Map.of(), cluster.overridesOf("orders"));
    assertRemaining(RECORDS, "orders");
  }

  private static void startWithUnlimitedRetention(BareNode broker) throws Exception {
    broker.configure(broker.options().with("log.retention.ms", "-1")).startAndAwaitClientPort();
  }

  private static String topic(String name, String config) {
    return "config: {log.retention.bytes: -1}\n  topics: {" + name + ": {partitions: 1, config: {"
        + config + "}}}";
  }

  /** Runs the command that a hold has printed. */
  private static GeneratedCommit confirm(GeneratedCommit commit, String output, String spec) {
    return commit.confirm(
        output.replaceFirst("(?s).*-Dkafka-k3s.deleteRecords=(\\S+).*", "$1"), spec);
  }

  private static void loseMemory() throws Exception {
    Memory memory = Memory.read(cluster.admin());
    Stream.of(Fact.values()).forEach(fact -> memory.retain(fact, Set.of()));
    memory.save();
    cluster.awaitMetadataOnAllBrokers();
  }

  /** Runs one pass of the provisioner, and returns its output. */
  private String deploy(GeneratedCommit commit, int exitCode) throws Exception {
    return deploy(commit.stateLines(), exitCode);
  }

  private String deploy(List<String> lines, int exitCode) throws Exception {
    Path state = Files.write(directory.resolve("cluster.state"), lines);
    Path client = Files.writeString(
        directory.resolve("client.properties"), "bootstrap.servers=" + cluster.addressOf(0));
    List<String> output = ProvisionerRun.inTestJvm(
            List.of("--once", state.toString(), client.toString()), directory.resolve("log"))
        .awaitExit(exitCode);
    cluster.awaitMetadataOnAllBrokers();
    return String.join("\n", output);
  }

  private static void createFilledTopic(String topic, Map<String, String> config) throws Exception {
    cluster.createTopic(topic, 0, config);
    writeOldRecords(topic);
    assertEquals(RECORDS, countRecords(topic));
  }

  private static void writeOldRecords(String topic) throws Exception {
    long end = offset(topic, OffsetSpec.latest());
    long timestamp = System.currentTimeMillis() - RECORD_AGE.toMillis();
    try (KafkaProducer<String, String> producer = new KafkaProducer<>(
        Map.of("bootstrap.servers", cluster.addressOf(0)),
        new StringSerializer(),
        new StringSerializer())) {
      for (int key = 0; key < RECORDS; key++) {
        var unused = producer.send(new ProducerRecord<>(topic, 0, timestamp, "key" + key, "value"));
      }
    }
    assertEquals(end + RECORDS, offset(topic, OffsetSpec.latest()));
  }

  /** Counts the records after a complete retention check, which lies between three expiries. */
  private static void assertRemaining(int expected, String topic) throws Exception {
    for (int expiry = 0; expiry < 3; expiry++) {
      writeOldRecords("expiring");
      Polling.until("Kafka enforces retention", () -> countRecords("expiring") == 0);
    }
    assertEquals(expected, countRecords(topic));
  }

  private static long countRecords(String topic) throws Exception {
    return offset(topic, OffsetSpec.latest()) - offset(topic, OffsetSpec.earliest());
  }

  private static long offset(String topic, OffsetSpec spec) throws Exception {
    TopicPartition partition = new TopicPartition(topic, 0);
    return cluster
        .admin()
        .listOffsets(Map.of(partition, spec))
        .partitionResult(partition)
        .get()
        .offset();
  }
}
