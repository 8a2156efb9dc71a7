package io.github.kafkak3s.brokers.rehearse;

import static io.github.kafkak3s.lint.report.NumberFormat.formatSeconds;

import io.github.kafkak3s.brokers.local.LocalException;
import io.github.kafkak3s.brokers.local.PodHandle;
import io.github.kafkak3s.brokers.local.PodHandle.State;
import io.github.kafkak3s.lint.proof.RollingUpdate;
import io.github.kafkak3s.manifests.AvailabilityGuarantee.Capability;
import io.github.kafkak3s.manifests.objects.Probe;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Replaces every pod like a StatefulSet rolling update: one at a time from the highest ordinal
 * down. Workloads are updated in parallel, unless the restarter updates them, in which case those
 * with controllers go first. PodDisruptionBudgets do not apply to updates.
 */
final class RollingRestart implements StepRunner {
  private static final long OBSERVATION_MILLIS = 2_500;
  private static final long MAX_DOWNTIME_MILLIS = 15_000;
  private static final int DEFAULT_GRACE_PERIOD_SECONDS = 30;

  private final RehearsalContext context;
  private final AvailabilityPredictor model;
  private final DiskLossSimulator disks;
  private final boolean isTogether;
  private final boolean isPromised;
  private final List<WorkloadRollout> lanes = new ArrayList<>();
  private final List<PodReplacement> turns = new ArrayList<>();
  private final List<String> details = new ArrayList<>();

  private enum Phase {
    ENDING,
    AWAY,
    STARTING,
    SETTLING,
    DONE
  }

  /** The progress of one workload's rolling update. */
  private static final class WorkloadRollout {
    private final List<PodHandle> left;
    private final int atOnce;
    private final long minReady;
    private final boolean isByRestarter;
    private final boolean hasControllers;
    private final List<PodReplacement> turns = new ArrayList<>();

    private WorkloadRollout(Workload workload, List<PodHandle> pods) {
      left = new ArrayList<>(pods);
      Collections.reverse(left);
      isByRestarter = workload.isUpdatedByRestarter();
      hasControllers = pods.get(0).node().isController();
      atOnce = RollingUpdate.maxPodsDownAtOnce(workload);
      minReady =
          parseSecondsAsMillis(workload.object().node().textAt("spec", "minReadySeconds"), 0);
    }

    private boolean isDone() {
      return left.isEmpty() && turns.isEmpty();
    }
  }

  /** The progress of one pod's replacement. */
  private static final class PodReplacement {
    private final PodHandle pod;
    private Phase phase = Phase.ENDING;
    private long since;
    private Outage outage;

    private PodReplacement(PodHandle pod, long since) {
      this.pod = pod;
      this.since = since;
    }

    private long gracePeriodMillis() {
      return parseSecondsAsMillis(
          pod.node().workload().podSpec().textAt("terminationGracePeriodSeconds"),
          DEFAULT_GRACE_PERIOD_SECONDS);
    }

    private void enterPhase(Phase next, long now) {
      phase = next;
      since = now;
    }
  }

  RollingRestart(RehearsalContext context, AvailabilityPredictor model, DiskLossSimulator disks) {
    this.context = context;
    this.model = model;
    this.disks = disks;
    // kubectl apply updates all workloads at the same time. If that alone stops writes, the cluster
    // is not required to keep accepting writes during the update.
    this.isTogether = model.isBrokenByConcurrentUpdates(Capability.WRITES);
    this.isPromised = context.brokers().size() > 1 && !isTogether;
  }

  private Optional<Boolean> predictIsAvailable(Capability promise) {
    return model.holdsDuringRollingUpdate(promise, context.brokers().size());
  }

  @Override
  public Result run() throws RehearsalTimeoutException, LocalException, InterruptedException {
    context.podsByWorkload().forEach(this::addRollout);
    lanes.sort(Comparator.comparing(lane -> !lane.hasControllers));
    context.ledger().takeLongestGap(context.now());
    long begin = context.now();
    while (lanes.stream().anyMatch(lane -> !lane.isDone()) && details.isEmpty()) {
      context.sleepAndRestartFailedPods();
      for (WorkloadRollout lane : activeRollouts()) {
        advanceRollout(lane);
      }
    }
    if (!context.awaitHealthy()) {
      details.add(context.describeHealthProblems());
    }
    RecordLedger.AcknowledgementGap gap = context.ledger().takeLongestGap(context.now());
    recordPredictions(gap);
    String figure = "replaced %s of %s pods in %s, and the longest write pause was %s"
        .formatted(
            turns.stream().filter(turn -> turn.phase == Phase.DONE).count(),
            context.pods().size(),
            formatSeconds(context.now() - begin),
            formatSeconds(gap.length()));
    boolean hasPassed = details.isEmpty();
    if (isTogether && outages().anyMatch(each -> !each.holds(Capability.WRITES))) {
      details.add(
          "writes stop when all workloads are updated at once, because too many replicas are down together. Update one workload at a time, or set \"restarter: true\" in kafka.yaml");
    }
    return new Result(hasPassed, figure, details);
  }

  /** Returns the rollouts that may proceed. The restarter updates one workload at a time. */
  private List<WorkloadRollout> activeRollouts() {
    return Stream.concat(
            lanes.stream().filter(lane -> !lane.isByRestarter),
            lanes.stream().filter(lane -> lane.isByRestarter && !lane.isDone()).limit(1))
        .toList();
  }

  private Stream<Outage> outages() {
    return turns.stream().map(turn -> turn.outage).filter(each -> each != null);
  }

