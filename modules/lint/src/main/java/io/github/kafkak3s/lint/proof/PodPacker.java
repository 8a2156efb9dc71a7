package io.github.kafkak3s.lint.proof;

import java.nio.IntBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the worst-case placement of a set of pods. This placement uses the fewest Kubernetes nodes
 * or zones that the scheduling rules allow, while the cluster's other pods can still be scheduled.
 * The search is exhaustive unless it reaches a step limit.
 */
final class PodPacker {
  private static final int MAX_STEPS = 50_000;
  private static final int MAX_ZONES = 12;

  private final Topology topology;
  private final int[] all;
  private final Map<IntBuffer, Boolean> together = new HashMap<>();
  private boolean isTruncated;

  /**
   * Creates a search over a topology.
   *
   * @param topology the Kubernetes nodes and zones that pods may run on
   * @param groupSizes the total number of pods in each pod group of the cluster
   */
  PodPacker(Topology topology, int[] groupSizes) {
    this.topology = topology;
    this.all = groupSizes.clone();
  }

  /** Returns whether any search hit its limit and so may be incomplete. */
  boolean isTruncated() {
    return isTruncated;
  }

  /**
   * Places the given pods on as few Kubernetes nodes as possible.
   *
   * @param pods the number of pods from each group
   * @param maxNodes the maximum number of nodes to use
   * @return the pod counts per group for each node, or null if more nodes are needed or the cluster
   *     cannot be scheduled
   */
  List<int[]> packOntoNodes(int[] pods, int maxNodes) {
    Search search = new Search(pods, -1L, maxNodes, false);
    search.placeRemainingPods(0, 0);
    isTruncated |= search.steps < 0;
    return search.best;
  }

  /** Returns whether all the given pods can run on one Kubernetes node. */
  boolean fitsOnOneNode(int[] pods) {
    Boolean known = together.get(IntBuffer.wrap(pods));
    if (known == null) {
      known = packOntoNodes(pods, 1) != null;
      together.put(IntBuffer.wrap(pods.clone()), known);
    }
    return known;
  }

  /**
   * Places the given pods in as few zones as possible. The result has the same form as for
   * {@link #packOntoNodes}.
   */
  List<int[]> packIntoZones(int[] pods, int maxZones) {
    int zones = topology.zones().size();
    if (zones > MAX_ZONES) {
      isTruncated = true;
      return null;
    }
    for (int count = 0; count <= Math.min(maxZones, zones); count++) {
      for (int chosen = 0; chosen < 1 << zones; chosen++) {
        List<int[]> held =
            Integer.bitCount(chosen) == count ? packIntoChosenZones(pods, chosen) : null;
        if (held != null) {
          return held;
        }
      }
    }
    return null;
  }

  private List<int[]> packIntoChosenZones(int[] pods, int zoneMask) {
    long nodes = 0;
    for (int zone = 0; zone < topology.zones().size(); zone++) {
      nodes |= (zoneMask >>> zone & 1) != 0 ? topology.nodeGroupMaskOfZone(zone) : 0;
    }
    Search search = new Search(pods, nodes, Topology.UNLIMITED, true);
    search.placeRemainingPods(0, 0);
    isTruncated |= search.steps < 0;
    if (search.best == null) {
      return null;
    }
    int[][] byZone = new int[topology.zones().size()][];
    for (int i = 0; i < search.best.size(); i++) {
      int zone = topology.nodes().get(search.bestGround.get(i)).zone();
      byZone[zone] = byZone[zone] == null ? new int[all.length] : byZone[zone];
      for (int kind = 0; kind < all.length; kind++) {
        byZone[zone][kind] += search.best.get(i)[kind];
      }
    }
    List<int[]> zones = new ArrayList<>();
    for (int[] held : byZone) {
      if (held != null) {
        zones.add(held);
      }
    }
    return zones;
  }

  /**
   * A backtracking search that tries to place each pod on every node that is already in use, and on
   * a new node.
   */
  private final class Search {
    private final int[] order;
    private final int chosen;
    private final long allowed;
    private final boolean isAnyEnough;
    private final int[] used = new int[topology.nodes().size()];
    private final int[][] inZone = new int[topology.zones().size()][all.length];
    private final List<int[]> held = new ArrayList<>();
    private final List<Integer> ground = new ArrayList<>();
    private int most;
    private int steps = MAX_STEPS;
    private List<int[]> best;
    private List<Integer> bestGround;

