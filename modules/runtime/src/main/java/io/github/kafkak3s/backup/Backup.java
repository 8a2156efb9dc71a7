package io.github.kafkak3s.backup;

import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;

/**
 * Backs up the partitions of one broker. The backup creates hard links to the segment files, which
 * the caller must remove afterwards.
 */
final class Backup {
  private static final int MAX_REPOSITORY_CHECKS = 12;
  private static final long REPOSITORY_CHECK_MILLIS = 5_000;

  private final Admin admin;
  private final Settings settings;
  private final String broker;
  private final List<Disk> disks;
  private final Report report;
  private final Restic restic;

  Backup(Admin admin, Settings settings, String broker, List<Disk> disks, Report report) {
    this.admin = admin;
    this.settings = settings;
    this.broker = broker;
    this.disks = disks;
    this.report = report;
    this.restic = new Restic(settings, disks);
  }

  void run() throws IOException, ExecutionException, InterruptedException {
    requireCompletedRestore();
    openRepository();
    PartitionCapture capture = new PartitionCapture(admin, settings, disks);
    Manifest manifest = capture.run();
    report.log(restic.backup(
        broker, disks.stream().map(Disk::linksDirectory).collect(Collectors.toList())));
    report.setRestorePoints(restic.listSnapshots().stream()
        .filter(snapshot -> snapshot.clusterTag().equals(settings.clusterTag()))
        .map(Snapshot::restorePoint)
        .collect(Collectors.toList()));
    recordInLedger(manifest);
    if (!capture.laggingPartitions().isEmpty()) {
      report.log("Left to the backups of other brokers, since this one is not in sync: "
          + String.join(", ", capture.laggingPartitions()));
    }
    if (!capture.tieredTopics().isEmpty()) {
      throw new BackupException("Topics with tiered storage cannot be backed up: "
          + String.join(", ", capture.tieredTopics())
          + ". All other topics were saved. Add these topics to backup.exclude.");
    }
  }

  /**
   * Refuses to back up a cluster that is still being restored. If {@code restore.before} were then
   * set to a later time, it would select a backup with missing topics.
   */
  private void requireCompletedRestore()
      throws BackupException, ExecutionException, InterruptedException {
    Optional<String> id = settings.awaitedRestoreId();
    if (id.isPresent()
        && !Ledger.open(admin, settings).readEntries().containsKey(Ledger.restoreKey(id.get()))) {
      throw new BackupException("No backup is made until the restore in kafka.yaml is complete."
          + " Let it finish, or remove restore.");
    }
  }

  /**
   * Waits until the restic repository exists. Only the first broker creates it, because two
   * concurrent runs of {@code restic init} can corrupt it.
   */
  private void openRepository() throws IOException, InterruptedException {
    for (int checks = 1; !restic.repositoryExists(); checks++) {
      if (broker.equals(settings.firstBroker())) {
        restic.createRepository();
        report.log("Created the repository " + settings.repository());
        return;
      }
      if (checks == MAX_REPOSITORY_CHECKS) {
        throw new BackupException("The repository " + settings.repository()
            + " does not exist yet. The first backup of " + settings.firstBroker()
            + " creates it.");
      }
      Thread.sleep(REPOSITORY_CHECK_MILLIS);
    }
  }

  /**
   * Records the backed-up topics in the ledger topic, so that the provisioner does not recreate
   * them as empty topics if they disappear.
   */
  private void recordInLedger(Manifest manifest) throws InterruptedException {
    String expiry = Instant.now().plus(settings.retention()).toString();
    Map<String, String> entries = new HashMap<>();
    manifest.topicNames().forEach(topic -> entries.put(Ledger.topicKey(topic), expiry));
    try {
      Ledger.open(admin, settings).write(entries);
    } catch (ExecutionException | KafkaException e) {
      report.log("The backup is complete, but " + Ledger.TOPIC + " was not updated: " + e);
    }
  }
}
