package io.github.kafkak3s.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.faults.schedule.ActiveFaults;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.function.Executable;
import tools.jackson.databind.JsonNode;

/**
 * A JUnit extension that manages the Kafka cluster {@code kafka} for one end-to-end test class, in
 * a namespace that is deleted afterwards. {@link #runScenario} runs and verifies a scenario; the
 * other methods perform user actions.
 */
final class TestCluster implements BeforeAllCallback, AfterAllCallback {
  /** The Kafka version of the clients, and the default version of the clusters. */
  static final String KAFKA_VERSION = "4.3.1";

  /** The node pool field that saves CPU time at each start, because all nodes share one machine. */
  static final String QUICK_START_FIELD =
      "jvmOptions: [\"-XX:TieredStopAtLevel=1\", \"-Dkeystore.pkcs12.keyPbeIterationCount=1\"]";

  /** Node pool fields that make pods small and quick to start. */
  static final String SMALL_POOL_FIELDS = "storage: {size: 1Gi}, heap: 256m,"
      + " resources: {requests: {cpu: 100m, memory: 768Mi}, limits: {memory: 768Mi}}, "
      + QUICK_START_FIELD;

  /** The directory of the metadata log in each pod. */
  static final String METADATA_LOG_DIRECTORY = "/var/lib/kafka/data/kraft/__cluster_metadata-0";

  private static final Path DIRECTORY = Path.of("target", "e2e").toAbsolutePath();

  private static final Pattern LEADER = Pattern.compile("\"leaderId\":([0-9]+)");

  private final String namespaceName;
  private final List<TestNamespace> namespaces = new CopyOnWriteArrayList<>();
  private final List<ClientDeployment> clients = new ArrayList<>();
  private final List<String> rows = new ArrayList<>();
  private final PodHistory history = new PodHistory();
  private final Thread removalAtExit = new Thread(this::deleteNamespaces);
  private TestProject project;
  private Optional<GitOpsTool> gitOps = Optional.empty();
  private RecordCounts stoppedClientsCount = RecordCounts.NONE;
  private int startedClients;
  private boolean hasFailed;

  private TestCluster(String namespaceName) {
    this.namespaceName = namespaceName;
  }

  /** Returns a cluster in a new, randomly named namespace such as {@code drill-secured-3f2a}. */
  static TestCluster named(String name) {
    return new TestCluster(System.getProperty("kafka-k3s.e2e.prefix", "drill") + "-" + name + "-"
        + UUID.randomUUID().toString().substring(0, 4));
  }

  /** Returns a cluster in a fixed namespace, for tests that apply committed manifests. */
  static TestCluster inNamespace(String namespace) {
    return new TestCluster(namespace);
  }

  @Override
  public void beforeAll(ExtensionContext context) throws IOException {
    open();
  }

  /** Creates the project, and reserves the namespace. */
  void open() throws IOException {
    String kubeconfig = System.getenv().getOrDefault("KUBECONFIG", "");
    assertTrue(
        !kubeconfig.isBlank(),
        "KUBECONFIG is not set. End-to-end tests never use ~/.kube/config: set it to a test cluster");
    Path directory = DIRECTORY.resolve(namespaceName);
    CaseFiles.replaceContents(directory, Map.of("kafka.yaml", ""));
    // Pin the context in the first kubeconfig file, so that "kubectl config use-context" in another
    // shell cannot redirect the test.
    TestProject unpinned = new TestProject(directory, toAbsolutePaths(kubeconfig));
    String current =
        unpinned.sh("kubectl config current-context").outputOrFail().strip();
    unpinned.write("context", "apiVersion: v1\nkind: Config\ncurrent-context: '" + current + "'\n");
    project = new TestProject(
        directory, directory.resolve("context") + File.pathSeparator + toAbsolutePaths(kubeconfig));
    project.sh("kubectl get storageclass local-path").outputOrFail();
    namespaces.add(TestNamespace.reserve(project, namespaceName));
    Runtime.getRuntime().addShutdownHook(removalAtExit);
    System.out.println("Namespace " + namespaceName + " in context " + current);
  }

