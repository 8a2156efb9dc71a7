package io.github.kafkak3s.lint.proof;

import io.github.kafkak3s.manifests.KubernetesNode;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.ReservedVolume;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The Kubernetes nodes to which reserved volumes tie the pods of a cluster. */
final class PinnedPods {
  /**
   * The size of the largest cluster whose volumes are considered. Pinned pods are not
   * interchangeable, so the search grows quickly. Without the volumes, the proof covers every
   * placement, including the declared one.
   */
  private static final int MAX_PODS = 16;

  private final ManifestModel bundle;
  private final Map<KafkaNode, String> volumeNodes = new LinkedHashMap<>();

  /** The entries of {@link #volumeNodes} that the search uses. */
  private final Map<KafkaNode, String> nodesByPod = new LinkedHashMap<>();

  private final boolean areAllPinned;

  PinnedPods(ManifestModel bundle, KafkaCluster cluster) {
    this.bundle = bundle;
    for (ReservedVolume volume : ReservedVolume.findAllIn(bundle)) {
      if (cluster.nodes().contains(volume.owner())) {
        volumeNodes.putIfAbsent(volume.owner(), volume.directory().node());
      }
    }
    if (cluster.nodes().size() <= MAX_PODS) {
      nodesByPod.putAll(volumeNodes);
    }
    areAllPinned = nodesByPod.size() == cluster.nodes().size();
    if (!areAllPinned && bundle.context().namedNodes().isEmpty()) {
      // It is unknown which of the counted nodes the volumes are on.
      nodesByPod.clear();
    }
  }

  /** Returns whether volumes keep each pod of one group away from each pod of another group. */
  boolean keepApart(List<KafkaNode> group, List<KafkaNode> others) {
    for (KafkaNode pod : group) {
      for (KafkaNode other : others) {
        boolean mayShare = !volumeNodes.containsKey(pod)
            || !volumeNodes.containsKey(other)
            || volumeNodes.get(pod).equals(volumeNodes.get(other));
        if (mayShare && !pod.equals(other)) {
          return false;
        }
      }
    }
    return true;
  }

  /** Returns the zones and nodes that a pod's template and volumes allow. */
  NodeAffinity affinityOf(KafkaNode pod) {
    NodeAffinity template = NodeAffinity.of(pod.workload());
    return Optional.ofNullable(nodesByPod.get(pod))
        .map(node -> new NodeAffinity(template.zones(), Optional.of(Set.of(node))))
        .orElse(template);
  }

  /**
   * Returns the nodes that can run pods, or empty if they are unknown. If every pod is pinned, the
   * volumes name all nodes that matter.
   */
  Optional<List<KubernetesNode>> schedulableNodes() {
    if (!areAllPinned || bundle.context().namedNodes().isPresent()) {
      return bundle.context().schedulableNodes();
    }
    return Optional.of(nodesByPod.values().stream()
        .distinct()
        .map(name -> KubernetesNode.placeholder(name, false))
        .toList());
  }
}