    /**
     * Creates a search.
     *
     * @param pods the pods to pack onto as few nodes as possible, as counts per group
     * @param allowedNodeGroups a bit set of the node groups that these pods may use
     * @param maxNodes the maximum number of nodes for these pods
     * @param stopsAtFirstSolution whether to stop at the first solution
     */
    Search(int[] pods, long allowedNodeGroups, int maxNodes, boolean stopsAtFirstSolution) {
      // If the Kubernetes nodes are unknown, leave out the cluster's other pods and assume that
      // they always fit.
      int[] rest = new int[all.length];
      for (int kind = 0; kind < all.length && topology.isKnown(); kind++) {
        rest[kind] = all[kind] - pods[kind];
      }
      this.chosen = sum(pods);
      this.order = new int[chosen + sum(rest)];
      this.allowed = allowedNodeGroups;
      this.most = maxNodes;
      this.isAnyEnough = stopsAtFirstSolution;
      int next = 0;
      for (int kind = 0; kind < pods.length; kind++) {
        Arrays.fill(order, next, next + pods[kind], kind);
        next += pods[kind];
      }
      for (int kind = 0; kind < rest.length; kind++) {
        Arrays.fill(order, next, next + rest[kind], kind);
        next += rest[kind];
      }
    }

    /**
     * Places the remaining pods.
     *
     * @param next the index of the next pod
     * @param first the index of the first node in use to try. Skipping earlier nodes avoids
     *     permutations of interchangeable pods
     * @return whether the search is finished
     */
    boolean placeRemainingPods(int next, int first) {
      boolean isCounted = next < chosen;
      if (--steps < 0 || (isCounted || next == chosen) && held.size() > most) {
        return steps < 0;
      }
      if (next == chosen) {
        // All pods of the requested set are now placed. The rest of the search only checks that the
        // cluster's other pods can be scheduled too.
        List<int[]> found = new ArrayList<>(held.size());
        for (int[] each : held) {
          found.add(each.clone());
        }
        List<Integer> foundGround = List.copyOf(ground);
        if ((next == order.length || placeNextPod(next, 0)) && steps >= 0) {
          best = found;
          bestGround = foundGround;
          most = found.size() - 1;
        }
        return steps < 0 || isAnyEnough && best != null;
      }
      return next == order.length || placeNextPod(next, first);
    }

    private boolean placeNextPod(int next, int first) {
      int kind = order[next];
      boolean isRepeated = next + 1 != chosen && next + 1 < order.length && order[next + 1] == kind;
      long nodes = topology.allowedNodeGroups()[kind] & (next < chosen ? allowed : -1L);
      for (int i = first; i < held.size(); i++) {
        if ((nodes >>> ground.get(i) & 1) != 0 && tryAddPod(ground.get(i), held.get(i), kind)) {
          boolean isOver = placeRemainingPods(next + 1, isRepeated ? i : 0);
          removePod(ground.get(i), held.get(i), kind);
          if (isOver) {
            return true;
          }
        }
      }
      for (; nodes != 0; nodes &= nodes - 1) {
        int node = Long.numberOfTrailingZeros(nodes);
        if (used[node] < topology.nodes().get(node).count()
            && placeOnNewNode(next, node, isRepeated)) {
          return true;
        }
      }
      return false;
    }

    private boolean placeOnNewNode(int next, int node, boolean isRepeated) {
      int[] pods = new int[all.length];
      if (!tryAddPod(node, pods, order[next])) {
        return false;
      }
      used[node]++;
      held.add(pods);
      ground.add(node);
      boolean isOver = placeRemainingPods(next + 1, isRepeated ? held.size() - 1 : 0);
      held.remove(held.size() - 1);
      ground.remove(ground.size() - 1);
      used[node]--;
      removePod(node, pods, order[next]);
      return isOver;
    }

    /** Adds a pod to a node. Returns false if a scheduling rule forbids it. */
    private boolean tryAddPod(int node, int[] pods, int groupIndex) {
      int zone = topology.nodes().get(node).zone();
      if (hasConflictingPod(pods, topology.nodeConflicts()[groupIndex])
          || zone >= 0 && hasConflictingPod(inZone[zone], topology.zoneConflicts()[groupIndex])) {
        return false;
      }
      pods[groupIndex]++;
      boolean isAdmitted = satisfiesLimits(topology.nodeCaps(), pods);
      if (zone >= 0) {
        inZone[zone][groupIndex]++;
        isAdmitted &= satisfiesLimits(topology.zoneCaps(), inZone[zone]);
      }
      if (!isAdmitted) {
        removePod(node, pods, groupIndex);
      }
      return isAdmitted;
    }

    private void removePod(int node, int[] pods, int groupIndex) {
      int zone = topology.nodes().get(node).zone();
      pods[groupIndex]--;
      if (zone >= 0) {
        inZone[zone][groupIndex]--;
      }
    }
  }

  static int sum(int[] pods) {
    int sum = 0;
    for (int count : pods) {
      sum += count;
    }
    return sum;
  }

  private static boolean hasConflictingPod(int[] pods, long conflictMask) {
    for (long left = conflictMask; left != 0; left &= left - 1) {
      if (pods[Long.numberOfTrailingZeros(left)] > 0) {
        return true;
      }
    }
    return false;
  }

  private static boolean satisfiesLimits(List<Topology.PodLimit> caps, int[] pods) {
    for (Topology.PodLimit cap : caps) {
      if (!cap.isSatisfiedBy(pods)) {
        return false;
      }
    }
    return true;
  }
}
