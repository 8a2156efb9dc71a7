package io.github.kafkak3s.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.backup.BackupWorkload;
import io.github.kafkak3s.backup.RestoreAudit;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The lab as a site whose Kubernetes can be rebuilt. Git, the backups and the disks of the nodes
 * survive a rebuild. Flux deploys the cluster and its Secrets, and a client is always writing.
 */
final class RebuildSite {
  /** A directory on the disk of each node. Most other paths are shared with the lab's host. */
  static final String DISK = "/var/lib/rancher/k3s/disk";

  private static final Path LAB = CaseFiles.repositoryRoot().resolve("tools/lab");
  private static final List<String> TOPICS = List.of(BackupWorkload.NON_TRANSACTIONAL_TOPIC);
  private static final Pattern MKDIR_ADVICE = Pattern.compile("on node-([0-9]): (mkdir -p \\S+)");
  private static final Pattern NODE_NAME = Pattern.compile("Kubernetes node node-([0-9])");

  private static final String SECRETS_KUSTOMIZATION = """
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: %1$s-secrets, namespace: flux-system}
      spec:
        interval: 10m
        retryInterval: 5s
        path: ./secrets
        prune: false
        sourceRef: {kind: GitRepository, name: %1$s}
      """;

  private final TestCluster testCluster;
  private final BackupFixture backups;
  private final StringBuilder acknowledged = new StringBuilder();
  private String committedOffsets = "";
  private String writer;

  RebuildSite(TestCluster testCluster, BackupFixture backups) {
    this.testCluster = testCluster;
    this.backups = backups;
  }

  /** Starts the S3 server and a Git repository, and removes what an earlier test has left. */
  void setUp() {
    assumeLab();
    sh(LAB + "/control-plane servers 1");
    sh("rm -rf .git deploy secrets target s3-data");
    removeDirectories();
    startStorage();
    testCluster.deployWithGitOps();
  }

  void assumeLab() {
    assumeTrue(sh("kubectl config current-context").strip().equals("lab"), "needs tools/lab");
  }

  /** Kills an agent and erases its disks, runs an action, and boots a new machine of that name. */
  void replaceAgent(int node, Runnable whileLost) {
    sh("%1$s/node %2$s stop && %1$s/node %2$s wipe".formatted(LAB, node));
    try {
      whileLost.run();
    } finally {
      sh("%1$s/node %2$s start && %1$s/image load".formatted(LAB, node));
    }
  }

  /** Deletes the namespaces, and the volumes and directories that outlive them. */
  void tearDown() {
    sh("kubectl -n flux-system delete kustomization --ignore-not-found " + name() + "-secrets");
    testCluster.flux().ifPresent(FluxKustomization::delete);
    sh("kubectl delete namespace --ignore-not-found " + name() + "-s3");
    deleteKafka();
  }

  /** Deletes Kafka's namespace, volumes and directories. */
  void deleteKafka() {
    namespace().delete();
    Wait.until("the namespace is gone", () -> !namespace().exists());
    sh("kubectl get pv -o 'jsonpath={.items[?(@.spec.claimRef.namespace==\"" + name()
        + "\")].metadata.name}' | xargs -r kubectl delete pv --ignore-not-found");
    removeDirectories();
  }

  /** Removes all of Kafka's directories from the nodes. */
  void removeDirectories() {
    for (int node : Lab.KAFKA_NODES) {
      onNode(node, "rm -rf " + DISK + " /var/lib/rancher/k3s/storage/*_" + name() + "_*");
    }
  }

  private void startStorage() {
    Path directory = project().directory().resolve("s3-data");
    backups.startStorage("hostPath: {type: DirectoryOrCreate, path: '" + directory + "'}");
  }

  /** Returns the {@code backup} field of kafka.yaml. */
  String backupField() {
    return ("backup: {repository: 's3:http://s3.%s-s3.svc:9000/backups', secret: storage,"
            + " every: 24h, whenLost: restore}")
        .formatted(name());
  }

  /** Creates the Secrets, and adds them to Git. A real repository would have them encrypted. */
  void addSecretsToGit() {
    project().mvn("secrets", "-Dkafka-k3s.newBackupPassword");
    sh("mkdir secrets && cp target/kafka-k3s/secrets/kafka/*.yaml " + BackupFixture.STORAGE_FILE
        + " secrets && git add -f secrets");
  }

  /** Points Flux at Git, as after the installation of Kubernetes. */
  void bootstrapFlux() {
    testCluster.applyManifests();
    project().write("flux-secrets.yaml", SECRETS_KUSTOMIZATION.formatted(name()));
    sh("kubectl apply -f flux-secrets.yaml");
  }

  /** Kills all nodes under the writing client, and starts a new Kubernetes on the same disks. */
  void rebuildKubernetes() {
    stopNodes();
    sh(LAB + "/control-plane wipe");
    startKubernetes();
  }

  /** Like {@link #rebuildKubernetes}, but the server loses its disk. */
  void rebuildKubernetesWithNewServer() {
    stopNodes();
    sh(LAB + "/node 1 wipe");
    startKubernetes();
  }

