package io.github.kafkak3s.brokers.rehearse;

import static io.github.kafkak3s.lint.report.NumberFormat.seconds;

import io.github.kafkak3s.brokers.local.LocalException;
import io.github.kafkak3s.brokers.local.PodHandle;
import io.github.kafkak3s.brokers.local.PodHandle.State;
import io.github.kafkak3s.lint.proof.RollingUpdate;
import io.github.kafkak3s.manifests.Guarantee.Promise;
import io.github.kafkak3s.manifests.objects.Probe;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Replaces every pod like a StatefulSet rolling update: one at a time from the highest ordinal
 * down, with all workloads in parallel. PodDisruptionBudgets do not apply to updates.
 */
final class RollingRestart implements StepActions {
  private static final long ENOUGH = 2_500;
  private static final long MAX_DOWN = 15_000;
  private static final int GRACE_SECONDS = 30;

  private final RehearsalContext context;
  private final Expectation model;
  private final LostDisks disks;
  private final boolean isTogether;
  private final boolean isPromised;
  private final List<Lane> lanes = new ArrayList<>();
  private final List<Turn> turns = new ArrayList<>();
  private final List<String> details = new ArrayList<>();

  private enum Phase {
    ENDING,
    AWAY,
    STARTING,
    SETTLING,
    DONE
  }

  /** The progress of one workload's rolling update. */
  private static final class Lane {
    private final List<PodHandle> left;
    private final int atOnce;
    private final long minReady;
    private final List<Turn> turns = new ArrayList<>();

    private Lane(Workload workload, List<PodHandle> pods) {
      left = new ArrayList<>(pods);
      Collections.reverse(left);
      atOnce = RollingUpdate.podsAtOnce(workload);
      minReady = millis(workload.object().node().textAt("spec", "minReadySeconds"), 0);
    }

    private boolean isDone() {
      return left.isEmpty() && turns.isEmpty();
    }
  }

  /** The progress of one pod's replacement. */
  private static final class Turn {
    private final PodHandle pod;
    private Phase phase = Phase.ENDING;
    private long since;
    private Outage absence;

    private Turn(PodHandle pod, long since) {
      this.pod = pod;
      this.since = since;
    }

    private long grace() {
      return millis(
          pod.node().workload().podSpec().textAt("terminationGracePeriodSeconds"), GRACE_SECONDS);
    }

    private void enter(Phase next, long now) {
      phase = next;
      since = now;
    }
  }

  RollingRestart(RehearsalContext context, Expectation model, LostDisks disks) {
    this.context = context;
    this.model = model;
    this.disks = disks;
    // kubectl apply updates several workloads at the same time.
    this.isTogether = model.isBrokenByRollsTogether(Promise.WRITES);
    this.isPromised = context.brokers().size() > 1 && !isTogether;
  }

  private Optional<Boolean> expected(Promise promise) {
    return model.holdsInRoll(promise, context.brokers().size());
  }

  @Override
  public Result run() throws TimeIsOver, LocalException, InterruptedException {
    context.workloads().forEach(this::add);
    context.ledger().nextGap(context.now());
    long begin = context.now();
    while (lanes.stream().anyMatch(lane -> !lane.isDone()) && details.isEmpty()) {
      context.tick();
      for (Lane lane : lanes) {
        advance(lane);
      }
    }
    if (!context.awaitWhole()) {
      details.add(context.lacking());
    }
    RecordLedger.Gap gap = context.ledger().nextGap(context.now());
    claim(gap);
    String figure = "%s of %s pods replaced in %s, longest wait for an acknowledgement %s"
        .formatted(
            turns.stream().filter(turn -> turn.phase == Phase.DONE).count(),
            context.pods().size(),
            seconds(context.now() - begin),
            seconds(gap.length()));
    boolean hasPassed = details.isEmpty();
    if (isTogether && absences().anyMatch(each -> !each.holds(Promise.WRITES))) {
      details.add(
          "writes stop when all workloads are updated at once, since too many replicas are down"
              + " together: apply changes to one workload after the other");
    }
    return new Result(hasPassed, figure, details);
  }

  private Stream<Outage> absences() {
    return turns.stream().map(turn -> turn.absence).filter(each -> each != null);
  }

