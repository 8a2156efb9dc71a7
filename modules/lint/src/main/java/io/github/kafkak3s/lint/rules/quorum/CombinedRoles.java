package io.github.kafkak3s.lint.rules.quorum;

import io.github.kafkak3s.lint.ClusterRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.objects.Workload;

/**
 * KK2105: reports nodes that are both broker and controller. Single-node clusters are exempt,
 * because they need both roles.
 */
public final class CombinedRoles implements ClusterRule {
  @Override
  public void check(KafkaCluster cluster, Reporter reporter) {
    if (cluster.isSingleNode()) {
      return;
    }
    for (Workload workload : cluster.workloads()) {
      boolean isCombined = reporter.bundle().nodesOf(workload).stream()
          .anyMatch(node -> node.isBroker() && node.isController());
      if (isCombined) {
        reporter
            .at(
                workload.object(),
                workload.replicasLocation(),
                "the pods of " + workload.quotedName() + " are both brokers and controllers")
            .consequence(
                "each broker restart also restarts a controller. If a broker is OOMKilled, the quorum loses a voter too")
            .help(
                "run dedicated controllers if the cluster is large. In a small cluster, you can keep the combined roles. Choose before you create the cluster, because the voters of a running static quorum cannot be replaced safely");
      }
    }
  }
}
