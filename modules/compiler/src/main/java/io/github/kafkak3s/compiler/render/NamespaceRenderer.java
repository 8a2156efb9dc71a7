package io.github.kafkak3s.compiler.render;

import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.spec.BackupRepository;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Renders the Namespace. Argo CD and Flux must not prune it, because that would delete the PVCs and
 * the brokers' data. It has no cluster label, since several clusters may share it. The
 * {@code restricted} Pod Security level is enforced only if the name suggests a dedicated Kafka
 * namespace; in a shared namespace it could block other pods at their next start.
 */
final class NamespaceRenderer {
  private static final String POD_SECURITY_PREFIX = "pod-security.kubernetes.io/";

  private NamespaceRenderer() {}

  static Namespace render(Cluster cluster) {
    Map<String, String> labels = new LinkedHashMap<>(Labels.NAMESPACE_LABELS);
    if (isDedicatedToKafka(cluster)) {
      labels.put(POD_SECURITY_PREFIX + "enforce", mountsNfs(cluster) ? "baseline" : "restricted");
    }
    labels.put(POD_SECURITY_PREFIX + "audit", "restricted");
    labels.put(POD_SECURITY_PREFIX + "warn", "restricted");
    ObjectMeta metadata = new ObjectMeta();
    metadata.setName(cluster.namespace());
    metadata.setLabels(Labels.withUserEntries(labels, cluster.labels()));
    metadata.setAnnotations(
        Labels.withUserEntries(pruneProtectionAnnotations(), cluster.annotations()));
    Namespace namespace = new Namespace();
    namespace.setMetadata(metadata);
    return namespace;
  }

  /** Returns the annotations that stop Argo CD and Flux from deleting an object. */
  static Map<String, String> pruneProtectionAnnotations() {
    Map<String, String> annotations = new LinkedHashMap<>();
    annotations.put("argocd.argoproj.io/sync-options", "Prune=false,Delete=false");
    annotations.put("kustomize.toolkit.fluxcd.io/prune", "disabled");
    return annotations;
  }

  /** Returns whether a pod has an NFS volume, which the {@code restricted} level forbids. */
  private static boolean mountsNfs(Cluster cluster) {
    return cluster
        .backup()
        .filter(backup -> backup.repository() instanceof BackupRepository.Nfs)
        .isPresent();
  }

  /**
   * Returns whether the namespace name contains "kafka" or the cluster name as a word, as in
   * {@code kafka-prod}.
   */
  private static boolean isDedicatedToKafka(Cluster cluster) {
    String words = "-" + cluster.namespace() + "-";
    return words.contains("-kafka-") || words.contains("-" + cluster.name() + "-");
  }
}