  private void add(Workload workload, List<PodHandle> pods) {
    Lane lane = new Lane(workload, pods);
    String name = workload.object().kind() + "/" + workload.object().name();
    List<String> names = pods.stream().map(PodHandle::name).toList();
    if (lane.atOnce == 0) {
      context
          .leftOut()
          .add("the update of " + name
              + ": its pods are only replaced when they are deleted by hand");
      return;
    }
    lanes.add(lane);
    if (lane.minReady > 0) {
      context.replaces(
          names,
          "minReadySeconds",
          Long.toString(lane.minReady / 1_000),
          "until every replica and every voter is in sync again",
          "waiting longer would show nothing more");
    }
    Probe.of(pods.get(0).node().container(), "readinessProbe")
        .ifPresent(probe -> context.replaces(
            names,
            "readinessProbe.periodSeconds",
            Integer.toString(probe.number("periodSeconds")),
            "less than 1",
            "the rehearsal notices at once that a pod is ready"));
  }

  private static long millis(String seconds, int otherwise) {
    return 1_000L * (seconds.matches("[0-9]{1,6}") ? Integer.parseInt(seconds) : otherwise);
  }

  private void advance(Lane lane) throws LocalException, InterruptedException {
    for (Turn turn : lane.turns) {
      advance(lane, turn);
    }
    lane.turns.removeIf(turn -> turn.phase == Phase.DONE);
    while (lane.turns.size() < lane.atOnce && !lane.left.isEmpty() && details.isEmpty()) {
      Turn turn = new Turn(lane.left.remove(0), context.now());
      lane.turns.add(turn);
      turns.add(turn);
      context.does(Step.ROLL, turn.pod.name() + " is ended");
      context.supervisor().terminate(turn.pod);
    }
  }

  private void advance(Lane lane, Turn turn) throws LocalException, InterruptedException {
    long now = context.now();
    long length = now - turn.since;
    switch (turn.phase) {
      case ENDING -> {
        if (turn.pod.state() == State.DOWN || length > turn.grace()) {
          if (turn.pod.state() != State.DOWN) {
            context.does(Step.ROLL, turn.pod.name() + " is killed: its grace period is over");
            context.supervisor().kill(List.of(turn.pod));
          }
          turn.absence = new Outage(context, List.of(turn.pod.name()), this::expected);
          turn.enter(Phase.AWAY, now);
        }
      }
      case AWAY -> {
        turn.absence.look();
        if (turn.absence.isSeen(ENOUGH) || length > MAX_DOWN) {
          disks.replace(turn.pod);
          context.does(Step.ROLL, turn.pod.name() + " starts again");
          context.supervisor().start(List.of(turn.pod));
          turn.enter(Phase.STARTING, now);
        }
      }
      case STARTING -> {
        if (context.supervisor().isReady(turn.pod)) {
          turn.enter(Phase.SETTLING, now);
        } else if (length > RehearsalContext.START_TIMEOUT) {
          details.add("%s is not ready %s after its start%s"
              .formatted(turn.pod.name(), seconds(length), words(turn.pod)));
        }
      }
      case SETTLING -> {
        boolean isBack = context.isInSync() && context.recorder().isFollowedSince(turn.since);
        if (isBack || length >= lane.minReady) {
          turn.enter(Phase.DONE, now);
        }
      }
      case DONE -> throw new IllegalStateException(turn.pod.name());
    }
  }

  private static String words(PodHandle pod) {
    List<String> errors = pod.lastErrors();
    return errors.isEmpty() ? "" : ": " + String.join("; ", errors);
  }

  private void claim(RecordLedger.Gap gap) {
    for (Promise promise : Outage.PROMISES) {
      List<Outage> seen =
          absences().filter(each -> each.seen().contains(promise)).toList();
      Optional<Outage> worst =
          seen.stream().filter(each -> !each.holds(promise)).findFirst();
      Prediction claim = new Prediction(
          promise,
          lanes.size() > 1 ? "an update of all workloads at once" : "an update",
          List.of(),
          isPromised && promise == Promise.WRITES ? Optional.of(Guarantees.ROLL) : Optional.empty(),
          expected(promise),
          seen.isEmpty() ? Optional.empty() : Optional.of(worst.isEmpty()),
          seen.isEmpty() ? "no broker was left to ask" : figure(promise, worst, gap));
      context.claims().add(claim);
      if (claim.isBroken()) {
        details.add(promise.word() + " stopped while "
            + worst.orElseThrow().away().get(0) + " was replaced: " + claim.figure());
      }
    }
  }

  private static String figure(Promise promise, Optional<Outage> worst, RecordLedger.Gap gap) {
    String stall = "longest wait for an acknowledgement " + seconds(gap.length());
    return worst
        .map(each -> "while %s was down, %s%s"
            .formatted(
                each.away().get(0),
                each.figure(promise),
                promise == Promise.WRITES ? ", " + stall : ""))
        .orElse(promise == Promise.WRITES ? stall : "continued while each pod was down");
  }
}
