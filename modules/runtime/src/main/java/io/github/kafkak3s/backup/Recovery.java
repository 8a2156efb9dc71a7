package io.github.kafkak3s.backup;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;

/** Restores the latest backup of a lost predecessor, and does nothing on any other cluster. */
final class Recovery {
  static final String RESTORE_ID = "automatic";

  private static final String RESTORE_POINT_KEY = "v1/recover";

  /**
   * How long to wait for the brokers. The pod blocks the deletion of the first broker's PVC, so it
   * must not wait for a broker whose disk is being replaced.
   */
  private static final Duration BROKER_TIMEOUT = Duration.ofSeconds(90);

  private final Admin admin;
  private final Settings settings;
  private final List<Disk> disks;
  private final Report report;

  Recovery(Admin admin, Settings settings, List<Disk> disks, Report report) {
    this.admin = admin;
    this.settings = settings;
    this.disks = disks;
    this.report = report;
  }

  void run() throws IOException, ExecutionException, InterruptedException {
    if (settings.awaitedRestoreId().isPresent()) {
      report.log("Nothing to do, because kafka.yaml declares a restore of all topics.");
      return;
    }
    Instant deadline = Instant.now().plus(BROKER_TIMEOUT);
    while (Requests.countBrokers(admin) < settings.brokerCount()) {
      if (Instant.now().isAfter(deadline)) {
        report.log("Not all brokers are running. The next run tries again.");
        return;
      }
      Thread.sleep(Requests.POLL_MILLIS);
    }
    try (Ledger ledger = Ledger.openWhenBrokersRun(admin, settings, report)) {
      Restic restic = new Restic(settings, List.of(), report);
      Optional<Snapshot> predecessor =
          new History(admin, settings, ledger, restic, report).findPredecessor();
      if (predecessor.isEmpty()) {
        report.discardUnlessProtected();
        report.log("Nothing to do, because the repository has no backups of a lost cluster.");
        return;
      }
      // Keep the restore point of the first attempt, so that all topics come from one moment.
      if (ledger.get(RESTORE_POINT_KEY).isEmpty()) {
        ledger.write(RESTORE_POINT_KEY, predecessor.get().restorePoint().toString());
      }
      Instant point = Instant.parse(ledger.get(RESTORE_POINT_KEY).orElseThrow());
      new Restore(admin, settings.forAutomaticRestore(point), ledger, disks, report).run();
    }
  }
}
