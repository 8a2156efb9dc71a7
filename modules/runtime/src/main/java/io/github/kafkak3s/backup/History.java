package io.github.kafkak3s.backup;

import io.github.kafkak3s.provision.BackupLedger;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicListing;
import org.apache.kafka.common.TopicPartition;

/**
 * Decides whether the backups under the cluster's tag are its own, or those of a lost predecessor.
 * Kafka's cluster id cannot show this, because a cluster that is created again from Git has the
 * same id. The verdict is stored in the ledger, which is lost together with the records. The
 * provisioner creates no topics or users on a new cluster until the verdict is {@code own}.
 */
final class History {
  private final Admin admin;
  private final Settings settings;
  private final Ledger ledger;
  private final Restic restic;
  private final Report report;

  History(Admin admin, Settings settings, Ledger ledger, Restic restic, Report report) {
    this.admin = admin;
    this.settings = settings;
    this.ledger = ledger;
    this.restic = restic;
    this.report = report;
  }

  /**
   * Returns the newest snapshot of a lost predecessor, or empty if this cluster may write backups.
   * Opens the repository only if the ledger does not have the verdict {@code own}.
   */
  Optional<Snapshot> findPredecessor()
      throws IOException, ExecutionException, InterruptedException {
    List<Snapshot> snapshots = isOwnByLedger() ? List.of() : snapshotsAfterStartOver();
    if (!snapshots.isEmpty()) {
      RecentBackups backups =
          new RecentBackups(snapshots, settings.clusterTag(), Instant.MAX, restic::readManifest);
      Manifest newest = backups.manifest(backups.newestReadable()).orElseThrow();
      boolean isIntact = stillHasTopicsOf(newest);
      // Another Job may have decided, and made a backup, while the repository was being read.
      ledger.refresh();
      if (!isIntact && !isOwnByLedger()) {
        record(BackupLedger.predecessor(snapshots.get(0).restorePoint().toString()));
        report.put("verdict", "predecessor");
        report.put("lastRestorePoint", snapshots.get(0).restorePoint());
        report.put("topics", newest.topicNames().size());
        return Optional.of(snapshots.get(0));
      }
    }
    record(BackupLedger.OWN_HISTORY);
    report.put("verdict", BackupLedger.OWN_HISTORY);
    return Optional.empty();
  }

  static String describePredecessor(Snapshot newest) {
    return "This cluster is new, but the repository has backups of a lost cluster with the same"
        + " name. The last restore point is " + newest.restorePoint() + ". To get the records back,"
        + " set restore.before to that time. To start empty, set backup.startOver to that time.";
  }

  /**
   * Returns the id that tells this cluster's snapshots from those of a cluster of the same name.
   */
  static String idOf(Admin admin) throws ExecutionException, InterruptedException {
    return Requests.retry(() -> Requests.describeTopics(admin, List.of(Ledger.TOPIC)))
        .get(Ledger.TOPIC)
        .topicId()
        .toString();
  }

  private void record(String verdict) throws ExecutionException, InterruptedException {
    if (!ledger.get(BackupLedger.HISTORY_KEY).equals(Optional.of(verdict))) {
      ledger.write(BackupLedger.HISTORY_KEY, verdict);
    }
  }

  /** Earlier releases wrote no verdict, so their backups and restores of all topics count too. */
  private boolean isOwnByLedger() {
    return ledger.get(BackupLedger.HISTORY_KEY).equals(Optional.of(BackupLedger.OWN_HISTORY))
        || !ledger.entriesBelow(BackupLedger.topicKey("")).isEmpty()
        || settings
            .awaitedRestoreId()
            .map(BackupLedger::restoreKey)
            .flatMap(ledger::get)
            .isPresent();
  }

  private List<Snapshot> snapshotsAfterStartOver() throws IOException, InterruptedException {
    Instant startOver = settings.startOver().orElse(Instant.MIN);
    if (startOver.isAfter(Instant.now())) {
      throw new BackupException("backup.startOver is in the future: " + startOver
          + ". It would also abandon the backups that are made until then. Set it to a past time,"
          + " in UTC.");
    }
    if (!restic.repositoryExists()) {
      return List.of();
    }
    return restic.listSnapshots().stream()
        .filter(snapshot -> snapshot.clusterTag().equals(settings.clusterTag()))
        .filter(snapshot -> snapshot.restorePoint().isAfter(startOver))
        .collect(Collectors.toList());
  }

  /**
   * Returns whether the cluster has topics with the ids in a backup, and all of them reach the
   * backup's end offsets. The ids alone prove nothing, because a topic keeps its id when the
   * brokers lose their disks.
   */
  private boolean stillHasTopicsOf(Manifest manifest)
      throws ExecutionException, InterruptedException {
    Map<TopicPartition, Long> saved = new HashMap<>();
    for (TopicListing live : admin.listTopics().listings().get()) {
      manifest
          .topic(live.name())
          .filter(topic -> topic.id().equals(live.topicId().toString()))
          .ifPresent(topic -> {
            for (int number = 0; number < topic.partitionCount(); number++) {
              TopicPartition partition = new TopicPartition(live.name(), number);
              topic.position(number).ifPresent(each -> saved.put(partition, each.endOffset));
            }
          });
    }
    return !saved.isEmpty()
        && Requests.endOffsets(admin, saved.keySet()).entrySet().stream()
            .allMatch(end -> end.getValue() >= saved.get(end.getKey()));
  }
}
