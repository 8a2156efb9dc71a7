package io.github.kafkak3s.operations.status.diagnosis.network;

import io.github.kafkak3s.operations.status.advice.PodDeletion;
import io.github.kafkak3s.operations.status.model.Link;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.text.NameLists;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Names the Kubernetes node or the link at which the probes between the Kafka pods fail. */
public record PodNetworkProblems(StatusContext context) {

  public Optional<Problem> diagnose() {
    List<Link> links = context.brokenLinks();
    if (links.isEmpty()) {
      return Optional.empty();
    }
    List<String> nodes = suspectedNodes(links);
    List<String> pods = links.stream()
        .flatMap(link -> Stream.of(link.source().name(), link.target().name()))
        .distinct()
        .toList();
    return Optional.of(describe(links, nodes)
        .withPods(pods, "cannot replicate records or vote over these links")
        .withEvidenceSample(links.stream().map(PodNetworkMessages::describe).toList())
        .withMoreHelp(
            nodes.size() == 1
                ? new PodDeletion(context).takeOutAdvice(nodes.get(0), "network")
                : "")
        .withMoreHelp("for details, see docs/pod-network.md"));
  }

  /** Returns the nodes that all broken links have in common or, failing that, all their nodes. */
  private static List<String> suspectedNodes(List<Link> links) {
    List<String> all = links.stream()
        .flatMap(link -> link.nodes().stream())
        .distinct()
        .sorted(NameLists.NATURAL_ORDER)
        .toList();
    List<String> common = all.stream()
        .filter(node -> links.stream().allMatch(link -> link.nodes().contains(node)))
        .toList();
    return common.isEmpty() ? all : common;
  }

  private static Problem describe(List<Link> links, List<String> nodes) {
    String names = NameLists.joinNames(nodes);
    if (links.stream().allMatch(link -> link.state() == Link.State.LARGE_PACKETS_LOST)) {
      return PodNetworkMessages.dropsLargePackets(names);
    }
    if (links.stream().allMatch(link -> link.state() == Link.State.PORT_CLOSED)) {
      return PodNetworkMessages.blocksPorts(names);
    }
    if (nodes.size() > 1) {
      return PodNetworkMessages.brokenBetween(names);
    }
    return links.stream().noneMatch(link -> nodes.contains(link.source().nodeName()))
        ? PodNetworkMessages.blocksInbound(names)
        : PodNetworkMessages.cutOff(names);
  }
}
