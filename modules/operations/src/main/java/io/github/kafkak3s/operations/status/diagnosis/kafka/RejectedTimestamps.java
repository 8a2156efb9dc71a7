package io.github.kafkak3s.operations.status.diagnosis.kafka;

import io.github.kafkak3s.operations.status.advice.Advice;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.text.NameLists;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Reports brokers that reject records because of their timestamps, usually due to a wrong clock.
 */
public record RejectedTimestamps(StatusContext context) {
  private static final Duration LOOKBACK = Duration.ofMinutes(10);

  public Optional<Problem> diagnose() {
    List<PodState> pods = context.kafkaPods(pod -> context
        .log(pod)
        .hasExceptionSince(context.clockOf(pod).minus(LOOKBACK), "InvalidTimestampException"));
    if (pods.isEmpty()) {
      return Optional.empty();
    }
    List<String> nodes =
        pods.stream().map(PodState::nodeName).distinct().sorted().toList();
    return Optional.of(
        Problem.warning(
                "Kafka rejects records, because their timestamps are too far from its clock")
            .withPods(PodState.names(pods), "rejected records with InvalidTimestampException")
            .withHelp(
                "compare the output of \"date -u\" on " + NameLists.joinNames(nodes)
                    + " and on the producer's machine",
                "enable time synchronization on the machine that is wrong. Without a clock battery, a machine is behind after a power cut",
                Advice.STEP_CHRONY,
                "if the timestamps are intended, raise the topic's message.timestamp.after.max.ms or message.timestamp.before.max.ms. A record from the future then stops the retention by time of its partition until that date"));
  }
}
