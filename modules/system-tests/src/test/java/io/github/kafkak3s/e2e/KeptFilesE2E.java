package io.github.kafkak3s.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * End-to-end tests that upgrade a bundle from an earlier plugin release to the defaults version in
 * which each pod keeps its own copy of the config files, and then enable TLS.
 */
@OnCluster
class KeptFilesE2E {
  @RegisterExtension
  static final TestCluster testCluster = TestCluster.named("kept");

  private static ClientDeployment plaintext;

  @Test
  @Order(10)
  void deploysReleasedBundleWithPatch() {
    testCluster.runScenario(
        "first apply of a released bundle with a patch", ExpectedRestarts.none(), () -> {
          CaseFiles.readFiles(CaseFiles.groupDirectory("released").resolve("patched-variable"))
              .forEach((file, text) -> testCluster
                  .project()
                  .write(
                      file,
                      text.replace("drill-patched", testCluster.namespace().name())));
          testCluster.applyManifests();
          plaintext = testCluster.startPlaintextClient();
          testCluster.awaitRollout();
          assertFalse(usesPatchedJvmOption());
        });
  }

  @Test
  @Order(20)
  void rollingUpdateAppliesNewerDefaults() {
    testCluster.runScenario(
        "rolling update from defaults 6 to 7", ExpectedRestarts.rolling(), () -> {
          testCluster.project().addSpecFields("restart: drill");
          String log = testCluster.deploy();
          assertTrue(log.contains("newer defaults are applied"), log);
          testCluster.awaitRollout();
          assertTrue(usesPatchedJvmOption());
        });
  }

  @Test
  @Order(30)
  void containerRestartKeepsOldConfigWhileEnablingTls() {
    ExpectedRestarts restarts =
        ExpectedRestarts.onceEach("kafka-1", "kafka-2").ignoringRestartsOf("kafka-0");
    testCluster.runScenario(
        "adding TLS, step 1: a container ends before its turn", restarts, () -> {
          testCluster.project().addSpecFields("tls: {secret: kafka-tls, plaintext: used}");
          testCluster.project().mvn("generate");
          testCluster.applySecrets();
          testCluster.applyManifests();
          // Pause the rolling update after its first pod.
          String partition =
              "{\"spec\":{\"updateStrategy\":{\"rollingUpdate\":{\"partition\":2}}}}";
          testCluster.namespace().kubectl("patch", "statefulset", "kafka", "-p", partition);
          testCluster.namespace().kubectl("annotate", "pod", "kafka-0", "drill=refresh-volumes");
          Wait.until(
              "kafka-2 is ready with TLS", () -> podState("kafka-2").equals("kafka-tls 0 true"));
          String uid = readPodField("kafka-0", "{.metadata.uid}");
          testCluster.namespace().exec("kafka-0", "kafka", "kill 1");
          Wait.until(
              "kafka-0 is ready again without TLS", () -> podState("kafka-0").equals("1 true"));
          assertEquals(uid, readPodField("kafka-0", "{.metadata.uid}"));
          testCluster.applyManifests();
        });
  }

  @Test
  @Order(40)
  void switchesInterNodeTrafficToTls() {
    testCluster.runScenario("adding TLS, step 2: nodes use it", ExpectedRestarts.rolling(), () -> {
      testCluster.project().replaceInKafkaYaml("plaintext: used", "plaintext: open");
      testCluster.deploy();
      String client = "bootstrap.servers=kafka-bootstrap:9095\nsecurity.protocol=SSL\n";
      SimulatedIssuer.startClient(
          testCluster, client, testCluster.project().read("deploy/kafka/kafka-ca.crt"));
    });
  }

  @Test
  @Order(50)
  void closesPlaintextListeners() {
    testCluster.runScenario(
        "adding TLS, step 3: plaintext is closed", ExpectedRestarts.rolling(), () -> {
          testCluster.stopClient(plaintext);
          testCluster.project().replaceInKafkaYaml(", plaintext: open", "");
          testCluster.deploy();
          testCluster.awaitHealthyStatus();
        });
  }

  private static boolean usesPatchedJvmOption() {
    return testCluster
        .namespace()
        .exec("kafka-0", "kafka", "cat /proc/1/cmdline")
        .contains("-Dpatched=true");
  }

  /** Returns a pod's mounted Secret, restart count and readiness. */
  private static String podState(String pod) {
    String container = ".status.containerStatuses[0]";
    return readPodField(
        pod,
        "{.spec.volumes[*].secret.secretName} {%1$s.restartCount} {%1$s.ready}"
            .formatted(container));
  }

  private static String readPodField(String pod, String path) {
    return testCluster
        .namespace()
        .kubectl("get", "pod", pod, "-o", "jsonpath=" + path)
        .strip();
  }
}
