package io.github.kafkak3s.lint.rules.quorum;

import static io.github.kafkak3s.core.diagnostics.Severity.ERROR;
import static io.github.kafkak3s.core.diagnostics.Severity.WARNING;

import io.github.kafkak3s.lint.ClusterRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.nodes.FormatCommand;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * KK2112: reports cluster ids that are random or differ between pods. Nodes with different ids
 * cannot form a cluster.
 */
public final class RandomClusterId implements ClusterRule {
  @Override
  public void check(KafkaCluster cluster, Reporter reporter) {
    for (Workload workload : cluster.workloads()) {
      List<KafkaNode> nodes = reporter.bundle().nodesOf(workload);
      FormatCommand format = nodes.get(0).formatCommand();
      Set<String> ids = new HashSet<>();
      for (KafkaNode node : nodes) {
        node.formatCommand().clusterId().ifPresent(ids::add);
      }
      if (!format.hasRandomClusterId() && ids.size() < 2) {
        continue;
      }
      reporter
          .at(
              format.hasRandomClusterId() ? null : workload.object(),
              format.clusterIdLocation(),
              format.hasRandomClusterId()
                  ? "a new cluster id is generated each time a disk is formatted"
                  : "each pod of " + workload.quotedName() + " gets a different cluster id")
          .severity(cluster.isSingleNode() ? WARNING : ERROR)
          .consequence(
              cluster.isSingleNode()
                  ? "if the disk is replaced, the node starts as a different cluster"
                  : "the nodes belong to different clusters and reject each other with"
                      + " INCONSISTENT_CLUSTER_ID")
          .help(
              "generate an id once with kafka-storage random-uuid, and use it for all pods. If the cluster is already running, use the id from its meta.properties instead");
    }
  }
}
