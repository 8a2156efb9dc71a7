package io.github.kafkak3s.e2e;

import static io.github.kafkak3s.backup.BackupWorkload.TOPICS;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Commits mistakes that keep the backup Jobs of a single broker from starting, with the restarter
 * on.
 */
@OnCluster
class StuckJobsE2E {
  @RegisterExtension
  static final TestCluster testCluster = TestCluster.named("stuck");

  private static final BackupFixture site = new BackupFixture(testCluster);
  private static final List<String> CRON_JOBS =
      List.of("kafka-0-backup", "kafka-prune", "kafka-verify", "kafka-recover");

  private static String written;

  @Test
  @Order(10)
  void backsUp() throws Throwable {
    site.runScenario(() -> {
      testCluster.deployWithGitOps();
      site.deploy(
          "restarter: true\nnodePools: {kafka: {replicas: 1, %s}}"
              .formatted(TestCluster.SMALL_POOL_FIELDS),
          "restore");
      String writer = site.startWriter(TOPICS);
      written = site.podLog(writer);
      site.backUp("kafka-0");
      testCluster.namespace().kubectl("delete", "pod", writer);
    });
  }

  @ParameterizedTest
  @Order(20)
  @CsvSource(delimiter = '|', textBlock = """
      secret: storage | secret: storge                                      | FailedMount
      every: 24h      | every: 24h%n    image: restic.invalid/restic:0.18.1 | Failed to pull
      repository: s3: | repository: nfs:127.0.0.1:/missing # s3:            | FailedMount
      """)
  void jobsEndWithTheCommitThatFixesThem(String correct, String mistake, String event)
      throws Throwable {
    site.runScenario(() -> {
      testCluster.deployEdit(correct, mistake.formatted());
      startStuckJobs(event);

      testCluster.deployEdit(mistake.formatted(), correct);

      Instant fixed = Instant.now();
      Wait.until(
          "the stuck Jobs and their pods are gone",
          () -> !testCluster.namespace().kubectl("get", "jobs,pods", "-o=name").contains("-stuck"));
      System.out.println(
          event + ": gone " + Duration.between(fixed, Instant.now()) + " after the fix");
    });
  }

  @Test
  @Order(30)
  void diskIsReplacedDespiteStuckJobs() throws Throwable {
    site.runScenario(() -> {
      String pvc = pvcUid();
      testCluster.deployEdit("secret: storage", "secret: storge");
      startStuckJobs("FailedMount");

      testCluster.loseDisks("kafka-0");

      Wait.until("the PVC is replaced", () -> !pvcUid().equals(pvc));
      String jobs = testCluster.namespace().kubectl("get", "jobs", "-o=name");
      assertTrue(
          jobs.contains("kafka-prune-stuck"), "a Job that is not in the way must stay: " + jobs);
      testCluster.deployEdit("secret: storge", "secret: storage");
      Wait.until("the topics are back", () -> site.runKafkaTopics("--list").contains("orders"));
      testCluster.namespace().kubectl("rollout", "status", "deployment/kafka-provision");
      site.assertNoRecordsLost("restore after stuck Jobs", written, TOPICS);
      System.out.print(testCluster.namespace().kubectl("logs", "deployment/kafka-restarter"));
      System.out.print(testCluster.project().startMvn("status").awaitExit().output());
    });
  }

  private static void startStuckJobs(String event) {
    TestNamespace namespace = testCluster.namespace();
    for (String cronJob : CRON_JOBS) {
      String job = cronJob + "-stuck";
      namespace.kubectl("create", "job", "--from=cronjob/" + cronJob, job);
      Wait.until(
          job + " cannot start",
          () -> namespace.kubectl("describe", "pods", "-l", "job-name=" + job).contains(event));
    }
  }

  private static String pvcUid() {
    return testCluster
        .namespace()
        .kubectl("get", "pvc/data-kafka-0", "-o=jsonpath={.metadata.uid}");
  }
}