  /** Makes kubeconfig paths absolute, because commands run in the project directory. */
  private static String toAbsolutePaths(String paths) {
    return String.join(
        File.pathSeparator,
        Pattern.compile(File.pathSeparator)
            .splitAsStream(paths)
            .filter(path -> !path.isEmpty())
            .map(path -> CaseFiles.repositoryRoot().resolve(path).toString())
            .toList());
  }

  @Override
  public void afterAll(ExtensionContext context) throws IOException {
    close();
  }

  /** Prints the results, and deletes the namespaces. */
  void close() throws IOException {
    if (namespaces.isEmpty()) {
      return;
    }
    System.out.println("\n" + ResultTable.append(DIRECTORY, rows));
    Runtime.getRuntime().removeShutdownHook(removalAtExit);
    if (deleteNamespaces()) {
      namespaces.forEach(each -> Wait.until(each.name() + " is gone", () -> !each.exists()));
    }
  }

  /** Deletes the namespaces. Returns false if they are kept for debugging instead. */
  private boolean deleteNamespaces() {
    if (Boolean.getBoolean("kafka-k3s.e2e.keep")) {
      return false;
    }
    gitOps.ifPresent(GitOpsTool::delete);
    namespaces.forEach(TestNamespace::delete);
    return true;
  }

  /**
   * Runs a scenario, waits for the rollout, collects the clients' counts, and adds a row to the
   * result table. Fails if a record is lost, a rolling update stops writes, a wait times out, or
   * the restarts differ from the expected restarts. After a failure, the remaining tests in the
   * class are skipped.
   *
   * @return the combined count of all clients for this scenario
   */
  RecordCounts runScenario(String name, ExpectedRestarts expectedRestarts, Executable actions) {
    skipAfterFailure();
    Instant start = Instant.now();
    String row = null;
    try {
      actions.execute();
      awaitRollout();
      RecordCounts count = clients.stream()
          .map(ClientDeployment::takeRecordCounts)
          .reduce(stoppedClientsCount, RecordCounts::plus);
      stoppedClientsCount = RecordCounts.NONE;
      row = ResultTable.formatRow(name, Duration.between(start, Instant.now()), count);
      assertTrue(count.acknowledged() > 0, "no client has written");
      assertEquals(0, count.lost(), "acknowledged records that were not read back");
      if (expectedRestarts.isRollingUpdate()) {
        assertTrue(
            count.pauseMillis() <= ActiveFaults.ROLLING_UPDATE_LIMIT.toMillis(),
            "the rolling update paused writes for " + count.pauseMillis() + " ms");
      }
      awaitRollout();
      assertEquals(Set.of(), expectedRestarts.violations(history.takeRestarts()));
      return count;
    } catch (Throwable e) {
      hasFailed = true;
      row = row == null
          ? ResultTable.formatFailedRow(name, Duration.between(start, Instant.now()))
          : row + " FAILED";
      AssertionError failure = new AssertionError(name + ": " + e.getMessage(), e);
      try {
        namespaces.forEach(each -> System.out.println(each.collectDiagnostics()));
      } catch (AssertionError unreachable) {
        failure.addSuppressed(unreachable);
      }
      throw failure;
    } finally {
      rows.add(row);
      System.out.println(row);
    }
  }

  /**
   * Skips the test if an earlier scenario failed. Call this before using the cluster outside
   * {@link #runScenario}.
   */
  void skipAfterFailure() {
    assumeFalse(hasFailed, "an earlier test on this cluster has failed");
  }

  TestProject project() {
    return project;
  }

  TestNamespace namespace() {
    return namespaces.get(0);
  }

  /** Creates an additional namespace with the given suffix. */
  TestNamespace createNamespace(String suffix) {
    TestNamespace other = TestNamespace.reserve(project, namespaceName + "-" + suffix);
    namespaces.add(other);
    other.kubectl("create", "namespace", other.name());
    return other;
  }

  /** Writes kafka.yaml with the given {@code spec} fields and the test clients' topic. */
  void writeKafkaYaml(String spec) {
    project.write("kafka.yaml", """
        apiVersion: kafka-k3s/v1
        kind: KafkaCluster
        metadata: {name: kafka, namespace: %s}
        spec:
        %s  topics:
            %s: {partitions: 3}
        """.formatted(namespaceName, spec.indent(2), ClientProgram.TOPIC));
  }

