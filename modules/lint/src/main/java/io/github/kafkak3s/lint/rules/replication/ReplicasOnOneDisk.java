package io.github.kafkak3s.lint.rules.replication;

import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import java.util.List;

/**
 * KK3513: reports a cluster with fewer Kubernetes nodes than {@code min.insync.replicas}. Replicas
 * on the same node fail together.
 */
public final class ReplicasOnOneDisk implements LintRule {
  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    int nodes = bundle.context().schedulableNodes().orElse(List.of()).size();
    if (nodes == 0) {
      return;
    }
    for (KafkaCluster cluster : bundle.clusters()) {
      cluster.brokers().stream()
          .findFirst()
          .flatMap(broker -> ReplicaCounts.ofTopicDefaults(broker.declaredConfig()))
          .filter(counts -> counts.replicas() > 1)
          .filter(counts -> Math.min(counts.minInSync(), counts.replicas()) > nodes)
          .ifPresent(
              counts -> reporter
                  .at(
                      cluster.brokers().get(0).workload().replicasLocation(),
                      "%s, but the Kubernetes cluster has only %s"
                          .formatted(
                              ReplicaCounts.describeSetting(counts.minIsr()),
                              nodes == 1 ? "one node" : nodes + " nodes"))
                  .markLatent()
                  .related(counts.minIsr().keyLocation(), "min.insync.replicas")
                  .consequence(
                      "several replicas of an acknowledged record are on the same node. If that node's disk fails, they are all lost")
                  .help(
                      "run the brokers on at least as many Kubernetes nodes as the value of min.insync.replicas"));
    }
  }
}
