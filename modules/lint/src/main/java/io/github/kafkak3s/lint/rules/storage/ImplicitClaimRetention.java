package io.github.kafkak3s.lint.rules.storage;

import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.WorkloadRule;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.Workload;

/**
 * KK6005: reports a PVC retention policy that is missing or deletes the PVCs with the StatefulSet.
 */
public final class ImplicitClaimRetention implements WorkloadRule {
  private static final String RETENTION_POLICY_FIELD = "persistentVolumeClaimRetentionPolicy";

  @Override
  public void check(Workload workload, Reporter reporter) {
    K8sObject object = workload.object();
    if (workload.claimTemplates().isEmpty()) {
      return;
    }
    if (object.node().at("spec", RETENTION_POLICY_FIELD) == null) {
      reporter
          .at(
              object.keyLocationOf("spec", "volumeClaimTemplates"),
              object.quotedName() + " has no " + RETENTION_POLICY_FIELD)
          .consequence("Kubernetes uses the default policy, Retain, which keeps the data")
          .help("set " + RETENTION_POLICY_FIELD + ": {whenDeleted: Retain, whenScaled: Retain}");
      return;
    }
    for (String when : new String[] {"whenDeleted", "whenScaled"}) {
      if (object.node().textAt("spec", RETENTION_POLICY_FIELD, when).equals("Delete")) {
        reporter
            .at(
                object.keyLocationOf("spec", RETENTION_POLICY_FIELD, when),
                object.quotedName() + " deletes its PersistentVolumeClaims, because " + when
                    + " is Delete")
            .markLatent()
            .consequence(
                "deleting the StatefulSet or scaling it down also deletes all records of the removed pods")
            .help("set " + when + ": Retain");
      }
    }
  }
}
