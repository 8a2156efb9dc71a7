package io.github.kafkak3s.lint.proof;

import java.util.List;

/**
 * A group of pods that are interchangeable in the failure model.
 *
 * @param pods the pod names; never empty
 * @param isBroker whether the pods are brokers
 * @param isDraining whether the provisioner moves the replicas of these brokers to other brokers
 * @param isVoter whether the pods are quorum voters
 * @param rack the index of the pods' rack. All brokers without a rack share one index
 * @param workload the index of the pods' workload
 * @param isVolatile whether data is lost when a pod is deleted, as with an emptyDir
 * @param budget the index of the disruption budget that selects the pods, or {@link #NO_BUDGET} if
 *     no budget does, or {@link #SEVERAL_BUDGETS} if several budgets do
 */
record PodGroup(
    List<String> pods,
    boolean isBroker,
    boolean isDraining,
    boolean isVoter,
    int rack,
    int workload,
    boolean isVolatile,
    int budget) {
  /**
   * The budget index for pods that no disruption budget selects. A drain can evict all such pods at
   * once.
   */
  static final int NO_BUDGET = -1;

  /**
   * The budget index for pods that several disruption budgets select. Kubernetes refuses to evict
   * such pods.
   */
  static final int SEVERAL_BUDGETS = -2;

  PodGroup {
    pods = List.copyOf(pods);
  }

  int size() {
    return pods.size();
  }
}
