package io.github.kafkak3s.operations.status.diagnosis.topics;

import io.github.kafkak3s.operations.status.advice.PodCommands;
import io.github.kafkak3s.operations.status.model.CommittedManifests;
import io.github.kafkak3s.operations.status.model.FailureLog;
import io.github.kafkak3s.operations.status.model.KafkaState;
import io.github.kafkak3s.operations.status.model.Partition;
import io.github.kafkak3s.operations.status.model.PendingMoves;
import io.github.kafkak3s.operations.status.model.ProvisionerReport;
import io.github.kafkak3s.operations.status.model.Provisioning;
import io.github.kafkak3s.operations.status.model.ReleasedMessage;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.text.NameLists;
import io.github.kafkak3s.operations.status.text.Sizes;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reports partition moves, the obstacles that stop them, and removed brokers that still hold
 * records or are still registered.
 */
public record MoveProblems(
    StatusContext context, KafkaState kafka, PendingMoves moves, Provisioning provisioning) {
  /**
   * The time, in minutes, that a new provisioner pod may take to start its first batch of partition
   * moves.
   */
  private static final int FIRST_BATCH_TIMEOUT_MINUTES = 3;

  /** Returns the problems with partition moves and removed brokers that the user must fix. */
  public List<Problem> findBlockingProblems() {
    return Stream.of(
            diagnoseLackOfDiskSpace(),
            diagnoseTooFewBrokers(),
            diagnoseLaggingBrokers(),
            diagnoseStaleRegistrations())
        .flatMap(Optional::stream)
        .toList();
  }

  /**
   * Reports offline partitions whose records are only on brokers that were removed from the
   * manifests.
   */
  public Optional<Problem> diagnosePartitionsOnRemovedBrokers() {
    List<Partition> lost = kafka.partitions(this::isOnlyOnRemovedBrokers);
    return lost.isEmpty()
        ? Optional.empty()
        : Optional.of(MoveMessages.removedTooEarly(
            NameLists.joinNames(Partition.names(lost)),
            formatBrokerNames(lost, Partition::leaderCandidates)));
  }

  public boolean isOnlyOnRemovedBrokers(Partition partition) {
    return !partition.hasLeader()
        && !partition.leaderCandidates().isEmpty()
        && partition.leaderCandidates().stream().allMatch(context.committed()::isNodeRemoved);
  }

  private Optional<String> findLoggedSlowBatch() {
    return context
        .provisionerPods()
        .flatMap(pod -> context.log(pod).lastLine().stream())
        .filter(ReleasedMessage.SLOW_BATCH::appearsIn)
        .findFirst();
  }

  /** Reports the progress of pending partition moves, or reports that the moves have stalled. */
  public Optional<Problem> diagnoseMoveProgress() {
    Optional<String> blocked = findReportedMove(ProvisionerReport.Code.MOVE_BLOCKED);
    if (!moves.isPending() && blocked.isEmpty()) {
      return Optional.empty();
    }
    Optional<String> failure = provisioning.isContinuous() ? blocked : findMoverFailure();
    if (failure.isPresent()) {
      return Optional.of(
          MoveMessages.failingMover(moves.describeProgress()).withEvidence(failure.get()));
    }
    Optional<String> slowBatch = provisioning.isContinuous()
        ? findReportedMove(ProvisionerReport.Code.SLOW_MOVE)
        : findLoggedSlowBatch();
    if (slowBatch.isPresent()) {
      String receivers =
          NameLists.joinNames(context.committed().podNamesOf(moves.receivingBrokers().stream()));
      return Optional.of(
          MoveMessages.slowMove(moves.describeProgress(), receivers).withEvidence(slowBatch.get()));
    }
    boolean isExpected = moves.isActive()
        || findReportedMove(ProvisionerReport.Code.MOVING_REPLICAS).isPresent()
        || context
            .provisionerPods()
            .anyMatch(pod -> !context.isOlderThan(pod.readySince(), FIRST_BATCH_TIMEOUT_MINUTES));
    return Optional.of(
        isExpected
            ? MoveMessages.moving(moves.describeProgress())
            : MoveMessages.stalledMove(moves.describeProgress(), Correction.step(provisioning)));
  }

  /**
   * Returns the termination message of an older mover that exits because it cannot move some
   * replicas.
   */
  private Optional<String> findMoverFailure() {
    return context
        .provisionerPods()
        .flatMap(pod -> pod.containers().stream())
        .filter(container -> !container.isInit() && !container.isReadyOrCompleted())
        .flatMap(container -> container.failure().stream())
        .flatMap(end -> new FailureLog(end.message()).lastLine().stream())
        .findFirst();
  }

  private Optional<Problem> diagnoseLaggingBrokers() {
    List<Partition> waiting = moves.partitionsWaitingForSync();
    List<String> brokers = context
        .committed()
        .podNamesOf(waiting.stream().flatMap(each -> moves.laggingBrokers(each).stream()));
    String names = NameLists.joinNames(brokers);
    return waiting.isEmpty()
        ? Optional.empty()
        : Optional.of(MoveMessages.moveWaitsForBroker(
            NameLists.nounWithNames("partition", Partition.names(waiting)),
            names + (brokers.size() == 1 ? " is" : " are"),
            names));
  }

  private Optional<Problem> diagnoseLackOfDiskSpace() {
    List<Partition> stuck = moves.partitionsBlockedBy(PendingMoves.Obstacle.NO_ROOM);
    return stuck.stream()
        .map(kafka.logDirs()::largestReplicaBytes)
        .min(Comparator.naturalOrder())
        .map(size -> MoveMessages.noRoom(
            NameLists.nounWithNames("partition", Partition.names(stuck)), Sizes.format(size)));
  }

  private Optional<Problem> diagnoseTooFewBrokers() {
    List<Partition> stuck = moves.partitionsBlockedBy(PendingMoves.Obstacle.TOO_FEW_BROKERS);
    if (stuck.isEmpty()) {
      return Optional.empty();
    }
    String names = NameLists.nounWithNames("partition", Partition.names(stuck));
    String leaving = formatBrokerNames(
        stuck,
        each ->
            each.replicas().stream().filter(moves.declaredState()::isLeaving).toList());
    boolean isRemoved = stuck.stream()
        .flatMap(each -> each.replicas().stream())
        .anyMatch(moves.declaredState().removedBrokers()::contains);
    if (isRemoved || leaving.isEmpty()) {
      return Optional.of(MoveMessages.tooFewBrokers(names));
    }
    return Optional.of(MoveMessages.cannotDrain(leaving, names));
  }

  private String formatBrokerNames(
      List<Partition> partitions, Function<Partition, List<Integer>> ids) {
    return NameLists.joinNames(context
        .committed()
        .podNamesOf(partitions.stream().flatMap(each -> ids.apply(each).stream())));
  }

  private Optional<Problem> diagnoseStaleRegistrations() {
    CommittedManifests committed = context.committed();
    List<Integer> ids = kafka.brokers().stoppedIds().stream()
        .filter(id -> committed.isNodeRemoved(id) && kafka.topics().replicasOn(id) == 0)
        .toList();
    if (ids.isEmpty() || !kafka.topics().isKnown()) {
      return Optional.empty();
    }
    String commands = ids.stream()
        .map(id -> new PodCommands(context).tool("kafka-cluster", "unregister", "--id " + id))
        .collect(Collectors.joining("; "));
    String brokers =
        NameLists.nounWithNames("broker", ids.stream().map(Object::toString).toList());
    Problem problem = MoveMessages.stillRegistered(brokers, commands);
    return Optional.of(
        kafka.brokers().registered().isEmpty()
            ? problem.withEvidence(
                "The broker is still an observer of the controller quorum. To confirm that it"
                    + " is registered, add brokers.txt to the saved kubectl output (docs/status.md).")
            : problem);
  }

  private Optional<String> findReportedMove(ProvisionerReport.Code code) {
    return provisioning.unappliedItems().stream()
        .filter(item -> item.code() == code)
        .map(ProvisionerReport.Item::message)
        .findFirst();
  }
}
