package io.github.kafkak3s.node.clock;

import io.github.kafkak3s.node.clock.PeerClock.Restart;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides when to compare the clocks, and whether Kafka may run. Only one thread may call
 * {@link #needsComparison} and {@link #decide}.
 */
final class ClockWatch {
  enum Action {
    NONE,
    /** End the hold. */
    START,
    /** Stop at once, and hold Kafka back in the next container. */
    HALT,
    RESTART
  }

  private static final long CALM_PAUSE_MILLIS = 10_000;

  /** Far below the 30 seconds from the loading of the logs to Kafka's first retention run. */
  private static final long ALERT_PAUSE_MILLIS = 2_000;

  /** If the peers' clocks step back, this clock gets that much time to follow them. */
  private static final long GRACE_MILLIS = 60_000;

  private final boolean isBroker;
  private final FrozenTimers timers;
  private ClockReading trusted;
  private boolean wasConfirmed;
  private boolean isOverridden;
  private Optional<ClockReading> compared = Optional.empty();
  private volatile ClockComparison latest = new ClockComparison(List.of(), 0);
  private volatile boolean isHeld;

  /**
   * Starts to watch.
   *
   * @param lastRun the wall time at which Kafka last ran, with the current monotonic time
   */
  ClockWatch(boolean isBroker, boolean isHeld, ClockReading lastRun, FrozenTimers timers) {
    this.isBroker = isBroker;
    this.isHeld = isHeld;
    this.trusted = lastRun;
    this.timers = timers;
  }

  /** Records the time, and returns whether the peers' clocks must be measured now. */
  boolean needsComparison(ClockReading now) {
    if (!isHeld) {
      timers.observe(now);
    }
    boolean isCalm = !isHeld && latest.confirmsClock() && timers.restart() == Restart.NONE;
    long pause = isCalm ? CALM_PAUSE_MILLIS : ALERT_PAUSE_MILLIS;
    return compared
        .map(last -> now.hasSteppedSince(last) || now.millisSince(last) >= pause)
        .orElse(true);
  }

  /**
   * Evaluates a comparison. Earlier measurements never count, because the monotonic clock of a
   * paused VM may have stood still since.
   */
  Action decide(ClockReading start, ClockComparison comparison, ClockReading end) {
    if (end.hasSteppedSince(start)) {
      return Action.NONE;
    }
    compared = Optional.of(end);
    latest = comparison;
    long jump = end.jumpSince(trusted);
    if (isHeld) {
      isHeld = !comparison.allowsStart(jump);
      return isHeld ? Action.NONE : Action.START;
    }
    if (comparison.confirmsClock()) {
      trusted = end;
      wasConfirmed = true;
      isOverridden = false;
    } else if (isBroker && !isOverridden && comparison.isFarAhead(jump) && !isInGracePeriod(end)) {
      return Action.HALT;
    }
    return timers.takeTurn(end, comparison) ? Action.RESTART : Action.NONE;
  }

  /** Ends the hold, and trusts this clock until the peers have confirmed it. */
  void override() {
    isHeld = false;
    isOverridden = true;
  }

  private boolean isInGracePeriod(ClockReading now) {
    return wasConfirmed && !now.hasSteppedSince(trusted) && now.millisSince(trusted) < GRACE_MILLIS;
  }

  boolean isHeld() {
    return isHeld;
  }

  Optional<Double> offsetSeconds() {
    return latest.medianOffsetMillis().map(millis -> millis / 1_000.0);
  }

  void report(Map<String, Long> values) {
    latest.peers.forEach(peer -> values.put("clock.offsetMillis." + peer.host, peer.offsetMillis));
    if (timers.isLongFreeze()) {
      values.put("clock.steppedBackMillis", timers.remainingMillis());
    }
  }
}