  /**
   * Generates and applies the manifests without waiting for the rollout. Returns the
   * {@code generate} log.
   */
  String deploy(String... options) {
    String log = project.mvn("generate", options);
    applyManifests();
    return log;
  }

  /** Replaces text in kafka.yaml, then generates and applies the manifests. */
  void deployEdit(String text, String replacement) {
    project.replaceInKafkaYaml(text, replacement);
    deploy();
  }

  /** Applies the current manifests without regenerating them. */
  void applyManifests() {
    gitOps.ifPresentOrElse(
        GitOpsTool::pushAndAwaitSync,
        () -> project.sh("kubectl apply -k deploy/kafka").outputOrFail());
  }

  /**
   * Makes all later deployments commits that Flux or Argo CD applies. Fails if the run has neither,
   * unless it has chosen kubectl explicitly.
   */
  void deployWithGitOps() {
    gitOps = FluxKustomization.createIfConfigured(project, namespaceName)
        .or(() -> ArgoApplication.createIfConfigured(project, namespaceName));
    assertTrue(
        gitOps.isPresent() || Boolean.getBoolean("kafka-k3s.e2e.kubectl"),
        "This test deploys through GitOps. Set kafka-k3s.e2e.flux or kafka-k3s.e2e.argocd, or set kafka-k3s.e2e.kubectl to run it without GitOps");
    System.out.println(namespaceName + " is deployed with "
        + gitOps.map(tool -> tool.getClass().getSimpleName()).orElse("kubectl"));
  }

  /** Makes all later deployments commits that Flux applies. */
  void deployWithFlux() {
    deployWithGitOps();
    assertTrue(flux().isPresent(), "This test needs Flux. Set kafka-k3s.e2e.flux");
  }

  /** Returns the cluster's Application, or empty if Argo CD does not deploy the cluster. */
  Optional<ArgoApplication> argoCd() {
    return gitOps.filter(ArgoApplication.class::isInstance).map(ArgoApplication.class::cast);
  }

  /** Returns the cluster's Kustomization, or empty if Flux does not deploy the cluster. */
  Optional<FluxKustomization> flux() {
    return gitOps.filter(FluxKustomization.class::isInstance).map(FluxKustomization.class::cast);
  }

  /**
   * Waits until Argo CD or Flux has pruned objects such as {@code sts/kafka}. Without either,
   * deletes the objects.
   */
  void prune(String... objects) {
    String names = String.join(" ", objects);
    if (gitOps.isEmpty()) {
      Wait.until(
          "the admission policy allows deleting " + names,
          () -> !kubectl("delete --ignore-not-found " + names).isEmpty());
    }
    Wait.until(
        names + " are gone",
        () -> kubectl("get --ignore-not-found -o name " + names).isEmpty());
  }

  /** Runs the {@code secrets} goal and applies the resulting Secrets. */
  void applySecrets() {
    project.mvn("secrets");
    project.sh("kubectl apply -f target/kafka-k3s/secrets/kafka").outputOrFail();
  }

  /** Starts a client with the Secret of a user that may read and write the topic {@code drill}. */
  ClientDeployment startClient(TestNamespace namespace, String secret) {
    startedClients++;
    ClientDeployment client =
        ClientDeployment.start(project, namespace, "client-" + startedClients, secret);
    clients.add(client);
    return client;
  }

  /** Starts a client for the default plaintext listener. */
  ClientDeployment startPlaintextClient() {
    String secret = "plaintext-" + startedClients;
    namespace()
        .kubectl(
            "create",
            "secret",
            "generic",
            secret,
            "--from-literal=client.properties=bootstrap.servers=kafka-bootstrap:9092");
    return startClient(namespace(), secret);
  }

  /** Takes a client's final count for the current scenario, then deletes the client. */
  void stopClient(ClientDeployment client) {
    stoppedClientsCount = stoppedClientsCount.plus(client.takeRecordCounts());
    clients.remove(client);
    client.delete();
  }

  /** Deletes the disks of several pods at once, using the commands from docs/replace-a-disk.md. */
  void loseDisks(String... pods) {
    deletePvcs(pods);
    deletePods(pods);
  }

