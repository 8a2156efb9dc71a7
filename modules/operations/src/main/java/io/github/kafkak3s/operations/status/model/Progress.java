package io.github.kafkak3s.operations.status.model;

import java.time.Duration;
import java.util.Optional;

/** The completed and the total amount of a task, in bytes or partitions. */
public record Progress(long done, long total) {
  public static final Progress NONE = new Progress(0, 0);

  Progress plus(Progress other) {
    return new Progress(done + other.done, total + other.total);
  }

  public boolean isComplete() {
    return done >= total;
  }

  /** Returns the time that the rest takes at a rate; empty without a rest or without a rate. */
  public Optional<Duration> remainingTime(double perSecond) {
    return isComplete() || perSecond <= 0
        ? Optional.empty()
        : Optional.of(Duration.ofSeconds((long) Math.ceil((total - done) / perSecond)));
  }
}
