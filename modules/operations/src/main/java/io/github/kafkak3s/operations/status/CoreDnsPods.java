package io.github.kafkak3s.operations.status;

import io.github.kafkak3s.operations.kubectl.QueryResult;
import io.github.kafkak3s.operations.status.KafkaState.DnsState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The CoreDNS pods, which clients need to resolve broker names.
 *
 * @param isKnown whether listing the pods succeeded
 */
record CoreDnsPods(boolean isKnown, List<Pod> pods) {
  private static final String COLUMN_SEPARATOR = "\\s{2,}";

  /**
   * A CoreDNS pod.
   *
   * @param isReady the last reported readiness, which is stale if the Kubernetes node is down
   */
  record Pod(String node, boolean isReady) {}

  /** Parses the output of {@code kubectl get pods -o wide}, which is empty if there are no pods. */
  static CoreDnsPods of(QueryResult answer) {
    List<String> lines = answer.text().lines().filter(line -> !line.isBlank()).toList();
    List<Pod> pods = new ArrayList<>();
    List<String> names =
        lines.isEmpty() ? List.of() : List.of(lines.get(0).split(COLUMN_SEPARATOR));
    int node = names.indexOf("NODE");
    int status = names.indexOf("STATUS");
    int ready = names.indexOf("READY");
    for (int i = 1; i < lines.size(); i++) {
      String[] values = lines.get(i).split(COLUMN_SEPARATOR);
      if (node >= 0 && status >= 0 && ready >= 0 && values.length > node) {
        boolean isReady = values[status].equals("Running") && !values[ready].startsWith("0/");
        pods.add(new Pod(values[node], isReady));
      }
    }
    return new CoreDnsPods(answer.error().isEmpty(), List.copyOf(pods));
  }

  /** Returns a notice if CoreDNS has only one replica, which is a single point of failure. */
  Optional<String> singleReplicaNotice() {
    return pods.size() == 1
        ? Optional.of("its only replica runs on " + pods.get(0).node()
            + ". If that node fails, clients cannot connect to Kafka (docs/running.md)")
        : Optional.empty();
  }

  /**
   * Returns the reason why host names do not resolve, or empty if they resolve.
   *
   * @param placeholders resolves the {@code {placeholders}} in {@code errors.yaml}
   */
  Optional<Problem> diagnoseDns(
      KubernetesNodes nodes, KafkaState kafka, UnaryOperator<String> placeholders) {
    boolean isAvailable =
        !isKnown || pods.stream().anyMatch(pod -> pod.isReady() && isUp(nodes, pod.node()));
    if (isAvailable || kafka.dnsState() == DnsState.RESOLVED) {
      // Do not blame CoreDNS here, but still report failed lookups, because the cluster may use
      // another DNS server.
      return kafka.dnsState() == DnsState.UNRESOLVED
          ? KnownError.match("kafka", "UnknownHostException", placeholders)
          : Optional.empty();
    }

    List<String> down = pods.stream()
        .map(Pod::node)
        .filter(node -> !isUp(nodes, node))
        .distinct()
        .toList();
    String cause =
        pods.isEmpty() ? "no CoreDNS" : down.isEmpty() ? "CoreDNS not ready" : "CoreDNS down";
    return Optional.of(Causes.of(placeholders, cause, NameLists.joinNames(down)));
  }

  /** Returns whether a Kubernetes node is up. kubectl shows {@code <none>} for a Pending pod. */
  private static boolean isUp(KubernetesNodes nodes, String node) {
    return node.equals("<none>") || !nodes.isDown(node) && !nodes.isRemoved(node);
  }
}
