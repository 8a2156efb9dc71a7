package io.github.kafkak3s.e2e;

import static io.github.kafkak3s.backup.BackupWorkload.TOPICS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * End-to-end test that deletes the namespace of a one-broker cluster, with and without
 * {@code backup.whenLost: restore}. It deploys with Argo CD or Flux if the run has one.
 */
@OnCluster
class LostClusterE2E {
  @RegisterExtension
  static final TestCluster testCluster = TestCluster.named("lost");

  private static final BackupFixture site = new BackupFixture(testCluster);
  private static final Pattern RESTORE_ADVICE = Pattern.compile("restore: \\{before: [-0-9TZ:]+}");

  private static final Duration STORAGE_OUTAGE = Duration.ofMinutes(10);

  /** A web server without files, like a reverse proxy that has no route to the storage yet. */
  private static final String EMPTY_SERVER = """
      apiVersion: v1
      kind: Pod
      metadata: {name: empty, labels: {app: empty}}
      spec:
        terminationGracePeriodSeconds: 1
        containers:
          - name: http
            image: docker.io/rclone/rclone:1.71.0
            args: [serve, http, /data, --addr, ":9000"]
            volumeMounts: [{name: data, mountPath: /data}]
        volumes: [{name: data, emptyDir: {}}]
      """;

  private static String written;

  @Test
  @Order(10)
  void backsUpDuringWrites() throws Throwable {
    site.runScenario(() -> {
      testCluster.deployWithGitOps();
      site.deploy(
          "nodePools: {kafka: {replicas: 1, %s}}".formatted(TestCluster.SMALL_POOL_FIELDS),
          "restore");
      written = site.podLog(site.startWriter(TOPICS));
      site.backUp("kafka-0");
    });
  }

  @Test
  @Order(15)
  void recoveryJobThatCannotStartEndsWithTheCommitThatFixesIt() throws Throwable {
    site.runScenario(() -> {
      TestNamespace namespace = testCluster.namespace();
      deployAndPruneJobs("secret: storage", "secret: storge");
      // Like a scheduled Job, this Job is owned by its CronJob.
      namespace.kubectl("create", "job", "--from=" + committed("recover-cronjob"), "stuck");
      Wait.until(
          "the pod waits for the Secret",
          () -> namespace
              .kubectl("describe", "pods", "-l", "job-name=stuck")
              .contains("FailedMount"));

      deployAndPruneJobs("secret: storge", "secret: storage");
      Wait.until(
          "no pod has the mistake",
          () -> !namespace.kubectl("get", "pods", "-o=json").contains("storge"));
      Wait.until(
          "a scheduled run has succeeded",
          () -> !namespace
              .kubectl(
                  "get", committed("recover-cronjob"), "-o=jsonpath={.status.lastSuccessfulTime}")
              .isBlank());
    });
  }

  @Test
  @Order(20)
  void restoresItselfWithoutCommit() throws Throwable {
    site.runScenario(() -> {
      Instant start = Instant.now();
      List<String> commands = loseNamespaceAndRedeploy();
      site.awaitProvisioner();
      System.out.println("Restored after " + Duration.between(start, Instant.now()) + ", with no"
          + " commit and the commands " + commands);

      site.assertNoRecordsLost("automatic restore", written, TOPICS);
      assertShowsComparison("automatic restore: to ");
    });
  }

  @Test
  @Order(25)
  void restoresItselfAfterStorageHasAnsweredNotFound() throws Throwable {
    site.runScenario(() -> {
      TestProject project = testCluster.project();
      // Only with a region does restic take an HTTP 404 for a missing repository.
      project.write(
          "storage.yaml",
          project.read("storage.yaml").replace("{AWS_", "{AWS_DEFAULT_REGION: us-east-1, AWS_"));
      project.write("empty.yaml", EMPTY_SERVER);
      kubectlInStorageNamespace("create -f empty.yaml");
      kubectlInStorageNamespace("wait --for=condition=Ready pod/empty --timeout=5m");
      kubectlInStorageNamespace("set selector service/s3 app=empty");
      loseNamespaceAndRedeploy();
      Instant end = Instant.now().plus(STORAGE_OUTAGE);
      Wait.until(
          "the check has failed",
          () -> testCluster
              .namespace()
              .kubectl("get", "pods", "-o=json")
              .contains("kind=repository"));
      Wait.until("the outage is over", () -> Instant.now().isAfter(end));
      assertFalse(site.runKafkaTopics("--list").contains("orders"));

      kubectlInStorageNamespace("set selector service/s3 app=s3");
      // The recovery Jobs of the outage have failed, which awaitProvisioner would not accept.
      Wait.until(
          "the provisioner is ready",
          () -> testCluster
                  .namespace()
                  .tryKubectl("rollout", "status", "deployment/kafka-provision", "--timeout=20s")
                  .status()
              == 0);
      System.out.println("Restored " + Duration.between(end, Instant.now()) + " after the outage");
      site.assertNoRecordsLost("restore after a storage outage", written, TOPICS);
    });
  }

