package io.github.kafkak3s.operations.status.advice;

import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.StatusContext;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Builds the commands that run in a Kafka container. Every {@code kubectl exec} in a help message
 * comes from this class, which addresses a command only to a pod that can run it.
 */
public record PodCommands(StatusContext context) {
  /**
   * Returns whether {@code kubectl exec} is expected to work in a pod. The pod's own status is not
   * enough, because it stays unchanged when its Kubernetes node fails.
   */
  public boolean canRunIn(PodState pod) {
    return pod.runningSince().isPresent() && context.isReachable(pod);
  }

  /** Returns the command line that runs a command in a pod; empty if the pod cannot run it. */
  public Optional<String> exec(PodState pod, String command) {
    return canRunIn(pod)
        ? Optional.of(context.kubectlCommand("exec " + pod.name() + " -c kafka -- " + command))
        : Optional.empty();
  }

  /**
   * Returns the pods whose broker is running, and that can run a command. Pods that have just
   * returned their agent's report come first, and then ready pods.
   */
  public List<PodState> runningBrokers() {
    return context
        .kafkaPods(
            pod -> pod.isServing() && context.committed().isBrokerPod(pod.name()) && canRunIn(pod))
        .stream()
        .sorted(Comparator.comparing((PodState pod) -> !hasReported(pod))
            .thenComparing(pod -> !pod.isReady()))
        .toList();
  }

  private boolean hasReported(PodState pod) {
    return context.details().reportedUsage(pod.name()).time().isPresent();
  }

  /**
   * Returns the command that runs a Kafka CLI tool in the pod of a running broker. Without such a
   * pod, and for third-party manifests, returns only the tool and its arguments.
   */
  public String tool(String name, String verb, String arguments) {
    return runningBrokers().stream()
        .filter(pod -> context.committed().isGenerated())
        .findFirst()
        .map(
            pod -> context.committed().toolsFor(pod.name()).buildCommandLine(name, verb, arguments))
        .orElse((name + " " + verb).strip() + " " + arguments);
  }

  /**
   * Returns the command that runs a Kafka CLI tool in a pod whose own broker need not be running.
   * Empty if that pod cannot run the command, or if no broker is running.
   */
  public Optional<String> toolIn(PodState pod, String name, String arguments) {
    return runningBrokers().stream()
        .filter(broker -> canRunIn(pod))
        .findFirst()
        .map(broker -> context
            .committed()
            .toolsFor(broker.name())
            .inPod(pod.name())
            .buildCommandLine(name, "", arguments));
  }
}
