package io.github.kafkak3s.compiler.legacy;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.render.AdmissionPolicyRenderer;
import io.github.kafkak3s.compiler.version.AdmissionPolicyVersion;
import io.github.kafkak3s.compiler.version.Feature;
import io.github.kafkak3s.compiler.version.OutputVersions;
import java.util.List;
import java.util.Set;

/** Restores an older {@link AdmissionPolicyVersion} of the ValidatingAdmissionPolicy. */
record LegacyAdmissionPolicy(Cluster cluster, OutputVersions versions) implements Downgrade {
  /** The kinds that Argo CD prunes last under the first version. */
  static final Set<String> KINDS_PRUNED_LAST = Set.of(
      "ConfigMap",
      "PodDisruptionBudget",
      "StatefulSet",
      AdmissionPolicyRenderer.POLICY_KIND,
      AdmissionPolicyRenderer.BINDING_KIND);

  @Override
  public void downgradeNonPoolObject(HasMetadata object) {
    boolean isPolicy = object.getKind().equals(AdmissionPolicyRenderer.POLICY_KIND);
    boolean isFirst = !versions.has(Feature.POLICY_FINALIZER);
    if (isPolicy) {
      String template = Downgrade.readResource(
          isFirst ? "first-admission-policy.yaml" : "second-admission-policy.yaml");
      String spec = AdmissionPolicyRenderer.fillPlaceholders(template, cluster);
      Downgrade.setSpec(object, BeforeProgramConfigMaps.withoutNodeJarConfigMap(spec, cluster));
    }
    if (isFirst && (isPolicy || object.getKind().equals(AdmissionPolicyRenderer.BINDING_KIND))) {
      object.getMetadata().setFinalizers(List.of());
      object.getMetadata().setAnnotations(cluster.annotations());
    }
  }
}
