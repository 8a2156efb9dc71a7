package io.github.kafkak3s.brokers.rehearse;

import static io.github.kafkak3s.lint.report.NumberFormat.formatSeconds;

import io.github.kafkak3s.brokers.local.LocalException;
import io.github.kafkak3s.brokers.local.PodHandle;
import io.github.kafkak3s.brokers.rehearse.TimelineRecorder.Replicas;
import io.github.kafkak3s.lint.proof.Failover;
import io.github.kafkak3s.manifests.AvailabilityGuarantee.Capability;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The rehearsal step that kills each set of pods in turn, observes the remaining cluster, and
 * restarts the pods.
 */
final class PodKillStep implements StepRunner {
  /** The time to wait in addition to Kafka's own timeouts, in ms, in case the machine is busy. */
  private static final long MIN_EXTRA_WAIT_MILLIS = 3_000;

  private static final long MAX_EXTRA_WAIT_MILLIS = 30_000;

  private final RehearsalContext context;
  private final Step step;
  private final AvailabilityPredictor model;
  private final Guarantees guarantees;
  private final DiskLossSimulator disks;
  private final List<List<String>> sets;
  private final List<String> next;
  private final long timeouts;
  private final List<String> details = new ArrayList<>();

  /**
   * Creates the step.
   *
   * @param sets the sets of pods to kill together, each sorted by pod name
   * @param nextStepPods pods that may stay down afterwards, because the next step starts by killing
   *     them
   */
  PodKillStep(
      RehearsalContext context,
      Step step,
      AvailabilityPredictor model,
      Guarantees guarantees,
      DiskLossSimulator disks,
      List<List<String>> sets,
      List<String> nextStepPods) {
    this.context = context;
    this.step = step;
    this.model = model;
    this.guarantees = guarantees;
    this.disks = disks;
    this.sets = sets;
    this.next = nextStepPods;
    this.timeouts = new Failover(context.cluster()).estimatedPause().toMillis();
  }

  @Override
  public Result run() throws RehearsalTimeoutException, LocalException, InterruptedException {
    context.ledger().takeLongestGap(context.now());
    boolean goesOn = true;
    int done = 0;
    List<List<String>> left = new ArrayList<>(sets);
    while (goesOn && !left.isEmpty()) {
      List<String> away = stoppedPods();
      // Prefer a set that includes all stopped pods, so that no restart is needed first.
      Optional<List<String>> more = left.stream()
          .filter(set -> set.containsAll(away) && set.size() > away.size())
          .findFirst();
      List<String> set = more.orElse(left.get(0));
      left.remove(set);
      goesOn = more.isPresent() || restartStoppedPods();
      if (goesOn) {
        killPodsAndObserve(
            set.stream().filter(pod -> !stoppedPods().contains(pod)).toList());
        done++;
      }
    }
    boolean staysAway = !next.isEmpty() && next.containsAll(stoppedPods());
    if (goesOn && !staysAway) {
      restartStoppedPods();
    }
    RecordLedger.AcknowledgementGap gap = context.ledger().takeLongestGap(context.now());
    String figure = "killed %s of %s %s, and the longest write pause was %s"
        .formatted(
            done,
            sets.size(),
            step == Step.KILL ? "pods" : "sets of pods",
            formatSeconds(gap.length()));
    return new Result(
        details.isEmpty(),
        sets.isEmpty()
            ? "nothing to test, because no guarantee depends on several pods failing together"
            : figure,
        details);
  }

  private List<String> stoppedPods() {
    return context.supervisor().stoppedPods().stream().map(PodHandle::name).toList();
  }

  /**
   * Kills more pods, then waits until the cluster recovers or until Kafka's failure detection and
   * failover timeouts have expired.
   */
  private void killPodsAndObserve(List<String> names)
      throws RehearsalTimeoutException, LocalException, InterruptedException {
    String event = RehearsalContext.joinNames(names, " is killed", " are killed");
    List<String> before = stoppedPods();
    context.reportAction(step, event);
    context.supervisor().kill(names.stream().map(context::pod).toList());
    List<String> away = Stream.concat(before.stream(), names.stream()).sorted().toList();
    Map<String, Replicas> replicas = context.recorder().replicasByPartition();
    Function<Capability, Optional<Boolean>> expected =
        promise -> model.predictIsAvailable(promise, away, context.topics(), replicas);
    Outage absence = new Outage(context, away, expected);
    absence.observeUntilConclusive(
        timeouts + MIN_EXTRA_WAIT_MILLIS, timeouts + MAX_EXTRA_WAIT_MILLIS);
    String all = before.isEmpty()
        ? event
        : event + " while " + RehearsalContext.joinNames(before, " is down", " are down");
    absence
        .observablePromises()
        .forEach(promise -> recordPrediction(promise, all, absence, expected.apply(promise)));
  }

  private void recordPrediction(
      Capability promise, String event, Outage outage, Optional<Boolean> expected) {
    Prediction claim = new Prediction(
        promise,
        event,
        outage.downPods(),
        guarantees.findCoveringGuarantee(promise, outage.downPods(), model),
        expected,
        Optional.of(outage.holds(promise)),
        outage.describeMeasurement(promise));
    context.predictions().add(claim);
    if (claim.violatesGuarantee()) {
      details.add("the guarantee for %s does not hold when %s (%s)"
          .formatted(promise.displayName(), event, claim.measurement()));
    }
    if (claim.isDisagreement()) {
      details.add("lint predicted that %s would be %s when %s, but %s. This is a bug in"
              .formatted(
                  promise.displayName(),
                  expected.get() ? "available" : "unavailable",
                  event,
                  claim.measurement())
          + " this plugin");
    }
  }

  /** Restarts all stopped pods and returns whether the cluster fully recovers. */
  private boolean restartStoppedPods()
      throws RehearsalTimeoutException, LocalException, InterruptedException {
    List<PodHandle> away = context.supervisor().stoppedPods();
    if (!away.isEmpty()) {
      details.addAll(disks.restartPods(step, away));
    }
    boolean isWhole = context.awaitHealthy();
    if (!isWhole) {
      details.add("after " + formatSeconds(RehearsalContext.START_TIMEOUT) + ", "
          + context.describeHealthProblems());
    }
    return isWhole;
  }
}
