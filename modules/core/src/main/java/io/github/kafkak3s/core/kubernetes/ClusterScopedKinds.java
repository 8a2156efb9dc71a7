package io.github.kafkak3s.core.kubernetes;

import java.util.Set;

/** The built-in kinds whose objects belong to no namespace. */
public final class ClusterScopedKinds {
  private static final Set<String> KNOWN_TO_KUSTOMIZE = Set.of("""
      APIService CSIDriver CSINode CertificateSigningRequest ClusterRole ClusterRoleBinding \
      CustomResourceDefinition IngressClass MutatingWebhookConfiguration Namespace Node \
      PersistentVolume PodSecurityPolicy PriorityClass RuntimeClass StorageClass \
      ValidatingWebhookConfiguration VolumeAttachment \
      """.split(" "));

  private ClusterScopedKinds() {}

  /**
   * Returns whether a kind is known to be cluster-scoped. The scope of custom resources is unknown.
   */
  public static boolean contains(String group, String kind) {
    return isKnownToKustomize(group, kind) || group.equals("admissionregistration.k8s.io");
  }

  /**
   * Returns whether Kustomize treats a kind as cluster-scoped. It sets a namespace on all other
   * kinds, including cluster-scoped kinds from newer Kubernetes releases.
   */
  public static boolean isKnownToKustomize(String group, String kind) {
    return KNOWN_TO_KUSTOMIZE.contains(kind) && ApiGroups.isBuiltIn(group);
  }
}
