package io.github.kafkak3s.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.loopback.Runbook;
import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Follows the runbooks for the declared volume of one agent of the lab, under Argo CD. */
@OnCluster
@Tag(Lab.TAG)
class RebuildAgentE2E {
  private static final String VOLUME_FILE = "deploy/kafka/kafka-2.data-persistentvolume.yaml";

  @RegisterExtension
  static final TestCluster testCluster = TestCluster.named("agent");

  private final RebuildSite site = new RebuildSite(testCluster, new BackupFixture(testCluster));
  private ArgoApplication argoCd;

  @Test
  void keepsRecordsWhenVolumeIsMovedReboundAndLost() {
    site.assumeLab();
    argoCd = ArgoApplication.createIfConfigured(project(), namespace().name())
        .orElseGet(() -> Assumptions.abort("-Dkafka-k3s.e2e.argocd is not set"));
    ExpectedRestarts onlyLastPod = ExpectedRestarts.none().ignoringRestartsOf("kafka-2");
    try {
      testCluster.runScenario("a mistyped node", onlyLastPod, this::deployAndCorrectNodeName);
      String disk = directoryId();
      testCluster.runScenario("a moved volume", onlyLastPod, this::moveVolume);
      testCluster.runScenario("a deleted PVC", onlyLastPod, this::bindReleasedVolume);
      testCluster.runScenario("kubectl replace", ExpectedRestarts.none(), this::bindLostPvc);
      assertEquals(disk, directoryId());
      testCluster.runScenario("a lost machine", onlyLastPod, this::replaceMachine);
      assertNotEquals(disk, directoryId());
      argoCd.pushAndAwaitSync();
      argoCd.awaitHealth("Healthy");
      testCluster.awaitStatus("is healthy");
    } finally {
      if (!Boolean.getBoolean("kafka-k3s.e2e.keep")) {
        argoCd.delete();
        site.deleteKafka();
      }
    }
  }

  private void deployAndCorrectNodeName() throws IOException {
    String storage = "size: 1Gi, nodes: [node-1, node-2, node3], path: " + RebuildSite.DISK;
    testCluster.writeKafkaYaml("""
        version: %s
        validatingAdmissionPolicy: true
        nodePools:
          kafka: {replicas: 3, %s}
        """.formatted(
        TestCluster.KAFKA_VERSION, TestCluster.SMALL_POOL_FIELDS.replace("size: 1Gi", storage)));
    project().mvn("generate");
    site.onNode(1, "mkdir -p " + directoryOf("kafka-0"));
    site.onNode(2, "mkdir -p " + directoryOf("kafka-1"));
    argoCd.pushAndAwaitSync();
    testCluster.awaitStatus("storage.nodes has node3");
    declareOtherVolume("node3", "node-3");
    recreatePvc();
    site.awaitBrokers();
    // The client must survive the loss of node-3.
    site.sh("kubectl cordon node-3");
    try {
      testCluster.startPlaintextClient();
      namespace().kubectl("rollout", "status", "deployment/client-1");
    } finally {
      site.sh("kubectl uncordon node-3");
    }
  }

  /** Follows "Move a volume", to another directory of the node. */
  private void moveVolume() throws IOException {
    String oldVolume = boundVolume();
    String directory = RebuildSite.DISK + "/moved";
    declareOtherVolume("size: 1Gi", "size: 1Gi, directories: {data-kafka-2: " + directory + "}");
    testCluster.awaitStatus("Pods do not use their declared directories");
    try {
      site.runFromManual(Runbook.of("docs/kubernetes-nodes.md")
          .findBlock("OLD_NODE\nkubectl -n kafka delete pod", "OLD_NODE", "node-3"));
      site.onNode(3, "cp -a %s/. %s".formatted(directoryOf("kafka-2"), directory));
      recreatePvc();
    } finally {
      site.sh("kubectl uncordon node-3");
    }
    awaitPhase("pv/" + oldVolume, "Released");
    argoCd.pushAndAwaitSync();
  }

  private void bindReleasedVolume() throws IOException {
    String volume = boundVolume();
    recreatePvc();
    awaitPhase("pv/" + volume, "Released");
    bindTwiceAsAdvised("kubectl patch pv .*");
  }

  private void bindLostPvc() {
    String replace = "kubectl replace -f " + VOLUME_FILE;
    String rejection = project().sh(replace).errors();
    assertTrue(rejection.contains("this unbinds a volume"), rejection);
    site.sh(rejection.substring(rejection.indexOf("kubectl annotate")));
    site.sh(replace);
    awaitPhase("pvc/data-kafka-2", "Lost");
    bindTwiceAsAdvised("kubectl .* annotate pvc .*");
  }

  /** Follows "Replace a lost machine". */
  private void replaceMachine() throws IOException {
    Runbook page = Runbook.of("docs/replace-a-disk.md");
    site.replaceAgent(3, () -> {
      String safe = "Every partition is in sync on another broker";
      Wait.until(
          "the replica check passes",
          () -> site.runFromManual(page.findBlock(safe)).contains(safe));
      site.runFromManual(page.findBlock("node worker-3 --ignore-not-found", "worker-3", "node-3"));
      awaitPhase("pod/kafka-2", "Pending");
    });
    site.createMissingDirectories(1);
  }

  private void declareOtherVolume(String text, String replacement) {
    project().replaceInKafkaYaml(text, replacement);
    project().mvn("generate", "-Dkafka-k3s.accept=KK9528");
    argoCd.pushAndAwaitSync();
    site.runManualSteps("mkdir");
  }

  private void recreatePvc() throws IOException {
    site.runFromManual(Runbook.of("docs/kubernetes-nodes.md").findBlock("delete=yes"));
  }

  /** Runs the command that {@code status} prints, and runs it again once the PVC is bound. */
  private void bindTwiceAsAdvised(String pattern) {
    Matcher command = Pattern.compile(pattern).matcher("");
    Wait.until("status advises " + pattern, () -> command.reset(site.status()).find());
    site.sh(command.group());
    awaitPhase("pvc/data-kafka-2", "Bound");
    Command.Result repeated = project().sh(command.group());
    assertFalse(repeated.errors().contains("this unbinds"), "only the policy has prevented harm");
    assertEquals(
        field("pvc/data-kafka-2", ".metadata.uid"),
        field("pv/" + boundVolume(), ".spec.claimRef.uid"));
  }

  private static void awaitPhase(String object, String phase) {
    Wait.until(object + " is " + phase, () -> field(object, ".status.phase").equals(phase));
  }

  private static String boundVolume() {
    return field("pvc/data-kafka-2", ".spec.volumeName");
  }

  private static String field(String object, String path) {
    return namespace().kubectl("get", object, "-o=jsonpath={" + path + "}");
  }

  private static String directoryOf(String pod) {
    return RebuildSite.DISK + "/" + namespace().name() + "/data-" + pod;
  }

  /** Returns a value that differs each time the disk of kafka-2 is formatted. */
  private static String directoryId() {
    return namespace()
        .exec("kafka-2", "kafka", "grep directory.id /var/lib/kafka/data/kraft/meta.properties");
  }

  private static TestNamespace namespace() {
    return testCluster.namespace();
  }

  private static TestProject project() {
    return testCluster.project();
  }
}
