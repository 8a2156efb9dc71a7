package io.github.kafkak3s.provision;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.loopback.BareNodes;
import io.github.kafkak3s.program.admin.DynamicConfigs;
import io.github.kafkak3s.program.admin.Log;
import io.github.kafkak3s.program.ledger.BackupLedger;
import io.github.kafkak3s.program.ledger.RestoredTopic;
import io.github.kafkak3s.program.state.DesiredState;
import io.github.kafkak3s.provision.changes.Unapplied;
import io.github.kafkak3s.provision.changes.Unapplied.Code;
import io.github.kafkak3s.provision.topics.BackupGuard;
import io.github.kafkak3s.provision.topics.BackupGuard.Reason;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the guard against one broker, and writes the ledger as the backup program does. */
@Requires(Requirement.LINUX)
@Tag("slow")
class BackupGuardTest {
  private static final String GUARDED = "backup enabled\nhistory guarded\n";
  private static final String RETENTION = "retention.ms";

  private static PlaintextCluster cluster;
  private static Admin admin;
  private static BackupLedger ledger;

  @BeforeAll
  static void startCluster() throws Exception {
    cluster = new PlaintextCluster();
    admin = cluster.admin();
    cluster.startBroker(0, config -> config).awaitPort(BareNodes.CLIENT_PORT);
    cluster.awaitBrokers(0);
    cluster.createTopic(BackupLedger.TOPIC, 0, Map.of("cleanup.policy", "compact"));
    ledger = new BackupLedger(Map.of("bootstrap.servers", cluster.addressOf(0)));
  }

  @AfterEach
  void emptyCluster() throws Exception {
    Map<String, String> tombstones = new HashMap<>();
    ledger.entriesBelow("").keySet().forEach(key -> tombstones.put(key, null));
    ledger.write(tombstones);
    List<String> topics = new ArrayList<>(topics());
    topics.remove(BackupLedger.TOPIC);
    admin.deleteTopics(topics).all().get();
    cluster.awaitMetadataOnAllBrokers();
  }

  @AfterAll
  static void stopCluster() throws IOException {
    cluster.close();
  }

  @Test
  void topicThatAnApplicationCreatesDoesNotOpenTheGuard() throws Exception {
    String state = GUARDED + "topic early\ntopic orders\n";
    cluster.createTopic("early", 0, Map.of());
    assertEquals(Optional.of(Reason.AWAITING_CHECK), reasonOf("orders", state));
    assertEquals(Optional.empty(), reasonOf("early", state));
    ledger.write(BackupLedger.HISTORY_KEY, BackupLedger.predecessor("2026-01-02T03:04:05Z"));
    ledger.write(BackupLedger.restoreKey("r1"), "done");
    assertEquals(Optional.of(Reason.LOST_CLUSTER), reasonOf("orders", state + "restore r1"));
    ledger.write(BackupLedger.HISTORY_KEY, BackupLedger.OWN_HISTORY);
    assertEquals(Optional.empty(), reasonOf("orders", state));
  }

  @Test
  void restoreBlocksOnlyItsMissingTopics() throws Exception {
    cluster.createTopic("live", 0, Map.of());
    String all = "backup enabled\nrestore r1\n";
    assertEquals(Optional.of(Reason.AWAITING_RESTORE), reasonOf("new", all));
    assertEquals(Optional.empty(), reasonOf("live", all));
    assertEquals(Optional.of(Reason.AWAITING_RESTORE), reasonOf("lost", all + "restoring lost"));
    assertEquals(Optional.empty(), reasonOf("new", all + "restoring lost"));
  }

  @Test
  void vanishedTopicCanBeCreatedOnceItWasDeclaredAbsent() throws Exception {
    ledger.write(
        BackupLedger.topicKey("orders"), Instant.now().plusSeconds(3_600).toString());
    runPass(GUARDED + "topic orders");
    assertEquals(
        Optional.of(BackupLedger.NEVER_EXPIRES), ledger.get(BackupLedger.topicKey("orders")));
    assertEquals(Optional.of(Reason.VANISHED), reasonOf("orders", GUARDED));
    runPass("topic orders absent");
    long end = ledgerEndOffset();
    runPass("topic orders absent");
    assertEquals(end, ledgerEndOffset());
    assertEquals(Optional.empty(), reasonOf("orders", "backup enabled"));
  }

