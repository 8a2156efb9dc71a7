package io.github.kafkak3s.backup;

import static io.github.kafkak3s.TextAssertions.assertContains;
import static io.github.kafkak3s.backup.InProcessBackups.assertRefused;
import static io.github.kafkak3s.backup.InProcessBackups.records;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrowsExactly;

import io.github.kafkak3s.Polling;
import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.backup.job.Report;
import io.github.kafkak3s.backup.job.Requests;
import io.github.kafkak3s.program.ledger.BackupLedger;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Tests the backups of a broker that is not in sync. Broker 0 leads partition 0 of a topic, and has
 * an incomplete replica of partition 1, which broker 1 leads.
 */
@Requires({Requirement.LINUX, Requirement.RESTIC})
@Tag("slow")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class LaggingBrokerTest {
  /** The number of records per partition. The throttle lets about six through per minute. */
  private static final int RECORDS = 100;

  private static InProcessBackups cluster;

  @BeforeAll
  static void addThrottledReplica() throws Exception {
    cluster = new InProcessBackups();
    cluster.startBrokers(2);
    // The ledger has one replica in this cluster, which must stay available when broker 1 stops.
    cluster.createTopic(new NewTopic(BackupLedger.TOPIC, Map.of(0, List.of(0))), 0);
    ConfigResource follower = new ConfigResource(ConfigResource.Type.BROKER, "0");
    AlterConfigOp throttle = new AlterConfigOp(
        new ConfigEntry("follower.replication.throttled.rate", "1"), AlterConfigOp.OpType.SET);
    // Without a leader rate, a restore would take the throttle for the mover's and raise it.
    AlterConfigOp leaderRate = new AlterConfigOp(
        new ConfigEntry("leader.replication.throttled.rate", "1"), AlterConfigOp.OpType.SET);
    cluster
        .admin()
        .incrementalAlterConfigs(Map.of(follower, List.of(throttle, leaderRate)))
        .all()
        .get();
    cluster.createTopic(
        new NewTopic("orders", Map.of(0, List.of(0), 1, List.of(1)))
            .configs(Map.of("follower.replication.throttled.replicas", "*")),
        RECORDS);
    var replicas = Optional.of(new NewPartitionReassignment(List.of(1, 0)));
    cluster
        .admin()
        .alterPartitionReassignments(Map.of(new TopicPartition("orders", 1), replicas))
        .all()
        .get();
    Polling.until(
        "the new replica",
        () -> Files.exists(cluster.disk(0).logDirectory().resolve("orders-1/partition.metadata")));
  }

  @AfterAll
  static void stopBrokers() throws IOException {
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  @Order(1)
  void restoresLaggingPartitionFromOlderBackupOfItsLeader() throws Exception {
    cluster.backUp(1);
    assertContains("since this one is not in sync: orders-1\n", cluster.backUp(0));

    cluster.restore("restore/topic/orders=complete");

    assertEquals(records(RECORDS), cluster.read("complete", 0));
    assertEquals(records(RECORDS), cluster.read("complete", 1));
  }

  @Test
  @Order(2)
  void usesDrainingBrokerOnlyForReplicasThatNeedIt() throws Exception {
    cluster.restore(
        "drain/1=true",
        "restore/topic/orders=double",
        "declared/double/state=present",
        "defaultReplicas=2");
    Polling.until("both replicas", () -> replicasOf("double").equals(List.of(0, 0, 1, 1)));
    cluster.restore("drain/1=true", "restore/topic/orders=single");
    assertEquals(List.of(0, 0), replicasOf("single"));
    cluster.deleteTopics("double", "single");
  }

  /** Runs after the tests that need broker 1, because it stops that broker. */
  @Test
  @Order(3)
  void restoresTopicWithGapOnlyIfPartialRestoreIsAllowed() throws Exception {
    String tag = "cluster=test/without-broker-1";
    cluster.backUp(0, tag);
    cluster.broker(1).stop();
    cluster.awaitBrokerCount(1);
    String id = "restore/id=gap";
    String selection = "restore/topic/orders=partial";
    String gap = "Only the partitions [0] of 2 have a backup.";

    assertRefused(
        gap + " To restore it anyway, add missingPartitions to restore.allowPartial.",
        () -> cluster.restore(tag, id, selection));
    assertFalse(cluster.topicNames().contains("partial"));

    String log = cluster.restore(tag, id, selection, "restore/allow/missingPartitions=true");
    assertContains("Topic partial: 100 of 200 records are missing. " + gap, log);
    assertEquals("restored 200 100", cluster.tableRow("partial"));
    assertEquals(records(RECORDS), cluster.read("partial", 0));
    cluster.write(new TopicPartition("partial", 1), List.of("new"));
    assertEquals(List.of("new"), cluster.read("partial", 1));
  }

  @Test
  @Order(4)
  void backupFailsRetriablyIfNoPartitionIsInSync() throws Exception {
    cluster.broker(1).stop();
    cluster.awaitBrokerCount(1);
    IOException failure = assertThrowsExactly(IOException.class, () -> cluster.backUp(1));
    assertEquals("The broker is not in sync for any of its partitions.", failure.getMessage());
  }

  @Test
  @Order(5)
  void stoppedBrokerEndsTheWaitUnlessItIsDraining() throws Exception {
    Report report = new Report(cluster.repository("waiting.report"), "", System.out);
    assertRefused(
        "Not all brokers are running.",
        () -> Requests.awaitBrokers(
            cluster.admin(), cluster.settings("brokers=2"), Duration.ZERO, report));
    assertContains(
        "Topic reduced has 1 of 2 replicas",
        cluster.restore(
            "brokers=2",
            "drain/1=true",
            "restore/topic/orders=reduced",
            "declared/reduced/replicas=2"));
  }

  @Test
  @Order(6)
  void savesTheRestAndFailsIfPartitionIsOffline() throws Exception {
    assertRefused("have no leader, and are not in the backup: orders-1.", () -> cluster.backUp(0));
    assertContains("These restore points do not expire", cluster.run(0, "prune", "keepHours=0"));
    cluster.restore("restore/topic/orders=after-pruning", "restore/allow/outdatedBackups=true");
    assertEquals(records(RECORDS), cluster.read("after-pruning", 1));
  }

  private static List<Integer> replicasOf(String topic) throws Exception {
    return Requests.describeTopics(cluster.admin(), List.of(topic)).get(topic).partitions().stream()
        .flatMap(partition -> partition.replicas().stream())
        .map(Node::id)
        .sorted()
        .toList();
  }
}
