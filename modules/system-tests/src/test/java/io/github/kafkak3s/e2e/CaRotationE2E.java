package io.github.kafkak3s.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.github.kafkak3s.loopback.Runbook;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs the commands of docs/rotating-the-ca.md without the old CA's key, while a client writes. */
@OnCluster
class CaRotationE2E {
  private static final String USER_SECRET = "kafka-user-shop";
  private static final String CA_FILE = "deploy/kafka/kafka-ca.crt";

  @RegisterExtension
  static final TestCluster testCluster = TestCluster.named("rotation");

  private ClientDeployment client;

  @Test
  void replacesCaAndKeepsPasswordsWithoutRestartingKafka() throws IOException {
    Runbook page = Runbook.withAgent("docs/rotating-the-ca.md");
    String awaitReload = page.findBlock("serial=");
    testCluster.runScenario("first apply before a CA rotation", ExpectedRestarts.none(), () -> {
      testCluster.writeKafkaYaml(
          """
          version: %s
          nodePools:
            kafka: {replicas: 1, %s}
          tls: {secret: kafka-tls}
          authentication: scram-sha-512
          users:
            shop: {writes: [drill], reads: [drill]}
          """.formatted(TestCluster.KAFKA_VERSION, TestCluster.SMALL_POOL_FIELDS));
      testCluster.deploy();
      testCluster.applySecrets();
      client = testCluster.startClient(testCluster.namespace(), USER_SECRET);
      testCluster.awaitRollout();
    });
    String oldCa = testCluster.project().read(CA_FILE);
    String password = secretValue(USER_SECRET, "password");

    testCluster.runScenario("CA rotation by the manual", ExpectedRestarts.none(), () -> {
      run(page, "rm -r target; kubectl -n kafka delete secret kafka-ca");
      run(page, page.findBlock("newSecrets"));
      run(page, page.findBlock("patch secret") + awaitReload);
      updateAndRestartClient(page);
      run(page, page.findBlock("replace --force") + awaitReload);
      run(page, page.findBlock("rm \"$dir/old-ca.crt\"") + awaitReload);
      updateAndRestartClient(page);
    });

    String newCa = testCluster.project().read(CA_FILE);
    assertNotEquals(oldCa, newCa);
    assertEquals(newCa, secretValue("kafka-ca", "tls\\.crt"));
    assertEquals(newCa, secretValue("kafka-tls", "ca\\.crt"));
    assertEquals(newCa, secretValue(USER_SECRET, "ca\\.crt"));
    assertEquals(password, secretValue(USER_SECRET, "password"));
  }

  private void updateAndRestartClient(Runbook page) {
    run(page, page.findBlock("-exec kubectl replace"));
    testCluster.stopClient(client);
    client = testCluster.startClient(testCluster.namespace(), USER_SECRET);
  }

  /** Runs commands in a shell that has the page's variables and functions. */
  private static void run(Runbook page, String commands) {
    String script = ("set -e\n" + page.findBlock("reset_users()") + commands)
        .replace("-n kafka ", "-n " + testCluster.namespace().name() + " ")
        .replace("mvn kafka-k3s:secrets", String.join(" ", TestProject.mvnCommand("secrets")));
    testCluster.project().sh(script).outputOrFail();
  }

  private static String secretValue(String secret, String key) {
    String encoded = testCluster
        .namespace()
        .kubectl("get", "secret", secret, "-o", "jsonpath={.data." + key + "}");
    return new String(Base64.getDecoder().decode(encoded.strip()), StandardCharsets.UTF_8);
  }
}
