package io.github.kafkak3s.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Pushes commits to a cluster with TLS whose three pools share one quorum, also while the cluster
 * is degraded. Without the restarter, each of these commits would stop the quorum.
 */
@OnCluster
class RestarterE2E {
  @RegisterExtension
  static final TestCluster testCluster = TestCluster.named("restarter");

  private static final RestarterPod restarter = new RestarterPod(testCluster);

  private static final String FIRST = "kafka-a-0";
  private static final String SECOND = "kafka-b-0";
  private static final String LAST = "kafka-c-0";
  private static final String WORKING_JVM_OPTIONS = "jvmOptions: [\"";
  private static final String CRASHING_JVM_OPTIONS = "jvmOptions: [-XX:+NoSuchOption, \"";
  private static final String SECOND_DISK = "/var/lib/kafka/data-1/kraft";

  @Test
  @Order(10)
  void fixesFirstDeploymentThatCrashesOnAllPods() {
    testCluster.runScenario(
        "restarter: first apply crashes on all pods, and its fix", ExpectedRestarts.none(), () -> {
          testCluster.deployWithGitOps();
          writeKafkaYaml();
          testCluster.deployEdit(WORKING_JVM_OPTIONS, CRASHING_JVM_OPTIONS);
          testCluster.applySecrets();
          List.of(FIRST, SECOND, LAST).forEach(RestarterE2E::awaitCrash);

          testCluster.deployEdit(CRASHING_JVM_OPTIONS, WORKING_JVM_OPTIONS);
          restarter.awaitEndOfUpdate();
          testCluster.startClient(testCluster.namespace(), "kafka-user-shop");
        });
  }

  @Test
  @Order(20)
  void roleAllowsOnlyReplacingTheKafkaPods() {
    testCluster.skipAfterFailure();
    Set<String> granted = permissionsOf("kafka-restarter");
    granted.removeAll(permissionsOf("default"));

    Set<String> expected = new TreeSet<>();
    for (String pool : List.of("kafka-a", "kafka-b", "kafka-c")) {
      expected.add("statefulsets.apps [] [" + pool + "] [get]");
      expected.add("pods [] [" + pool + "-0] [get delete]");
      expected.add("pods/eviction [] [" + pool + "-0] [create]");
    }
    assertEquals(expected, granted);
    assertEquals(permissionsOf("default"), permissionsOf("kafka"));
  }

  @Test
  @Order(30)
  void upgradesThreePoolsThatShareOneQuorum() {
    testCluster.runScenario(
        "restarter: Kafka upgrade of three pools with one quorum",
        ExpectedRestarts.onceEach(FIRST, SECOND, LAST),
        () -> {
          testCluster.deployEdit("version: 4.2.2", "version: " + TestCluster.KAFKA_VERSION);
          restarter.awaitEndOfUpdate();
          assertEquals(List.of(FIRST, SECOND, LAST), restarter.evictedPods());
        });
  }

  @Test
  @Order(40)
  void pushWaitsForCordonedNode() {
    testCluster.runScenario(
        "restarter: a push while a node is cordoned and drained",
        ExpectedRestarts.onceEach(FIRST, SECOND, LAST),
        () -> {
          String node = podField(LAST, "{.spec.nodeName}");
          String others = uidsOf(FIRST, SECOND);
          try {
            drain(node, "--timeout=10m").outputOrFail();
            testCluster.project().addSpecFields("restart: maintenance");
            testCluster.deploy();
            restarter.awaitLastLogLine("Waiting for " + LAST + ", which cannot be scheduled");
            testCluster.argoCd().ifPresent(application -> application.awaitHealth("Progressing"));
            String status = testCluster.project().mvn("status");
            System.out.print(status);
            assertTrue(
                status.contains("update is waiting for " + LAST + ", which is not scheduled"),
                status);
            assertEquals(others, uidsOf(FIRST, SECOND));
          } finally {
            testCluster.namespace().kubectl("uncordon", node);
          }
          restarter.awaitEndOfUpdate();
        });
  }

  @Test
  @Order(50)
  void crashingCommitAffectsOnePodUntilItIsReverted() {
    testCluster.runScenario(
        "restarter: a commit that crashes Kafka, and its revert",
        ExpectedRestarts.onceEach(FIRST),
        () -> {
          testCluster
              .project()
              .sh("mkdir before && cp -R kafka.yaml deploy before")
              .outputOrFail();
          testCluster.deployEdit(WORKING_JVM_OPTIONS, CRASHING_JVM_OPTIONS);
          awaitCrash(FIRST);
          restarter.awaitLastLogLine("Waiting for " + FIRST);

          testCluster.project().sh("rm -r deploy && cp -R before/* .").outputOrFail();
          testCluster.applyManifests();
          restarter.awaitEndOfUpdate();
        });
  }

