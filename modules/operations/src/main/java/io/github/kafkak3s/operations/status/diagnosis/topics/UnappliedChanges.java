package io.github.kafkak3s.operations.status.diagnosis.topics;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.operations.status.diagnosis.backups.BackupStatus;
import io.github.kafkak3s.operations.status.model.ProvisionerReport;
import io.github.kafkak3s.operations.status.model.ProvisionerReport.Code;
import io.github.kafkak3s.operations.status.model.ProvisionerReport.Item;
import io.github.kafkak3s.operations.status.model.Provisioning;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.text.Lines;
import io.github.kafkak3s.operations.status.text.NameLists;
import io.github.kafkak3s.operations.status.text.Timestamps;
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
      problems.add(ProvisionMessages.paused());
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

  /**
   * A decision about a topic's records gets a problem of its own, so that it is never shortened.
   */
  private static List<Object> groupOf(Item item) {
    boolean concernsRecords =
        item.code() == Code.KEEPS_LESS || item.code() == Code.TOPIC_REAPPEARED;
    return List.of(
        item.kind(),
        item.state(),
        item.reason(),
        item.isRevocation(),
        concernsRecords ? item.name() : "");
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
      default -> byState;
    };
    return problem
        .withSeverity(first.isRevocation() ? Severity.ERROR : problem.severity())
        .withEvidenceSample(items.stream()
            .map(item -> Lines.splitIfLong(item.message()))
            .distinct()
            .toList());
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
