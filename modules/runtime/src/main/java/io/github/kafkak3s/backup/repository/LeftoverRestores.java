package io.github.kafkak3s.backup.repository;

import io.github.kafkak3s.backup.job.Report;
import io.github.kafkak3s.backup.job.Settings;
import java.io.IOException;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Keeps a {@code restore} that is left in kafka.yaml from running again after the cluster is lost.
 * The ledger is lost too, so the evidence is in the repository: each backup names the completed
 * restores, and a marker names a restore that has started.
 */
public final class LeftoverRestores {
  private static final String BEFORE_LABEL = "before";

  private LeftoverRestores() {}

  /**
   * Returns the ids of the restores that a new cluster must skip.
   *
   * @param all the snapshots in the repository, newest first
   */
  public static Set<String> find(List<Snapshot> all, Settings settings) {
    List<Snapshot> backups = Snapshot.withTag(all, settings.ownClusterTag());
    Set<String> ids = new HashSet<>();
    backups.forEach(backup -> ids.addAll(backup.labels(Snapshot.RESTORED_LABEL)));
    for (Snapshot marker : Snapshot.markers(all, settings.ownClusterTag())) {
      Instant before = marker.label(BEFORE_LABEL).map(Instant::parse).orElse(Instant.MAX);
      // A restore of the latest backup does no harm, and is what a lost cluster needs.
      if (backups.stream().anyMatch(backup -> backup.restorePoint().isAfter(before))) {
        ids.addAll(marker.labels(Snapshot.RESTORED_LABEL));
      }
    }
    return ids;
  }

  /** Saves the marker of a restore. A full or read-only repository must not prevent the restore. */
  public static void markStarted(
      List<Snapshot> all, Settings settings, Restic restic, Report report)
      throws InterruptedException {
    String tag = settings.ownClusterTag();
    boolean isMarked = Snapshot.markers(all, tag).stream()
        .anyMatch(marker -> marker.labels(Snapshot.RESTORED_LABEL).contains(settings.restoreId()));
    if (isMarked || settings.isAutomaticRestore() || Snapshot.withTag(all, tag).isEmpty()) {
      return;
    }
    try {
      restic.saveMarkerWithoutWaiting(Snapshot.RESTORED_LABEL + "=" + settings.restoreId() + ","
          + BEFORE_LABEL + "=" + settings.restoreBefore());
    } catch (IOException e) {
      report.log(e.getMessage());
      report.addWarning(
          "The restore could not be recorded in the repository, so it may run again if the cluster is lost. Remove restore from kafka.yaml when it has ended.");
    }
  }
}
