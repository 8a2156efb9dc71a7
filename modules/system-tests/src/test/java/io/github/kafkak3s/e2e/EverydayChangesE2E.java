package io.github.kafkak3s.e2e;

import static io.github.kafkak3s.e2e.ReaderProgram.NOT_AUTHENTICATED;
import static io.github.kafkak3s.e2e.ReaderProgram.NOT_AUTHORIZED;
import static io.github.kafkak3s.e2e.ReaderProgram.READS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests that users, passwords and ACLs follow Git without a manual step, and prints how long that
 * takes. It deploys with Argo CD or Flux if the run has one.
 */
@OnCluster
class EverydayChangesE2E {
  @RegisterExtension
  static final TestCluster testCluster = TestCluster.named("everyday");

  private static final BackupFixture site = new BackupFixture(testCluster);
  private static final List<String> TOPICS = List.of("orders", "payments", "customers");
  private static final String SECRETS = "target/kafka-k3s/secrets/kafka/";

  private static String written;
  private static Instant afterBackup;
  private static int startedReaders;

  @Test
  @Order(10)
  void createsUsersWhoseSecretsCameFirst() throws Throwable {
    site.runScenario(() -> {
      testCluster.deployWithGitOps();
      site.deploy("""
          nodePools: {kafka: {replicas: 1, %s}}
          provisioner: {undeclaredUsers: revoke}
          """.formatted(TestCluster.SMALL_POOL_FIELDS), "restore");
      String writer = site.startWriter(TOPICS);
      written = site.podLog(writer);
      afterBackup = site.backUp("kafka-0");
      namespace().kubectl("delete", "pod", writer);

      List.of("intern", "trainee", "contractor", "visitor")
          .forEach(EverydayChangesE2E::declareUser);
      testCluster.applySecrets();
      ClientDeployment intern = startReader("intern", NOT_AUTHENTICATED);
      testCluster.deploy();
      measure("sync until a new user reads", () -> hasAccess(intern, READS));
      intern.delete();
    });
  }

  @Test
  @Order(20)
  void missingSecretDelaysOnlyItsOwnUser() throws Throwable {
    site.runScenario(() -> {
      ClientDeployment intern = startReader("intern", READS);
      project().replaceInKafkaYaml(userLine("intern"), "    intern: {state: absent}\n");
      declareUser("audit");
      declareTopic("returns: {partitions: 1}");
      testCluster.deploy();
      awaitRevocation("while a Secret is missing", intern);
      Wait.until("the topic exists", () -> site.runKafkaTopics("--list").contains("returns"));
      assertStatusContains("kafka-user-audit");

      testCluster.applySecrets();
      awaitNewPassword("new Secret until its user reads", "audit");
    });
  }

  @Test
  @Order(30)
  void revokesUserWhoseLineWasRemoved() throws Throwable {
    site.runScenario(() -> {
      ClientDeployment trainee = startReader("trainee", READS);
      testCluster.deployEdit(userLine("trainee"), "");
      awaitRevocation("by removing its line", trainee);
    });
  }

  @Test
  @Order(40)
  void removesAclThatWasAddedByHand() throws Throwable {
    site.runScenario(() -> {
      site.awaitProvisioner();
      runTool("acls", "--add --allow-principal User:audit --operation All --topic '*'");
      measure(
          "manual ACL until its removal",
          () -> !runTool("acls", "--list --principal User:audit").contains("operation=ALL"));
    });
  }

  @Test
  @Order(50)
  void passwordFollowsItsSecret() throws Throwable {
    site.runScenario(() -> {
      String file = SECRETS + "kafka-user-audit.yaml";
      String before = project().read(file);
      project().sh("rm " + file).outputOrFail();
      project().mvn("secrets");
      assertFalse(before.equals(project().read(file)), "the password has not changed");
      namespace().kubectl("replace", "-f", file);
      awaitNewPassword("changed Secret until the new password works", "audit");
    });
  }

  @Test
  @Order(60)
  void usersReturnAfterAllDisksWereLost() throws Throwable {
    site.runScenario(() -> {
      testCluster.loseDisks("kafka-0");
      measure(
          "lost disks until the topics are back",
          () -> site.runKafkaTopics("--list").lines().toList().containsAll(TOPICS));
      awaitNewPassword("restored topics until a user reads", "audit");
      site.awaitProvisioner();
      site.assertNoRecordsLost("lost disks", written, TOPICS);
    });
  }

  @Test
  @Order(70)
  void keepsRetentionSuspendedUntilRestoreIsRemoved() throws Throwable {
    site.runScenario(() -> {
      String restore = restoreLine("orders");
      declareTopic("orders.copy: {partitions: 4, config: {retention.ms: 60000}}");
      project().addSpecFields(restore);
      testCluster.deploy();
      site.awaitProvisioner();

      awaitTwoMorePasses();
      assertTrue(describeTopic("orders.copy").contains("retention.ms=-1"));

      testCluster.deployEdit(restore, "");
      Wait.until(
          "retention has resumed",
          () -> describeTopic("orders.copy").contains("retention.ms=60000"));
    });
  }

  @Test
  @Order(80)
  void revokesUserAfterRestoreHasFailed() throws Throwable {
    site.runScenario(() -> {
      String restore = restoreLine("misspelled");
      project().addSpecFields(restore);
      testCluster.deploy();
      ClientDeployment contractor = startReader("contractor", READS);
      Wait.until(
          "the restore has failed",
          () -> namespace()
              .kubectl("get", "jobs", "-o=jsonpath={.items[*].status.conditions[*].type}")
              .contains("Failed"));

      testCluster.deployEdit(userLine("contractor"), "");
      awaitRevocation("after a failed restore", contractor);
      testCluster.deployEdit(restore, "");
    });
  }

