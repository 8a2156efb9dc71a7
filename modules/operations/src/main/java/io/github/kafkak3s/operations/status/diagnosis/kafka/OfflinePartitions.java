package io.github.kafkak3s.operations.status.diagnosis.kafka;

import io.github.kafkak3s.manifests.nodes.AgentPart;
import io.github.kafkak3s.manifests.nodes.NewDiskProtection;
import io.github.kafkak3s.operations.status.advice.BackupAdvice;
import io.github.kafkak3s.operations.status.advice.DiskDeletion;
import io.github.kafkak3s.operations.status.advice.HoldAdvice;
import io.github.kafkak3s.operations.status.advice.PodCommands;
import io.github.kafkak3s.operations.status.model.ElectionObstacle;
import io.github.kafkak3s.operations.status.model.Hold;
import io.github.kafkak3s.operations.status.model.Hold.Reason;
import io.github.kafkak3s.operations.status.model.Partition;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Help;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.text.NameLists;
import java.util.List;
import java.util.Optional;

/**
 * Explains how replicated partitions without a leader come back. The agent elects a leader by
 * itself if that loses nothing, so the advice here is for the cases in which a person must decide.
 * It is ordered by cost: start the absent brokers, request an election, override a hold.
 */
final class OfflinePartitions {
  private final StatusContext context;
  private final List<Partition> offline;
  private final PodCommands commands;
  private final HeldBrokers holds;
  private final String partitions;

  /** The pods with a replica whose broker is running, the best one for a command first. */
  private final List<PodState> running;

  /** The pods with a replica whose broker is held. */
  private final List<PodState> held;

  /** The names of the other pods with a replica; empty if there is none. */
  private final String absent;

  OfflinePartitions(StatusContext context, List<Partition> offline) {
    this.context = context;
    this.offline = offline;
    commands = new PodCommands(context);
    holds = new HeldBrokers(context);
    partitions = NameLists.joinNames(Partition.names(offline));
    List<String> replicas =
        replicaPods(offline.stream().filter(each -> each.replicas().size() > 1).toList());
    running = commands.runningBrokers().stream()
        .filter(pod -> replicas.contains(pod.name()))
        .toList();
    held = context.kafkaPods(pod ->
        replicas.contains(pod.name()) && holds.holdOf(pod).isPresent() && commands.canRunIn(pod));
    absent = NameLists.joinNames(replicaPods(offline).stream()
        .filter(pod ->
            !PodState.names(running).contains(pod) && !PodState.names(held).contains(pod))
        .toList());
  }

  /** Returns the problem with the advice that fits the running and the held replicas. */
  Problem diagnose(Problem general) {
    boolean hasProcedure = context.committed().protectsNewDisks() || context.isAgentOff();
    Problem problem = hasProcedure ? advise().orElse(general) : general;
    return problem.withMoreHelp(new DiskDeletion(context).erasureWarning());
  }

  private Optional<Problem> advise() {
    if (!running.isEmpty()) {
      return Optional.of(running.stream()
          .filter(this::canElect)
          .findFirst()
          .map(this::adviseElection)
          .orElseGet(this::adviseUncleanElection));
    }
    String restore = new BackupAdvice(context).forLostRecords().orElse("");
    Optional<Problem> shortLogs = overrideCommand(Reason.SHORT_LOG)
        .map(start -> OfflineMessages.hasOnlyShortLogs(partitions, absent, start, restore));
    if (shortLogs.isPresent() || held.stream().anyMatch(pod -> isHeldFor(pod, Reason.COMPARING))) {
      // A broker that only compares its logs has its records, and starts by itself.
      return shortLogs;
    }
    return overrideCommand(Reason.NEW_DISK)
        .map(start -> OfflineMessages.hasNoRunningReplica(partitions, absent, start, restore));
  }

  /** An agent that the manifests have just turned off still takes requests. */
  private boolean canElect(PodState pod) {
    return context.runs(pod, AgentPart.LOG_GUARD) || context.findings(pod).reportsHooks();
  }

  private Problem adviseUncleanElection() {
    String elect = commands.tool(
        "kafka-leader-election", "", "--election-type unclean --all-topic-partitions");
    return OfflineMessages.awaitsUncleanElection(partitions, absent, elect)
        .withMoreHelp(overridesAfterElection());
  }

  private Problem adviseElection(PodState elector) {
    BlockedElections blocked = new BlockedElections(context, offline);
    String elect = commands
        .exec(elector, "touch /tmp/" + NewDiskProtection.ELECTION_REQUEST_FILE)
        .orElseThrow();
    List<String> ignored = PodState.names(
        held.stream().filter(pod -> isIgnoredByElection(pod, elector)).toList());
    String warning =
        ignored.isEmpty() ? "" : OfflineMessages.ignoresHeldLogs(NameLists.joinNames(ignored));
    Problem problem;
    if (context.findings(elector).recoversAutomatically()) {
      problem = absent.isEmpty()
          ? OfflineMessages.awaitsLostDisks(partitions, warning, elect)
          : OfflineMessages.awaitsAbsentBrokers(partitions, absent, warning, elect);
    } else if (absent.isEmpty() && ignored.isEmpty() && !blocked.has(ElectionObstacle.CONFLICT)) {
      problem = OfflineMessages.awaitsSafeRequest(partitions, elect);
    } else {
      problem = OfflineMessages.awaitsRequest(partitions, absent, warning, elect);
    }
    return blocked.explain(
        problem.withHelp(problem.help(), overridesAfterElection(), OfflineMessages.RUNBOOK));
  }

  /** Agents of defaults version 13 or earlier compare only the running replicas. */
  private boolean isIgnoredByElection(PodState pod, PodState elector) {
    Hold hold = holds.holdOf(pod).orElseThrow();
    return hold.reason() != Reason.NEW_DISK
        && (hold.isOfOlderAgent() || !context.findings(elector).reportsHooks());
  }

  private String overridesAfterElection() {
    return Help.lines(held.stream()
        .filter(pod -> !isHeldFor(pod, Reason.COMPARING))
        .map(pod -> OfflineMessages.startAfterElection(pod.name(), overrideCommand(pod)))
        .toList());
  }

  private Optional<String> overrideCommand(Reason reason) {
    return held.stream()
        .filter(pod -> isHeldFor(pod, reason))
        .findFirst()
        .map(this::overrideCommand);
  }

  private String overrideCommand(PodState pod) {
    return new HoldAdvice(context)
        .overrideCommand(pod, holds.holdOf(pod).orElseThrow().reason())
        .orElseThrow();
  }

  private boolean isHeldFor(PodState pod, Reason reason) {
    return holds.heldFor(reason).contains(pod);
  }

  private List<String> replicaPods(List<Partition> selected) {
    return context
        .committed()
        .podNamesOf(selected.stream().flatMap(each -> each.replicas().stream()));
  }
}
