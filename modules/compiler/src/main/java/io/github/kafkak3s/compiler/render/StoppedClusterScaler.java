package io.github.kafkak3s.compiler.render;

import io.github.kafkak3s.manifests.objects.Workload;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Scales the workloads of a stopped cluster to zero, after patching. Everything else is kept so
 * that the cluster restarts unchanged.
 */
final class StoppedClusterScaler {
  private static final String SPEC = "spec";
  private static final String REPLICAS = "replicas";
  private static final Set<String> SCALABLE_KINDS = Set.of("StatefulSet", "Deployment");

  private StoppedClusterScaler() {}

  static void scaleToZero(Map<String, Object> object) {
    if (!(object.get(SPEC) instanceof Map<?, ?> old)) {
      return;
    }
    Map<String, Object> spec = Annotations.copyOf(old);
    if (SCALABLE_KINDS.contains(object.get("kind"))) {
      Object replicas = spec.getOrDefault(REPLICAS, 1);
      Annotations.addIfAbsent(
          object, Workload.STOPPED_REPLICAS_ANNOTATION, String.valueOf(replicas));
      spec.put(REPLICAS, 0);
    } else if ("PrometheusRule".equals(object.get("kind"))) {
      // Remove the alerts, which would fire for as long as the cluster is stopped.
      spec.put("groups", List.of());
    }
    object.put(SPEC, spec);
  }
}
