package io.github.kafkak3s.lint.proof;

import io.github.kafkak3s.manifests.AvailabilityGuarantee.Capability;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the smallest failures that break one guarantee. For every minimal set of pods whose loss
 * breaks the guarantee, it computes the fewest failures that take down those pods.
 *
 * <p>If the Kubernetes nodes are unknown, it computes both the worst case (pods share nodes
 * wherever allowed) and the best case (no pods share a node). A result is reported only if both
 * cases agree.
 */
final class Prover {
  private final FailureModel model;
  private final Capability promise;
  private final PodPacker packing;
  private final Map<FailureType, MinimalFailure> worst = new EnumMap<>(FailureType.class);
  private final Map<FailureType, Integer> sure = new EnumMap<>(FailureType.class);

  private Prover(FailureModel model, Capability promise) {
    this.model = model;
    this.promise = promise;
    this.packing = new PodPacker(model.topology(), model.podGroupSizes());
  }

  /** Returns the smallest failure of each type, omitting unknown results. */
  static Map<FailureType, MinimalFailure> findSmallestFailures(
      FailureModel model, Capability promise) {
    Map<FailureType, MinimalFailure> known = new EnumMap<>(FailureType.class);
    Prover prover = new Prover(model, promise);
    if (!prover.search()) {
      return known;
    }
    for (Map.Entry<FailureType, MinimalFailure> found : prover.worst.entrySet()) {
      FailureType failure = found.getKey();
      int size = found.getValue().size();
      if (prover.sure.getOrDefault(failure, -1) == size && prover.isResultReliable(failure)) {
        known.put(failure, found.getValue());
      }
    }
    return known;
  }

  /**
   * Returns the smallest failure under the worst placement in the model's topology, even if other
   * placements are better. Returns empty if the result is unknown.
   */
  static Optional<MinimalFailure> findWorstCase(
      FailureModel model, Capability promise, FailureType failure) {
    Prover prover = new Prover(model, promise);
    return prover.search() && prover.isResultReliable(failure)
        ? Optional.ofNullable(prover.worst.get(failure))
        : Optional.empty();
  }

  /**
   * Returns a failure such that every smaller failure is survived in every placement, or empty if
   * there is no such result. Zones need an exact result, because the model lacks the unknown zones.
   */
  static Optional<MinimalFailure> findLowerBound(
      FailureModel model, Capability promise, FailureType failure) {
    return failure == FailureType.ZONE
        ? Optional.ofNullable(findSmallestFailures(model, promise).get(failure))
        : findWorstCase(model, promise, failure);
  }

  /** Records all breaking sets. Returns false if facts are missing or there are too many sets. */
  private boolean search() {
    return model.canEvaluate(promise) && model.visitBreakingSets(promise, this::recordBreakingSet);
  }

  /**
   * Returns whether the result for a failure type is reliable. Results for pod failures are always
   * reliable, because racks affect which replicas fail together but not how many pods may fail.
   */
  private boolean isResultReliable(FailureType failure) {
    return failure == FailureType.POD
        || !packing.isTruncated() && (promise == Capability.CONTROL || model.areRacksKnown());
  }

  private void recordBreakingSet(int[] pods, AffectedComponent cause) {
    int total = PodPacker.sum(pods);
    keepIfSmaller(FailureType.POD, total, new int[pods.length], splitIntoSinglePods(pods), cause);
    lowerGuaranteedBound(FailureType.POD, total);
    recordNodeFailures(pods, total, cause);
    recordZoneFailures(pods, cause);
    recordPlannedDowntime(FailureType.ROLL, pods, total, podsDownInRollingUpdate(pods), cause);
    int[] drained = new Drain(model, packing)
        .worstEviction(pods, away -> PodPacker.sum(podsCountedAsLost(away)));
    if (drained != null) {
      recordPlannedDowntime(FailureType.DRAIN, pods, total, drained, cause);
    }
  }

  private void keepIfSmaller(
      FailureType failure, int size, int[] planned, List<int[]> failed, AffectedComponent cause) {
    MinimalFailure known = worst.get(failure);
    if (known == null || size < known.size()) {
      worst.put(failure, toMinimalFailure(size, planned, failed, cause));
    }
  }

  private void lowerGuaranteedBound(FailureType failure, int size) {
    sure.put(failure, Math.min(size, sure.getOrDefault(failure, size)));
  }

  /**
   * Returns the largest failure count that is smaller than the smallest count found so far. There
   * is no limit if {@code bestCount} is null.
   */
  private static int largestFailureCountBelow(Integer bestCount) {
    return bestCount == null ? Topology.UNLIMITED : bestCount - 1;
  }

