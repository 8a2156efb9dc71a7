package io.github.kafkak3s.backup.restore;

import io.github.kafkak3s.backup.cluster.History;
import io.github.kafkak3s.backup.cluster.RestoreProgress;
import io.github.kafkak3s.backup.job.BackupException;
import io.github.kafkak3s.backup.job.Disk;
import io.github.kafkak3s.backup.job.FailureKind;
import io.github.kafkak3s.backup.job.Report;
import io.github.kafkak3s.backup.job.Requests;
import io.github.kafkak3s.backup.job.Settings;
import io.github.kafkak3s.backup.repository.Restic;
import io.github.kafkak3s.backup.repository.Snapshot;
import io.github.kafkak3s.program.ledger.BackupLedger;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;

/** Restores the latest backup of a lost predecessor, and does nothing on any other cluster. */
public final class Recovery {

  /** How long to wait for the brokers. The next run starts a few minutes later. */
  private static final Duration BROKER_TIMEOUT = Duration.ofSeconds(90);

  private final Admin admin;
  private final Settings settings;
  private final List<Disk> disks;
  private final Report report;

  public Recovery(Admin admin, Settings settings, List<Disk> disks, Report report) {
    this.admin = admin;
    this.settings = settings;
    this.disks = disks;
    this.report = report;
  }

  public void run() throws IOException, ExecutionException, InterruptedException {
    try {
      Requests.awaitBrokers(admin, settings, BROKER_TIMEOUT, report);
    } catch (BackupException timeout) {
      report.log("Not all brokers are running. The next run tries again.");
      return;
    }
    BackupLedger ledger = Requests.openLedger(admin, settings, report);
    History history = new History(
        admin, settings, ledger, new Restic(settings, Restic.SpaceCheck.NONE, report), report);
    Optional<Snapshot> predecessor;
    try {
      predecessor = history.findPredecessor(history.openRepository());
    } catch (IOException e) {
      if (!ledger.hasOwnHistory() || !ledger.hasBackups()) {
        throw e;
      }
      // The backups of a running cluster report this error.
      skip("The repository was not checked. " + e.getMessage());
      return;
    }
    Set<String> completed = new RestoreProgress(ledger, settings).completedRestores();
    if (predecessor.isEmpty()) {
      skip("Nothing to do, because the repository has no backups of a lost cluster.");
      return;
    }
    if (settings.awaitedRestoreId().filter(id -> !completed.contains(id)).isPresent()) {
      skip("Nothing to do, because kafka.yaml declares a restore of all topics.");
      return;
    }
    if (!predecessor.get().clusterTag().equals(settings.clusterTag())) {
      // Only the user knows whether these are the records of another environment.
      throw new BackupException(
          FailureKind.PREDECESSOR, history.describePredecessor(predecessor.get()));
    }
    report.put(Report.COMPLETED_RESTORES, String.join(" ", completed));
    new Restore(
            admin,
            settings.forAutomaticRestore(predecessor.get().restorePoint()),
            ledger,
            disks,
            report)
        .run();
  }

  private void skip(String message) throws IOException {
    report.discardUnlessProtected();
    report.log(message);
  }
}
