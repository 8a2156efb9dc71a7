package io.github.kafkak3s.e2e;

import static io.github.kafkak3s.backup.BackupWorkload.TOPICS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.time.Instant;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * End-to-end test that deletes the namespace of a four-broker cluster with replication factor 3,
 * and then restores the cluster from Git and S3.
 */
@OnCluster
class DisasterRecoveryE2E {
  @RegisterExtension
  static final TestCluster testCluster = TestCluster.named("disaster");

  private static final BackupFixture site = new BackupFixture(testCluster);

  private static String written;
  private static Instant before;

  @Test
  @Order(10)
  void backsUpEachBrokerDuringWrites() throws Throwable {
    site.runScenario(() -> {
      site.deploy("""
          validatingAdmissionPolicy: true
          nodePools:
            kafka: {replicas: 3, firstNodeId: 0, spread: preferred, %1$s}
            extra: {replicas: 1, firstNodeId: 100, roles: [broker], spread: preferred, %1$s}
          """.formatted(TestCluster.SMALL_POOL_FIELDS));
      written = site.podLog(site.startWriter(TOPICS));
      before = site.backUp("kafka-0", "kafka-1", "kafka-2", "kafka-extra-0");
    });
  }

  @Test
  @Order(20)
  void completesRestoreWhenJobIsKilled() throws Throwable {
    site.runScenario(() -> {
      TestNamespace namespace = testCluster.namespace();
      testCluster
          .project()
          .write("password.yaml", testCluster.project().read(BackupFixture.PASSWORD_FILE));
      testCluster.project().sh("rm -r target").outputOrFail();
      namespace.delete();
      testCluster.project().addSpecFields("restore: {before: %s}".formatted(before));
      testCluster.project().mvn("generate");
      testCluster.project().mvn("secrets", "-Dkafka-k3s.newSecrets");
      Wait.until("the namespace is gone", () -> !namespace.exists());

      testCluster.applyManifests();
      testCluster.project().sh("kubectl create -f password.yaml").outputOrFail();
      site.createSecrets();
      Wait.until(
          "the restore has created a topic", () -> site.restoreLog().contains("Replicating"));
      String log = site.restoreLog();
      namespace.kubectl("delete", "pod", site.restorePodSelector(), "--grace-period=0", "--force");
      assertFalse(log.contains("The restore is complete"), "the Job was killed too late");
      site.awaitProvisioner();

      System.out.println("Before the kill:\n" + log + "After the kill:\n" + site.restoreLog());
      site.assertNoRecordsLost("new cluster of four brokers, Job killed", written, TOPICS);
      assertEquals(
          12,
          site.runKafkaTopics("--describe --topic 'orders|payments|customers'")
              .lines()
              .filter(
                  line -> line.matches(".*Replicas: (\\d+,){2}\\d+\\s+Isr: (\\d+,){2}\\d+\\s.*"))
              .count());
    });
  }

  @Test
  @Order(30)
  void applyingTheRestoreAgainChangesNothing() throws Throwable {
    site.runScenario(() -> {
      testCluster.namespace().kubectl("delete", "jobs", "--all", "--cascade=foreground");
      testCluster.applyManifests();
      Wait.until(
          "the new Job has run", () -> site.restoreLog().contains("restore has already run"));
    });
  }
}
