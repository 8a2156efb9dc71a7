package io.github.kafkak3s.operations.status;

import io.github.kafkak3s.operations.kubectl.Background;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * Reports overloaded Kubernetes nodes and CPU limits that starve Kafka of CPU. The symptoms are
 * probe timeouts, repeated controller elections and an unresponsive Kafka.
 */
record BusyNodeProblems(StatusContext context, KafkaState kafka) {
  /**
   * The number of voting rounds that a normal election logs: one in the Prospective state and one
   * in the Candidate state.
   */
  private static final int MAX_ELECTIONS = 2;

  /**
   * Returns the problems caused by CPU starvation. Queries CPU statistics only if Kafka appears
   * slow, because each query starts a process in a pod.
   */
  List<Problem> findProblems() {
    List<PodState> running = context.kafkaPods(pod -> pod.runningSince().isPresent());
    if (!kafka.isLeaderless() && !kafka.isSlow() && running.stream().noneMatch(this::isSlow)) {
      return List.of();
    }
    Map<PodState, CompletableFuture<Optional<CpuStats>>> answers = new LinkedHashMap<>();
    running.forEach(pod -> answers.put(pod, Background.run(() -> cpuStats(pod))));
    Map<PodState, CpuStats> slow = new LinkedHashMap<>();
    answers.forEach((pod, answer) ->
        answer.join().filter(CpuStats::isStarved).ifPresent(time -> slow.put(pod, time)));
    List<String> nodes = slow.keySet().stream()
        .filter(pod -> !slow.get(pod).isThrottled())
        .map(PodState::nodeName)
        .distinct()
        .sorted(NameLists.NATURAL_ORDER)
        .toList();
    Map<String, Problem> problems = new TreeMap<>();
    slow.forEach((pod, time) -> {
      String cause = time.isThrottled() ? "CPU limit" : "busy nodes";
      Problem own = Causes.of(context, cause, NameLists.nounWithNames("node", nodes))
          .withPods(List.of(pod.name()));
      Problem all =
          problems.getOrDefault(cause, own).merge(own).withEvidence(pod.name() + ": " + time);
      problems.put(cause, findProbeTimeout(pod).map(all::withEvidence).orElse(all));
    });
    return List.copyOf(problems.values());
  }

  /** Queries a pod's CPU wait and throttling statistics. */
  private Optional<CpuStats> cpuStats(PodState pod) {
    return context
        .committed()
        .node(pod.name())
        .flatMap(node -> CpuStats.of(
            context.queries().cpuStats(pod.name(), node.container().name()).text()));
  }

  /**
   * Returns whether a pod appears slow. A long startup or repeated elections are treated as
   * symptoms only if the quorum is able to elect a leader. Without a majority, both also occur on
   * an idle machine.
   */
  private boolean isSlow(PodState pod) {
    Instant since = Collections.max(
        List.of(context.latestKafkaStartTime().plusSeconds(30), context.time().minusSeconds(120)));
    return findProbeTimeout(pod).isPresent()
        || context.controllers().mayHaveLeader()
            && (context.log(pod).countElectionsSince(since) > MAX_ELECTIONS
                || !pod.isServing() && context.isOlderThan(pod.runningSince(), 1));
  }

  /** Returns the last probe event of an unready pod, if that probe timed out. */
  private Optional<Event> findProbeTimeout(PodState pod) {
    return context
        .lastFailedProbe(pod)
        .filter(probe -> !pod.isReady() && ProcessProblems.isProbeTimeout(probe));
  }
}
