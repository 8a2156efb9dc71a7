package io.github.kafkak3s.lint;

import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.ObjectReference;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Maps the objects of a bundle to the Kafka cluster that uses them. */
final class ClusterMembership {
  private final Map<K8sObject, Integer> clusters = new HashMap<>();

  ClusterMembership(ManifestModel bundle) {
    // With a single cluster, any object may belong to it, so no mapping is needed.
    for (int i = 0; bundle.clusters().size() > 1 && i < bundle.clusters().size(); i++) {
      KafkaCluster cluster = bundle.clusters().get(i);
      for (Workload workload : cluster.workloads()) {
        clusters.putIfAbsent(workload.object(), i);
        for (ObjectReference reference : ObjectReference.findAllIn(workload)) {
          Optional<K8sObject> part =
              bundle.set().find(reference.kind(), workload.object().namespace(), reference.name());
          if (part.isPresent()) {
            clusters.putIfAbsent(part.get(), i);
          }
        }
      }
    }
  }

  /** Returns the index of the cluster that uses an object, or -1 if unknown. */
  int clusterIndexOf(Optional<K8sObject> object) {
    return object.isPresent() ? clusters.getOrDefault(object.get(), -1) : -1;
  }
}
