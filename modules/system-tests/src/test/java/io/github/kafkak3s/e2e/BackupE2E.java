package io.github.kafkak3s.e2e;

import static io.github.kafkak3s.backup.BackupWorkload.COMPACTED_TOPIC;
import static io.github.kafkak3s.backup.BackupWorkload.NON_TRANSACTIONAL_TOPIC;
import static io.github.kafkak3s.backup.BackupWorkload.TRANSACTIONAL_TOPIC;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A short end-to-end test of backup and restore, using one broker with two disks. */
@OnCluster
class BackupE2E {
  @RegisterExtension
  static final TestCluster testCluster = TestCluster.named("backup");

  private final BackupFixture site = new BackupFixture(testCluster);

  @Test
  void restoresDeletedTopicDuringWritesToOtherTopics() throws Throwable {
    site.runScenario(() -> {
      site.deploy("nodePools: {kafka: {replicas: 1, %s}}"
          .formatted(TestCluster.SMALL_POOL_FIELDS.replace("size: 1Gi", "size: 1Gi, volumes: 2")));
      List<String> others = List.of(NON_TRANSACTIONAL_TOPIC, COMPACTED_TOPIC);
      String otherWriter = site.startWriter(others);
      String writer = site.startWriter(List.of(TRANSACTIONAL_TOPIC));
      String written = site.podLog(writer);
      Instant before = site.backUp("kafka-0");
      testCluster.namespace().kubectl("delete", "pod", writer, "--wait=false");
      site.runKafkaTopics("--delete --topic " + TRANSACTIONAL_TOPIC);
      String writtenEarlier = site.podLog(otherWriter);

      testCluster
          .project()
          .addSpecFields("restore: {before: %s, topics: {payments: {}}}".formatted(before));
      testCluster.deploy();
      site.awaitProvisioner();

      site.assertNoRecordsLost("deleted topic", written, List.of(TRANSACTIONAL_TOPIC));
      String writtenMeanwhile = site.podLog(otherWriter);
      assertTrue(writtenMeanwhile.length() > writtenEarlier.length());
      site.assertNoRecordsLost("topics written meanwhile", writtenMeanwhile, others);
      String restarts = "-o=jsonpath={.status.containerStatuses[0].restartCount}";
      assertEquals("0", testCluster.namespace().kubectl("get", "pod", "kafka-0", restarts));
    });
  }
}