  private void recordNodeFailures(int[] pods, int total, AffectedComponent cause) {
    MinimalFailure known = worst.get(FailureType.NODE);
    int bound = largestFailureCountBelow(known == null ? null : known.size());
    List<int[]> nodes = bound < 0 ? null : packing.packOntoNodes(pods, bound);
    if (nodes != null) {
      keepIfSmaller(FailureType.NODE, nodes.size(), new int[pods.length], nodes, cause);
    }
    if (!model.topology().isKnown()) {
      lowerGuaranteedBound(FailureType.NODE, total);
    } else if (nodes != null) {
      lowerGuaranteedBound(FailureType.NODE, nodes.size());
    }
  }

  private void recordZoneFailures(int[] pods, AffectedComponent cause) {
    if (model.topology().zones().isEmpty()) {
      return;
    }
    boolean isSure = model.topology().isKnown();
    for (int kind = 0; kind < pods.length && !isSure; kind++) {
      if (pods[kind] > 0 && !model.topology().runsOnlyInKnownZones(kind)) {
        break;
      }
      isSure = kind == pods.length - 1;
    }
    MinimalFailure known = worst.get(FailureType.ZONE);
    int bound = largestFailureCountBelow(
        isSure ? sure.get(FailureType.ZONE) : known == null ? null : (Integer) known.size());
    List<int[]> zones = bound < 0 ? null : packing.packIntoZones(pods, bound);
    if (zones != null) {
      keepIfSmaller(FailureType.ZONE, zones.size(), new int[pods.length], zones, cause);
      if (isSure) {
        lowerGuaranteedBound(FailureType.ZONE, zones.size());
      }
    }
  }

  /** Records how many more pods must fail while a rolling update or drain has taken others down. */
  private void recordPlannedDowntime(
      FailureType failure, int[] pods, int total, int[] downPods, AffectedComponent cause) {
    int[] planned = podsCountedAsLost(downPods);
    int count = PodPacker.sum(planned);
    int[] rest = pods.clone();
    for (int kind = 0; kind < rest.length; kind++) {
      rest[kind] -= planned[kind];
    }
    keepIfSmaller(failure, total - count, planned, splitIntoSinglePods(rest), cause);
    boolean isSure = failure == FailureType.ROLL || model.topology().isKnown();
    lowerGuaranteedBound(failure, total - (isSure ? count : Math.min(count, 1)));
  }

  /**
   * Returns the pods that a rolling update or drain has taken down and that count as lost for the
   * guarantee being checked.
   *
   * <p>For durability, a pod counts only if it loses its data by restarting. Other pods merely fall
   * behind, which the breaking sets already allow for.
   */
  private int[] podsCountedAsLost(int[] downPods) {
    int[] missing = downPods.clone();
    for (int kind = 0; kind < missing.length; kind++) {
      if (promise == Capability.DURABILITY && !model.podGroups().get(kind).isVolatile()) {
        missing[kind] = 0;
      }
    }
    return missing;
  }

  /** Returns the subset of the given pods that a rolling update can take down at once. */
  private int[] podsDownInRollingUpdate(int[] pods) {
    int[] left = model.maxUnavailable().clone();
    int[] rolled = new int[pods.length];
    int leftOverall = 1;
    for (int kind = 0; kind < pods.length; kind++) {
      int workload = model.podGroups().get(kind).workload();
      if (left[workload] == RollingUpdate.ONE_POD_OVERALL) {
        rolled[kind] = Math.min(pods[kind], leftOverall);
        leftOverall -= rolled[kind];
      } else {
        rolled[kind] = Math.min(pods[kind], left[workload]);
        left[workload] -= rolled[kind];
      }
    }
    return rolled;
  }

  private static List<int[]> splitIntoSinglePods(int[] pods) {
    List<int[]> singles = new ArrayList<>();
    for (int kind = 0; kind < pods.length; kind++) {
      for (int i = 0; i < pods[kind]; i++) {
        int[] one = new int[pods.length];
        one[kind] = 1;
        singles.add(one);
      }
    }
    return singles;
  }

  /** Converts pod counts to names, using the first pods of each group. */
  private MinimalFailure toMinimalFailure(
      int size, int[] planned, List<int[]> failed, AffectedComponent cause) {
    int[] next = new int[planned.length];
    List<String> away = takePodNames(planned, next);
    List<List<String>> groups = new ArrayList<>(failed.size());
    for (int[] pods : failed) {
      groups.add(takePodNames(pods, next));
    }
    return new MinimalFailure(size, away, groups, cause);
  }

  private List<String> takePodNames(int[] pods, int[] next) {
    List<String> names = new ArrayList<>();
    for (int kind = 0; kind < pods.length; kind++) {
      for (int i = 0; i < pods[kind]; i++) {
        names.add(model.podGroups().get(kind).pods().get(next[kind]++));
      }
    }
    return names;
  }
}
