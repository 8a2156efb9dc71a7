package io.github.kafkak3s.e2e;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.kafkak3s.CaseFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Controls the machines of {@code tools/lab}, and skips the test class on any other cluster. Kafka
 * runs on three nodes. A fourth node keeps its power, and runs the clients.
 */
final class Lab implements BeforeAllCallback, AfterAllCallback {
  static final List<Integer> KAFKA_NODES = List.of(1, 2, 3);

  private static final int CLIENT_NODE = 4;
  private static final Path SCRIPTS = CaseFiles.repositoryRoot().resolve("tools/lab");

  private final TestCluster testCluster;
  private boolean isInUse;

  /** Creates the extension, which must be registered after the cluster's extension. */
  Lab(TestCluster testCluster) {
    this.testCluster = testCluster;
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    assumeTrue(
        sh("kubectl config current-context").strip().equals("lab"),
        "only tools/lab can cut the power of its nodes");
    isInUse = true;
    node(CLIENT_NODE, "start");
    Wait.until(
        "the clients' node has joined", () -> !sh("kubectl cordon node-4").isEmpty());
    if (!sh("kubectl get node node-4 -o jsonpath={.status.images}").contains("apache/kafka")) {
      sh(SCRIPTS + "/image load");
    }
    // As docs/running.md advises. A single replica on a node that stays off blocks all lookups.
    sh("kubectl -n kube-system scale deployment coredns --replicas=2");
  }

  @Override
  public void afterAll(ExtensionContext context) {
    if (isInUse) {
      boot(KAFKA_NODES);
      node(CLIENT_NODE, "connect");
      sh("kubectl -n kube-system scale deployment coredns --replicas=1");
    }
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
    sh(SCRIPTS + "/power-cut 1 2 3");
  }

  void boot(List<Integer> nodes) {
    nodes.forEach(number -> node(number, "start"));
  }

  /** Runs a command of {@code tools/lab/node}. */
  void node(int number, String command) {
    sh(SCRIPTS + "/node " + number + " " + command);
  }

  /** Runs an action while the clients cannot reach Kafka. */
  void withoutClients(Runnable action) {
    node(CLIENT_NODE, "disconnect");
    action.run();
    node(CLIENT_NODE, "connect");
  }

  int nodeOf(String pod) {
    String name =
        testCluster.namespace().kubectl("get", "pod", pod, "-o=jsonpath={.spec.nodeName}");
    return Integer.parseInt(name.substring("node-".length()));
  }

  private String sh(String line) {
    return testCluster.project().sh(line).outputOrFail();
  }
}
