package io.github.kafkak3s.compiler.legacy;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.render.AdmissionPolicyRenderer;
import java.util.List;
import java.util.Set;

/**
 * Restores the first released version of the ValidatingAdmissionPolicy, which has no deletion
 * protection and is deleted together with the other manifests.
 */
record LegacyAdmissionPolicy(Cluster cluster) implements Downgrade {
  static final Set<String> KINDS_PRUNED_LAST = Set.of(
      "ConfigMap",
      "PodDisruptionBudget",
      "StatefulSet",
      AdmissionPolicyRenderer.POLICY_KIND,
      AdmissionPolicyRenderer.BINDING_KIND);

  @Override
  public void downgradeNonPoolObject(HasMetadata object) {
    boolean isPolicy = object.getKind().equals(AdmissionPolicyRenderer.POLICY_KIND);
    if (isPolicy) {
      String template = Downgrade.readResource("first-admission-policy.yaml");
      String spec = AdmissionPolicyRenderer.fillPlaceholders(template, cluster);
      Downgrade.setSpec(object, BeforeProgramConfigMaps.withoutNodeJarConfigMap(spec, cluster));
    }
    if (isPolicy || object.getKind().equals(AdmissionPolicyRenderer.BINDING_KIND)) {
      object.getMetadata().setFinalizers(List.of());
      object.getMetadata().setAnnotations(cluster.annotations());
    }
  }
}
