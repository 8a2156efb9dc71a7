package io.github.kafkak3s.backup.repository;

import io.github.kafkak3s.backup.job.BackupException;
import io.github.kafkak3s.backup.job.FailureKind;
import io.github.kafkak3s.backup.job.Report;
import io.github.kafkak3s.backup.job.Settings;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Prunes and verifies the repository. */
public final class Maintenance {
  /** The label of a marker with the part of the data that was verified. */
  private static final String PART_LABEL = "part";

  private final Restic restic;
  private final Settings settings;
  private final Report report;

  public Maintenance(Restic restic, Settings settings, Report report) {
    this.restic = restic;
    this.settings = settings;
    this.report = report;
  }

  /** Deletes this cluster's expired snapshots, and returns a summary. */
  public String prune() throws IOException, InterruptedException {
    restic.requireRepository();
    List<Snapshot> snapshots = restic.listSnapshots();
    settings.requirePastStartOver();
    Expiry expiry = new Expiry(snapshots, settings);
    List<String> obsolete = new ArrayList<>();
    expiry.expiredSnapshots().forEach(snapshot -> obsolete.add(snapshot.id()));
    // Pruning is suspended while kafka.yaml has a restore, so no restore needs its marker any more.
    Snapshot.markers(snapshots, settings.clusterTag()).forEach(marker -> obsolete.add(marker.id()));
    lastVerification(snapshots).ifPresent(marker -> obsolete.remove(marker.id()));
    restic.forgetAndPrune(obsolete);
    if (!expiry.pinnedPoints().isEmpty()) {
      report.addWarning(
          "These restore points do not expire, because they have records that later"
              + " backups lack: " + expiry.pinnedPoints()
              + ". Restore the records, or set backup.startOver to the last of these times to abandon them.");
    }
    warnAboutFutureSnapshots(Snapshot.withTag(snapshots, settings.clusterTag()));
    return "The expired backups are deleted.";
  }

  private void warnAboutFutureSnapshots(List<Snapshot> snapshots) {
    snapshots.stream()
        .filter(Snapshot::isFromFuture)
        .findFirst()
        .ifPresent(newest -> report.addWarning("The backup of " + newest
            + " is dated in the future, so a node's clock is or was wrong."
            + " Follow docs/clocks.md, \"Backups\"."));
  }

  /**
   * Checks the structure of the repository, reads the next part of its data, and returns a summary.
   * A part that fails is read again by the next run, so damage is reported until it is repaired.
   */
  public String verify() throws IOException, InterruptedException {
    restic.requireRepository();
    int parts = settings.verifyDays();
    int previous = lastVerification(restic.listSnapshots())
        .flatMap(marker -> marker.label(PART_LABEL))
        .map(Integer::parseInt)
        .orElse(0);
    int part = previous % parts + 1;
    report.put("part", part + "/" + parts);
    Optional<String> errors = restic.check(part + "/" + parts);
    if (errors.isPresent()) {
      throw new BackupException(
          FailureKind.DAMAGE,
          "The repository " + settings.repository() + " is damaged, and a restore may fail. Repair"
              + " it as mvn kafka-k3s:explain -Dpage=backup describes. restic reports: "
              + errors.get());
    }
    restic.saveMarker(PART_LABEL + "=" + part);
    return "Part " + part + " of " + parts + " of the data was read, and no errors were found.";
  }

  private Optional<Snapshot> lastVerification(List<Snapshot> snapshots) {
    return Snapshot.markers(snapshots, settings.clusterTag()).stream()
        .filter(marker -> marker.label(PART_LABEL).isPresent() && !marker.isFromFuture())
        .findFirst();
  }
}
