package io.github.kafkak3s.lint.rules.quorum;

import io.github.kafkak3s.lint.ClusterRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import java.util.HashMap;
import java.util.Map;

/** KK2115: reports two workloads of one cluster that use the same node ids. */
public final class NodeIdOverlap implements ClusterRule {
  @Override
  public void check(KafkaCluster cluster, Reporter reporter) {
    Map<Integer, KafkaNode> byId = new HashMap<>();
    for (KafkaNode node : cluster.nodes()) {
      KafkaNode first =
          node.nodeId().isPresent() ? byId.putIfAbsent(node.nodeId().get(), node) : null;
      if (first != null && !first.workload().equals(node.workload())) {
        report(reporter, first, node);
      }
    }
  }

  private static void report(Reporter reporter, KafkaNode first, KafkaNode node) {
    Reporter.FindingBuilder report = reporter
        .at(
            node.nodeIdProperty().orElseThrow().definitionLocation(),
            "%s and %s both have the node id %s"
                .formatted(first.podName(), node.podName(), node.nodeId().orElseThrow()))
        .consequence(
            "the controller rejects the second broker with DUPLICATE_BROKER_REGISTRATION. Controllers with the same id reject each other's votes")
        .help(
            "use separate ranges of node ids, such as 0, 1, 2 for controllers and 100, 101, 102 for brokers. Keep the ids of nodes that hold records, because Kafka does not start on a disk with another id");
    first
        .nodeIdProperty()
        .ifPresent(
            option -> report.related(option.definitionLocation(), "the same id is set here"));
  }
}
