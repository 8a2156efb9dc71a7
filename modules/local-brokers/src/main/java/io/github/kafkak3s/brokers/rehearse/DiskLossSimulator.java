package io.github.kafkak3s.brokers.rehearse;

import io.github.kafkak3s.brokers.local.LocalException;
import io.github.kafkak3s.brokers.local.PodHandle;
import io.github.kafkak3s.lint.proof.MinimalFailure;
import io.github.kafkak3s.manifests.AvailabilityGuarantee;
import io.github.kafkak3s.manifests.AvailabilityGuarantee.Capability;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Simulates disk losses while pods are down during a rehearsal. It empties as many disks as the
 * availability model tolerates, once among the replicas of a partition and once among the quorum
 * voters. It also empties the disks covered by each durability guarantee.
 *
 * <p>It never empties the disks of a majority of voters. Whether records were lost is only known
 * after the final read of all records.
 */
final class DiskLossSimulator {
  private final RehearsalContext context;
  private final AvailabilityPredictor model;
  private final Guarantees guarantees;
  private final boolean isWanted;
  private final int tolerated;
  private final List<List<String>> planned = new ArrayList<>();
  private final List<SimulatedDiskLoss> losses = new ArrayList<>();
  private boolean isAnyReplaced;

  /** A set of pods that lost their disks together, with a note on how they restarted. */
  private record SimulatedDiskLoss(List<String> pods, String restartNote) {}

  /**
   * Creates an instance with no planned losses.
   *
   * @param isEnabled whether to destroy disks at all; true only if all records are verified
   *     afterwards
   */
  DiskLossSimulator(
      RehearsalContext context,
      AvailabilityPredictor model,
      Guarantees guarantees,
      boolean isEnabled) {
    this.context = context;
    this.model = model;
    this.guarantees = guarantees;
    this.isWanted = isEnabled;
    this.tolerated = model
        .smallestFailureThatLosesRecords()
        .map(MinimalFailure::toleratedFailures)
        .orElse(0);
  }

  /**
   * Returns the planned disk losses, computing them on the first call. Each is a set of pods that
   * will lose their disks once all of them are down.
   */
  List<List<String>> plannedPodSets() {
    if (planned.isEmpty() && isWanted) {
      guarantees.declaredGuarantees().stream()
          .filter(each -> each.capability() == Capability.DURABILITY)
          // Skip guarantees in which each failure affects only one pod, because the disk losses
          // planned below test those too.
          .filter(each -> affectedPods(each).size() > each.toleratedFailures())
          .forEach(each -> planned.add(affectedPods(each)));
      context.recorder().replicasByPartition().values().stream()
          .limit(1)
          .forEach(each -> planDiskLoss(each.all()));
      // Prefer the active controller for the disk loss, because its pod is killed anyway.
      planDiskLoss(model.voters().stream()
          .sorted(Comparator.comparing(each -> !each.equals(context.recorder().quorumLeader())))
          .toList());
    }
    return planned;
  }

  /**
   * Plans a disk loss for as many of the given pods as the cluster tolerates. Does nothing if a
   * planned disk loss already includes that many of these pods.
   */
  private void planDiskLoss(List<String> pods) {
    List<String> chosen = new ArrayList<>();
    for (String pod : pods) {
      if (chosen.size() < Math.min(tolerated, pods.size() - 1)) {
        chosen.add(pod);
        if (!model.isVoterMinority(chosen)) {
          chosen.remove(pod);
        }
      }
    }
    boolean isPlanned = planned.stream()
        .anyMatch(set -> set.stream().filter(pods::contains).count() >= chosen.size());
    if (!chosen.isEmpty() && !isPlanned) {
      planned.add(List.copyOf(chosen));
    }
  }

  /**
   * Restarts stopped pods, emptying the disks of a planned set first. Does not wait for readiness.
   *
   * @return a message for each pod that cannot start
   */
  List<String> restartPods(Step step, List<PodHandle> downPods)
      throws LocalException, InterruptedException {
    List<String> names = downPods.stream().map(PodHandle::name).toList();
    List<String> lost = plannedPodSets().stream()
        .filter(set -> names.containsAll(set)
            && losses.stream().noneMatch(loss -> loss.pods().containsAll(set)))
        .findFirst()
        .orElse(List.of());
    if (!lost.isEmpty()) {
      context.reportAction(step, describeDiskLoss(lost));
    }
    List<String> refused = restartPods(context, step, downPods, lost);
    if (!lost.isEmpty()) {
      String howBack =
          "; " + RehearsalContext.joinNames(refused, " formatted its", " formatted their")
              + " disk after being listed in the reformat field of kafka.yaml";
      losses.add(new SimulatedDiskLoss(lost, refused.isEmpty() ? "" : howBack));
    }
    return formatRefusalMessages(context, lost);
  }

  /**
   * Empties the disks of the {@code lost} pods and restarts all stopped pods. If a pod refuses to
   * format its empty disks, it is restarted as if it were listed under {@code reformat} in
   * kafka.yaml.
   *
   * @return the pods that refused to format their disks at first
   */
  static List<String> restartPods(
      RehearsalContext context, Step step, List<PodHandle> downPods, List<String> lost)
      throws LocalException, InterruptedException {
    for (String pod : lost) {
      context.pod(pod).wipeDisks();
    }
    List<String> names = downPods.stream().map(PodHandle::name).toList();
    context.reportAction(step, RehearsalContext.joinNames(names, " comes back", " come back"));
    context.supervisor().start(downPods);
    List<String> refused = lost.stream()
        .filter(pod -> context.supervisor().formatError(context.pod(pod)).isPresent())
        .toList();
    for (String name : refused) {
      PodHandle pod = context.pod(name);
      pod.allowFormat();
      context.supervisor().start(List.of(pod));
      context.recordLocalChange(
          List.of(name),
          "reformat",
          "",
          name,
          "the pod's disk was wiped, and the pod needs this permission to format it");
    }
    return refused;
  }

