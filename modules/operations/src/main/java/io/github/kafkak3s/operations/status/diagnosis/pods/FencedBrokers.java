package io.github.kafkak3s.operations.status.diagnosis.pods;

import io.github.kafkak3s.operations.status.advice.PodDeletion;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;
import java.util.List;

/**
 * Reports brokers that run, but no longer send heartbeats. Such a broker does not catch up, however
 * long one waits.
 */
public record FencedBrokers(StatusContext context) {

  /**
   * Reports the fenced brokers whose readiness probe does not notice it.
   *
   * @param explained the pods for which a cause is already known
   */
  public List<Problem> diagnoseReadyPods(List<String> explained) {
    return context.kafkaPods(pod -> pod.isReady() && context.isFencedWhileRunning(pod)).stream()
        .filter(pod -> !explained.contains(pod.name()))
        .map(
            pod -> diagnose(pod)
                .withPods(
                    List.of(pod.name()),
                    "leads no partitions, but is still ready, so an update or a drain can stop a second broker"))
        .toList();
  }

  Problem diagnose(PodState pod) {
    return ProcessMessages.fenced(
        context,
        pod.name(),
        pod.nodeName(),
        new PodDeletion(context).safeDeletionAdvice(List.of(pod)));
  }
}
