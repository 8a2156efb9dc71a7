package io.github.kafkak3s.operations.status.diagnosis.kafka;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NewDiskProtection;
import io.github.kafkak3s.operations.status.advice.BackupAdvice;
import io.github.kafkak3s.operations.status.advice.DiskDeletion;
import io.github.kafkak3s.operations.status.model.AgentFindings;
import io.github.kafkak3s.operations.status.model.AgentFindings.Hold;
import io.github.kafkak3s.operations.status.model.Partition;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.text.NameLists;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reports the brokers that wait with a new disk or a short log, and explains how replicated
 * partitions without a leader come back. The brokers elect a leader by themselves if that loses
 * nothing, so the advice here is for the cases in which a person must decide.
 */
public record OfflinePartitions(StatusContext context) {
  /** How long a broker with a new disk may wait without any need for action. */
  private static final int USUAL_WAIT_MINUTES = 2;

  /** Reports the brokers that do not start because they could erase other replicas. */
  public List<Problem> diagnoseWaitingBrokers() {
    List<Problem> problems = new ArrayList<>();
    diagnoseNewDisks().ifPresent(problems::add);
    for (PodState pod : context.kafkaPods(each -> !each.isServing() && !hasNewDisk(each))) {
      diagnoseHold(pod)
          .ifPresent(problem -> problems.add(problem
              .withPods(List.of(pod.name()))
              .withSeverity(isOverdue(pod) ? Severity.WARNING : Severity.INFO)));
    }
    return problems;
  }

  private Optional<Problem> diagnoseHold(PodState pod) {
    AgentFindings findings = context.findings(pod);
    if (findings.has(Hold.SHORT_LOG)) {
      return Optional.of(OfflineMessages.shortLog(
          pod.name(), NameLists.joinNames(findings.subjectsOf(Hold.SHORT_LOG))));
    }
    return findings.has(Hold.COMPARING)
        ? Optional.of(OfflineMessages.comparing())
        : Optional.empty();
  }

  private boolean isOverdue(PodState pod) {
    return context.isOlderThan(pod.runningSince(), USUAL_WAIT_MINUTES);
  }

  private boolean hasNewDisk(PodState pod) {
    return context.details().reportedUsage(pod.name()).waitsWithNewDisk();
  }

  private Optional<Problem> diagnoseNewDisks() {
    List<PodState> waiting = waitingPods().stream().filter(this::hasNewDisk).toList();
    if (waiting.isEmpty()) {
      return Optional.empty();
    }
    List<String> names = PodState.names(waiting);
    boolean isOverdue = waiting.stream().allMatch(this::isOverdue);
    // With a quorum, the brokers of a cluster without topics would have started by now.
    boolean areAllDisksLost = isOverdue
        && names.size() == context.committed().brokers().size()
        && (context.controllers().hasMajority() || context.hasLeader());
    if (areAllDisksLost) {
      return Optional.of(OfflineMessages.allDisksNew(startCommand(names.get(0)), restoreAdvice())
          .withPods(names));
    }
    return Optional.of(
        OfflineMessages.newDisk(NameLists.joinNames(names) + (names.size() == 1 ? " has" : " have"))
            .withSeverity(isOverdue ? Severity.WARNING : Severity.INFO)
            .withPods(names));
  }

  /**
   * Returns the problem of offline partitions, with the advice for those that have several
   * replicas.
   */
  Problem diagnose(Problem general, List<Partition> offline) {
    if (!context.committed().protectsNewDisks()) {
      return general.withMoreHelp(DiskDeletion.erasureWarning(context.committed()));
    }
    String partitions = NameLists.joinNames(Partition.names(offline));
    List<String> replicas =
        replicaPods(offline.stream().filter(each -> each.replicas().size() > 1).toList());
    List<String> running =
        context.podNames(pod -> replicas.contains(pod.name()) && pod.isServing());
    List<String> waiting =
        PodState.names(waitingPods()).stream().filter(replicas::contains).toList();
    String absent = NameLists.joinNames(replicaPods(offline).stream()
        .filter(pod -> !running.contains(pod) && !waiting.contains(pod))
        .toList());
    if (!running.isEmpty()) {
      String elect = exec(running.get(0), "touch /tmp/" + NewDiskProtection.ELECTION_REQUEST_FILE);
      Problem problem = absent.isEmpty()
          ? OfflineMessages.awaitsLostDisks(partitions, elect)
          : OfflineMessages.awaitsAbsentBrokers(partitions, absent, elect);
      if (!context.usage(running.get(0)).findings().recoversAutomatically()) {
        problem = OfflineMessages.awaitsRequest(partitions, absent, elect);
      }
      return new BlockedElections(context, offline, running.get(0)).explain(problem);
    }
    List<String> shortened =
        context.podNames(pod -> waiting.contains(pod.name()) && !hasNewDisk(pod));
    if (!shortened.isEmpty()) {
      return OfflineMessages.hasOnlyShortLogs(
          partitions, absent, startCommand(shortened.get(0)), restoreAdvice());
    }
    return waiting.isEmpty()
        ? general
        : OfflineMessages.hasNoRunningReplica(
            partitions, absent, startCommand(waiting.get(0)), restoreAdvice());
  }

  private String restoreAdvice() {
    return new BackupAdvice(context).forLostRecords().orElse("");
  }

  private String startCommand(String pod) {
    if (context.details().reportedUsage(pod).findings().has(Hold.SHORT_LOG)) {
      return exec(pod, "touch /tmp/start-broker");
    }
    KafkaNode node = context.committed().node(pod).orElseThrow();
    return exec(
        pod, "rm " + node.logDirectories().get(0).path() + "/" + NewDiskProtection.MARKER_FILE);
  }

  private String exec(String pod, String command) {
    return context.kubectlCommand("exec " + pod + " -c kafka -- " + command);
  }

  private List<PodState> waitingPods() {
    return context.kafkaPods(pod -> !pod.isServing()
        && context.committed().isBrokerPod(pod.name())
        && (hasNewDisk(pod) || context.findings(pod).has(Hold.SHORT_LOG)));
  }

  private List<String> replicaPods(List<Partition> partitions) {
    return context
        .committed()
        .podNamesOf(partitions.stream().flatMap(each -> each.replicas().stream()));
  }
}
