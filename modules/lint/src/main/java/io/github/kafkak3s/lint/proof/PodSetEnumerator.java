package io.github.kafkak3s.lint.proof;

import java.util.function.Consumer;

/**
 * Enumerates sets of pods, up to a fixed limit. Because the pods in a group are interchangeable, a
 * set is represented as the number of pods from each group.
 */
final class PodSetEnumerator {
  /** The maximum number of pod sets that are examined for each guarantee. */
  static final int MAX_SETS = 200_000;

  private final int[] sizes;
  private int left = MAX_SETS;

  /**
   * Creates an enumeration.
   *
   * @param sizes the number of pods in each group
   */
  PodSetEnumerator(int[] sizes) {
    this.sizes = sizes.clone();
  }

  /** Returns whether the limit was reached, so that some sets were skipped. */
  boolean isTruncated() {
    return left < 0;
  }

  /**
   * Visits every set of the given size. The array passed to the visitor is reused.
   *
   * @param groupMask a bit set of the groups to choose from
   * @param total the number of pods in each set
   */
  void forEachSet(long groupMask, int total, Consumer<int[]> visitor) {
    forEachSet(groupMask, total, 0, new int[sizes.length], visitor);
  }

  private void forEachSet(
      long groupMask, int total, int groupIndex, int[] pods, Consumer<int[]> visitor) {
    if (total == 0) {
      if (--left >= 0) {
        visitor.accept(pods);
      }
      return;
    }
    if (groupIndex == sizes.length || left < 0) {
      return;
    }
    int most = (groupMask >>> groupIndex & 1) == 0 ? 0 : Math.min(sizes[groupIndex], total);
    for (int count = most; count >= 0; count--) {
      pods[groupIndex] = count;
      forEachSet(groupMask, total - count, groupIndex + 1, pods, visitor);
    }
    pods[groupIndex] = 0;
  }
}