  private void addRollout(Workload workload, List<PodHandle> pods) {
    WorkloadRollout lane = new WorkloadRollout(workload, pods);
    String name = workload.object().kind() + "/" + workload.object().name();
    List<String> names = pods.stream().map(PodHandle::name).toList();
    if (lane.atOnce == 0) {
      context
          .untestedParts()
          .add("the update of " + name
              + ", because its pods are replaced only when someone deletes them");
      return;
    }
    lanes.add(lane);
    if (lane.minReady > 0) {
      context.recordLocalChange(
          names,
          "minReadySeconds",
          Long.toString(lane.minReady / 1_000),
          "until every replica and every voter is in sync again",
          "a longer wait would not change the result");
    }
    Probe.of(pods.get(0).node().container(), "readinessProbe")
        .ifPresent(probe -> context.recordLocalChange(
            names,
            "readinessProbe.periodSeconds",
            Integer.toString(probe.numericField("periodSeconds")),
            "less than 1",
            "the rehearsal notices at once that a pod is ready"));
  }

  private static long parseSecondsAsMillis(String seconds, int defaultSeconds) {
    return 1_000L * (seconds.matches("[0-9]{1,6}") ? Integer.parseInt(seconds) : defaultSeconds);
  }

  private void advanceRollout(WorkloadRollout rollout) throws LocalException, InterruptedException {
    for (PodReplacement turn : rollout.turns) {
      advanceReplacement(rollout, turn);
    }
    rollout.turns.removeIf(turn -> turn.phase == Phase.DONE);
    while (rollout.turns.size() < rollout.atOnce && !rollout.left.isEmpty() && details.isEmpty()) {
      PodReplacement turn = new PodReplacement(rollout.left.remove(0), context.now());
      rollout.turns.add(turn);
      turns.add(turn);
      context.reportAction(Step.ROLL, turn.pod.name() + " is shutting down");
      context.supervisor().terminate(turn.pod);
    }
  }

  private void advanceReplacement(WorkloadRollout rollout, PodReplacement replacement)
      throws LocalException, InterruptedException {
    long now = context.now();
    long length = now - replacement.since;
    switch (replacement.phase) {
      case ENDING -> {
        if (replacement.pod.state() == State.DOWN || length > replacement.gracePeriodMillis()) {
          if (replacement.pod.state() != State.DOWN) {
            context.reportAction(
                Step.ROLL,
                replacement.pod.name() + " is killed, because its grace period has expired");
            context.supervisor().kill(List.of(replacement.pod));
          }
          replacement.outage =
              new Outage(context, List.of(replacement.pod.name()), this::predictIsAvailable);
          replacement.enterPhase(Phase.AWAY, now);
        }
      }
      case AWAY -> {
        replacement.outage.poll();
        if (replacement.outage.isConclusive(OBSERVATION_MILLIS) || length > MAX_DOWNTIME_MILLIS) {
          disks.emptyEphemeralDisks(replacement.pod);
          context.reportAction(Step.ROLL, replacement.pod.name() + " starts again");
          context.supervisor().start(List.of(replacement.pod));
          replacement.enterPhase(Phase.STARTING, now);
        }
      }
      case STARTING -> {
        if (context.supervisor().isReady(replacement.pod)) {
          replacement.enterPhase(Phase.SETTLING, now);
        } else if (length > RehearsalContext.START_TIMEOUT) {
          details.add("%s was still not ready %s after it started%s"
              .formatted(
                  replacement.pod.name(), formatSeconds(length), errorSuffix(replacement.pod)));
        }
      }
      case SETTLING -> {
        boolean isBack = context.areAllReplicasInSync()
            && context.recorder().haveVotersCaughtUpSince(replacement.since);
        if (isBack || length >= rollout.minReady) {
          replacement.enterPhase(Phase.DONE, now);
        }
      }
      case DONE -> throw new IllegalStateException(replacement.pod.name());
    }
  }

  private static String errorSuffix(PodHandle pod) {
    List<String> errors = pod.lastErrors();
    return errors.isEmpty() ? "" : ": " + String.join("; ", errors);
  }

  private void recordPredictions(RecordLedger.AcknowledgementGap gap) {
    for (Capability promise : Outage.OBSERVABLE_PROMISES) {
      List<Outage> seen =
          outages().filter(each -> each.observablePromises().contains(promise)).toList();
      Optional<Outage> worst =
          seen.stream().filter(each -> !each.holds(promise)).findFirst();
      Prediction claim = new Prediction(
          promise,
          lanes.size() > 1 && !lanes.stream().allMatch(lane -> lane.isByRestarter)
              ? "a rolling update of all workloads at once"
              : "a rolling update",
          List.of(),
          isPromised && promise == Capability.WRITES
              ? Optional.of(Guarantees.WRITES_DURING_ROLLING_UPDATE)
              : Optional.empty(),
          predictIsAvailable(promise),
          seen.isEmpty() ? Optional.empty() : Optional.of(worst.isEmpty()),
          seen.isEmpty()
              ? "not measured, because no broker was running"
              : describeMeasurement(promise, worst, gap));
      context.predictions().add(claim);
      if (claim.violatesGuarantee()) {
        details.add(promise.displayName() + " stopped while "
            + worst.orElseThrow().downPods().get(0) + " was replaced: " + claim.measurement());
      }
    }
  }

  private static String describeMeasurement(
      Capability promise, Optional<Outage> worst, RecordLedger.AcknowledgementGap gap) {
    String stall = "the longest write pause was " + formatSeconds(gap.length());
    return worst
        .map(each -> "while %s was down, %s%s"
            .formatted(
                each.downPods().get(0),
                each.describeMeasurement(promise),
                promise == Capability.WRITES ? "; " + stall : ""))
        .orElse(promise == Capability.WRITES ? stall : "no interruption while any pod was down");
  }
}
