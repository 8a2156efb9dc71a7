package io.github.kafkak3s.lint.proof;

import java.util.List;

/**
 * The Kubernetes nodes and zones that pods may run on, with the scheduling constraints.
 *
 * @param nodes the groups of equivalent nodes, at most 64
 * @param zones the zone names
 * @param isKnown whether the Kubernetes nodes are known. If not, only the pods' own constraints are
 *     modelled
 * @param allowedNodeGroups for each pod group, a bit set of the node groups that it can run on
 * @param nodeConflicts for each pod group, a bit set of the pod groups that it cannot share a node
 *     with, possibly including itself
 * @param zoneConflicts for each pod group, a bit set of the pod groups that it cannot share a zone
 *     with
 * @param nodeCaps the limits on pods per node
 * @param zoneCaps the limits on pods per zone
 */
record Topology(
    List<NodeGroup> nodes,
    List<String> zones,
    boolean isKnown,
    long[] allowedNodeGroups,
    long[] nodeConflicts,
    long[] zoneConflicts,
    List<PodLimit> nodeCaps,
    List<PodLimit> zoneCaps) {
  static final int UNLIMITED = Integer.MAX_VALUE;

  /**
   * A group of equivalent Kubernetes nodes.
   *
   * @param zone the index of their zone, or -1 if there is none or it is unknown
   * @param count the number of nodes
   */
  record NodeGroup(int zone, int count) {}

  /**
   * A limit on how many pods of certain groups may share a node or zone.
   *
   * @param groupMask a bit set of the pod groups
   * @param maxPods the maximum number of pods
   */
  record PodLimit(long groupMask, int maxPods) {
    boolean isSatisfiedBy(int[] pods) {
      int count = 0;
      for (long left = groupMask; left != 0; left &= left - 1) {
        count += pods[Long.numberOfTrailingZeros(left)];
      }
      return count <= maxPods;
    }
  }

  long nodeGroupMaskOfZone(int zone) {
    long bits = 0;
    for (int i = 0; i < nodes.size(); i++) {
      bits |= nodes.get(i).zone() == zone ? 1L << i : 0;
    }
    return bits;
  }

  /** Returns whether every node that accepts a pod group is in a known zone. */
  boolean runsOnlyInKnownZones(int groupIndex) {
    for (long left = allowedNodeGroups[groupIndex]; left != 0; left &= left - 1) {
      if (nodes.get(Long.numberOfTrailingZeros(left)).zone() < 0) {
        return false;
      }
    }
    return true;
  }
}
