package io.github.kafkak3s.lint.rules.availability;

import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.objects.DisruptionBudget;

/**
 * KK7013: reports a PodDisruptionBudget that allows too few evictions and so blocks {@code kubectl
 * drain}. This includes the budget that Longhorn keeps for a node with the last replica of a
 * volume.
 */
public final class BudgetBlocksDrain implements LintRule {
  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    LonghornDrainCheck.check(bundle, reporter);
    for (AllowedDisruptions disruption : AllowedDisruptions.all(bundle)) {
      DisruptionBudget budget = disruption.budget();
      if (disruption.allowed() == 0 && bundle.kafkaWorkloads().stream().anyMatch(budget::covers)) {
        boolean isOne = disruption.pods() == 1;
        reporter
            .at(
                budget.object(),
                disruption.location(),
                "%s has %s for %s, so no pod can ever be evicted"
                    .formatted(
                        budget.object().quotedName(),
                        disruption.displayName(),
                        isOne ? "one pod" : disruption.pods() + " pods"))
            .consequence("kubectl drain never completes, and node upgrades stop")
            .help((isOne ? "remove the PodDisruptionBudget, or " : "")
                + disruption.maxUnavailableHelp(1));
      } else {
        new PinnedPodDrainCheck(disruption, reporter).check();
      }
    }
  }
}
