package io.github.kafkak3s.operations.status.diagnosis.kafka;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.operations.status.advice.BackupAdvice;
import io.github.kafkak3s.operations.status.advice.HoldAdvice;
import io.github.kafkak3s.operations.status.model.Hold;
import io.github.kafkak3s.operations.status.model.Hold.Reason;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.text.NameLists;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reports the brokers that the agent holds back, because they could erase other replicas. */
public record HeldBrokers(StatusContext context) {
  /** How long a broker may be held without any need for action. */
  private static final int USUAL_WAIT_MINUTES = 2;

  public List<Problem> findProblems() {
    List<Problem> problems = new ArrayList<>();
    diagnoseNewDisks().ifPresent(problems::add);
    for (PodState pod : heldFor(Reason.SHORT_LOG)) {
      String partitions = NameLists.joinNames(holdOf(pod).orElseThrow().subjects());
      problems.add(describe(
          HoldMessages.shortLog(pod.name(), partitions, hasOfflinePartitions()), List.of(pod)));
    }
    List<PodState> comparing = heldFor(Reason.COMPARING);
    if (!comparing.isEmpty()) {
      problems.add(describe(HoldMessages.comparing(), comparing));
    }
    return problems;
  }

  /** Returns the hold that explains best why a broker waits. A new disk also has short logs. */
  Optional<Hold> holdOf(PodState pod) {
    // The startup probe of a held container also succeeds, so that the liveness probe restarts it.
    if (pod.isReady()
        || context.log(pod).hasStarted()
        || !context.committed().isBrokerPod(pod.name())) {
      return Optional.empty();
    }
    return Stream.of(Reason.NEW_DISK, Reason.SHORT_LOG, Reason.COMPARING)
        .flatMap(reason -> context.findings(pod).hold(reason).stream())
        .findFirst();
  }

  List<PodState> heldFor(Reason reason) {
    return context.kafkaPods(
        pod -> holdOf(pod).filter(hold -> hold.reason() == reason).isPresent());
  }

  private Optional<Problem> diagnoseNewDisks() {
    List<PodState> held = heldFor(Reason.NEW_DISK);
    if (held.isEmpty()) {
      return Optional.empty();
    }
    // With a quorum, the brokers of a cluster without topics would have started by now.
    boolean areAllDisksLost = held.stream().allMatch(this::isOverdue)
        && held.size() == context.committed().brokers().size()
        && (context.controllers().hasMajority() || context.hasLeader());
    if (areAllDisksLost) {
      return Optional.of(new HoldAdvice(context)
          .describe(
              HoldMessages.allDisksNew(
                  new BackupAdvice(context).forLostRecords().orElse("")),
              Reason.NEW_DISK,
              held));
    }
    String brokers = NameLists.joinNames(PodState.names(held));
    return Optional.of(describe(
        HoldMessages.newDisk(
            brokers + (held.size() == 1 ? " has" : " have"), hasOfflinePartitions()),
        held));
  }

  private Problem describe(Problem problem, List<PodState> pods) {
    return new HoldAdvice(context)
        .describe(problem, holdOf(pods.get(0)).orElseThrow().reason(), pods)
        .withSeverity(pods.stream().anyMatch(this::needsAction) ? Severity.WARNING : Severity.INFO);
  }

  /** Without automatic recovery, only a request gives the partitions of a short log a leader. */
  private boolean needsAction(PodState pod) {
    boolean awaitsRequest = holdOf(pod).orElseThrow().reason() != Reason.COMPARING
        && !context.findings(pod).recoversAutomatically()
        && hasOfflinePartitions();
    return awaitsRequest || isOverdue(pod);
  }

  private boolean isOverdue(PodState pod) {
    return context.isOlderThan(
        holdOf(pod).flatMap(context::startOf).or(pod::runningSince), USUAL_WAIT_MINUTES);
  }

  private boolean hasOfflinePartitions() {
    return !context.kafka().partitions(each -> !each.hasLeader()).isEmpty();
  }
}
