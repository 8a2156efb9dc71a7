package io.github.kafkak3s.brokers.rehearse;

import static io.github.kafkak3s.lint.report.NumberFormat.formatSeconds;

import io.github.kafkak3s.brokers.local.LocalException;
import io.github.kafkak3s.brokers.local.PodHandle;
import io.github.kafkak3s.brokers.local.PodHandle.State;
import io.github.kafkak3s.manifests.AvailabilityGuarantee.Capability;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Tracks which client operations still work while some pods are down. Writes count as working once
 * every partition has acknowledged a record sent during the outage. Reads count as working once
 * every partition has served a read started during the outage. The controllers count as working
 * once a topic has been created.
 */
final class Outage {
  /**
   * The promises that clients can observe (writes, reads and topic creation), in the order in which
   * they are reported.
   */
  static final List<Capability> OBSERVABLE_PROMISES =
      List.of(Capability.WRITES, Capability.READS, Capability.CONTROL);

  private static final long PROBE_TIMEOUT_MILLIS = 60_000;

  private final RehearsalContext context;
  private final List<String> away;
  private final Function<Capability, Optional<Boolean>> expected;
  private final long begin;
  private final CompletableFuture<List<List<String>>> probe;
  private final Map<Capability, Long> held = new EnumMap<>(Capability.class);

  /**
   * The brokers that have been ready during the outage and have not stopped since. A broker that
   * loses the quorum is no longer ready, but clients can still send requests to it.
   */
  private final Set<PodHandle> reachableBrokers = new HashSet<>();

  private List<String> unwritten = List.of();
  private List<String> unread = List.of();
  private boolean wereAllBrokersDown;
  private long end;

  /**
   * Starts tracking an outage. Call this right after the pods go down.
   *
   * @param expected the model's prediction for each promise
   */
  Outage(
      RehearsalContext context,
      List<String> downPods,
      Function<Capability, Optional<Boolean>> expected) {
    this.context = context;
    this.away = List.copyOf(downPods);
    this.expected = expected;
    this.begin = context.now();
    this.end = begin;
    this.probe = context.send(PROBE_TIMEOUT_MILLIS, "control", "drill-probe-" + begin);
    updateReachableBrokers();
  }

  List<String> downPods() {
    return away;
  }

  /** Updates the observations from the clients' latest progress. */
  void poll() {
    end = context.now();
    updateReachableBrokers();
    wereAllBrokersDown |= reachableBrokers.isEmpty();
    unwritten = context.ledger().partitionsNotWrittenSince(begin);
    unread = context.ledger().partitionsNotReadSince(begin);
    if (unwritten.isEmpty()) {
      held.putIfAbsent(Capability.WRITES, end);
    }
    if (unread.isEmpty()) {
      held.putIfAbsent(Capability.READS, end);
    }
    if (probe.isDone() && !probe.isCompletedExceptionally()) {
      held.putIfAbsent(Capability.CONTROL, end);
    }
  }

  private void updateReachableBrokers() {
    for (PodHandle broker : context.brokers()) {
      if (context.supervisor().isReady(broker)) {
        reachableBrokers.add(broker);
      } else if (broker.state() == State.DOWN) {
        reachableBrokers.remove(broker);
      }
    }
  }

  long durationMillis() {
    return end - begin;
  }

  /**
   * Returns whether the outage has been observed for long enough. This is the case once every
   * operation has either succeeded, or has kept failing as predicted for the minimum time.
   *
   * @param minMillis the minimum time to observe an operation that is predicted to fail, in ms
   */
  boolean isConclusive(long minMillis) {
    return observablePromises().stream()
        .allMatch(promise -> holds(promise)
            || durationMillis() >= minMillis && !expected.apply(promise).orElse(true));
  }

  /**
   * Observes the outage until {@link #isConclusive} returns true or the maximum time has passed.
   * Both times are in ms.
   */
  void observeUntilConclusive(long minMillis, long maxMillis)
      throws RehearsalTimeoutException, LocalException, InterruptedException {
    do {
      context.sleepAndRestartFailedPods();
      poll();
    } while (!isConclusive(minMillis) && durationMillis() < maxMillis);
  }

  /**
   * Returns the promises that could be tested in this outage. Topic creation ({@code CONTROL})
   * cannot be tested while all brokers are down.
   */
  List<Capability> observablePromises() {
    return wereAllBrokersDown && !holds(Capability.CONTROL)
        ? List.of(Capability.WRITES, Capability.READS)
        : OBSERVABLE_PROMISES;
  }

  /**
   * Returns whether the operation behind a promise, such as writing, succeeded during the outage.
   */
  boolean holds(Capability promise) {
    return held.containsKey(promise);
  }

  /**
   * Describes how long the operation behind a promise took to succeed, or for how long it failed.
   */
  String describeMeasurement(Capability promise) {
    Long at = held.get(promise);
    if (promise == Capability.CONTROL) {
      return at == null
          ? "no topic could be created in " + formatSeconds(durationMillis())
          : "a topic was created after " + formatSeconds(at - begin);
    }
    boolean isWrites = promise == Capability.WRITES;
    if (at != null) {
      return "every partition %s after %s"
          .formatted(isWrites ? "accepted writes" : "served reads", formatSeconds(at - begin));
    }
    return "%s %s for %s"
        .formatted(
            RehearsalContext.joinNames(isWrites ? unwritten : unread),
            isWrites ? "accepted no writes" : "could not be read",
            formatSeconds(durationMillis()));
  }
}
