package io.github.kafkak3s.lint.rules.availability;

import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * KK7012: reports a PodDisruptionBudget that allows more evictions than the quorum or the topics
 * tolerate.
 */
public final class BudgetBreaksQuorum implements LintRule {
  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    List<AllowedDisruptions> disruptions = AllowedDisruptions.all(bundle);
    for (KafkaCluster cluster : bundle.clusters()) {
      // Report each budget only once. The quorum is checked before the topics.
      Set<AllowedDisruptions> reported = new HashSet<>();
      for (FaultTolerance tolerance : FaultTolerance.of(cluster)) {
        check(tolerance, disruptions, reported, reporter);
      }
    }
  }

  /**
   * Adds up the evictions that all budgets allow and reports the budget that exceeds the fault
   * tolerance. Budgets are independent, so their evictions can happen at the same time.
   */
  private static void check(
      FaultTolerance tolerance,
      List<AllowedDisruptions> disruptions,
      Set<AllowedDisruptions> reported,
      Reporter reporter) {
    Map<AllowedDisruptions, Integer> covered = new IdentityHashMap<>();
    for (KafkaNode node : tolerance.nodes()) {
      List<AllowedDisruptions> covering = new ArrayList<>(disruptions);
      covering.removeIf(each -> !each.budget().covers(node.workload(), node.index()));
      // A pod with two budgets cannot be evicted.
      if (covering.size() == 1) {
        covered.put(covering.get(0), covered.getOrDefault(covering.get(0), 0) + 1);
      }
    }
    List<AllowedDisruptions> before = new ArrayList<>();
    int evicted = 0;
    for (AllowedDisruptions disruption : disruptions) {
      int taken = Math.min(disruption.allowed(), covered.getOrDefault(disruption, 0));
      evicted += taken;
      if (evicted > tolerance.max()) {
        if (reported.add(disruption)) {
          report(tolerance, disruption, before, evicted, reporter);
        }
        return;
      }
      if (taken > 0) {
        before.add(disruption);
      }
    }
  }

  private static void report(
      FaultTolerance tolerance,
      AllowedDisruptions disruption,
      List<AllowedDisruptions> before,
      int evicted,
      Reporter reporter) {
    Reporter.FindingBuilder report = reporter
        .at(
            disruption.place(),
            "%s of %s allows drains to evict %s pods%s, but %s tolerates only %s"
                .formatted(
                    disruption.displayName(),
                    disruption.budget().object().displayName(),
                    evicted,
                    before.isEmpty() ? " at once" : " at once, with the other PodDisruptionBudgets",
                    tolerance.subject(),
                    tolerance.max()))
        .latent()
        .consequence("two nodes that are drained at the same time stop the cluster")
        .help(
            before.isEmpty()
                ? disruption.help(tolerance.max())
                : "use one PodDisruptionBudget for all these pods, with maxUnavailable: "
                    + tolerance.max());
    before.forEach(other -> report.related(other.place(), other.displayName()));
  }
}
