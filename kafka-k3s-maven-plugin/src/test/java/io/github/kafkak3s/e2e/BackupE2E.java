package io.github.kafkak3s.e2e;

import static io.github.kafkak3s.backup.BackupWorkload.COMPACTED;
import static io.github.kafkak3s.backup.BackupWorkload.PLAIN;
import static io.github.kafkak3s.backup.BackupWorkload.TRANSACTIONAL;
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

  private final BackupSite site = new BackupSite(testCluster);

  @Test
  void restoresDeletedTopicWhileOthersAreWritten() throws Throwable {
    site.run(() -> {
      site.deploy("nodePools: {kafka: {replicas: 1, %s}}"
          .formatted(TestCluster.SMALL.replace("size: 1Gi", "size: 1Gi, volumes: 2")));
      List<String> others = List.of(PLAIN, COMPACTED);
      String otherWriter = site.startWriter(others);
      String writer = site.startWriter(List.of(TRANSACTIONAL));
      String written = site.log(writer);
      Instant before = site.backUp("kafka-0");
      testCluster.namespace().kubectl("delete", "pod", writer, "--wait=false");
      site.kafkaTopics("--delete --topic " + TRANSACTIONAL);
      String writtenEarlier = site.log(otherWriter);

      testCluster.project().add("restore: {before: %s, topics: {payments: {}}}".formatted(before));
      testCluster.deploy();
      site.awaitProvisioner();

      site.audit("deleted topic", written, List.of(TRANSACTIONAL));
      String writtenMeanwhile = site.log(otherWriter);
      assertTrue(writtenMeanwhile.length() > writtenEarlier.length());
      site.audit("topics written meanwhile", writtenMeanwhile, others);
      String restarts = "-o=jsonpath={.status.containerStatuses[0].restartCount}";
      assertEquals("0", testCluster.namespace().kubectl("get", "pod", "kafka-0", restarts));
    });
  }
}
