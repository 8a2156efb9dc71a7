package io.github.kafkak3s.lint.rules.storage;

import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.WorkloadRule;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.Workload;

/** KK6006: points out that the {@code volumeClaimTemplates} of a StatefulSet are immutable. */
public final class ImmutableClaim implements WorkloadRule {
  @Override
  public void check(Workload workload, Reporter reporter) {
    if (reporter.bundle().context().isGenerated()) {
      return; // Skip generated bundles, because KK9501 reports actual changes to their
      // volumeClaimTemplates.
    }
    K8sObject object = workload.object();
    if (!workload.claimTemplates().isEmpty()) {
      reporter
          .at(
              object.keyLocationOf("spec", "volumeClaimTemplates"),
              "volumeClaimTemplates of " + object.displayName() + " are immutable")
          .consequence("the API server rejects a new size, class or label, and the sync fails")
          .help("choose a size that is enough for the life of the cluster");
    }
  }
}
