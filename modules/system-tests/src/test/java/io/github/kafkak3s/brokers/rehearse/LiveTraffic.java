package io.github.kafkak3s.brokers.rehearse;

import io.github.kafkak3s.brokers.rehearse.Rehearsal.Traffic;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;

/**
 * Background traffic for end-to-end tests, using the rehearsal's clients. A producer writes to a
 * three-partition topic with acks=all while a consumer reads it.
 */
public final class LiveTraffic implements AutoCloseable {
  /**
   * The main class of the process passed to {@link #start}. It takes a client config and a start
   * time.
   */
  public static final String CLIENT_MAIN_CLASS =
      "io.github.kafkak3s.brokers.local.child.RehearsalClient";

  /** The limit for a write pause while leaders hand over gracefully. A busy machine meets it. */
  public static final Duration HANDOVER_PAUSE = Duration.ofSeconds(30);

  /** The limit for a write pause after a crash, or during the restart of the only replica. */
  public static final Duration OUTAGE_PAUSE = Duration.ofSeconds(60);

  private static final String PARTITIONS = "3";
  private static final long TIMEOUT = 60_000;

  private final RehearsalClock clock = RehearsalClock.system();
  private final RecordLedger ledger = new RecordLedger();
  private final TimelineRecorder recorder = new TimelineRecorder(List.of(), Integer::toString);
  private final ClientProcess client;

  private LiveTraffic(Process process, Path log, String topic) throws InterruptedException {
    client = new ClientProcess(process, log, new ClientEventParser(ledger, recorder));
    sendAndAwaitResponse("create", topic, PARTITIONS, "-1");
    sendAndAwaitResponse("traffic", topic + "=" + PARTITIONS);
    awaitWrites();
  }

  /**
   * Creates a topic and starts producing and consuming, using a process that runs
   * {@link #CLIENT_MAIN_CLASS}.
   */
  public static LiveTraffic start(Process process, Path log, String topic)
      throws InterruptedException {
    return new LiveTraffic(process, log, topic);
  }

  private List<List<String>> sendAndAwaitResponse(String verb, String... arguments) {
    return client.sendRequest(TIMEOUT, verb, List.of(arguments)).join();
  }

  /** Waits until every partition has acknowledged a record sent after this call. */
  public void awaitWrites() throws InterruptedException {
    if (!tryAwaitWrites(TIMEOUT)) {
      throw new AssertionError(
          "no writes in time: " + recorder.replicasByPartition() + " " + ledger.lastSendError());
    }
  }

  /**
   * Like {@link #awaitWrites}, but with the given timeout in ms.
   *
   * @return whether every partition acknowledged a record in time
   */
  public boolean tryAwaitWrites(long millis) throws InterruptedException {
    long now = clock.now();
    while (ledger.partitionCount() == 0
        || !ledger.partitionsNotWrittenSince(now).isEmpty()) {
      if (clock.now() > now + millis) {
        return false;
      }
      clock.sleep(50);
    }
    return true;
  }

  /**
   * Waits until all replicas are in sync and all controllers have caught up. The timeout is in ms.
   */
  public void awaitReplicasAndVotersInSync(long timeoutMillis) throws InterruptedException {
    long now = clock.now();
    while (clock.now() < now + timeoutMillis
        && !(isInSync() && recorder.haveVotersCaughtUpSince(now))) {
      clock.sleep(50);
    }
  }

  private boolean isInSync() {
    return recorder.replicasByPartition().values().stream()
        .allMatch(TimelineRecorder.Replicas::isFullyReplicated);
  }

  /** Returns the longest acknowledgement gap on any partition since the previous call, in ms. */
  public long takeLongestGapMillis() {
    return ledger.takeLongestGap(clock.now()).length();
  }

  /**
   * Takes the {@linkplain #takeLongestGapMillis longest gap}, and fails if it exceeds the limit.
   */
  public void assertPausedAtMost(Duration limit) {
    long pause = takeLongestGapMillis();
    if (pause > limit.toMillis()) {
      throw new AssertionError(
          "writes paused for " + pause + " ms, but the limit is " + limit.toMillis() + " ms");
    }
  }

  /** Stops the producer, reads all records and returns the statistics. */
  public Traffic stopAndVerify() {
    try {
      sendAndAwaitResponse("stop");
      for (List<String> row : sendAndAwaitResponse("verify")) {
        ledger.recordFullRead(row.get(0), row.get(1));
      }
    } catch (CompletionException e) {
      throw new AssertionError("the records cannot be read: " + ledger.lastSendError(), e);
    }
    close();
    return ledger.trafficStatistics(clock.now());
  }

  @Override
  public void close() {
    client.close();
  }
}