  /**
   * A broker whose second disk has failed keeps running, but cannot replicate to that disk. If a
   * write is in flight when the disk fails, Kafka holds it until the request times out after 30 s.
   */
  @Test
  @Order(60)
  void brokerThatCannotReplicateBlocksPushAndDrain() {
    testCluster.runScenario(
        "restarter: a failed disk, then a push and kubectl drain",
        ExpectedRestarts.onceEach(FIRST, LAST),
        () -> {
          String uids = uidsOf(FIRST, SECOND, LAST);
          testCluster.namespace().exec(LAST, "kafka", "chmod a-w " + SECOND_DISK);
          Wait.until(
              LAST + " is not ready",
              () -> podField(LAST, "{.status.containerStatuses[0].ready}").equals("false"));
          System.out.print(testCluster.namespace().exec(LAST, "kafka", "cat /tmp/readiness"));

          testCluster.deployEdit("    a: {", "    a: {restart: again, ");
          restarter.awaitLastLogLine("Waiting for " + LAST + ", which runs but is not in sync");
          String node = podField(SECOND, "{.spec.nodeName}");
          try {
            Command.Result drain = drain(node, "--timeout=15s");
            assertNotEquals(0, drain.status(), drain::toString);
            assertTrue(drain.errors().contains("disruption budget"), drain::toString);
          } finally {
            testCluster.namespace().kubectl("uncordon", node);
          }
          assertEquals(uids, uidsOf(FIRST, SECOND, LAST));

          testCluster.namespace().exec(LAST, "kafka", "chmod u+w " + SECOND_DISK);
          testCluster.namespace().kubectl("delete", "pod", LAST);
          restarter.awaitEndOfUpdate();
        });
  }

  @Test
  @Order(70)
  void switchingOffAndOnRestartsNoPod() {
    testCluster.runScenario("restarter: switched off", ExpectedRestarts.none(), () -> {
      testCluster.deployEdit("restarter: true", "restarter: false");
      testCluster.prune("deployment/kafka-restarter", "role/kafka-restarter");
    });
    testCluster.runScenario("restarter: switched on", ExpectedRestarts.none(), () -> {
      testCluster.deployEdit("restarter: false", "restarter: true");
      restarter.awaitLastLogLine("All pods are up to date.");
    });
  }

  /** The quorum is down while the second container restarts, so no client is measured. */
  @Test
  @Order(80)
  void crashingCommitDoesNotSpreadToPodWhoseContainerRestarts() {
    testCluster.skipAfterFailure();
    String uids = uidsOf(SECOND, LAST);
    testCluster.project().sh("mkdir working && cp -R kafka.yaml deploy working").outputOrFail();
    testCluster.deployEdit(WORKING_JVM_OPTIONS, CRASHING_JVM_OPTIONS);
    awaitCrash(FIRST);

    // The kubelet restarts a container at once after its first exit, and backs off after the
    // second.
    for (int exits = 0; exits < 2; exits++) {
      String containerId = "{.status.containerStatuses[0].containerID}";
      String container = podField(SECOND, containerId);
      testCluster.namespace().exec(SECOND, "kafka", "kill 1");
      Wait.until(
          SECOND + " has a new container", () -> !podField(SECOND, containerId).equals(container));
      assertEquals(uids, uidsOf(SECOND, LAST));
      Wait.until(
          SECOND + " is ready",
          () -> podField(SECOND, "{.status.containerStatuses[0].ready}").equals("true"));
    }

    testCluster.project().sh("rm -r deploy && cp -R working/* .").outputOrFail();
    testCluster.applyManifests();
    restarter.awaitEndOfUpdate();
    assertEquals(uids, uidsOf(SECOND, LAST));
  }

  private static void writeKafkaYaml() {
    String pool = "replicas: 1, podLabels: {drill: " + testCluster.namespace().name() + "}, "
        + TestCluster.SMALL_POOL_FIELDS.replace("size: 1Gi", "size: 1Gi, volumes: 2");
    testCluster.writeKafkaYaml("""
        version: 4.2.2
        restarter: true
        nodePools:
          a: {firstNodeId: 0, %1$s}
          b: {firstNodeId: 10, %1$s}
          c: {firstNodeId: 20, %1$s}
        config: {offsets.topic.num.partitions: 3}
        tls: {secret: kafka-tls}
        authentication: scram-sha-512
        users:
          shop: {writes: [drill], reads: [drill]}
        """.formatted(pool));
  }

  /** Drains a Kubernetes node of this cluster's Kafka pods, and leaves the node cordoned. */
  private static Command.Result drain(String node, String timeout) {
    String selector = "--pod-selector=drill=" + testCluster.namespace().name();
    return testCluster
        .namespace()
        .tryKubectl("drain", node, selector, "--delete-emptydir-data", timeout);
  }

  /** Returns a service account's permissions in the namespace, as the API server lists them. */
  private static Set<String> permissionsOf(String account) {
    String user = "system:serviceaccount:" + testCluster.namespace().name() + ":" + account;
    return testCluster
        .namespace()
        .kubectl("auth", "can-i", "--list", "--no-headers", "--as=" + user)
        .lines()
        .map(line -> line.strip().replaceAll(" +", " "))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static void awaitCrash(String pod) {
    Wait.until(
        pod + " has crashed",
        () -> podField(pod, "{.status.containerStatuses[0].lastState.terminated.message}")
            .contains("NoSuchOption"));
  }

  private static String uidsOf(String... pods) {
    return Stream.of(pods).map(pod -> podField(pod, "{.metadata.uid}")).toList().toString();
  }

  private static String podField(String pod, String path) {
    return testCluster.namespace().kubectl("get", "pod", pod, "-o", "jsonpath=" + path);
  }
}
