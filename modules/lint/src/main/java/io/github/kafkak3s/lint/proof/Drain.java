package io.github.kafkak3s.lint.proof;

import java.util.function.ToIntFunction;

/**
 * Computes which pods a drain of one Kubernetes node can evict at once, within the disruption
 * budgets.
 */
final class Drain {
  private final FailureModel model;
  private final PodPacker packing;
  private final int[] left;
  private int[] best;
  private int most = -1;

  Drain(FailureModel model, PodPacker packing) {
    this.model = model;
    this.packing = packing;
    this.left = model.allowedEvictions().clone();
  }

  /**
   * Returns the most harmful subset of the given pods that one drain can evict at once, as pod
   * counts per group. Returns null if the cluster cannot be scheduled.
   *
   * @param pods the number of candidate pods in each group
   * @param weight a function that rates the harm of losing a set of pods, as a non-negative number
   */
  int[] worstEviction(int[] pods, ToIntFunction<int[]> weight) {
    searchEvictions(pods, new int[pods.length], 0, weight);
    return best;
  }

  private void searchEvictions(
      int[] pods, int[] evictedPods, int groupIndex, ToIntFunction<int[]> weight) {
    if (groupIndex == pods.length) {
      if (weight.applyAsInt(evictedPods) > most && packing.fitsOnOneNode(evictedPods)) {
        most = weight.applyAsInt(evictedPods);
        best = evictedPods.clone();
      }
      return;
    }
    int budget = model.podGroups().get(groupIndex).budget();
    int allowed = budget == PodGroup.SEVERAL_BUDGETS
        ? 0
        : budget == PodGroup.NO_BUDGET ? Integer.MAX_VALUE : left[budget];
    for (int count = Math.min(pods[groupIndex], allowed); count >= 0; count--) {
      evictedPods[groupIndex] = count;
      if (budget >= 0) {
        left[budget] -= count;
      }
      searchEvictions(pods, evictedPods, groupIndex + 1, weight);
      if (budget >= 0) {
        left[budget] += count;
      }
    }
    evictedPods[groupIndex] = 0;
  }
}