  @Test
  @Order(90)
  void revokesUserDuringScaleUpAndLeavesPartitionMoveAlone() throws Throwable {
    site.runScenario(() -> {
      ClientDeployment visitor = startReader("visitor", READS);
      runTool(
          "producer-perf-test",
          "--topic returns --num-records 2000 --record-size 100000 --throughput -1");
      String node = namespace().kubectl("get", "pod", "kafka-0", "-o=jsonpath={.spec.nodeName}");
      String otherNodes = "--selector=kubernetes.io/hostname!=" + node;
      namespace().kubectl("cordon", otherNodes);
      try {
        project().replaceInKafkaYaml("replicas: 1", "replicas: 3");
        project().addSpecFields("rebalance: {throttle: 1Mi}");
        testCluster.deployEdit(userLine("visitor"), "");
        awaitRevocation("while new controllers cannot be scheduled", visitor);
        assertEquals(
            "Pending", namespace().kubectl("get", "pod", "kafka-1", "-o=jsonpath={.status.phase}"));
      } finally {
        namespace().kubectl("uncordon", otherNodes);
      }

      Wait.until(
          "the partition is moving", () -> describeTopic("returns").contains("Adding Replicas"));
      awaitTwoMorePasses();
      String moving = describeTopic("returns");
      assertTrue(moving.contains("Adding Replicas"), moving);
      assertTrue(moving.contains("follower.replication.throttled.replicas"), moving);

      Wait.until("nothing is left to apply", () -> report().path("items").isEmpty());
      String moved = describeTopic("returns");
      assertTrue(moved.contains("ReplicationFactor: 3"), moved);
      assertFalse(moved.contains("throttled.replicas"), moved);
      site.assertNoRecordsLost("scale-up", written, TOPICS);
    });
  }

  private static String userLine(String user) {
    return "    " + user + ": {reads: [orders]}\n";
  }

  private static String restoreLine(String topic) {
    return "restore: {before: %s, topics: {%s: {as: %s.copy}}}"
        .formatted(afterBackup, topic, topic);
  }

  private static void declareUser(String user) {
    project().replaceInKafkaYaml("\n  users:\n", "\n  users:\n" + userLine(user));
  }

  private static void declareTopic(String entry) {
    project().replaceInKafkaYaml("\n  topics:\n", "\n  topics:\n    " + entry + "\n");
  }

  /** Starts a reader with the user's current Secret, and waits until it has the given access. */
  private static ClientDeployment startReader(String user, String access) {
    startedReaders++;
    ClientDeployment reader = ClientDeployment.start(
        project(),
        namespace(),
        "reader-" + startedReaders,
        "kafka-user-" + user,
        ReaderProgram.class);
    Wait.until(user + " reports: " + access, () -> hasAccess(reader, access));
    return reader;
  }

  private static boolean hasAccess(ClientDeployment reader, String access) {
    List<String> results = reader
        .log()
        .lines()
        .filter(line -> line.startsWith(ReaderProgram.PREFIX))
        .toList();
    return !results.isEmpty()
        && results.get(results.size() - 1).equals(ReaderProgram.PREFIX + access);
  }

  private static void awaitRevocation(String situation, ClientDeployment reader) {
    // Only a connection that was already open can fail on authorization instead of authentication.
    measure(
        "sync until a user is revoked " + situation,
        () -> reader
            .log()
            .split(ReaderProgram.PREFIX + READS, 2)[1]
            .contains(ReaderProgram.PREFIX + NOT_AUTHORIZED));
    assertFalse(hasAccess(reader, READS));
    reader.delete();
  }

  private static void awaitNewPassword(String period, String user) {
    Instant start = Instant.now();
    ClientDeployment reader = startReader(user, READS);
    printTime(period, start);
    reader.delete();
  }

  private static void measure(String period, BooleanSupplier hasEnded) {
    Instant start = Instant.now();
    Wait.until("the end of: " + period, hasEnded);
    printTime(period, start);
  }

  private static void printTime(String period, Instant start) {
    System.out.println(
        "Time from " + period + ": " + Duration.between(start, Instant.now()).toSeconds() + " s");
  }

  private static void awaitTwoMorePasses() {
    long first = report().path("pass").asLong();
    Wait.until(
        "the provisioner has made two more passes",
        () -> report().path("pass").asLong() >= first + 2);
  }

  private static JsonNode report() {
    return new JsonMapper()
        .readTree(namespace()
            .exec("deployment/kafka-provision", "provision", "cat /tmp/provision/report.json"));
  }

  private static void assertStatusContains(String text) {
    Wait.until("status prints " + text, () -> {
      String status = project().startMvn("status").awaitExit().output();
      System.out.println(status);
      return status.contains(text);
    });
  }

  private static String describeTopic(String topic) {
    return site.runKafkaTopics("--describe --topic " + topic);
  }

  private static String runTool(String tool, String arguments) {
    return namespace()
        .exec(
            "kafka-0",
            "kafka",
            "KAFKA_HEAP_OPTS=-Xmx128m KAFKA_JVM_PERFORMANCE_OPTS=-XX:TieredStopAtLevel=1"
                + " /opt/kafka/bin/kafka-" + tool + ".sh " + arguments + connectionOptions());
  }

  private static String connectionOptions() {
    return " --command-config /etc/kafka-k3s/client.properties --bootstrap-server kafka-0.kafka."
        + namespace().name() + ".svc:9094";
  }

  private static TestProject project() {
    return testCluster.project();
  }

  private static TestNamespace namespace() {
    return testCluster.namespace();
  }
}
