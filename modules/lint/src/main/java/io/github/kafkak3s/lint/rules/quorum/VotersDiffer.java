package io.github.kafkak3s.lint.rules.quorum;

import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.core.kafka.Voter;
import io.github.kafkak3s.lint.ClusterRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.nodes.FormatCommand;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** KK2110: reports nodes of one cluster that have different voter lists or cluster ids. */
public final class VotersDiffer implements ClusterRule {
  @Override
  public void check(KafkaCluster cluster, Reporter reporter) {
    checkVoterLists(cluster, reporter);
    checkClusterIds(cluster, reporter);
  }

  private static void checkVoterLists(KafkaCluster cluster, Reporter reporter) {
    KafkaNode first = null;
    for (KafkaNode node : cluster.nodes()) {
      if (node.voters().isEmpty()) {
        continue;
      }
      if (first == null) {
        first = node;
      } else if (!haveSameVoters(first, node)) {
        reporter
            .at(
                node.voters().get().property().valueLocation(),
                "%s has controller.quorum.voters=%s, but %s has controller.quorum.voters=%s"
                    .formatted(
                        node.podName(),
                        formatVoterList(node),
                        first.podName(),
                        formatVoterList(first)))
            .related(first.voters().get().property().valueLocation(), "the other voter list")
            .consequence(
                "a node with a different voter list either elects itself or does not vote. The cluster looks healthy, but after a node failure it can have two active controllers")
            .help("set the same controller.quorum.voters on every node");
        return;
      }
    }
  }

  /**
   * Returns whether two nodes have the same voter list. A node may list itself under a different
   * address.
   */
  private static boolean haveSameVoters(KafkaNode one, KafkaNode other) {
    Map<Integer, Voter> mine = votersById(one);
    Map<Integer, Voter> its = votersById(other);
    if (!mine.keySet().equals(its.keySet())) {
      return false;
    }
    for (Voter voter : mine.values()) {
      Optional<Integer> id = Optional.of(voter.id());
      boolean isEqual = voter.equals(its.get(voter.id()));
      if (!isEqual && !one.nodeId().equals(id) && !other.nodeId().equals(id)) {
        return false;
      }
    }
    return true;
  }

  private static Map<Integer, Voter> votersById(KafkaNode node) {
    Map<Integer, Voter> voters = new TreeMap<>();
    for (Voter voter : node.voterList()) {
      voters.put(voter.id(), voter);
    }
    return voters;
  }

  private static String formatVoterList(KafkaNode node) {
    return node.voterList().stream().map(Voter::toString).collect(Collectors.joining(", "));
  }

  private static void checkClusterIds(KafkaCluster cluster, Reporter reporter) {
    FormatCommand first = null;
    for (KafkaNode node : cluster.nodes()) {
      FormatCommand format = node.formatCommand();
      if (format.clusterId().isEmpty() || format.hasRandomClusterId()) {
        continue;
      }
      if (first == null) {
        first = format;
      } else if (!first.clusterId().equals(format.clusterId())) {
        reporter
            .at(
                format.clusterIdLocation(),
                "the cluster id of %s is %s, but the other nodes have %s"
                    .formatted(
                        node.podName(),
                        format.clusterId().get(),
                        first.clusterId().get()))
            .related(first.clusterIdLocation(), "the other cluster id")
            .impact(Impact.CANNOT_RUN)
            .consequence(
                "the other nodes reject this node with INCONSISTENT_CLUSTER_ID. The quorum loses a voter, although the pod's probes still succeed")
            .help(
                "set the same cluster id on all nodes. If disks are already formatted, use the id from the controllers' meta.properties");
        return;
      }
    }
  }
}
