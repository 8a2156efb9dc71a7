package io.github.kafkak3s.lint.rules.availability;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.WorkloadRule;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.Workload;

/**
 * KK7008: reports a StatefulSet whose update strategy is missing, or is {@code OnDelete} without
 * the restarter.
 */
public final class ImplicitUpdateStrategy implements WorkloadRule {
  @Override
  public void check(Workload workload, Reporter reporter) {
    K8sObject object = workload.object();
    if (!object.hasKind("StatefulSet")) {
      return;
    }
    if (object.node().at("spec", "updateStrategy") == null) {
      reporter
          .at(object.keyLocationOf("spec"), object.quotedName() + " has no updateStrategy")
          .consequence("Kubernetes uses the default strategy, RollingUpdate")
          .help("set updateStrategy: {type: RollingUpdate}");
    } else if (object.node().textAt("spec", "updateStrategy", "type").equals("OnDelete")
        && !workload.isUpdatedByRestarter()) {
      reporter
          .at(
              object.keyLocationOf("spec", "updateStrategy"),
              object.quotedName() + " has the updateStrategy OnDelete")
          .severity(Severity.WARNING)
          .consequence("a pod gets changes to the pod template only after you delete that pod")
          .help("set updateStrategy: {type: RollingUpdate}");
    }
  }
}
