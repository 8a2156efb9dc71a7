package io.github.kafkak3s.e2e;

import static io.github.kafkak3s.backup.BackupWorkload.COMPACTED_TOPIC;
import static io.github.kafkak3s.backup.BackupWorkload.NON_TRANSACTIONAL_TOPIC;
import static io.github.kafkak3s.backup.BackupWorkload.TRANSACTIONAL_TOPIC;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Upgrades a running cluster of defaults version 9, and restores a backup that the former program
 * made.
 */
@OnCluster
class UpgradeGoalE2E {
  @RegisterExtension
  static final TestCluster testCluster = TestCluster.inNamespace("drill-upgrade");

  private static final List<String> RESTORED_TOPICS = List.of(TRANSACTIONAL_TOPIC);
  private static final List<String> OTHER_TOPICS =
      List.of(NON_TRANSACTIONAL_TOPIC, COMPACTED_TOPIC);

  private final BackupFixture site = new BackupFixture(testCluster);

  @Test
  void restartsNoBrokerAndRestoresEarlierBackup() throws Throwable {
    site.runScenario(() -> {
      site.deployReleasedCase("upgrade");
      String broker = brokerIdentity();
      String steadyWriter = site.startWriter(OTHER_TOPICS);
      String writer = site.startWriter(RESTORED_TOPICS);
      String backedUp = site.podLog(writer);
      Instant backupTime = site.backUp("kafka-0");
      testCluster
          .namespace()
          .kubectl(
              "delete", "pod/" + writer, "job/kafka-0-now", "--wait=false", "--ignore-not-found");

      upgrade();
      int logLengthAfterUpgrade = site.podLog(steadyWriter).length();

      site.runKafkaTopics("--delete --topic " + TRANSACTIONAL_TOPIC);
      testCluster
          .project()
          .addSpecFields("restore: {before: %s, topics: {payments: {}}}".formatted(backupTime));
      testCluster.deploy();
      site.awaitProvisioner();
      site.assertNoRecordsLost("backup from before the upgrade", backedUp, RESTORED_TOPICS);
      String written = site.podLog(steadyWriter);
      assertTrue(written.length() > logLengthAfterUpgrade, "the client has stopped writing");
      site.assertNoRecordsLost("topics written during the upgrade", written, OTHER_TOPICS);
      site.backUp("kafka-0");
      assertEquals(broker, brokerIdentity());
    });
  }

  /** Runs the goal, deploys its output, and deletes the removed objects as its plan instructs. */
  private void upgrade() {
    String log = testCluster.project().mvn("upgrade");
    System.out.println(log);
    testCluster.applyManifests();
    site.awaitProvisioner();
    Matcher prune = Pattern.compile("kubectl -n \\S+ delete configmap/.*").matcher(log);
    assertTrue(prune.find(), log);
    testCluster.project().sh(prune.group()).outputOrFail();
  }

  /** Returns a text that changes when the broker's pod is replaced or its container restarts. */
  private static String brokerIdentity() {
    return testCluster
        .namespace()
        .kubectl(
            "get",
            "pod",
            "kafka-0",
            "-o=jsonpath={.metadata.uid} {.status.containerStatuses[0].restartCount}");
  }
}
