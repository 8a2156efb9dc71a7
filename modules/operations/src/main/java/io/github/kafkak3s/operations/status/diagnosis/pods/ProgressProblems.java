package io.github.kafkak3s.operations.status.diagnosis.pods;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.operations.status.model.LogLoading;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.Progress;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.text.Sizes;
import io.github.kafkak3s.operations.status.text.Timestamps;
import java.util.Optional;

/** Reports how far a broker is with loading its partitions, and with copying them. */
public record ProgressProblems(StatusContext context) {
  private static final int USUAL_CATCH_UP_MINUTES = 60;

  Problem diagnoseLoading(PodState pod, LogLoading loading) {
    Problem problem = loading.isStalled()
        ? ProcessMessages.loadingStalled(pod.name(), pod.nodeName())
        : ProcessMessages.loading(pod.name(), loading.isRecovery());
    return problem.withEvidence(describe(loading));
  }

  static String describe(LogLoading loading) {
    Progress partitions = loading.partitions();
    String text = "loaded " + partitions.done() + " of " + partitions.total() + " partitions";
    if (loading.bytes().total() > 0) {
      text += " and " + describeBytes(loading.bytes());
    }
    return text
        + loading.elapsed().map(time -> " in " + Timestamps.format(time)).orElse("")
        + loading
            .remainingTime()
            .map(time -> ". The rest takes about " + Timestamps.format(time))
            .orElse("");
  }

  /**
   * Reports a broker that copies records from the leaders.
   *
   * @param partitions a count such as {@code 6 of 56 partitions}
   */
  public Problem diagnoseCatchUp(String pod, String partitions) {
    Problem problem = ProcessMessages.outOfSync(context, pod, partitions);
    Optional<PodState> running =
        context.kafkaPods(each -> each.name().equals(pod)).stream().findFirst();
    boolean isLong =
        context.isOlderThan(running.flatMap(PodState::runningSince), USUAL_CATCH_UP_MINUTES);
    return problem
        .withSeverity(isLong ? Severity.WARNING : Severity.INFO)
        .withEvidence(running.flatMap(this::describeCopy).orElse(""));
  }

  private Optional<String> describeCopy(PodState pod) {
    long rate = context.findings(pod).replicationBytesPerSecond();
    // The rate includes new records, so the time is a lower bound.
    return context
        .committed()
        .nodeId(pod.name())
        .map(id -> context.kafka().logDirs().copiedBytes(id, context.kafka().partitions()))
        .filter(copied -> !copied.isComplete())
        .map(copied -> "copied " + describeBytes(copied)
            + copied
                .remainingTime(rate)
                .map(time -> ". At " + Sizes.format(rate) + "/s, the rest takes at least "
                    + Timestamps.format(time))
                .orElse(""));
  }

  private static String describeBytes(Progress bytes) {
    return Sizes.format(bytes.done()) + " of " + Sizes.format(bytes.total());
  }
}