  @Test
  void retentionStaysSuspendedUntilRestoreIsRemoved() throws Exception {
    createHeldTopic("declared", "7");
    createHeldTopic("lowered", "7");
    createHeldTopic("undeclared", "7");
    createHeldTopic("inheriting", "");
    createHeldTopic("raised", "7");
    new DynamicConfigs(admin).set(DynamicConfigs.topicResource("raised"), RETENTION, "90");
    ledger.write(BackupLedger.holdKey("deleted"), BackupLedger.holdValue("r1", Map.of()));
    String topic =
        "topic declared retention.ms=9\ntopic lowered retention.ms=5\nreplaces lowered time=7 id=1\n";
    assertEquals(
        List.of(Code.RETENTION_SUSPENDED),
        provision("backup enabled\nrestore r2\nrestoring other\n" + topic));
    assertEquals(Map.of(RETENTION, "-1"), cluster.overridesOf("declared"));
    assertEquals(Map.of(RETENTION, "-1"), cluster.overridesOf("undeclared"));

    provision(topic + "inherited retention.ms=-1");
    assertEquals(Map.of(RETENTION, "-1"), cluster.overridesOf("inheriting"));

    provision(topic);
    assertEquals(Map.of(RETENTION, "5"), cluster.overridesOf("lowered"));
    assertEquals(Map.of(RETENTION, "90"), cluster.overridesOf("raised"));
    assertEquals(Map.of(RETENTION, "9"), cluster.overridesOf("declared"));
    assertEquals(Map.of(RETENTION, "7"), cluster.overridesOf("undeclared"));
    assertEquals(Map.of(), cluster.overridesOf("inheriting"));
    assertEquals(Map.of(), ledger.entriesBelow(""));
  }

  @Test
  void reportsInterruptedRestoreUntilItsTopicIsReplaced() throws Exception {
    createHeldTopic("orders", "7");
    RestoredTopic entry = RestoredTopic.planned("r1", "source", Instant.EPOCH, List.of(1L));
    ledger.write(RestoredTopic.key("orders"), entry.toLedgerValue());
    assertEquals(Optional.of(Reason.AWAITING_RESTORE), reasonOf("orders", "restore r1"));
    assertEquals(Optional.of(Reason.UNFINISHED_RESTORE), reasonOf("orders", ""));
    assertEquals(Set.of("orders"), runPass("").unfinishedTopics());

    ledger.write(RestoredTopic.key("orders"), entry.withTopicId("deleted").toLedgerValue());
    assertEquals(Optional.empty(), reasonOf("orders", ""));
    assertEquals(Map.of(RETENTION, "-1"), cluster.overridesOf("orders"));
  }

  @Test
  void unreadableLedgerBlocksOnlyTheCreationOfTopics() throws Exception {
    cluster.createTopic("live", 0, Map.of());
    cluster.awaitMetadataOnAllBrokers();
    BackupLedger unreadable = new BackupLedger(Map.of());
    BackupGuard guard = BackupGuard.read(admin, parse(GUARDED), unreadable);
    assertEquals(Reason.LEDGER_OFFLINE, guard.blockOf("new").orElseThrow().reason());
    assertEquals(Optional.empty(), guard.blockOf("live"));
    assertEquals(
        Optional.empty(), BackupGuard.read(admin, parse(""), unreadable).blockOf("new"));
  }

  private static void createHeldTopic(String topic, String originalRetention) throws Exception {
    ledger.write(
        BackupLedger.holdKey(topic),
        BackupLedger.holdValue("r1", Map.of(RETENTION, originalRetention)));
    cluster.createTopic(topic, 0, Map.of(RETENTION, "-1"));
  }

  private static Set<String> topics() throws Exception {
    cluster.awaitMetadataOnAllBrokers();
    return admin.listTopics().names().get();
  }

  private static long ledgerEndOffset() throws Exception {
    TopicPartition partition = new TopicPartition(BackupLedger.TOPIC, 0);
    return admin
        .listOffsets(Map.of(partition, OffsetSpec.latest()))
        .partitionResult(partition)
        .get()
        .offset();
  }

  private static Optional<Reason> reasonOf(String topic, String state) throws Exception {
    return runPass(state).blockOf(topic).map(BackupGuard.Block::reason);
  }

  private static BackupGuard runPass(String state) throws Exception {
    cluster.awaitMetadataOnAllBrokers();
    BackupGuard guard = BackupGuard.read(admin, parse(state), ledger);
    guard.updateLedger(admin);
    return guard;
  }

  private static List<Code> provision(String state) throws Exception {
    cluster.awaitMetadataOnAllBrokers();
    List<Unapplied> items = cluster.runPass(parse(state), new Log(line -> {}));
    ledger.refresh(admin);
    return items.stream().map(Unapplied::code).toList();
  }

  private static DesiredState parse(String state) {
    return new DesiredState(state.lines().toList());
  }
}
