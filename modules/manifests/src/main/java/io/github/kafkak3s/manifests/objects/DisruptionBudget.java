package io.github.kafkak3s.manifests.objects;

import java.util.List;
import java.util.OptionalInt;

/**
 * A PodDisruptionBudget.
 *
 * @param selector the pod selector; an empty selector matches all pods in the namespace
 */
public record DisruptionBudget(K8sObject object, Selector selector) {
  public static DisruptionBudget of(K8sObject object) {
    return new DisruptionBudget(object, Selector.of(object.node().at("spec", "selector")));
  }

  /**
   * Returns {@code maxUnavailable} as written (a number or percentage), or an empty string if
   * unset.
   */
  public String maxUnavailable() {
    return object.node().textAt("spec", "maxUnavailable");
  }

  /**
   * Returns {@code minAvailable} as written (a number or percentage), or an empty string if unset.
   */
  public String minAvailable() {
    return object.node().textAt("spec", "minAvailable");
  }

  /**
   * Returns how many pods may be evicted when all are healthy, or empty if the budget is malformed.
   * Percentages are rounded up, and a budget without a limit allows no eviction. See "Specifying a
   * Disruption Budget for your Application" in the Kubernetes documentation.
   *
   * @param pods the number of pods that the budget selects
   */
  public OptionalInt maxEvictablePods(int pods) {
    if (!maxUnavailable().isEmpty()) {
      OptionalInt away = PodCountParser.parse(maxUnavailable(), pods, true);
      return away.isEmpty() ? away : OptionalInt.of(Math.min(pods, away.getAsInt()));
    }
    OptionalInt stay = minAvailable().isEmpty()
        ? OptionalInt.of(pods)
        : PodCountParser.parse(minAvailable(), pods, true);
    return stay.isEmpty() ? stay : OptionalInt.of(Math.max(0, pods - stay.getAsInt()));
  }

  /** Counts the pods of the given workloads that this budget selects. */
  public int countSelectedPods(List<Workload> workloads) {
    int pods = 0;
    for (Workload workload : workloads) {
      if (selector.usesPerPodLabel()) {
        for (int index = 0; index < Math.min(workload.replicas(), Workload.MAX_PODS); index++) {
          pods += covers(workload, index) ? 1 : 0;
        }
      } else {
        pods += covers(workload) ? workload.replicas() : 0;
      }
    }
    return pods;
  }

  /** Returns whether this budget selects the workload's pod with the given index. */
  public boolean covers(Workload workload, int index) {
    return hasSelectorInNamespaceOf(workload) && workload.isSelectedBy(selector, index);
  }

  /**
   * Returns whether this budget selects any pod of a workload. A budget without a selector selects
   * nothing.
   */
  public boolean covers(Workload workload) {
    return hasSelectorInNamespaceOf(workload) && workload.isSelectedBy(selector);
  }

  private boolean hasSelectorInNamespaceOf(Workload workload) {
    return object.node().at("spec", "selector") != null
        && K8sObject.mayBeSameNamespace(object.namespace(), workload.object().namespace());
  }
}
