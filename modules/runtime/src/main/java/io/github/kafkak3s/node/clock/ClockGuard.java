package io.github.kafkak3s.node.clock;

import io.github.kafkak3s.node.common.AgentContext;
import io.github.kafkak3s.node.common.BackgroundTask;
import io.github.kafkak3s.node.common.KafkaGauges;
import io.github.kafkak3s.node.common.LogFiles;
import io.github.kafkak3s.node.readiness.ReadinessStatus;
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

  private static final long TICK_MILLIS = 250;
  private static final long STATE_PAUSE_MILLIS = 2_000;

  /** Without a quorum, Kafka's controlled shutdown would wait for five minutes. */
  private static final long SHUTDOWN_MILLIS = 15_000;

  private final AgentContext context;
  private final Path holdMarker;
  private final FrozenTimers timers;
  private final ClockWatch watch;
  private final PeerClockReader reader = new PeerClockReader();
  private final CountDownLatch released = new CountDownLatch(1);
  private volatile boolean isReady;
  private volatile boolean leadsQuorum;

  /** Publishes this node's clock, and adds the measurements to the reports. */
  public ClockGuard(AgentContext context) {
    this.context = context;
    this.holdMarker = context.directory().resolve("clock-ahead");
    this.timers =
        new FrozenTimers(context.node().host(), context.mayIntervene(), () -> leadsQuorum);
    this.watch = new ClockWatch(
        context.node().isBroker(),
        Files.exists(holdMarker),
        lastRun(context.node().logDirectories().get(0), ClockReading.now()),
        timers);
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

  /** Starts the watch, and blocks while this clock is known to be far ahead. */
  public void awaitSafeStart() throws InterruptedException {
    boolean isHeld = watch.isHeld();
    BackgroundTask.repeat("clock-watch", TICK_MILLIS, this::tick);
    BackgroundTask.repeat("clock-state", STATE_PAUSE_MILLIS, this::readState);
    if (isHeld) {
      System.out.println("Kafka waits until its clock agrees with the other Kafka nodes.");
      released.await();
      System.out.println("The clocks agree again, so Kafka starts.");
    }
  }

  private String page() {
    return PeerClock.page(System.currentTimeMillis(), isReady, leadsQuorum, timers.restart());
  }

  /** Runs in its own thread, because neither the watch nor the page may wait for a disk. */
  private long readState() throws IOException {
    leadsQuorum = KafkaGauges.isQuorumLeader();
    String status = Files.readString(context.directory().resolve("readiness"));
    isReady = status.strip().equals(ReadinessStatus.READY);
    return STATE_PAUSE_MILLIS;
  }

  private long tick() throws IOException, InterruptedException {
    ClockReading start = ClockReading.now();
    if (!watch.needsComparison(start)) {
      return TICK_MILLIS;
    }
    ClockComparison comparison = reader.compareWith(context.peerHosts());
    switch (watch.decide(start, comparison, ClockReading.now())) {
      case START:
        released.countDown();
        Files.deleteIfExists(holdMarker);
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

  /** Skips the controlled shutdown, during which retention would keep running. */
  private void haltAndHold() throws IOException {
    // The marker's disk may be full or hang.
    BackgroundTask.repeat("clock-halt", 2 * TICK_MILLIS, ClockGuard::halt);
    System.out.println("Halting because the clock of " + context.node().pod()
        + " is far ahead of the other Kafka nodes. Retention would delete records too early.");
    Files.writeString(holdMarker, "");
    halt();
  }

  private void restart() {
    System.out.println("Restarting because the clock of " + context.node().pod()
        + " has stepped back. Kafka's timers would be frozen for "
        + timers.remainingMillis() / 1_000 + " s.");
    BackgroundTask.repeat("clock-halt", SHUTDOWN_MILLIS, ClockGuard::halt);
    // The call blocks, and the clock may still jump forward during the shutdown.
    new Thread(() -> System.exit(EXIT_CODE), "clock-restart").start();
  }

  private static long halt() {
    Runtime.getRuntime().halt(EXIT_CODE);
    return 0;
  }
}
