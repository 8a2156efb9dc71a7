package io.github.kafkak3s.brokers.rehearse;

import io.github.kafkak3s.brokers.local.LocalChange;
import java.util.List;

/**
 * The result of rehearsing one Kafka cluster.
 *
 * @param file the manifest file of the cluster's first workload
 * @param cluster the namespace and name of that workload, such as {@code kafka/kafka}
 * @param release the Kafka release that ran, such as {@code 4.3.1}
 * @param pods the pods that ran
 * @param steps the step results, in execution order
 * @param predictions the predictions and observations, in execution order
 * @param traffic the client statistics
 * @param timeline the recorded state changes and events
 * @param localChanges the differences between the bundle and the local cluster
 * @param untestedParts descriptions of the parts of the bundle that were not tested
 */
public record Rehearsal(
    String file,
    String cluster,
    String release,
    List<PodInfo> pods,
    List<StepResult> steps,
    List<Prediction> predictions,
    Traffic traffic,
    Timeline timeline,
    List<LocalChange> localChanges,
    List<String> untestedParts) {
  /**
   * A pod that took part in the rehearsal.
   *
   * @param name the pod name
   * @param id the Kafka node ID
   * @param roles the KRaft roles: {@code broker}, {@code controller} or both
   * @param workload the workload that owns the pod, such as {@code StatefulSet/kafka}
   */
  public record PodInfo(String name, int id, List<String> roles, String workload) {}

  /**
   * Producer and consumer statistics for a rehearsal.
   *
   * @param sent the number of records sent with acks=all
   * @param acknowledged the number of acknowledged records
   * @param failed the number of records that the producer failed to send
   * @param read the number of distinct records consumed
   * @param lost the number of acknowledged records missing from the final read
   * @param longestGap the longest time that a partition had pending records without acknowledging
   *     any of them, in ms
   * @param longestGapAt the start time of that gap
   */
  public record Traffic(
      long sent,
      long acknowledged,
      long failed,
      long read,
      long lost,
      long longestGap,
      long longestGapAt) {}

  /** The overall result of a rehearsal. */
  public enum Verdict {
    /** Every step passed, every guarantee held, and all observations matched the model. */
    HOLDS,
    /** A step failed or a guarantee was broken. */
    BROKEN,
    /** Nothing failed, but an observation contradicted the model. */
    DISAGREES,
    /** The timeout expired before the rehearsal finished, with no failure up to that point. */
    UNFINISHED
  }

  /**
   * Returns the verdict. A failure takes precedence over a disagreement with the model, which takes
   * precedence over a timeout.
   */
  public Verdict verdict() {
    boolean isBroken = steps.stream().anyMatch(step -> step.outcome() == StepResult.Outcome.FAILED)
        || predictions.stream().anyMatch(Prediction::violatesGuarantee);
    if (isBroken) {
      return Verdict.BROKEN;
    }
    if (predictions.stream().anyMatch(Prediction::isDisagreement)) {
      return Verdict.DISAGREES;
    }
    return steps.stream().anyMatch(step -> step.outcome() == StepResult.Outcome.UNFINISHED)
        ? Verdict.UNFINISHED
        : Verdict.HOLDS;
  }

  public long durationMillis() {
    return steps.stream().mapToLong(StepResult::to).max().orElse(0);
  }
}
