package io.github.kafkak3s.e2e;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.loopback.Runbook;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Controls the machines of {@code tools/lab}, and skips the test class on any other cluster. Kafka
 * runs on three nodes. A fourth node keeps its power, and runs the clients.
 */
final class Lab implements BeforeAllCallback, AfterAllCallback {
  /** The JUnit tag of the classes that cannot run on another cluster. */
  static final String TAG = "lab";

  static final List<Integer> KAFKA_NODES = List.of(1, 2, 3);

  static final List<Integer> ALL_NODES = List.of(1, 2, 3, 4);
  static final int SERVER_NODE = 1;
  static final int CLIENT_NODE = 4;

  private static final Path SCRIPTS = CaseFiles.repositoryRoot().resolve("tools/lab");

  private final TestCluster testCluster;
  private final boolean hasOneServer;
  private boolean isInUse;
  private Path stateDirectory;

  /**
   * Creates the extension for three K3s servers, so that kubectl works while any node is off. It
   * must be registered after the cluster's extension.
   */
  Lab(TestCluster testCluster) {
    this(testCluster, false);
  }

  private Lab(TestCluster testCluster, boolean hasOneServer) {
    this.testCluster = testCluster;
    this.hasOneServer = hasOneServer;
  }

  /** Creates the extension for one K3s server, which takes the control plane along if it fails. */
  static Lab withOneServer(TestCluster testCluster) {
    return new Lab(testCluster, true);
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    open();
  }

  /** Adds the clients' node. */
  void open() {
    assumeTrue(
        sh("kubectl config current-context").strip().equals("lab"),
        "only tools/lab can cut the power of its nodes");
    isInUse = true;
    stateDirectory =
        Path.of(sh(". " + SCRIPTS + "/env; echo \"$LAB_CACHE/state\"").strip());
    node(CLIENT_NODE, "start");
    Wait.until(
        "the clients' node has joined", () -> !sh("kubectl cordon node-4").isEmpty());
    run("image load");
    if (!hasOneServer) {
      setServerCount(3);
    }
  }

  @Override
  public void afterAll(ExtensionContext context) {
    close();
  }

  /** Boots all nodes, and returns to one server with one CoreDNS pod. */
  void close() {
    if (isInUse) {
      boot(KAFKA_NODES);
      node(CLIENT_NODE, "connect");
      run("control-plane servers 1");
      runOnlyCoreDnsPodOn(SERVER_NODE);
    }
  }

  /** Returns CoreDNS to the default of K3s, which is one pod, and moves that pod to a node. */
  void runOnlyCoreDnsPodOn(int number) {
    Wait.until(
        "node-" + number + " is ready",
        () -> !sh("kubectl wait --for=condition=Ready node/node-" + number).isEmpty());
    sh("""
        set -e
        kubectl cordon node-1 node-2 node-3
        trap 'kubectl uncordon node-1 node-2 node-3' EXIT
        kubectl uncordon node-%1$s
        kubectl -n kube-system patch deployment coredns --patch 'spec: {replicas: 1, template: {spec: {affinity: null}}}'
        kubectl -n kube-system rollout status deployment coredns
        kubectl -n kube-system delete pods -l k8s-app=kube-dns --field-selector spec.nodeName!=node-%1$s
        kubectl -n kube-system rollout status deployment coredns
        """.formatted(number));
  }

  /** Sets the number of K3s servers, and runs two CoreDNS replicas as docs/running.md advises. */
  void setServerCount(int servers) {
    Wait.until(
        "all nodes are ready",
        () -> !sh("kubectl wait --for=condition=Ready nodes --all").isEmpty());
    run("control-plane servers " + servers);
    if (servers == 1) {
      sh("set -e\n"
          + assertDoesNotThrow(() -> Runbook.of("docs/running.md")).findBlock("nodeAffinity"));
      return;
    }
    // Scaling up from one pod spreads the pods, which a rollout does not guarantee.
    runOnlyCoreDnsPodOn(SERVER_NODE);
    sh("kubectl -n kube-system scale deployment coredns --replicas=2");
    sh("kubectl -n kube-system rollout status deployment coredns");
  }

  /**
   * Runs a command line that starts with the name of a script in tools/lab, and returns its output.
   */
  String run(String command) {
    return sh(SCRIPTS + "/" + command);
  }

  /** Runs a shell script as root on a node, without the API server, and returns its output. */
  String runOnNode(int number, String script) {
    return testCluster
        .project()
        .start(List.of(
            SCRIPTS + "/node",
            Integer.toString(number),
            "exec",
            "env",
            "CONTAINER_RUNTIME_ENDPOINT=unix:///run/containerd/containerd.sock",
            "bash",
            "-ec",
            script))
        .awaitExit()
        .outputOrFail();
  }

  /** Runs a Bash command line as root beside a process in Kafka's image, and returns its output. */
  String runInContainer(int number, String pid, String line) {
    return runOnNode(
        number,
        "nsenter --target " + pid + " --mount --uts --net --pid /usr/bin/env -i"
            + " PATH=/opt/java/openjdk/bin:/usr/bin:/bin KAFKA_JVM_PERFORMANCE_OPTS=-XX:TieredStopAtLevel=1"
            + " bash -c '" + line.replace("'", "'\\''") + "'");
  }

  /** Returns the process directories in a node's /proc. A stopped node has none. */
  List<Path> processesOf(int number) {
    Command.Result root = testCluster.project().sh(SCRIPTS + "/node " + number + " root");
    return root.status() == 0 ? list(Path.of(root.output().strip(), "proc"), "[0-9]*") : List.of();
  }

  Path podLogsOf(int number) {
    return stateDirectory.resolve("node-" + number + "/var/log/pods");
  }

  Path kubeletLogOf(int number) {
    return stateDirectory.resolve("log/node-" + number + "-kubelet.log");
  }

  /** Returns the sorted entries that match a glob, or none if the directory has just vanished. */
  static List<Path> list(Path directory, String glob) {
    String[] names = directory.toFile().list();
    if (names == null) {
      return List.of();
    }
    PathMatcher matcher = directory.getFileSystem().getPathMatcher("glob:" + glob);
    return Stream.of(names)
        .map(Path::of)
        .filter(matcher::matches)
        .sorted()
        .map(directory::resolve)
        .toList();
  }

  /** Creates pods on the clients' node, and waits until they have been scheduled. */
  <T> T onClientNode(Supplier<T> createPods) {
    sh("kubectl cordon node-1 node-2 node-3 && kubectl uncordon node-4");
    try {
      T result = createPods.get();
      Wait.until(
          "the clients are scheduled",
          () -> sh("kubectl get deployments -A -o jsonpath={.items[*].status.unavailableReplicas}")
              .isBlank());
      return result;
    } finally {
      sh("kubectl cordon node-4 && kubectl uncordon node-1 node-2 node-3");
    }
  }

  /** Cuts the power of the Kafka nodes, which lose all unsynced writes. */
  void cutPower() {
    run("power-cut 1 2 3");
  }

  void boot(List<Integer> nodes) {
    nodes.forEach(number -> node(number, "start"));
  }

  /** Runs a command of {@code tools/lab/node}. */
  void node(int number, String command) {
    run("node " + number + " " + command);
  }

  private String sh(String line) {
    return testCluster.project().sh(line).outputOrFail();
  }
}
