package io.github.kafkak3s.compiler.render;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.DeclaredVolume;
import io.github.kafkak3s.compiler.cluster.Storage;
import io.github.kafkak3s.core.diagnostics.Checksum;
import io.github.kafkak3s.core.yaml.Json;
import io.github.kafkak3s.manifests.objects.NodeRequirements;
import java.util.List;
import java.util.Map;

/**
 * Renders the {@code local} PersistentVolume of a declared volume. Its {@code claimRef} has no uid,
 * so the pod's PVC binds to it in any Kubernetes cluster, and no other PVC does.
 */
final class PersistentVolumeRenderer {
  private static final int HASH_LENGTH = 8;

  private PersistentVolumeRenderer() {}

  static GenericObject render(Cluster cluster, Storage storage, DeclaredVolume volume) {
    ObjectMeta metadata = Labels.createMetadata(cluster, nameOf(cluster, volume));
    metadata.setNamespace(null);
    Map<String, String> annotations = NamespaceRenderer.pruneProtectionAnnotations();
    // Otherwise, a volume that has left Git, and is never pruned, keeps Argo CD OutOfSync.
    annotations.put("argocd.argoproj.io/compare-options", "IgnoreExtraneous");
    metadata.setAnnotations(Labels.withUserEntries(annotations, cluster.annotations()));
    Map<String, Object> spec = Json.object(
        "capacity", Map.of("storage", storage.size()),
        "accessModes", List.of("ReadWriteOnce"),
        "volumeMode", "Filesystem",
        "persistentVolumeReclaimPolicy", "Retain",
        "storageClassName", storage.storageClass(),
        "claimRef", Json.object("namespace", cluster.namespace(), "name", volume.pvcName()),
        "local", Map.of("path", volume.directory().path()),
        "nodeAffinity", nodeAffinity(volume.directory().node()));
    return new GenericObject("v1", "PersistentVolume", metadata, spec);
  }

  /**
   * Returns a name that ends in a hash of the node and the path. Both are immutable, so under a
   * fixed name, moving one volume would fail every sync until the old object is deleted.
   */
  private static String nameOf(Cluster cluster, DeclaredVolume volume) {
    String hash = new Checksum()
        .add(volume.directory().node() + ":" + volume.directory().path())
        .toHexAndReset()
        .substring(0, HASH_LENGTH);
    return cluster.namespace() + "." + volume.pvcName() + "." + hash;
  }

  private static Map<String, Object> nodeAffinity(String node) {
    Map<String, Object> requirement = Json.object(
        "key", NodeRequirements.HOSTNAME_LABEL, "operator", "In", "values", List.of(node));
    Map<String, Object> term = Map.of("matchExpressions", List.of(requirement));
    return Map.of("required", Map.of("nodeSelectorTerms", List.of(term)));
  }
}
