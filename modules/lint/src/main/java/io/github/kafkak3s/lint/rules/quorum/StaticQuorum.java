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
        .ifPresent(voters -> reporter
            .at(
                voters.property().valueLocation(),
                "the controller quorum is a fixed list: " + formatVoterIds(voters))
            .consequence(
                "adding a controller changes the list in every pod, and new controllers with"
                    + " empty disks can form a second cluster")
            .help("decide on 3 or 5 controllers from the start, or use a dynamic quorum "
                + "(controller.quorum.bootstrap.servers, KIP-853)"));
  }

  private static String formatVoterIds(Voters voters) {
    return Texts.shortenForDisplay(voters.voters().stream()
        .map(voter -> String.valueOf(voter.id()))
        .collect(Collectors.joining(", ")));
  }
}
