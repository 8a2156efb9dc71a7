package io.github.kafkak3s.drills;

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
class SecuredDrill {
  @RegisterExtension
  static final Drill drill = Drill.named("secured");

  @Test
  @Order(10)
  void deploysClusterWithTlsAndUsers() {
    drill.runScenario("first apply with TLS and users", Restarts.none(), () -> {
      drill.writeKafkaYaml("""
          version: %s
          validatingAdmissionPolicy: true
          nodePools:
            kafka: {replicas: 3, %s}
          tls: {secret: kafka-tls}
          authentication: scram-sha-512
          users:
            shop: {writes: [drill], reads: [drill]}
          """.formatted(Drill.KAFKA, Drill.SMALL));
      drill.deploy();
      drill.applySecrets();
      drill.startClient(drill.namespace(), "kafka-user-shop");
      drill.awaitStatus();
    });
  }

  @Test
  @Order(20)
  void newUserConnectsFromAnotherNamespace() {
    drill.runScenario(
        "a new user, and its Deployment in another namespace", Restarts.none(), () -> {
          Namespace web = drill.createNamespace("web");
          String user = "web: {writes: [drill], reads: [drill], namespace: " + web.name() + "}";
          drill.project().edit("  users:\n", "  users:\n    " + user + "\n");
          drill.deploy();
          drill.applySecrets();
          drill.awaitRollout();
          drill.stopClient(drill.startClient(web, "kafka-user-web"));
        });
  }

  @Test
  @Order(30)
  void rollingRestartLosesNoRecords() {
    drill.runScenario("rolling restart", Restarts.rolling(), () -> {
      drill.project().add("restart: drill");
      drill.deploy();
    });
  }

  @Test
  @Order(40)
  void recoversWhenBrokerLosesDisk() {
    String pod = "kafka-" + (drill.activeController("kafka-0") + 1) % 3;
    drill.runScenario("lost disk of a broker", Restarts.of(pod), () -> drill.loseDisks(pod));
  }

  /** The next leader needs the vote of the controller that lost its disk in the previous test. */
  @Test
  @Order(50)
  void recoversWhenActiveControllerLosesDisk() {
    String pod = "kafka-" + drill.activeController("kafka-0");
    drill.runScenario("lost disk of the active controller", Restarts.of(pod), () -> {
      drill.crashAndLoseDisk(pod);
      drill.awaitStatus();
    });
  }

  @Test
  @Order(90)
  void admissionPolicyProtectsPvcsFromRepeatedDelete() {
    drill.runScenario("kubectl delete -k, typed twice, and the repair", Restarts.none(), () -> {
      String claims = claims();
      for (int attempt = 0; attempt < 2; attempt++) {
        Command.Result deletion = drill.project().sh("kubectl delete -k deploy/kafka");
        assertNotEquals(0, deletion.status(), deletion::toString);
        assertTrue(deletion.errors().contains("denied request"), deletion::toString);
      }
      drill.namespace().removeFinalizersOfPolicy().orFail();
      drill.apply();
      Wait.until(
          "the new policy protects the claims",
          () -> drill
              .namespace()
              .tryKubectl("delete", "pvc", "--all", "--dry-run=server")
              .errors()
              .contains("denied request"));
      drill.awaitRollout();
      assertEquals(claims, claims());
    });
  }

  /** Returns the UID and deletion timestamp of each PVC. */
  private static String claims() {
    return drill
        .namespace()
        .kubectl("get", "pvc", "-o", "jsonpath={.items[*].metadata['uid','deletionTimestamp']}");
  }
}
