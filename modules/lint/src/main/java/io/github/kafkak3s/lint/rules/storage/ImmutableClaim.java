package io.github.kafkak3s.lint.rules.storage;

import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.WorkloadRule;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.Workload;

/** KK6006: points out that the {@code volumeClaimTemplates} of a StatefulSet are immutable. */
public final class ImmutableClaim implements WorkloadRule {
  @Override
  public void check(Workload workload, Reporter reporter) {
    if (reporter.bundle().context().isGenerated() || workload.object().isGenerated()) {
      return; // Skip generated bundles, because KK9501 reports actual changes to their
      // volumeClaimTemplates.
    }
    K8sObject object = workload.object();
    if (!workload.claimTemplates().isEmpty()) {
      reporter
          .at(
              object.keyLocationOf("spec", "volumeClaimTemplates"),
              "the volumeClaimTemplates of " + object.quotedName()
                  + " cannot be changed after the StatefulSet is created")
          .consequence(
              "the API server rejects any later change of the size, storage class or labels, and the GitOps sync fails")
          .help("choose a volume size that is large enough for the lifetime of the cluster");
    }
  }
}
