package io.github.kafkak3s.operations.status.model;

import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.Workload;

/** Recognizes the restarter, and the StatefulSets whose pods it updates. */
public final class Restarter {
  public static final String LABEL = "kafka-k3s/restarter";

  private Restarter() {}

  /** Returns whether the restarter, rather than Kubernetes, updates the pods of a StatefulSet. */
  public static boolean manages(K8sObject statefulSet) {
    return statefulSet.annotations().containsKey(Workload.ROLLOUT_ANNOTATION);
  }

  /** Returns false for a restarter that updates no StatefulSet, and only deletes stuck Jobs. */
  public static boolean isRestarter(Workload workload) {
    return workload.podLabels(0).containsKey(LABEL)
        && !workload.podSpec().textAt("containers", "0", "args", "0").isEmpty();
  }
}
