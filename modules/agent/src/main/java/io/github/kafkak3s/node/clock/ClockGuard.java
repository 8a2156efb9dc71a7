package io.github.kafkak3s.node.clock;

import io.github.kafkak3s.node.common.AgentContext;
import io.github.kafkak3s.node.common.Hold;
import io.github.kafkak3s.node.common.LogFiles;
import io.github.kafkak3s.node.internals.KafkaGauges;
import io.github.kafkak3s.node.readiness.ReadinessStatus;
import io.github.kafkak3s.node.tasks.TaskRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;

/**
 * Halts a broker whose clock is far ahead, before retention deletes its records, and restarts Kafka
 * after its clock has stepped back. {@link ClockWatch} makes the decisions.
 *
 * <p>A start waits for the peers only after such a halt. Any other start is safe, because a broker
 * needs its peers to load its logs, and first applies retention 30 seconds later.
 */
public final class ClockGuard {
  /** The code of a temporary failure in {@code sysexits.h}. */
  private static final int EXIT_CODE = 75;

  public static final long TICK_MILLIS = 250;
  public static final long STATE_PAUSE_MILLIS = 2_000;

  /** Without a quorum, Kafka's controlled shutdown would wait for five minutes. */
  private static final long SHUTDOWN_MILLIS = 15_000;

  private final AgentContext context;
  private final Path holdMarker;
  private final Hold hold;
  private final FrozenTimers timers;
  private final ClockWatch watch;
  private final PeerClockReader reader = new PeerClockReader();
  private final CountDownLatch released = new CountDownLatch(1);
  private volatile boolean isReady;
  private volatile boolean leadsQuorum;

  /** Publishes this node's clock, and adds the measurements to the reports. */
  public ClockGuard(AgentContext context) throws IOException {
    this.context = context;
    this.holdMarker = context.directory().resolve("clock-ahead");
    this.timers =
        new FrozenTimers(context.node().host(), context.mayIntervene(), () -> leadsQuorum);
    this.watch = new ClockWatch(
        context.node().isBroker(),
        Files.exists(holdMarker),
        lastRun(context.node().logDirectories().get(0), ClockReading.now()),
        timers);
    this.hold = context.hold(Hold.Reason.CLOCK);
    if (watch.isHeld()) {
      hold.begin();
    }
    context.reports().addPage(PeerClockReader.PAGE, this::page);
    context.reports().addUsage(watch::report);
    context
        .reports()
        .addGauge("clock_offset_seconds", () -> watch.offsetSeconds().orElse(null));
  }

  /** A running Kafka node appends to its metadata log twice a second. */
  static ClockReading lastRun(Path logDirectory, ClockReading now) {
    try {
      long lastWrite =
          LogFiles.segments(logDirectory.resolve(LogFiles.METADATA_PARTITION)).values().stream()
              .mapToLong(segment -> segment.toFile().lastModified())
              .max()
              .orElse(now.wallMillis);
      return new ClockReading(Math.min(lastWrite, now.wallMillis), now.monotonicMillis);
    } catch (IOException hasNeverRun) {
      return now;
    }
  }

  /** Blocks while this clock is known to be far ahead. Another thread must call {@link #tick}. */
  public void awaitSafeStart() throws InterruptedException {
    if (hold.isActive()) {
      System.out.println("Kafka waits until its clock agrees with the other Kafka nodes.");
      released.await();
    }
  }

  private String page() {
    return PeerClock.page(System.currentTimeMillis(), isReady, leadsQuorum, timers.restart());
  }

  /** Runs in its own thread, because neither the watch nor the page may wait for a disk. */
  public long readState() throws IOException {
    leadsQuorum = KafkaGauges.isActiveController();
    String status = Files.readString(context.directory().resolve("readiness"));
    isReady = status.strip().equals(ReadinessStatus.READY);
    return STATE_PAUSE_MILLIS;
  }

  /** Compares the clocks if that is due, and returns the milliseconds until the next run. */
  public long tick() throws IOException, InterruptedException {
    if (hold.endIfOverridden()) {
      watch.override();
      release();
    }
    ClockReading start = ClockReading.now();
    if (!watch.needsComparison(start)) {
      return TICK_MILLIS;
    }
    ClockComparison comparison = reader.compareWith(context.peerHosts());
    switch (watch.decide(start, comparison, ClockReading.now())) {
      case START:
        System.out.println("The clocks agree again, so Kafka starts.");
        release();
        break;
      case HALT:
        haltAndHold();
        break;
      case RESTART:
        restart();
        break;
      case NONE:
        break;
    }
    return TICK_MILLIS;
  }

  private void release() throws IOException {
    hold.end();
    released.countDown();
    Files.deleteIfExists(holdMarker);
  }

  /** Skips the controlled shutdown, during which retention would keep running. */
  private void haltAndHold() throws IOException {
    // The marker's disk may be full or hang.
    TaskRunner.repeatUntilExit("clock-halt", 2 * TICK_MILLIS, ClockGuard::halt);
    System.out.println("Halting because the clock of " + context.node().pod()
        + " is far ahead of the other Kafka nodes. Retention would delete records too early.");
    Files.writeString(holdMarker, "");
    halt();
  }

  private void restart() {
    System.out.println("Restarting because the clock of " + context.node().pod()
        + " has stepped back. Kafka's timers would be frozen for "
        + timers.remainingMillis() / 1_000 + " s.");
    TaskRunner.repeatUntilExit("clock-halt", SHUTDOWN_MILLIS, ClockGuard::halt);
    // The call blocks, and the clock may still jump forward during the shutdown.
    new Thread(() -> System.exit(EXIT_CODE), "clock-restart").start();
  }

  private static void halt() {
    Runtime.getRuntime().halt(EXIT_CODE);
  }
}
