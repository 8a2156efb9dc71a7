package io.github.kafkak3s.brokers.rehearse;

import io.github.kafkak3s.brokers.local.LocalException;
import io.github.kafkak3s.brokers.local.PodHandle;
import io.github.kafkak3s.brokers.rehearse.TimelineRecorder.Replicas;
import io.github.kafkak3s.lint.proof.MinimalFailure;
import io.github.kafkak3s.manifests.AvailabilityGuarantee.Capability;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The rehearsal step that destroys one more disk than the cluster tolerates and counts the lost
 * records. It has two scenarios, and reads all records before and after each of them.
 *
 * <p>In the first scenario, the brokers that hold all replicas of one partition lose their disks
 * together. It runs only if such partitions are the first to lose data.
 *
 * <p>In the second scenario, all quorum voters stop, and a majority of them restart first, with
 * empty volumes. If these voters format the volumes, they elect a leader with an empty log, and the
 * other nodes discard their data. A format step that refuses to format empty disks prevents this,
 * and the cluster recovers when the original volumes are reattached.
 */
final class DiskLossStep implements StepRunner {
  /** How long the voters with empty disks run before the other pods start, in ms. */
  private static final long HEAD_START_MILLIS = 5_000;

  private final RehearsalContext context;
  private final AvailabilityPredictor model;
  private final Guarantees guarantees;
  private final List<String> details = new ArrayList<>();
  private final List<String> summaries = new ArrayList<>();
  private long known;

  DiskLossStep(RehearsalContext context, AvailabilityPredictor model, Guarantees guarantees) {
    this.context = context;
    this.model = model;
    this.guarantees = guarantees;
  }

  @Override
  public Result run() throws RehearsalTimeoutException, LocalException, InterruptedException {
    if (!RecordVerificationStep.readAllPartitions(context, details)) {
      return new Result(
          false, "the acknowledged records could not be read before the disks were wiped", details);
    }
    known = context.ledger().trafficStatistics(context.now()).lost();
    List<String> copies = smallestReplicaSet();
    boolean isWell = copies.isEmpty() || wipeReplicaDisks(copies);
    isWell &= restartVotersWithEmptyDisks();
    return new Result(isWell, String.join("; ", summaries), details);
  }

  /**
   * Returns the brokers that hold all replicas of one partition. Returns an empty list if other
   * topics, or the quorum, would lose data first. All replicas are in sync here, so fewer disks
   * would lose nothing.
   */
  private List<String> smallestReplicaSet() {
    Optional<Integer> size = model
        .smallestFailureThatLosesRecords()
        .filter(each -> !each.cause().isQuorum())
        .map(each -> each.cause().replicas());
    return context.recorder().replicasByPartition().values().stream()
        .map(Replicas::all)
        .filter(copies -> size.equals(Optional.of(copies.size())) && model.isVoterMinority(copies))
        .findFirst()
        .orElse(List.of());
  }

  /** Destroys the disks of the given brokers and returns whether all guarantees held. */
  private boolean wipeReplicaDisks(List<String> replicaPods)
      throws RehearsalTimeoutException, LocalException, InterruptedException {
    List<PodHandle> pods = replicaPods.stream().map(context::pod).toList();
    String event = DiskLossSimulator.describeDiskLoss(replicaPods);
    context.reportAction(Step.DISKS, event);
    context.supervisor().kill(pods);
    DiskLossSimulator.restartPods(context, Step.DISKS, pods, replicaPods);
    awaitReadyAndPause(context.pods());
    Prediction claim = recordPrediction(
        event,
        replicaPods,
        guarantees.findCoveringGuarantee(Capability.DURABILITY, replicaPods, model),
        Optional.of(false),
        "");
    return claim.observed().isPresent() && !claim.violatesGuarantee();
  }

  /** Restarts a majority of voters with empty disks and returns whether all records survived. */
  private boolean restartVotersWithEmptyDisks()
      throws RehearsalTimeoutException, LocalException, InterruptedException {
    List<PodHandle> voters = model.voters().stream().map(context::pod).toList();
    List<PodHandle> empty = model.majorityOfVoters().stream().map(context::pod).toList();
    List<String> names = empty.stream().map(PodHandle::name).toList();
    String event =
        RehearsalContext.joinNames(names, " comes", " come") + " back first, with empty disks";
    context.reportAction(Step.DISKS, event);
    context.supervisor().kill(voters);
    for (PodHandle pod : empty) {
      pod.detachDisks();
    }
    context.supervisor().start(empty);
    List<String> refusals = DiskLossSimulator.formatRefusalMessages(context, names);
    details.addAll(refusals);
    boolean isRefused = !refusals.isEmpty();
    if (isRefused) {
      context.reportAction(
          Step.DISKS, "the disks of " + RehearsalContext.joinNames(names) + " are attached again");
      context.supervisor().kill(empty);
      for (PodHandle pod : empty) {
        pod.attachDisks();
      }
    } else {
      awaitReadyAndPause(empty);
    }
    context.supervisor().start(context.supervisor().stoppedPods());
    awaitReadyAndPause(context.pods());
    Prediction claim = recordPrediction(
        event,
        names,
        Optional.of(Guarantees.NO_TRUNCATION_BY_EMPTY_DISKS),
        predictRecordsSurvive(names, isRefused),
        isRefused ? "; the pods refused to form a new cluster" : "");
    return claim.observed().orElse(false);
  }

  /** Waits until the pods are ready, then allows time for any data loss to happen. */
  private void awaitReadyAndPause(List<PodHandle> pods)
      throws RehearsalTimeoutException, LocalException, InterruptedException {
    context.await(RehearsalContext.START_TIMEOUT, () -> context.supervisor().areReady(pods));
    context.await(HEAD_START_MILLIS, () -> false);
  }

  /** Reads every partition and records how many records were lost since the previous check. */
  private Prediction recordPrediction(
      String event,
      List<String> pods,
      Optional<String> guarantee,
      Optional<Boolean> expected,
      String explanation)
      throws RehearsalTimeoutException, LocalException, InterruptedException {
    boolean isRead = RecordVerificationStep.readAllPartitions(context, details);
    Rehearsal.Traffic traffic = context.ledger().trafficStatistics(context.now());
    long gone = traffic.lost() - known;
    known = traffic.lost();
    String figure = isRead
        ? "%s of %s acknowledged records are lost".formatted(gone, traffic.acknowledged())
            + explanation
        : "the remaining records could not be read";
    summaries.add(event + ": " + figure);
    Prediction claim = new Prediction(
        Capability.DURABILITY,
        event,
        pods,
        guarantee,
        expected,
        isRead ? Optional.of(gone == 0) : Optional.empty(),
        figure);
    context.predictions().add(claim);
    return claim;
  }

  /**
   * Predicts whether all records survive. If the pods refused to format their empty disks, their
   * original disks are reattached. In that case, data loss is only predicted if the model expects
   * the voters with empty disks to form a quorum.
   */
  private Optional<Boolean> predictRecordsSurvive(List<String> emptiedPods, boolean isRefused) {
    Optional<MinimalFailure> smallest = model.smallestFailureThatLosesRecords();
    return isRefused && smallest.filter(each -> each.cause().isQuorum()).isEmpty()
        ? smallest.map(each -> true)
        : model.predictRecordsSurviveDiskLoss(
            emptiedPods, context.recorder().replicasByPartition());
  }
}
