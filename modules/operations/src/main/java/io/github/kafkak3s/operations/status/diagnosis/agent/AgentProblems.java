package io.github.kafkak3s.operations.status.diagnosis.agent;

import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.text.Timestamps;
import java.util.List;

/** Reports the agent's tasks that keep failing, and its hooks that Kafka has never called. */
public record AgentProblems(StatusContext context) {
  public List<Problem> diagnoseMissedHooks() {
    return context.kafkaPods().stream()
        .flatMap(pod -> context.findings(pod).missedHooks().stream()
            .map(hook -> AgentMessages.missedHook(hook).withPods(List.of(pod.name()))))
        .toList();
  }

  public List<Problem> diagnoseFailingTasks() {
    return context.kafkaPods().stream()
        .flatMap(pod -> context.findings(pod).failingTasks().keySet().stream())
        .distinct()
        .sorted()
        .map(this::diagnoseTask)
        .toList();
  }

  private Problem diagnoseTask(String task) {
    List<PodState> pods =
        context.kafkaPods(pod -> context.findings(pod).failingTasks().containsKey(task));
    return AgentMessages.failingTask(
            task, context.kubectlCommand("logs " + pods.get(0).name() + " -c kafka"))
        .withPods(PodState.names(pods))
        .withEvidence(pods.stream()
            .map(pod -> "every run in " + pod.name() + " has failed for "
                + Timestamps.format(context.findings(pod).failingTasks().get(task))));
  }
}
