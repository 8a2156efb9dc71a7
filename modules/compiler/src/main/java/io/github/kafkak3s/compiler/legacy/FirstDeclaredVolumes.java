package io.github.kafkak3s.compiler.legacy;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.render.AdmissionPolicyRenderer;

/**
 * Restores the first declared volumes, which neither Argo CD ignores nor the policy keeps bound.
 */
record FirstDeclaredVolumes(Cluster cluster) implements Downgrade {
  @Override
  public void downgradeNonPoolObject(HasMetadata object) {
    if (object.getKind().equals("PersistentVolume")) {
      object
          .getMetadata()
          .getAnnotations()
          .compute(
              "argocd.argoproj.io/compare-options",
              (key, value) -> cluster.annotations().get(key));
    } else if (object.getKind().equals(AdmissionPolicyRenderer.POLICY_KIND)) {
      String template =
          cluster.defaults().template(AdmissionPolicyRenderer.class, "admission-policy.yaml");
      Downgrade.setSpec(object, AdmissionPolicyRenderer.fillPlaceholders(template, cluster));
    }
  }
}
