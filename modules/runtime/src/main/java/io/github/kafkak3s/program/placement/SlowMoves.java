package io.github.kafkak3s.program.placement;

import io.github.kafkak3s.program.admin.Log;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;

/**
 * Logs the running moves whenever none of them has completed for five minutes. The mover cannot
 * tell a large partition from a copy that will never catch up, so it names the possible causes.
 */
final class SlowMoves {
  private static final Duration INTERVAL = Duration.ofMinutes(5);

  private final Log log;
  private List<TopicPartition> running = List.of();
  private long sinceNanos;
  private long reportedIntervals;

  SlowMoves(Log log) {
    this.log = log;
  }

  /** Records the partitions that are being copied at the given time. */
  void update(List<TopicPartition> copying, long nowNanos) {
    if (copying.isEmpty() || !copying.equals(running)) {
      running = copying;
      sinceNanos = nowNanos;
      reportedIntervals = 0;
    }
    long intervals = (nowNanos - sinceNanos) / INTERVAL.toNanos();
    if (intervals > reportedIntervals) {
      reportedIntervals = intervals;
      warning().ifPresent(log::printLine);
    }
  }

  /** Returns the latest warning, unless a move has completed since. */
  Optional<String> warning() {
    if (reportedIntervals == 0) {
      return Optional.empty();
    }
    return Optional.of("still copying " + Obstacle.namesOf(running) + " after "
        + reportedIntervals * INTERVAL.toMinutes()
        + " minutes. A copy ends only if rebalance.throttle"
        + " exceeds the write rate and the receiving broker can reach the leader.");
  }
}
