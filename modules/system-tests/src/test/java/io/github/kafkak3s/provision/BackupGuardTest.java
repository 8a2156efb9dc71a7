package io.github.kafkak3s.provision;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.loopback.BareNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs the provisioner against one broker, and writes the ledger as the backup program does. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "one loopback address per node")
@Tag("slow")
class BackupGuardTest {
  private static final String GUARDED = "backup enabled\nhistory guarded\n";
  private static final String AWAITING_CHECK =
      "waiting until the backup repository has been checked for backups of an earlier cluster";
  private static final String AWAITING_RESTORE =
      "waiting until the restore in kafka.yaml is complete";
  private static final String RETENTION = "retention.ms";

  private static PlaintextCluster cluster;
  private static Admin admin;
  private static BackupLedger ledger;

  private final List<ProvisionerRun> runs = new ArrayList<>();

  @TempDir
  Path directory;

  @BeforeAll
  static void startCluster() throws Exception {
    cluster = new PlaintextCluster();
    admin = cluster.admin();
    cluster
        .startBroker(
            0,
            config -> config
                .with(
                    "authorizer.class.name",
                    "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .with("super.users", "User:ANONYMOUS"))
        .awaitPort(BareNodes.CLIENT_PORT);
    cluster.awaitBrokers(0);
    cluster.createTopic(BackupLedger.TOPIC, 0, Map.of("cleanup.policy", "compact"));
    ledger = new BackupLedger(Map.of("bootstrap.servers", cluster.addressOf(0)));
  }

  @AfterEach
  void emptyCluster() throws Exception {
    runs.forEach(ProvisionerRun::stop);
    Map<String, String> tombstones = new HashMap<>();
    ledger.read().keySet().forEach(key -> tombstones.put(key, null));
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
  void newClusterGetsNoTopicsUntilItsHistoryIsItsOwn() throws Exception {
    cluster.createTopic("created-by-streams", 0, Map.of());
    ProvisionerRun run = apply(GUARDED + "topic orders\n");
    run.awaitLine(AWAITING_CHECK);
    ledger.write(
        Map.of(BackupLedger.HISTORY_KEY, BackupLedger.predecessor("2026-01-02T03:04:05Z")));
    run.awaitLine("waiting for a restore, because the repository has backups of an earlier"
        + " cluster: 2026-01-02T03:04:05Z");
    assertFalse(topics().contains("orders"));
    ledger.write(Map.of(BackupLedger.HISTORY_KEY, BackupLedger.OWN_HISTORY));
    run.awaitExit(0);
    assertTrue(topics().contains("orders"));
  }

  @Test
  void clusterWithDataDoesNotWaitForCheckOfRepository() throws Exception {
    assertEquals(Optional.of(AWAITING_CHECK), reasonToWait(GUARDED));
    cluster.createTopic("orders", 0, Map.of());
    assertEquals(Optional.empty(), reasonToWait(GUARDED));
    assertEquals(Optional.empty(), reasonToWait(GUARDED + "topic orders\ntopic new\n"));

    String onlyNewTopic = GUARDED + "topic new\nallow shop write topic new\n";
    assertEquals(Optional.of(AWAITING_CHECK), reasonToWait(onlyNewTopic));
    AclBinding acl = new AclBinding(
        new ResourcePattern(ResourceType.TOPIC, "orders", PatternType.LITERAL),
        new AccessControlEntry("User:shop", "*", AclOperation.READ, AclPermissionType.ALLOW));
    admin.createAcls(List.of(acl)).all().get();
    cluster.awaitMetadataOnAllBrokers();
    assertEquals(Optional.empty(), reasonToWait(onlyNewTopic));
    admin.deleteAcls(List.of(acl.toFilter())).all().get();

    ledger.write(Map.of(BackupLedger.topicKey("orders"), "2026-01-02T03:04:05Z"));
    assertEquals(Optional.empty(), reasonToWait(GUARDED + "topic new\n"));
  }

  @Test
  void restoreOfSomeTopicsDoesNotReleaseSuccessorOfLostCluster() throws Exception {
    cluster.createTopic("orders", 0, Map.of());
    ledger.write(Map.of(
        BackupLedger.HISTORY_KEY,
        BackupLedger.predecessor("yesterday"),
        BackupLedger.restoreKey("r1"),
        "done"));
    assertTrue(reasonToWait(GUARDED + "restore r1\ntopic orders\n").isPresent());
  }

  @Test
  void freesSpaceInExistingTopicsWhileRestoreIsUnfinished() throws Exception {
    cluster.createTopic("large", 0, Map.of());
    cluster.createTopic("obsolete", 0, Map.of());
    createHeldTopic("restoring", "");
    apply("backup enabled\nrestore r1\ntopic large retention.ms=5\ntopic obsolete absent\n"
            + "topic restoring retention.ms=5\ntopic lost\n")
        .awaitLine(AWAITING_RESTORE);
    assertEquals(Map.of(RETENTION, "5"), cluster.overridesOf("large"));
    assertEquals(Map.of(RETENTION, "-1"), cluster.overridesOf("restoring"));
    assertEquals(Set.of(BackupLedger.TOPIC, "large", "restoring"), topics());
  }

  @Test
  void retentionStaysSuspendedUntilRestoreAndBackupAreRemoved() throws Exception {
    createHeldTopic("declared", "7");
    createHeldTopic("undeclared", "7");
    createHeldTopic("inheriting", "");
    ledger.write(Map.of(
        BackupLedger.restoreKey("r1"),
        "done",
        BackupLedger.holdKey("deleted"),
        BackupLedger.holdValue("r1", Map.of(RETENTION, "7"))));
    String topic = "topic declared retention.ms=5 segment.ms=60000\n";
    apply("backup enabled\nrestore r1\n" + topic).awaitExit(0);
    assertEquals(Map.of(RETENTION, "-1", "segment.ms", "60000"), cluster.overridesOf("declared"));
    assertEquals(Map.of(RETENTION, "-1"), cluster.overridesOf("undeclared"));

    apply(topic).awaitExit(0);
    assertEquals(Map.of(RETENTION, "5", "segment.ms", "60000"), cluster.overridesOf("declared"));
    assertEquals(Map.of(RETENTION, "7"), cluster.overridesOf("undeclared"));
    assertEquals(Map.of(), cluster.overridesOf("inheriting"));
    assertEquals(Set.of(BackupLedger.restoreKey("r1")), ledger.read().keySet());
  }

  private static void createHeldTopic(String topic, String originalRetention) throws Exception {
    ledger.write(Map.of(
        BackupLedger.holdKey(topic),
        BackupLedger.holdValue("r1", Map.of(RETENTION, originalRetention))));
    cluster.createTopic(topic, 0, Map.of(RETENTION, "-1"));
  }

  private static Set<String> topics() throws Exception {
    cluster.awaitMetadataOnAllBrokers();
    return admin.listTopics().names().get();
  }

  private static Optional<String> reasonToWait(String state) throws Exception {
    Properties client = new Properties();
    client.setProperty("bootstrap.servers", cluster.addressOf(0));
    return BackupGuard.read(admin, new DesiredState(state.lines().toList()), client)
        .reasonToWait(admin);
  }

  private ProvisionerRun apply(String state) throws IOException {
    ProvisionerRun run = ProvisionerRun.inTestJvm(
        List.of(
            "--apply",
            Files.writeString(directory.resolve("cluster.state"), state).toString(),
            Files.writeString(
                    directory.resolve("client.properties"),
                    "bootstrap.servers=" + cluster.addressOf(0))
                .toString()),
        directory.resolve("output-" + runs.size()));
    runs.add(run);
    return run;
  }
}
