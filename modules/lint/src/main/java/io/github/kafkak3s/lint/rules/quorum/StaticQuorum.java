package io.github.kafkak3s.lint.rules.quorum;

import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.lint.ClusterRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.Voters;
import java.util.stream.Collectors;

/** KK2103: reports a static quorum, whose voter list is fixed in every node's configuration. */
public final class StaticQuorum implements ClusterRule {
  @Override
  public void check(KafkaCluster cluster, Reporter reporter) {
    cluster
        .voters()
        .filter(voters -> voters.property().isExplicit() && !cluster.hasDynamicQuorum())
        .ifPresent(
            voters -> reporter
                .at(
                    voters.property().valueLocation(),
                    "the controller quorum is static, because controller.quorum.voters lists a fixed set of node ids: "
                        + formatVoterIds(voters))
                .consequence(
                    "adding a controller later changes the voter list of every pod. New controllers with empty disks can then form a second cluster")
                .help(
                    "choose 3 or 5 controllers from the start. Alternatively, create the cluster with a dynamic quorum (KIP-853) by setting controller.quorum.bootstrap.servers. That setting alone does not convert a running cluster"));
  }

  private static String formatVoterIds(Voters voters) {
    return Texts.shortenForDisplay(voters.voters().stream()
        .map(voter -> String.valueOf(voter.id()))
        .collect(Collectors.joining(", ")));
  }
}
