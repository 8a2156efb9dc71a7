package io.github.kafkak3s.lint.proof;

import io.github.kafkak3s.manifests.AvailabilityGuarantee.Capability;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Formats the results of a fault-tolerance proof as sentences. */
final class ProofSentences {
  /** The phrase that reports use for what stops working when the quorum is lost. */
  private static final String LEADER_ELECTION_PHRASE = "leader election";

  private ProofSentences() {}

  /**
   * Describes a failure that breaks a guarantee, such as {@code writes stop when a-1 and a-2 are
   * down}.
   */
  static String describeFailure(Capability promise, FailureType failure, MinimalFailure smallest) {
    String broken = describeOutage(List.of(promise));
    boolean areDisksLost = false;
    if (promise == Capability.DURABILITY) {
      AffectedComponent cause = smallest.cause();
      areDisksLost = !cause.electsUncleanly();
      if (cause.electsUncleanly()) {
        broken = "an unclean leader election can lose acknowledged records";
      } else if (cause.minIsr() < cause.replicas()) {
        // The loss also needs the other replicas to be behind.
        broken = "acknowledged records can be lost";
      } else {
        broken = "acknowledged records are lost";
      }
    }
    return broken + " " + smallest.describeCondition(failure, areDisksLost)
        + affectedTopicsSuffix(smallest);
  }

  /**
   * Describes the smallest pod failure that breaks each guarantee. Another type of failure, such as
   * a node failure, is described only if it breaks the guarantee with fewer failures.
   */
  static List<String> describeFailures(
      Map<Capability, Map<FailureType, MinimalFailure>> smallestFailures) {
    List<String> sentences = new ArrayList<>();
    for (FailureType failure : FailureType.values()) {
      Map<String, List<Capability>> together = new LinkedHashMap<>();
      Map<Capability, String> alone = new EnumMap<>(Capability.class);
      smallestFailures.forEach((promise, found) -> {
        if (shouldReportFailureType(failure, found)) {
          MinimalFailure smallest = found.get(failure);
          if (promise == Capability.DURABILITY) {
            alone.put(promise, describeFailure(promise, failure, smallest));
          } else {
            together
                .computeIfAbsent(
                    smallest.describeCondition(failure, false) + affectedTopicsSuffix(smallest),
                    key -> new ArrayList<>())
                .add(promise);
          }
        }
      });
      together.forEach((when, promises) -> sentences.add(describeOutage(promises) + " " + when));
      sentences.addAll(alone.values());
    }
    return sentences;
  }

  /**
   * Returns a sentence suffix that names the affected topics. If the failure breaks the quorum,
   * returns an empty string, because the sentence already names the quorum's pods.
   */
  private static String affectedTopicsSuffix(MinimalFailure smallest) {
    return smallest.cause().isQuorum() ? "" : " (" + smallest.cause().description() + ")";
  }

  private static boolean shouldReportFailureType(
      FailureType failure, Map<FailureType, MinimalFailure> failuresByType) {
    MinimalFailure pods = failuresByType.get(FailureType.POD);
    MinimalFailure smallest = failuresByType.get(failure);
    if (smallest == null || pods == null || failure == FailureType.POD) {
      // A guarantee that is broken without any failure gets no sentence here, because the report's
      // headline already states it.
      return smallest != null && (failure != FailureType.POD || smallest.size() > 0);
    }
    boolean isSooner = switch (failure) {
      // If the loss of one pod already breaks the guarantee, reporting rolling updates and drains
      // adds no information.
      case ROLL, DRAIN ->
        smallest.size() == 0 && (pods.size() > 1 || !smallest.pods().equals(pods.pods()));
      // A zone failure includes the failure of its nodes, so report it only if fewer zones than
      // nodes must fail to break the guarantee.
      case ZONE ->
        smallest.size() < pods.size()
            && (failuresByType.get(FailureType.NODE) == null
                || smallest.size() < failuresByType.get(FailureType.NODE).size());
      // Skip a node failure that involves the same pods as the pod failure. Pods that may share a
      // Kubernetes node are reported once, not for each guarantee.
      default ->
        smallest.size() < pods.size()
            && !Set.copyOf(smallest.pods()).equals(Set.copyOf(pods.pods()));
    };
    return isSooner && pods.size() > 0;
  }

  private static String describeOutage(List<Capability> promises) {
    List<String> subjects = promises.stream()
        .map(promise ->
            promise == Capability.CONTROL ? LEADER_ELECTION_PHRASE : promise.displayName())
        .toList();
    return MinimalFailure.joinNames(subjects)
        + (promises.equals(List.of(Capability.CONTROL)) ? " stops" : " stop");
  }
}
