package io.github.kafkak3s.node.readiness;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * Turns the results of successive checks into the status that the readiness probe reads. A ready
 * node stays ready through a short problem, such as a controller election or the end of a
 * reassignment. Not thread-safe.
 */
public final class ReadinessStatus {
  /** The status of a node that is in sync. */
  public static final String READY = "in sync";

  private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(5);

  private static final long HEALTHY_PAUSE_MILLIS = 5_000;
  private static final long UNHEALTHY_PAUSE_MILLIS = 1_000;
  private static final long MAX_PAUSE_MILLIS = 30_000;

  /** In larger clusters the pause grows in proportion, so that the CPU share stays the same. */
  private static final int PARTITIONS_AT_SHORTEST_PAUSE = 6_000;

  private String text = "";
  private OptionalLong failingSinceNanos = OptionalLong.of(0);

  /** Records the result of a check that ended at the given time, and returns the new status. */
  public String update(Optional<String> reasonNotReady, long nowNanos) {
    if (reasonNotReady.isEmpty()) {
      failingSinceNanos = OptionalLong.empty();
      text = READY;
      return text;
    }
    failingSinceNanos = OptionalLong.of(failingSinceNanos.orElse(nowNanos));
    if (!text.equals(READY) || nowNanos - failingSinceNanos.getAsLong() >= GRACE_NANOS) {
      text = reasonNotReady.get();
    }
    return text;
  }

  /** Returns the time until the next check, for a cluster with the given number of partitions. */
  public long pauseMillis(int partitions) {
    long shortest = failingSinceNanos.isEmpty() ? HEALTHY_PAUSE_MILLIS : UNHEALTHY_PAUSE_MILLIS;
    long scaled = shortest * partitions / PARTITIONS_AT_SHORTEST_PAUSE;
    return Math.min(MAX_PAUSE_MILLIS, Math.max(shortest, scaled));
  }
}
