package io.github.kafkak3s.operations.status.diagnosis.pods;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.operations.status.model.ContainerState;
import io.github.kafkak3s.operations.status.model.ContainerState.Termination;
import io.github.kafkak3s.operations.status.model.FailureLog;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.problem.Trait;
import io.github.kafkak3s.operations.status.text.NameLists;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Reports the crashes after which Kafka runs again. Kubernetes keeps only the last termination of a
 * container, and only until its pod is replaced.
 */
public record RecentCrashes(StatusContext context) {
  /** How long a crash is a warning. Kubernetes keeps the events that explain a kill as long. */
  private static final int WARNING_MINUTES = 60;

  private static final int NOTICE_MINUTES = 24 * 60;

  private enum Kind {
    IN_LAST_HOUR("crashed in the last hour"),
    IN_LAST_DAY("crashed in the last 24 hours"),
    /** The next start has shown that the cause is gone. */
    FAILED_START("failed to start, but succeeded later");

    private final String description;

    Kind(String description) {
      this.description = description;
    }
  }

  private record Crash(PodState pod, Termination end, Kind kind, Problem cause) {}

  /**
   * Returns one problem for each cause.
   *
   * @param failing the pods for which an error has been found; unready ones are skipped
   */
  public List<Problem> findProblems(List<String> failing) {
    return context.kafkaPods(pod -> pod.isReady() || !failing.contains(pod.name())).stream()
        .flatMap(pod -> pod.containers().stream()
            .filter(container -> context.committed().runsKafka(pod, container))
            .flatMap(container -> findCrash(pod, container).stream()))
        .collect(Collectors.groupingBy(
            crash -> List.of(crash.kind(), crash.cause().cause()),
            LinkedHashMap::new,
            Collectors.toList()))
        .values()
        .stream()
        .map(RecentCrashes::describe)
        .toList();
  }

  private Optional<Crash> findCrash(PodState pod, ContainerState container) {
    return container
        .lastTermination()
        .filter(end -> end.isFailure() && container.runningSince().isPresent())
        .filter(end -> !context.isOlderThan(timeOf(end, container), NOTICE_MINUTES))
        .flatMap(end -> classify(pod, container, end));
  }

  private Optional<Crash> classify(PodState pod, ContainerState container, Termination end) {
    ProcessProblems process = new ProcessProblems(context);
    if (process.wasStoppedOnRequest(pod, container, end)) {
      return Optional.empty();
    }
    boolean isOld = context.isOlderThan(timeOf(end, container), WARNING_MINUTES);
    Problem cause = isOld && end.isUnexplainedKill()
        ? ProcessMessages.killedEarlier(pod.nodeName())
        : process.diagnoseFailure(pod, container, end);
    FailureLog log = context.log(pod, container, true);
    // Until the next start has succeeded, PodProblems decides whether a failed start still matters.
    if (end.exitCode() == 1
        && (log.hasFailedToStart() || (!pod.isServing() && !log.hasStarted()))) {
      return pod.isServing()
          ? Optional.of(new Crash(pod, end, Kind.FAILED_START, cause))
          : Optional.empty();
    }
    return Optional.of(new Crash(pod, end, isOld ? Kind.IN_LAST_DAY : Kind.IN_LAST_HOUR, cause));
  }

  private static Optional<Instant> timeOf(Termination end, ContainerState container) {
    return end.finishedAt().or(container::runningSince);
  }

  private static Problem describe(List<Crash> crashes) {
    Crash first = crashes.get(0);
    List<String> pods = crashes.stream().map(crash -> crash.pod().name()).toList();
    Problem problem = first
        .cause()
        .withCause(NameLists.joinNames(pods) + " " + first.kind().description + ". "
            + first.cause().cause())
        .withPods(pods, "restarted, and may crash again");
    for (Crash crash : crashes) {
      problem = problem
          .withEvidence(crash.cause().evidence().stream())
          .withEvidence(
              crash.end().finishedAt().orElse(Instant.MIN),
              crash.pod().name() + " exited with code " + crash.end().exitCode());
    }
    Problem notice = problem.withSeverity(Severity.INFO).withTraits(Trait.NOTICE);
    return switch (first.kind()) {
      case IN_LAST_HOUR -> problem.withSeverity(Severity.WARNING);
      case IN_LAST_DAY -> notice;
      case FAILED_START -> notice.withEffect("").withHelp().withRule("");
    };
  }
}