  /**
   * Crashes Kafka and deletes its disk, so that no partition or quorum leadership is handed over.
   */
  void crashPodAndDeleteDisk(String pod) {
    deletePvcs(pod);
    // Send SEGV, because inside its container PID 1 only receives signals that it handles, so KILL
    // has no effect. Ignore the exit status, because the shell may die with the container.
    namespace().tryKubectl("exec", pod, "-c", "kafka", "--", "sh", "-c", "kill -SEGV 1");
    deletePods(pod);
  }

  private void deletePvcs(String... pods) {
    String claims = "pvc data-" + String.join(" data-", pods);
    kubectl("annotate " + claims + " kafka-k3s/delete=yes");
    kubectl("delete " + claims + " --wait=false");
  }

  private void deletePods(String... pods) {
    kubectl("delete pod --grace-period=1 " + String.join(" ", pods));
  }

  private String kubectl(String arguments) {
    return namespace().kubectl(arguments.split(" ", -1));
  }

  /** Returns the node id of the active controller, according to the controller in the given pod. */
  int activeControllerId(String pod) {
    skipAfterFailure();
    StringBuilder id = new StringBuilder();
    Wait.until(pod + " knows the active controller", () -> {
      Matcher leader = LEADER.matcher(
          namespace().exec(pod, "kafka", "cat " + METADATA_LOG_DIRECTORY + "/quorum-state"));
      return leader.find() && !id.append(leader.group(1)).isEmpty();
    });
    return Integer.parseInt(id.toString());
  }

  /**
   * Waits until all pods of every StatefulSet and Deployment are up to date and ready. The timeout
   * restarts whenever the rollout makes progress, so it applies per pod rather than to the whole
   * rollout.
   */
  void awaitRollout() {
    awaitReady("statefulsets,deployments,jobs,pods");
  }

  /** Like {@link #awaitRollout}, but ignores Jobs, which can fail during an outage. */
  void awaitRolloutWithoutJobs() {
    awaitReady("statefulsets,deployments,pods");
  }

  void awaitRolloutOfKafka() {
    awaitReady("statefulsets");
  }

  /** Waits for the first rollout, and fails if a Kafka pod has restarted. */
  void awaitRolloutWithoutRestarts() {
    awaitRollout();
    assertEquals(Set.of(), ExpectedRestarts.none().violations(history.takeRestarts()));
  }

  private void awaitReady(String kinds) {
    Set<List<String>> seen = new HashSet<>();
    while (!seen.contains(List.<String>of())) {
      Wait.until("all pods are up to date and ready", () -> {
        List<String> pending = listUnreadyObjects(kinds);
        assertTrue(seen.add(pending), () -> "still pending: " + pending);
        return true;
      });
    }
  }

  /** Waits until a cluster with {@code stopped: true} has no pods. */
  void awaitStop() {
    Wait.until(
        "all pods of the cluster are gone",
        () -> kubectl("get pods -l kafka-k3s/cluster=kafka -o name").isEmpty());
  }

  private List<String> listUnreadyObjects(String kinds) {
    List<JsonNode> objects = namespace().list(kinds);
    assertFalse(objects.isEmpty(), "there are no workloads");
    history.observe(objects);
    return Rollout.pending(objects);
  }

  String moverLog() {
    return kubectl("logs deployment/kafka-provision");
  }

  /** Waits for the rollout and then for a line in the mover's log, and prints that log. */
  void awaitMoverLog(String line) {
    awaitRollout();
    Wait.until("the mover logs \"" + line + "\"", () -> moverLog().contains(line));
    System.out.print(moverLog());
  }

  /** Waits until the {@code status} goal reports no error, and returns its log. */
  String awaitHealthyStatus() {
    awaitRollout();
    StringBuilder log = new StringBuilder();
    Wait.until(
        "status finds no error",
        () -> !log.append(project.mvn("status", "-Dkafka-k3s.failOn=error")).isEmpty());
    return log.toString();
  }

  /**
   * Repeats the status goal until it prints a text, because a query can time out on a busy machine.
   */
  void awaitStatus(String text) {
    Wait.until("status shows \"" + text + "\"", () -> {
      String status = project().startMvn("status").awaitExit().output();
      System.out.println(status);
      return status.contains(text);
    });
  }
}
