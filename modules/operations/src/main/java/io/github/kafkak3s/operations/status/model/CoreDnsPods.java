package io.github.kafkak3s.operations.status.model;

import java.util.List;
import java.util.Optional;

/**
 * The CoreDNS pods, which clients need to resolve broker names.
 *
 * @param isKnown whether listing the pods succeeded
 */
public record CoreDnsPods(boolean isKnown, List<Pod> pods) {
  /** The node that kubectl shows for a Pending pod. */
  public static final String NO_NODE = "<none>";

  /**
   * A CoreDNS pod.
   *
   * @param isReady the last reported readiness, which is stale if the Kubernetes node is down
   */
  public record Pod(String node, boolean isReady) {}

  public boolean runsOn(String node) {
    return pods.stream().anyMatch(pod -> pod.node().equals(node));
  }

  /**
   * Returns a notice if the loss of one Kubernetes node would keep host names from resolving.
   *
   * @param kafkaNeedsDns whether running Kafka nodes need DNS to reach each other
   */
  public Optional<String> riskNotice(KubernetesNodes nodes, boolean kafkaNeedsDns) {
    String outage = kafkaNeedsDns
        ? "the brokers cannot replicate, and clients can neither connect nor write"
        : "clients cannot connect to Kafka";
    List<String> hosts = pods.stream()
        .map(Pod::node)
        .filter(node -> !node.equals(NO_NODE))
        .distinct()
        .toList();
    Optional<String> server = nodes.onlyServer().filter(hosts::contains);
    String subject = pods.size() == 1 ? "its only replica runs on " : "it runs only on ";
    if (server.isPresent() && hosts.size() == 1) {
      return Optional.of(subject + server.get() + ", the only K3s server. If that node fails, "
          + outage + " until it returns (docs/running.md)");
    }
    if (server.isPresent()) {
      return Optional.of("a replica runs on " + server.get() + ", the only K3s server. If that node"
          + " fails, many DNS lookups of " + (kafkaNeedsDns ? "brokers and clients" : "clients")
          + " fail until it returns (docs/running.md)");
    }
    if (hosts.size() == 1) {
      return Optional.of(
          subject + hosts.get(0) + ". If that node fails, " + outage + " (docs/running.md)");
    }
    return Optional.empty();
  }
}
