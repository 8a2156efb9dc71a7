package io.github.kafkak3s.operations.status.diagnosis.topics;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.operations.status.advice.PodCommands;
import io.github.kafkak3s.operations.status.diagnosis.backups.BackupStatus;
import io.github.kafkak3s.operations.status.model.CommittedManifests;
import io.github.kafkak3s.operations.status.model.ProvisionerReport;
import io.github.kafkak3s.operations.status.model.ProvisionerReport.Code;
import io.github.kafkak3s.operations.status.model.ProvisionerReport.Item;
import io.github.kafkak3s.operations.status.model.Provisioning;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.text.Lines;
import io.github.kafkak3s.operations.status.text.NameLists;
import io.github.kafkak3s.operations.status.text.Timestamps;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Reports what a provisioner that keeps running has not applied, and why. */
public record UnappliedChanges(
    StatusContext context, Provisioning provisioning, BackupStatus backups) {
  /** How long the provisioner may wait before that is a warning. */
  private static final int NORMAL_WAIT_MINUTES = 5;

  /**
   * The reasons that need a decision for each topic or user, so their items are never shortened.
   */
  private static final Set<Code> DECIDED_SEPARATELY =
      Set.of(Code.KEEPS_LESS, Code.TOPIC_REAPPEARED, Code.MANUAL_DENY, Code.MANUAL_QUOTA);

  /**
   * Reports a provisioner that runs, but does not compare. Any problem of Kafka can be the cause.
   */
  public Optional<Problem> diagnoseProvisioner() {
    if (!provisioning.isContinuous() || !provisioning.isDeployed()) {
      return Optional.empty();
    }
    Optional<ProvisionerReport> report = context.details().provisionerReport().join();
    if (report.isEmpty()) {
      return context
          .provisionerPods()
          .filter(pod -> !pod.isReady() && pod.isRunningNormally())
          .findFirst()
          .map(pod -> context.isOlderThan(pod.runningSince(), NORMAL_WAIT_MINUTES)
              ? ProvisionMessages.notReady(context)
              : ProvisionMessages.notYetProvisioned());
    }
    if (report.get().isStaleAt(context.time())) {
      return Optional.of(
          ProvisionMessages.staleReport(context, Timestamps.format(report.get().time())));
    }
    return report.get().items().stream()
        .filter(item -> item.code() == Code.KAFKA_UNREACHABLE)
        .findFirst()
        .map(item ->
            describeWait(List.of(item), "all topics and users").withEvidence(item.message()));
  }

  /**
   * Returns one problem for each reason, most severe first. {@link MoveProblems} reports the moves.
   */
  public List<Problem> findProblems() {
    List<Problem> problems = new ArrayList<>();
    if (provisioning.declared().isPaused()) {
      problems.add(ProvisionMessages.paused(provisioning.keepsRestrictions()));
    }
    provisioning.unappliedItems().stream()
        .filter(item -> !item.isMove() && item.code() != Code.KAFKA_UNREACHABLE)
        .collect(Collectors.groupingBy(
            UnappliedChanges::groupOf, LinkedHashMap::new, Collectors.toList()))
        .values()
        .forEach(items -> problems.add(describe(items)));
    problems.sort(Comparator.comparing(Problem::severity));
    return problems;
  }

  /** Lists the corrections of the last day, newest first. */
  public Optional<Problem> listCorrections() {
    List<String> lines = provisioning.currentReport().stream()
        .flatMap(report -> report.corrections().stream())
        .filter(each -> each.time().isAfter(context.time().minus(Duration.ofDays(1))))
        .sorted(Comparator.comparing(ProvisionerReport.CorrectedItem::time).reversed())
        .map(each -> Timestamps.format(each.time()) + ": " + each.message())
        .toList();
    return lines.isEmpty()
        ? Optional.empty()
        : Optional.of(ProvisionMessages.recentCorrections(lines));
  }

  private static List<Object> groupOf(Item item) {
    return List.of(
        item.kind(),
        item.state(),
        item.reason(),
        item.isRevocation(),
        DECIDED_SEPARATELY.contains(item.code()) ? item.name() : "");
  }

  private Problem describe(List<Item> items) {
    Item first = items.get(0);
    List<String> names = items.stream().map(Item::name).distinct().toList();
    String subjects = switch (first.kind()) {
      case TOPIC -> NameLists.nounWithQuotedNames("topic", names);
      case USER -> NameLists.nounWithQuotedNames("user", names);
      case CLUSTER -> "the cluster's " + NameLists.joinNames(names);
    };
    Problem byState = switch (first.state()) {
      case WAITING -> describeWait(items, subjects);
      case HELD -> ProvisionMessages.held(subjects);
      case FAILED -> ProvisionMessages.failed(subjects);
    };
    Problem problem = switch (first.code()) {
      case SECRET_MISSING ->
        ProvisionMessages.missingPassword(
            subjects, names.stream().map(context.committed()::userSecretName).toList());
      case TOPIC_REAPPEARED ->
        TopicMessages.topicNotDeleted(
            first.name(), TopicProblems.deletionStep(provisioning, first.name()));
      case PAUSED -> byState.withHelp("to apply the change, " + Correction.RESUME);
      case VANISHED ->
        backups.helpForMissingTopics(names).map(byState::withHelp).orElse(byState);
      case KEEPS_LESS -> byState.withMoreHelp(environmentAdvice());
      case MANUAL_DENY -> UserMessages.manualRestriction("a deny ACL", subjects, commandsOf(items));
      case MANUAL_QUOTA -> UserMessages.manualRestriction("a quota", subjects, commandsOf(items));
      case OVERRIDDEN_QUOTA -> UserMessages.overriddenQuota(commandsOf(items));
      case MANUAL_PASSWORD -> UserMessages.manualPassword(subjects);
      case REPEATED_CORRECTION -> ProvisionMessages.repeatedCorrection(context, subjects);
      case SUPERSEDED ->
        ProvisionMessages.superseded(new ProvisionProblems(context).rerunCommand());
      default -> byState;
    };
    return problem
        .withSeverity(first.isRevocation() ? Severity.ERROR : problem.severity())
        .withEvidenceSample(items.stream()
            .map(item -> Lines.splitIfLong(item.message()))
            .distinct()
            .toList());
  }

  /**
   * The provisioner does not know its environment. Without one, a bundle has its cluster's name.
   */
  private String environmentAdvice() {
    CommittedManifests committed = context.committed();
    return committed.name().endsWith("/" + committed.environment())
        ? ""
        : "to confirm the change, also pass -Dkafka-k3s.environment=" + committed.environment();
  }

  private List<String> commandsOf(List<Item> items) {
    return items.stream()
        .flatMap(item -> item.commands().stream())
        .map(command -> command.split(" ", 2))
        .filter(parts -> parts.length == 2)
        .map(parts -> new PodCommands(context).tool(parts[0], "", parts[1]))
        .toList();
  }

  private Problem describeWait(List<Item> items, String subjects) {
    boolean isLong =
        items.stream().anyMatch(item -> context.isOlderThan(item.since(), NORMAL_WAIT_MINUTES));
    // A restore can take hours, and has a message of its own.
    boolean awaitsRestore = backups.holdsProvisioner()
        && Set.of(Code.AWAITING_CHECK, Code.LOST_CLUSTER, Code.AWAITING_RESTORE)
            .contains(items.get(0).code());
    return ProvisionMessages.waiting(context, subjects)
        .withSeverity(isLong && !awaitsRestore ? Severity.WARNING : Severity.INFO);
  }
}