  /** Stops the nodes, and then reads the writer's last acknowledgements from its node's disk. */
  private void stopNodes() {
    Lab.KAFKA_NODES.forEach(node -> sh(LAB + "/node " + node + " stop"));
    recordWriterOutput(
        sh(". %s/env; cut -d' ' -f4- \"$LAB_CACHE\"/state/node-*/var/log/pods/%s_%s_*/client/0.log"
            .formatted(LAB, name(), writer)));
  }

  private void startKubernetes() {
    sh(LAB + "/up && " + LAB + "/addon flux");
    testCluster.flux().orElseThrow().delete();
    startStorage();
  }

  /** Starts a client that writes until it is stopped, and commits new offsets for its group. */
  void startWriter() {
    writer = backups.startWriter(TOPICS);
  }

  void stopWriter() {
    recordWriterOutput(backups.podLog(writer));
    namespace().kubectl("delete", "pod", writer);
  }

  private void recordWriterOutput(String output) {
    String complete = output.substring(0, output.lastIndexOf('\n') + 1);
    acknowledged.append(linesStartingWith("acked ", complete));
    committedOffsets = linesStartingWith("position ", complete);
  }

  private static String linesStartingWith(String prefix, String text) {
    return text.lines()
        .filter(line -> line.startsWith(prefix))
        .map(line -> line + "\n")
        .collect(Collectors.joining());
  }

  /** Returns the records of all stopped writers, and the offsets that the last one committed. */
  String writtenSoFar() {
    return acknowledged + committedOffsets;
  }

  RestoreAudit audit(String written) {
    return backups.audit(written, TOPICS);
  }

  /** Waits until the cluster is healthy, and asserts that it has the records and the offsets. */
  void assertHealthyWith(String scenario, String written) {
    awaitBrokers();
    backups.assertNoRecordsLost(scenario, written, TOPICS);
    testCluster.awaitStatus("is healthy");
  }

  void awaitBrokers() {
    Wait.until("all Kafka pods are ready", () -> {
      List<JsonNode> sets = namespace().list("statefulsets");
      return !sets.isEmpty()
          && sets.stream()
              .allMatch(set -> set.at("/status/readyReplicas").equals(set.at("/spec/replicas")));
    });
  }

  /**
   * Lets the automatic restore run every minute instead of every five, and waits for a log line.
   */
  void awaitRecoveryLog(String text) {
    awaitBrokers();
    String schedule = "{\"spec\":{\"schedule\":\"* * * * *\"}}";
    namespace().kubectl("patch", "-f", "deploy/kafka/kafka-recover-cronjob.yaml", "-p", schedule);
    Wait.until(
        "the automatic restore logs \"" + text + "\"",
        () -> namespace().list("pods").stream()
            .map(pod -> pod.at("/metadata/name").asString())
            .filter(pod -> pod.startsWith("kafka-recover-"))
            .anyMatch(pod ->
                namespace().tryKubectl("logs", pod, "-c", "recover").output().contains(text)));
    // Flux restores the schedule.
    testCluster.flux().orElseThrow().reconcile();
  }

  /** Runs the commands of the manual steps in the last plan that start with the given text. */
  void runManualSteps(String start) {
    List<JsonNode> steps = new ArrayList<>();
    new JsonMapper()
        .readTree(project().read("target/kafka-k3s/plan.json"))
        .at("/plans/0/manualSteps")
        .forEach(steps::add);
    steps.removeIf(step -> !step.path("command").asString("").startsWith(start));
    assertTrue(!steps.isEmpty(), "no manual step starts with " + start);
    for (JsonNode step : steps) {
      String command = step.path("command").asString();
      Matcher node = NODE_NAME.matcher(step.path("instruction").asString());
      if (node.find()) {
        onNode(Integer.parseInt(node.group(1)), command);
      } else {
        sh(command);
      }
    }
  }

  /** Waits until {@code status} reports a number of missing directories, and creates them. */
  void createMissingDirectories(int count) {
    Wait.until("status names " + count + " missing directories", () -> {
      String status = status();
      assertEquals(count, MKDIR_ADVICE.matcher(status).results().count(), status);
      MKDIR_ADVICE
          .matcher(status)
          .results()
          .forEach(advice -> onNode(Integer.parseInt(advice.group(1)), advice.group(2)));
      return true;
    });
  }

  String status() {
    String status = project().startMvn("status").awaitExit().output();
    System.out.println(status);
    return status;
  }

  /** Runs a shell script as root on a node, and returns its output. */
  String onNode(int node, String script) {
    return Lab.withOneServer(testCluster).runOnNode(node, script);
  }

  /** Runs commands of the manual in the test's namespace, and returns their output. */
  String runFromManual(String commands) {
    return sh("set -e\n" + commands.replace("-n kafka ", "-n " + name() + " "));
  }

  String sh(String line) {
    return project().sh(line).outputOrFail();
  }

  private String name() {
    return namespace().name();
  }

  private TestNamespace namespace() {
    return testCluster.namespace();
  }

  private TestProject project() {
    return testCluster.project();
  }
}
