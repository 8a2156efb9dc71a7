package io.github.kafkak3s.backup;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Prunes and verifies the repository. */
final class Maintenance {
  /**
   * The tag of the marker snapshots that record which part of the data was verified last. A
   * marker's host name is the cluster's tag.
   */
  static final String MARKER_TAG = "kafka-k3s-verified";

  private static final String PART_LABEL = "part";

  private final Restic restic;
  private final Settings settings;
  private final Report report;

  Maintenance(Restic restic, Settings settings, Report report) {
    this.restic = restic;
    this.settings = settings;
    this.report = report;
  }

  /** Deletes this cluster's expired snapshots, and returns a summary. */
  String prune() throws IOException, InterruptedException {
    restic.requireRepository();
    List<Snapshot> snapshots = restic.listSnapshots();
    settings.requirePastStartOver();
    Expiry expiry = new Expiry(snapshots, settings);
    List<String> obsolete = new ArrayList<>();
    expiry.expiredSnapshots().forEach(snapshot -> obsolete.add(snapshot.id()));
    markers(snapshots).stream().skip(1).forEach(marker -> obsolete.add(marker.id()));
    restic.forgetAndPrune(obsolete);
    if (!expiry.pinnedPoints().isEmpty()) {
      report.addWarning(
          "These restore points do not expire, because they have records that later"
              + " backups lack: " + expiry.pinnedPoints()
              + ". Restore the records, or set backup.startOver to the last of these times to abandon them.");
    }
    return "The expired backups are deleted.";
  }

  /**
   * Checks the structure of the repository, reads the next part of its data, and returns a summary.
   * A part that fails is read again by the next run, so damage is reported until it is repaired.
   */
  String verify() throws IOException, InterruptedException {
    restic.requireRepository();
    int parts = settings.verifyDays();
    int previous = markers(restic.listSnapshots()).stream()
        .findFirst()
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
    restic.saveMarker(settings.clusterTag(), MARKER_TAG + "," + PART_LABEL + "=" + part);
    return "Part " + part + " of " + parts + " of the data was read, and no errors were found.";
  }

  private List<Snapshot> markers(List<Snapshot> snapshots) {
    return snapshots.stream()
        .filter(each -> each.isMarker() && each.broker().equals(settings.clusterTag()))
        .collect(Collectors.toList());
  }
}
