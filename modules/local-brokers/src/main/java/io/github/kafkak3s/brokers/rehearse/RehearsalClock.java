package io.github.kafkak3s.brokers.rehearse;

import java.util.concurrent.TimeUnit;

/** A clock that measures milliseconds since the start of a rehearsal. */
interface RehearsalClock {
  long now();

  void sleep(long ms) throws InterruptedException;

  /** Returns a clock based on {@link System#nanoTime}, starting now. */
  static RehearsalClock system() {
    long begin = System.nanoTime();
    return new RehearsalClock() {
      @Override
      public long now() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begin);
      }

      @Override
      public void sleep(long ms) throws InterruptedException {
        Thread.sleep(ms);
      }
    };
  }
}
