package io.github.kafkak3s.core.kubernetes;

import java.util.Set;

/** Classifies API groups by who provides them: Kubernetes, K3s or an add-on. */
public final class ApiGroups {
  /** The group in the {@code apiVersion} of kafka.yaml, which no API server serves. */
  public static final String KAFKA_YAML = "kafka-k3s";

  private static final Set<String> BUILT_IN_GROUPS =
      Set.of("", "apps", "autoscaling", "batch", "policy");

  /**
   * The suffix of built-in groups. Add-on groups with this suffix are listed in
   * {@link #ADD_ON_GROUPS}.
   */
  private static final String BUILT_IN_SUFFIX = ".k8s.io";

  private static final Set<String> ADD_ON_GROUPS = Set.of(
      "gateway.networking.k8s.io",
      "kustomize.config.k8s.io",
      "metrics.k8s.io",
      "snapshot.storage.k8s.io");

  private static final Set<String> K3S_GROUPS = Set.of(
      "helm.cattle.io",
      "k3s.cattle.io",
      "traefik.io",
      "traefik.containo.us",
      "metrics.k8s.io",
      "gateway.networking.k8s.io");

  private static final Set<String> GROUPS_WITHOUT_PODS = Set.of("""
      bitnami.com cert-manager.io external-secrets.io gateway.networking.k8s.io \
      monitoring.coreos.com secrets-store.csi.x-k8s.io traefik.containo.us traefik.io \
      """.split(" "));

  private ApiGroups() {}

  /**
   * Returns whether every Kubernetes cluster serves the group. The empty string is the core group.
   */
  public static boolean isBuiltIn(String group) {
    return BUILT_IN_GROUPS.contains(group)
        || group.endsWith(BUILT_IN_SUFFIX) && !ADD_ON_GROUPS.contains(group);
  }

  /** Returns whether K3s installs the group on top of Kubernetes (K3s, "Packaged components"). */
  public static boolean isInstalledByK3s(String group) {
    return K3S_GROUPS.contains(group);
  }

  /** Returns whether an add-on group's objects are known not to create pods. */
  public static boolean makesNoPods(String group) {
    return GROUPS_WITHOUT_PODS.contains(group);
  }
}