  /** Returns a message for each pod that refused to format its empty disks. */
  static List<String> formatRefusalMessages(RehearsalContext context, List<String> pods) {
    return pods.stream()
        .flatMap(pod -> context.supervisor().formatError(context.pod(pod)).stream()
            .map(words -> pod + " does not start: " + words))
        .toList();
  }

  /** Empties a pod's disks during its replacement if its volumes are ephemeral. */
  void emptyEphemeralDisks(PodHandle pod) throws LocalException {
    boolean isVolatile =
        pod.node().logDirectories().stream().anyMatch(directory -> !directory.isPersistent());
    if (isVolatile) {
      context.reportAction(Step.ROLL, "the volumes of " + pod.name() + " are deleted with the pod");
      pod.wipeDisks();
      isAnyReplaced = true;
    }
  }

  /**
   * Predicts whether all acknowledged records survive the rehearsal. Returns empty if the
   * availability model has no result.
   */
  Optional<Boolean> predictRecordsSurvive() {
    Optional<Boolean> isKept = model.predictRecordsSurviveWithoutDiskLoss();
    return !isAnyReplaced || isKept.isEmpty()
        ? isKept
        : model.holdsDuringRollingUpdate(
            Capability.DURABILITY, context.brokers().size());
  }

  /**
   * Returns the pods that go down in the failures that a guarantee tolerates. Returns an empty list
   * if the cluster could not recover from losing the disks of those pods.
   */
  private List<String> affectedPods(AvailabilityGuarantee guarantee) {
    List<String> pods = model
        .smallestFailure(guarantee)
        .filter(each -> each.size() > guarantee.toleratedFailures())
        .map(each -> model.podsToKill(guarantee))
        .orElse(List.of());
    boolean isSurvived = model
        .predictRecordsSurviveDiskLoss(pods, context.recorder().replicasByPartition())
        .orElse(false);
    return isSurvived && model.isVoterMinority(pods) ? pods : List.of();
  }

  /**
   * Returns a prediction for each simulated disk loss, and one for losing more disks than the
   * cluster tolerates.
   *
   * @param allRecordsFound whether all acknowledged records were found
   * @param measurement a description of how many records were found
   * @param isDiskStepEnabled whether a later step tests losing more disks than the cluster
   *     tolerates
   */
  List<Prediction> predictions(
      boolean allRecordsFound, String measurement, boolean isDiskStepEnabled) {
    List<Prediction> claims = new ArrayList<>();
    for (SimulatedDiskLoss loss : losses) {
      claims.add(prediction(
          loss.pods(),
          model.predictRecordsSurviveDiskLoss(
              loss.pods(), context.recorder().replicasByPartition()),
          Optional.of(allRecordsFound),
          measurement + loss.restartNote()));
    }
    if (isWanted && !isDiskStepEnabled) {
      model
          .smallestFailureThatLosesRecords()
          .filter(each -> each.size() > 0)
          .ifPresent(each -> claims.add(prediction(
              each.pods(),
              Optional.of(false),
              Optional.empty(),
              "not tested, because only the optional step \"disks\" destroys records on purpose")));
    }
    return claims;
  }

  private Prediction prediction(
      List<String> pods,
      Optional<Boolean> expected,
      Optional<Boolean> observed,
      String measurement) {
    return new Prediction(
        Capability.DURABILITY,
        describeDiskLoss(pods),
        pods,
        guarantees.findCoveringGuarantee(Capability.DURABILITY, pods, model),
        expected,
        observed,
        measurement);
  }

  static String describeDiskLoss(List<String> pods) {
    return RehearsalContext.joinNames(pods, " loses its disk", " lose their disks");
  }

  /** Describes each durability guarantee that no disk loss has tested. */
  List<String> untestedGuarantees() {
    return guarantees.declaredGuarantees().stream()
        .filter(each -> each.capability() == Capability.DURABILITY)
        .filter(each -> losses.stream().noneMatch(loss -> coversGuarantee(each, loss.pods())))
        .map(each -> "the guarantee \"%s\", because %s"
            .formatted(Guarantees.describe(each), reasonNotTested(each)))
        .toList();
  }

  private boolean coversGuarantee(AvailabilityGuarantee guarantee, List<String> lost) {
    List<String> taken = affectedPods(guarantee);
    return taken.size() > guarantee.toleratedFailures()
        ? lost.containsAll(taken)
        : lost.size() >= guarantee.toleratedFailures();
  }

  private String reasonNotTested(AvailabilityGuarantee guarantee) {
    Optional<MinimalFailure> smallest = model.smallestFailure(guarantee);
    if (smallest.isPresent() && smallest.get().size() <= guarantee.toleratedFailures()) {
      return "lint predicts that records would be lost. Only the optional step \"disks\" tests that case";
    }
    if (smallest.isPresent() && affectedPods(guarantee).isEmpty()) {
      return "the controllers could not form a quorum again after losing that many disks";
    }
    return "no disk was lost in the steps that ran";
  }
}
