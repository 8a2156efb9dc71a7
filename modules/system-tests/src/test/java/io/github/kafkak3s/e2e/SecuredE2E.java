package io.github.kafkak3s.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * End-to-end tests of a production-like cluster: three nodes with TLS, users and the admission
 * policy.
 */
@OnCluster
class SecuredE2E {
  @RegisterExtension
  static final TestCluster testCluster = TestCluster.named("secured");

  @Test
  @Order(10)
  void deploysClusterWithTlsAndUsers() {
    testCluster.runScenario("first apply with TLS and users", ExpectedRestarts.none(), () -> {
      testCluster.writeKafkaYaml(
          """
          version: %s
          validatingAdmissionPolicy: true
          nodePools:
            kafka: {replicas: 3, %s}
          tls: {secret: kafka-tls}
          authentication: scram-sha-512
          users:
            shop: {writes: [drill], reads: [drill]}
          """.formatted(TestCluster.KAFKA_VERSION, TestCluster.SMALL_POOL_FIELDS));
      testCluster.deploy();
      testCluster.applySecrets();
      testCluster.startClient(testCluster.namespace(), "kafka-user-shop");
      testCluster.awaitHealthyStatus();
    });
  }

  @Test
  @Order(20)
  void newUserConnectsFromAnotherNamespace() {
    testCluster.runScenario(
        "a new user, and its Deployment in another namespace", ExpectedRestarts.none(), () -> {
          TestNamespace web = testCluster.createNamespace("web");
          String user = "web: {writes: [drill], reads: [drill], namespace: " + web.name() + "}";
          testCluster.project().replaceInKafkaYaml("  users:\n", "  users:\n    " + user + "\n");
          testCluster.deploy();
          testCluster.applySecrets();
          testCluster.awaitRollout();
          testCluster.stopClient(testCluster.startClient(web, "kafka-user-web"));
        });
  }

  @Test
  @Order(30)
  void rollingRestartLosesNoRecords() {
    testCluster.runScenario("rolling restart", ExpectedRestarts.rolling(), () -> {
      testCluster.project().addSpecFields("restart: drill");
      testCluster.deploy();
    });
  }

  @Test
  @Order(40)
  void recoversWhenBrokerLosesDisk() {
    String pod = "kafka-" + (testCluster.activeControllerId("kafka-0") + 1) % 3;
    testCluster.runScenario(
        "lost disk of a broker", ExpectedRestarts.onceEach(pod), () -> testCluster.loseDisks(pod));
  }

  /** The next leader needs the vote of the controller that lost its disk in the previous test. */
  @Test
  @Order(50)
  void recoversWhenActiveControllerLosesDisk() {
    String pod = "kafka-" + testCluster.activeControllerId("kafka-0");
    testCluster.runScenario(
        "lost disk of the active controller", ExpectedRestarts.onceEach(pod), () -> {
          testCluster.crashPodAndDeleteDisk(pod);
          testCluster.awaitHealthyStatus();
        });
  }

  @Test
  @Order(90)
  void admissionPolicyProtectsPvcsFromRepeatedDelete() {
    testCluster.runScenario(
        "kubectl delete -k, typed twice, and the repair", ExpectedRestarts.none(), () -> {
          String claims = describePvcs();
          for (int attempt = 0; attempt < 2; attempt++) {
            Command.Result deletion = testCluster.project().sh("kubectl delete -k deploy/kafka");
            assertNotEquals(0, deletion.status(), deletion::toString);
            assertTrue(deletion.errors().contains("denied request"), deletion::toString);
          }
          testCluster.namespace().removeFinalizersOfPolicy().outputOrFail();
          testCluster.applyManifests();
          Wait.until(
              "the new policy protects the claims",
              () -> testCluster
                  .namespace()
                  .tryKubectl("delete", "pvc", "--all", "--dry-run=server")
                  .errors()
                  .contains("denied request"));
          testCluster.awaitRollout();
          assertEquals(claims, describePvcs());
        });
  }

  /** Returns the UID and deletion timestamp of each PVC. */
  private static String describePvcs() {
    return testCluster
        .namespace()
        .kubectl("get", "pvc", "-o", "jsonpath={.items[*].metadata['uid','deletionTimestamp']}");
  }
}
