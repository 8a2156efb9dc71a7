package io.github.kafkak3s.lint.proof;

import java.util.function.ToIntFunction;

/**
 * Computes which pods a drain of one Kubernetes node can evict at once, within the disruption
 * budgets.
 */
final class Drain {
  private final FailureModel model;
  private final Packing packing;
  private final int[] left;
  private int[] best;
  private int most = -1;

  Drain(FailureModel model, Packing packing) {
    this.model = model;
    this.packing = packing;
    this.left = model.evictable().clone();
  }

  /**
   * Returns the most harmful subset of the given pods that one drain can evict at once, as pod
   * counts per group. Returns null if the cluster cannot be scheduled.
   *
   * @param pods the number of candidate pods in each group
   * @param weight a function that rates the harm of losing a set of pods, as a non-negative number
   */
  int[] most(int[] pods, ToIntFunction<int[]> weight) {
    searchEvictions(pods, new int[pods.length], 0, weight);
    return best;
  }

  private void searchEvictions(int[] pods, int[] taken, int kind, ToIntFunction<int[]> weight) {
    if (kind == pods.length) {
      if (weight.applyAsInt(taken) > most && packing.fitsOnOneNode(taken)) {
        most = weight.applyAsInt(taken);
        best = taken.clone();
      }
      return;
    }
    int budget = model.kinds().get(kind).budget();
    int allowed =
        budget == PodGroup.BOUND ? 0 : budget == PodGroup.FREE ? Integer.MAX_VALUE : left[budget];
    for (int count = Math.min(pods[kind], allowed); count >= 0; count--) {
      taken[kind] = count;
      if (budget >= 0) {
        left[budget] -= count;
      }
      searchEvictions(pods, taken, kind + 1, weight);
      if (budget >= 0) {
        left[budget] += count;
      }
    }
    taken[kind] = 0;
  }
}
