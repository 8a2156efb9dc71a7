package io.github.kafkak3s.brokers.rehearse;

import static io.github.kafkak3s.lint.report.NumberFormat.formatSeconds;

import io.github.kafkak3s.brokers.local.LocalException;
import io.github.kafkak3s.manifests.Guarantee.Promise;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
  static final List<Promise> PROMISES = List.of(Promise.WRITES, Promise.READS, Promise.CONTROL);

  private static final long PROBE_TIMEOUT_MILLIS = 60_000;

  private final RehearsalContext context;
  private final List<String> away;
  private final Function<Promise, Optional<Boolean>> expected;
  private final long begin;
  private final CompletableFuture<List<List<String>>> probe;
  private final Map<Promise, Long> held = new EnumMap<>(Promise.class);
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
      Function<Promise, Optional<Boolean>> expected) {
    this.context = context;
    this.away = List.copyOf(downPods);
    this.expected = expected;
    this.begin = context.now();
    this.end = begin;
    this.probe = context.send(PROBE_TIMEOUT_MILLIS, "control", "drill-probe-" + begin);
  }

  List<String> downPods() {
    return away;
  }

  /** Updates the observations from the clients' latest progress. */
  void poll() {
    end = context.now();
    wereAllBrokersDown |= context.brokers().stream().noneMatch(context.supervisor()::isReady);
    unwritten = context.ledger().partitionsNotWrittenSince(begin);
    unread = context.ledger().partitionsNotReadSince(begin);
    if (unwritten.isEmpty()) {
      held.putIfAbsent(Promise.WRITES, end);
    }
    if (unread.isEmpty()) {
      held.putIfAbsent(Promise.READS, end);
    }
    if (probe.isDone() && !probe.isCompletedExceptionally()) {
      held.putIfAbsent(Promise.CONTROL, end);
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
  void watch(long minMillis, long maxMillis)
      throws RehearsalTimeoutException, LocalException, InterruptedException {
    do {
      context.sleepAndSupervise();
      poll();
    } while (!isConclusive(minMillis) && durationMillis() < maxMillis);
  }

  /**
   * Returns the promises that could be tested in this outage. Topic creation ({@code CONTROL})
   * cannot be tested while all brokers are down.
   */
  List<Promise> observablePromises() {
    return wereAllBrokersDown && !holds(Promise.CONTROL)
        ? List.of(Promise.WRITES, Promise.READS)
        : PROMISES;
  }

  /**
   * Returns whether the operation behind a promise, such as writing, succeeded during the outage.
   */
  boolean holds(Promise promise) {
    return held.containsKey(promise);
  }

  /**
   * Describes how long the operation behind a promise took to succeed, or for how long it failed.
   */
  String describeMeasurement(Promise promise) {
    Long at = held.get(promise);
    if (promise == Promise.CONTROL) {
      return at == null
          ? "no topic could be created in " + formatSeconds(durationMillis())
          : "a topic was created after " + formatSeconds(at - begin);
    }
    boolean isWrites = promise == Promise.WRITES;
    if (at != null) {
      return "every partition %s after %s"
          .formatted(isWrites ? "acknowledged" : "was read", formatSeconds(at - begin));
    }
    return "%s %s in %s"
        .formatted(
            RehearsalContext.joinNames(isWrites ? unwritten : unread),
            isWrites ? "acknowledged nothing" : "could not be read",
            formatSeconds(durationMillis()));
  }
}
