package io.github.kafkak3s.lint.proof;

import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.manifests.AvailabilityGuarantee.Capability;
import java.util.List;
import java.util.stream.Stream;

/**
 * A smallest set of failures that breaks a guarantee, such as availability for writes.
 *
 * @param size the number of failures. It is 0 if the guarantee is always broken, or if the rolling
 *     update or drain alone breaks it
 * @param restartingPods the pods that a rolling update or drain takes down
 * @param failedPods the pods lost in each failure
 */
public record MinimalFailure(
    int size, List<String> restartingPods, List<List<String>> failedPods, AffectedComponent cause) {
  private static final int MAX_NAMES = 6;

  public MinimalFailure {
    restartingPods = List.copyOf(restartingPods);
    failedPods = List.copyOf(failedPods);
  }

  /**
   * Returns the number of failures that the cluster tolerates, or -1 if the guarantee is broken
   * without any failure.
   */
  public int toleratedFailures() {
    return size - 1;
  }

  public List<String> pods() {
    return Stream.concat(restartingPods.stream(), failedPods.stream().flatMap(List::stream))
        .toList();
  }

  /** Describes the effect, such as {@code writes stop when kafka-1 and kafka-2 are down}. */
  public String describe(Capability broken, FailureType failure) {
    return ProofSentences.describeFailure(broken, failure, this);
  }

  /**
   * Describes the failure, such as {@code when kafka-1 and kafka-2 are down}.
   *
   * @param failure the type of failure
   * @param areDisksLost whether the failed pods also lose their disks
   */
  String describeCondition(FailureType failure, boolean areDisksLost) {
    String names = joinNames(failedPods.stream().flatMap(List::stream).toList());
    boolean isOne = pods().size() - restartingPods.size() == 1;
    String fate = areDisksLost
        ? (isOne ? " loses its disk" : " lose their disks")
        : isOne ? " is down" : " are down";
    return switch (failure) {
      case POD -> size == 0 ? "even when nothing fails" : "when " + names + fate;
      case NODE, ZONE ->
        size == 0
            ? "even when nothing fails"
            : size == 1
                ? "when a %s that runs %s fails".formatted(failure.reportName(), names)
                : "when %s %ss that run %s fail".formatted(size, failure.reportName(), names);
      case ROLL, DRAIN -> {
        boolean isRoll = failure == FailureType.ROLL;
        String event = restartingPods.isEmpty()
            ? "during " + (isRoll ? "an update" : "a drain")
            : "while " + (isRoll ? "an update restarts " : "a drain evicts ")
                + joinNames(restartingPods);
        yield size == 0 ? event : event + " and " + names + fate;
      }
    };
  }

  /** Joins names into a phrase such as {@code kafka-1 and kafka-2}. Long lists are truncated. */
  public static String joinNames(List<String> names) {
    return names.size() > MAX_NAMES + 1
        ? String.join(", ", names.subList(0, MAX_NAMES)) + " and " + (names.size() - MAX_NAMES)
            + " more"
        : Texts.joinWithAnd(names);
  }
}
