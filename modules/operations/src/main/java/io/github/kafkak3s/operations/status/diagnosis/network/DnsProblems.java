package io.github.kafkak3s.operations.status.diagnosis.network;

import io.github.kafkak3s.operations.status.advice.Advice;
import io.github.kafkak3s.operations.status.advice.ConnectionErrors;
import io.github.kafkak3s.operations.status.model.CoreDnsPods;
import io.github.kafkak3s.operations.status.model.KafkaQuery;
import io.github.kafkak3s.operations.status.model.KubernetesNodes;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.text.NameLists;
import java.util.List;
import java.util.Optional;

/** Reports why host names do not resolve. */
public record DnsProblems(StatusContext context) {
  public Optional<Problem> diagnoseDns() {
    KafkaQuery.DnsState lookup = context.kafka().query().dnsState();
    if (lookup == KafkaQuery.DnsState.RESOLVED) {
      return Optional.empty();
    }
    Optional<Problem> coreDns = diagnoseCoreDns(context.dns(), context.nodes());
    if (coreDns.isPresent()
        || lookup == KafkaQuery.DnsState.UNKNOWN
        || !context.brokenLinks().isEmpty()) {
      return coreDns;
    }
    List<String> unreachable = context.unreachablePods().stream()
        .map(PodState::nodeName)
        .filter(context.dns()::runsOn)
        .distinct()
        .toList();
    if (!unreachable.isEmpty()) {
      return Optional.of(
          NetworkMessages.coreDnsOnUnreachableNode(NameLists.joinNames(unreachable)));
    }
    // Lookups fail although CoreDNS runs, and the pod network works. The cluster may use another
    // DNS server.
    return Optional.of(ConnectionErrors.unresolvedHostName(new Advice(context)));
  }

  public static Optional<Problem> diagnoseCoreDns(CoreDnsPods dns, KubernetesNodes nodes) {
    if (!dns.isKnown()
        || dns.pods().stream().anyMatch(pod -> pod.isReady() && isUp(nodes, pod.node()))) {
      return Optional.empty();
    }
    if (dns.pods().isEmpty()) {
      return Optional.of(NetworkMessages.noCoreDns());
    }
    List<String> down = dns.pods().stream()
        .map(CoreDnsPods.Pod::node)
        .filter(node -> !isUp(nodes, node))
        .distinct()
        .toList();
    return Optional.of(
        down.isEmpty()
            ? NetworkMessages.coreDnsNotReady()
            : NetworkMessages.coreDnsDown(NameLists.joinNames(down)));
  }

  /** Returns whether a Kubernetes node is up, or the pod has none yet. */
  private static boolean isUp(KubernetesNodes nodes, String node) {
    return node.equals(CoreDnsPods.NO_NODE) || !nodes.isDown(node) && !nodes.isRemoved(node);
  }
}
