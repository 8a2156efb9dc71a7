package io.github.kafkak3s.lint.rules.quorum;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.lint.ClusterRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.StrimziModel;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.Voters;
import io.github.kafkak3s.manifests.strimzi.StrimziPool;
import java.util.Collections;
import java.util.Comparator;

/** KK2106: reports a quorum with an even number of voters. */
public final class EvenVoters implements ClusterRule {
  @Override
  public void check(KafkaCluster cluster, Reporter reporter) {
    if (cluster.voters().isPresent()) {
      Voters voters = cluster.voters().get();
      report(reporter, voters.property().valueLocation(), voters.ids().size());
    } else if (cluster.isFullyAnalyzed() && !cluster.controllers().isEmpty()) {
      KafkaNode first = cluster.controllers().get(0);
      report(
          reporter, first.workload().replicasLocation(), cluster.controllers().size());
    }
  }

  @Override
  public void checkStrimzi(StrimziModel cluster, Reporter reporter) {
    if (cluster.hasAllPools() && cluster.count(Role.CONTROLLER) > 0) {
      // Choose the same pool in every directory, so that only its own directory reports it.
      StrimziPool pool = Collections.min(
          cluster.poolsWith(Role.CONTROLLER),
          Comparator.comparing(each -> each.object().name()));
      report(
          reporter.forObject(pool.object()),
          pool.replicasLocation(),
          cluster.count(Role.CONTROLLER));
    }
  }

  private static void report(Reporter reporter, SourceLocation location, int voters) {
    if (voters == 0 || voters % 2 == 1) {
      return;
    }
    int tolerated = (voters - 1) / 2;
    Reporter.FindingBuilder report = reporter
        .at(
            location,
            "a quorum of %s voters tolerates %s, which is no better than a quorum of %s"
                .formatted(
                    voters,
                    tolerated == 0
                        ? "no failure"
                        : tolerated == 1 ? "1 failure" : tolerated + " failures",
                    voters - 1))
        .consequence(
            voters == 2
                ? "when either voter is down, the quorum has no majority. A single voter would be more reliable"
                : "the extra voter adds no fault tolerance. It is only one more node that can fail")
        .help(
            "run %s or %s controllers. Before you change a running quorum, run mvn kafka-k3s:explain -Drule=KK2103 to read about the risk"
                .formatted(voters - 1, voters + 1));
    if (voters == 2) {
      report.markLatent();
    }
  }
}
