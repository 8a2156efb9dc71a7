package io.github.kafkak3s.backup.capture;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.github.kafkak3s.backup.job.Report;
import io.github.kafkak3s.program.ledger.BackupLedger;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;

/**
 * Lets the brokers upload in the order of their names. restic deduplicates only against finished
 * uploads, so simultaneous uploads would store every replica.
 *
 * <p>Each backup holds a lease in the ledger, which expires soon after the backup is killed. It
 * also has a time limit that depends on its amount of new data. It waits that long for each broker,
 * and its own upload delays other brokers for that long, so a hung upload cannot stop their
 * backups.
 */
final class UploadTurn implements AutoCloseable {
  static final Duration RENEWAL_INTERVAL = Duration.ofMinutes(1);

  private static final String KEY_PREFIX = "v1/upload/";
  private static final Duration LEASE = Duration.ofMinutes(5);

  /** The rate of the slowest upload that other backups wait for. */
  private static final long MIN_BYTES_PER_SECOND = 2 << 20;

  /** Leaves two thirds of the Job's deadline for the upload. */
  private static final Duration MAX_WAIT = Duration.ofHours(4);

  private final BackupLedger ledger;
  private final String broker;
  private final Supplier<Instant> clock;
  private final ScheduledExecutorService renewals = Executors.newSingleThreadScheduledExecutor();
  private final Map<String, Instant> endOfWaitByBroker = new HashMap<>();
  private final Instant latestStart;
  private Duration timeLimit = LEASE;

  /** The time beyond which the lease is not renewed. */
  private volatile Instant deadline;

  UploadTurn(BackupLedger ledger, String broker, Supplier<Instant> clock) {
    this.ledger = ledger;
    this.broker = broker;
    this.clock = clock;
    this.latestStart = clock.get().plus(MAX_WAIT);
    this.deadline = clock.get().plus(LEASE);
  }

  /** Takes the lease, and renews it in the background until the deadline or {@link #close}. */
  void acquire(Duration renewalInterval, Report report)
      throws ExecutionException, InterruptedException {
    writeLease(ledger);
    long millis = renewalInterval.toMillis();
    var unused = renewals.scheduleWithFixedDelay(() -> renew(report), millis, millis, MILLISECONDS);
  }

  /** Sets the time limit for the amount of data that has changed since the previous backup. */
  void allowTimeFor(long changedBytes) {
    timeLimit = LEASE.plusSeconds(changedBytes / MIN_BYTES_PER_SECOND);
    deadline = clock.get().plus(timeLimit);
  }

  /** Returns the first broker to wait for, or empty if this broker's upload is to start now. */
  Optional<String> findBrokerAhead(Admin admin) throws ExecutionException, InterruptedException {
    Instant now = clock.get();
    deadline = now.plus(timeLimit);
    if (!now.isBefore(latestStart)) {
      return Optional.empty();
    }
    ledger.refresh(admin);
    for (Map.Entry<String, String> lease : ledger.entriesBelow(KEY_PREFIX).entrySet()) {
      String other = lease.getKey();
      if (other.compareTo(broker) < 0 && Instant.parse(lease.getValue()).isAfter(now)) {
        endOfWaitByBroker.putIfAbsent(other, deadline);
        if (now.isBefore(endOfWaitByBroker.get(other))) {
          return Optional.of(other);
        }
      }
    }
    return Optional.empty();
  }

  /** Stops the renewals. The lease lasts until it expires or is {@link #release released}. */
  @Override
  public void close() {
    renewals.shutdown();
  }

  /** Deletes the lease, so that the next broker starts at once. */
  void release() throws ExecutionException, InterruptedException {
    close();
    // A renewal in progress could overwrite the deletion.
    var unused = renewals.awaitTermination(5_000, MILLISECONDS);
    ledger.write(KEY_PREFIX + broker, null);
  }

  private void renew(Report report) {
    try {
      if (clock.get().isBefore(deadline)) {
        // BackupLedger is not thread-safe.
        writeLease(new BackupLedger(ledger.clientConfig()));
      }
    } catch (ExecutionException | KafkaException e) {
      report.log(
          "Cannot renew the upload lease, so other brokers may upload at the same time: " + e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void writeLease(BackupLedger client) throws ExecutionException, InterruptedException {
    Instant expiry = clock.get().plus(LEASE);
    client.write(KEY_PREFIX + broker, (expiry.isBefore(deadline) ? expiry : deadline).toString());
  }
}