  @Test
  @Order(30)
  void waitsWithoutStandingSettingAndStatusLeadsToRestore() throws Throwable {
    site.runScenario(() -> {
      testCluster.project().replaceInKafkaYaml("whenLost: restore", "whenLost: wait");
      testCluster.deploy();
      List<String> commands = loseNamespaceAndRedeploy();
      Wait.until(
          "the check has ended",
          () -> testCluster
              .namespace()
              .kubectl("get", "jobs", "-o=jsonpath={.items[*].status.succeeded}")
              .contains("1"));
      assertBackupOfEmptyClusterIsRefused();
      assertFalse(site.runKafkaTopics("--list").contains("orders"));

      String status = awaitStatus("the last good restore point is");
      Matcher advice = RESTORE_ADVICE.matcher(status);
      assertTrue(advice.find(), status);
      testCluster.project().addSpecFields(advice.group());
      testCluster.deploy();
      site.awaitProvisioner();
      System.out.println("Restored with one commit after the commands " + commands);

      site.assertNoRecordsLost("restore as status advises", written, TOPICS);
      assertShowsComparison("restore: to ");
    });
  }

  private static void deployAndPruneJobs(String text, String replacement) {
    String[] replaced = {committed("recover-cronjob"), committed("check-job")};
    testCluster.deployEdit(text, replacement);
    testCluster.prune(replaced);
  }

  /** Returns the kind and the hashed name of the object in a generated file. */
  private static String committed(String file) {
    String path = "deploy/kafka/kafka-" + file + ".yaml";
    return testCluster.namespace().kubectl("get", "-f", path, "-o=name").strip();
  }

  private static void kubectlInStorageNamespace(String arguments) {
    String namespace = testCluster.namespace().name() + "-s3";
    testCluster.project().sh("kubectl -n " + namespace + " " + arguments).outputOrFail();
  }

  /**
   * Deletes the namespace with its volumes, follows docs/gitops.md to get the objects back, and
   * returns the commands that a user would have run.
   */
  private static List<String> loseNamespaceAndRedeploy() {
    TestNamespace namespace = testCluster.namespace();
    String uid = namespaceUid();
    namespace.delete();
    Wait.until("the namespace is gone", () -> !namespaceUid().equals(uid));
    List<String> commands = new ArrayList<>();
    if (testCluster.flux().isPresent()) {
      testCluster.flux().get().reconcile();
    } else if (testCluster.argoCd().isEmpty()) {
      testCluster.applyManifests();
      commands.add("kubectl apply");
    } else if (!namespace.exists()) {
      // These patches are what the two argocd commands send.
      if (isArgoCdOperating()) {
        commands.add("argocd app terminate-op");
        // Repeat the request, because an attempt that is under way overwrites it.
        Wait.until("Argo CD has ended its operation", () -> {
          if (!isArgoCdOperating()) {
            return true;
          }
          patchApplication("{\"status\":{\"operationState\":{\"phase\":\"Terminating\"}}}");
          return false;
        });
      }
      patchApplication("{\"operation\":{\"sync\":{\"prune\":true,\"resources\":null}}}");
      commands.add("argocd app sync");
    }
    Wait.until("the namespace is back", namespace::exists);
    site.createSecrets();
    commands.add("kubectl create -f <Secrets>");
    return commands;
  }

  private static String namespaceUid() {
    TestNamespace namespace = testCluster.namespace();
    return namespace.kubectl(
        "get", "namespace", namespace.name(), "--ignore-not-found", "-o=jsonpath={.metadata.uid}");
  }

  private static boolean isArgoCdOperating() {
    return testCluster
        .argoCd()
        .orElseThrow()
        .status()
        .at("/operationState/phase")
        .asString("")
        .matches("Running|Terminating");
  }

  private static void patchApplication(String patch) {
    testCluster
        .project()
        .sh("kubectl -n argocd patch application %s --type=merge -p '%s'"
            .formatted(testCluster.namespace().name(), patch))
        .outputOrFail();
  }

  private static void assertBackupOfEmptyClusterIsRefused() {
    TestNamespace namespace = testCluster.namespace();
    namespace.kubectl("create", "job", "--from=cronjob/kafka-0-backup", "early");
    Wait.until(
        "the backup has failed",
        () -> namespace
            .kubectl("get", "job", "early", "-o=jsonpath={.status.conditions[*].type}")
            .contains("Failed"));
    namespace.kubectl("delete", "job", "early", "--ignore-not-found");
    // The report must keep the cause, although Kubernetes has killed the last attempt.
    String report = namespace.exec(
        "kafka-0", "kafka", "cat /var/lib/kafka/data/kafka-k3s-backup/backup.report");
    assertTrue(report.contains("kind=predecessor"), report);
  }

  private static void assertShowsComparison(String heading) {
    String status = awaitStatus(heading);
    assertEquals(
        TOPICS.size(),
        status
            .lines()
            .filter(line -> line.matches(".* restored +([0-9]+) +\\1 .*"))
            .count(),
        status);
  }

  /** Repeats {@code status} until it prints a text, because a busy cluster may not answer. */
  private static String awaitStatus(String text) {
    StringBuilder log = new StringBuilder();
    Wait.until("status prints " + text, () -> {
      String output = testCluster.project().startMvn("status").awaitExit().output();
      assertTrue(output.contains(text), output);
      return !log.append(output).isEmpty();
    });
    System.out.println(log);
    return log.toString();
  }
}
