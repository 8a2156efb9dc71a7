package io.github.kafkak3s.operations.status.diagnosis.nodes;

import io.github.kafkak3s.operations.status.diagnosis.pods.ProcessProblems;
import io.github.kafkak3s.operations.status.model.CpuStats;
import io.github.kafkak3s.operations.status.model.Event;
import io.github.kafkak3s.operations.status.model.KafkaState;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.text.NameLists;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Reports overloaded Kubernetes nodes and CPU limits that starve Kafka of CPU. The symptoms are
 * probe timeouts, repeated controller elections and an unresponsive Kafka.
 */
public record BusyNodeProblems(StatusContext context, KafkaState kafka) {
  /**
   * The number of voting rounds that a normal election logs: one in the Prospective state and one
   * in the Candidate state.
   */
  private static final int MAX_ELECTIONS = 2;

  /**
   * Returns the problems caused by CPU starvation. Queries CPU statistics only if Kafka appears
   * slow, because each query starts a process in a pod.
   */
  public List<Problem> findProblems() {
    List<PodState> running = context.kafkaPods(pod -> pod.runningSince().isPresent());
    if (!kafka.isLeaderless()
        && !kafka.query().isSlow()
        && running.stream().noneMatch(this::isSlow)) {
      return List.of();
    }
    Map<PodState, CompletableFuture<Optional<CpuStats>>> answers = new LinkedHashMap<>();
    running.forEach(pod -> answers.put(pod, cpuStats(pod)));
    Map<PodState, CpuStats> slow = new LinkedHashMap<>();
    answers.forEach((pod, answer) ->
        answer.join().filter(CpuStats::isStarved).ifPresent(time -> slow.put(pod, time)));
    List<String> nodes = slow.keySet().stream()
        .filter(pod -> !slow.get(pod).isThrottled())
        .map(PodState::nodeName)
        .distinct()
        .sorted(NameLists.NATURAL_ORDER)
        .toList();
    Map<String, Problem> problems = new LinkedHashMap<>();
    slow.forEach((pod, time) -> {
      Problem cause = time.isThrottled()
          ? NodeMessages.cpuLimit(context)
          : NodeMessages.busyNodes(NameLists.nounWithNames("node", nodes));
      Problem own = cause.withPods(List.of(pod.name()));
      Problem all =
          problems.getOrDefault(own.cause(), own).merge(own).withEvidence(pod.name() + ": " + time);
      problems.put(own.cause(), findProbeTimeout(pod).map(all::withEvidence).orElse(all));
    });
    return List.copyOf(problems.values());
  }

  /** Queries a pod's CPU wait and throttling statistics. */
  private CompletableFuture<Optional<CpuStats>> cpuStats(PodState pod) {
    return context
        .committed()
        .node(pod.name())
        .map(context.details()::cpuStats)
        .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty()));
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
