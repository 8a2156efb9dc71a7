package io.github.kafkak3s.backup;

import io.github.kafkak3s.provision.BackupLedger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.TimeoutException;

/**
 * Backs up the partitions of one broker. The backup creates hard links to the segment files, which
 * the caller must remove afterwards.
 */
final class Backup {
  private static final int MAX_REPOSITORY_CHECKS = 12;
  private static final long REPOSITORY_CHECK_MILLIS = 5_000;
  private static final String UPLOAD_KEY_PREFIX = "v1/upload/";

  /** How long other brokers wait for this broker's upload, which may have been killed. */
  private static final Duration UPLOAD_TURN = Duration.ofMinutes(5);

  private final Admin admin;
  private final Settings settings;
  private final String broker;
  private final List<Disk> disks;
  private final Report report;
  private final Restic restic;

  /** The file with the history id and the topics of this broker's previous backup. */
  private final Path stateFile;

  private boolean isLedgerAvailable = true;

  Backup(Admin admin, Settings settings, String broker, List<Disk> disks, Report report) {
    this.admin = admin;
    this.settings = settings;
    this.broker = broker;
    this.disks = disks;
    this.report = report;
    this.restic = new Restic(settings, disks, report);
    this.stateFile = disks.get(0).workDirectory().resolve("previous-backup.properties");
  }

  void run() throws IOException, ExecutionException, InterruptedException {
    Ledger.createTopic(admin);
    String history = History.idOf(admin);
    PropertyTree previous = PropertyTree.read(stateFile);
    try (Ledger ledger = new Ledger(settings)) {
      requireOwnHistory(ledger, previous.getString("history").equals(history));
      String turn = UPLOAD_KEY_PREFIX + broker;
      tryWrite(ledger, Map.of(turn, Instant.now().plus(UPLOAD_TURN).toString()));
      try {
        captureAndUpload(ledger, history, previous);
      } finally {
        tryWrite(ledger, Collections.singletonMap(turn, null));
      }
    }
  }

  /**
   * Refuses to back up a cluster that has not been restored yet, because its backups would become
   * the newest restore points.
   *
   * @param hasBackedUp whether this volume has been backed up as part of the same cluster
   */
  private void requireOwnHistory(Ledger ledger, boolean hasBackedUp)
      throws IOException, ExecutionException, InterruptedException {
    try {
      ledger.refresh();
    } catch (TimeoutException e) {
      // An offline ledger must not stop the backups of the partitions that are online.
      if (!hasBackedUp || settings.awaitedRestoreId().isPresent()) {
        throw e;
      }
      reportUnavailableLedger(e);
      return;
    }
    Optional<String> id = settings.awaitedRestoreId();
    if (id.isPresent() && ledger.get(BackupLedger.restoreKey(id.get())).isEmpty()) {
      throw new BackupException("No backup is made until the restore in kafka.yaml is complete."
          + " Let it finish, or remove restore.");
    }
    Optional<Snapshot> predecessor =
        new History(admin, settings, ledger, restic, report).findPredecessor();
    if (predecessor.isPresent()) {
      throw new BackupException(
          FailureKind.PREDECESSOR,
          "No backup is made. " + History.describePredecessor(predecessor.get()));
    }
  }

  private void captureAndUpload(Ledger ledger, String history, PropertyTree previous)
      throws IOException, ExecutionException, InterruptedException {
    // Capture before anything slow, so that all brokers capture at nearly the same time.
    PartitionCapture capture = new PartitionCapture(admin, settings, ledger, disks);
    Manifest manifest = capture.run();
    Instant point = Snapshot.restorePointOf(capture.time());
    TopicContinuity continuity = new TopicContinuity(previous.child("topic"), settings.retention());
    continuity
        .compare(manifest, point, id -> ledger.get(Ledger.restoredTopicKey(id)).isPresent())
        .forEach(report::addWarning);
    for (Disk disk : disks) {
      Path file = Files.createDirectories(disk.linksDirectory()).resolve(Manifest.FILE);
      Files.writeString(file, manifest.toPropertiesText());
    }
    openRepository();
    List<String> damage = SegmentVerifier.findDamage(
        manifest, disks.get(0).workDirectory().resolve("verified.properties"));
    awaitTurn(ledger);
    upload(history, capture.time());

    PropertyTree state = new PropertyTree();
    state.put("history", history);
    continuity.state().toMap().forEach(state.child("topic")::put);
    state.write(stateFile);
    recordTopics(ledger, manifest);
    reportOmissions(capture, damage);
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
        throw new BackupException(
            FailureKind.REPOSITORY,
            "The repository " + settings.repository() + " does not exist yet. The first backup of "
                + settings.firstBroker() + " creates it.");
      }
      Thread.sleep(REPOSITORY_CHECK_MILLIS);
    }
  }

  /**
   * Waits for the uploads of the brokers whose names sort first. restic deduplicates only against
   * finished uploads, so simultaneous uploads would store every replica.
   */
  private void awaitTurn(Ledger ledger) throws InterruptedException {
    Instant deadline = Instant.now().plus(UPLOAD_TURN);
    try {
      while (isLedgerAvailable && Instant.now().isBefore(deadline)) {
        ledger.refresh();
        Optional<String> first = ledger.entriesBelow(UPLOAD_KEY_PREFIX).entrySet().stream()
            .filter(turn -> turn.getKey().compareTo(broker) < 0)
            .filter(turn -> Instant.parse(turn.getValue()).isAfter(Instant.now()))
            .map(Map.Entry::getKey)
            .findFirst();
        if (first.isEmpty()) {
          return;
        }
        report.markRunning("Waiting for the upload of " + first.get() + ".");
        Thread.sleep(2 * Requests.POLL_MILLIS);
      }
    } catch (TimeoutException e) {
      reportUnavailableLedger(e);
    }
  }

  private void upload(String history, Instant time) throws IOException, InterruptedException {
    List<Snapshot> snapshots = restic.listSnapshots().stream()
        .filter(snapshot -> snapshot.clusterTag().equals(settings.clusterTag()))
        .collect(Collectors.toList());
    List<Instant> points = new ArrayList<>();
    snapshots.forEach(snapshot -> points.add(snapshot.restorePoint()));
    report.setRestorePoints(points);
    Optional<Snapshot> parent = Snapshot.findParent(snapshots, broker, history);
    if (Snapshot.hasOtherWriter(snapshots, broker, history)) {
      report.addWarning("Another running cluster also writes backups under the name "
          + settings.clusterTag() + ", and a restore may take the backups of either cluster. Give"
          + " one of them another backup.repository.");
    }
    List<Path> links = disks.stream().map(Disk::linksDirectory).collect(Collectors.toList());
    report.log(restic.backup(broker, history, time, parent, links));
    points.add(Snapshot.restorePointOf(time));
    points.sort(Collections.reverseOrder());
    report.setRestorePoints(points);
  }

  /**
   * Records the backed-up topics in the ledger topic, so that the provisioner does not recreate
   * them as empty topics if they disappear.
   */
  private void recordTopics(Ledger ledger, Manifest manifest) throws InterruptedException {
    String expiry = Instant.now().plus(settings.retention()).toString();
    Map<String, String> entries = new HashMap<>();
    manifest.topicNames().forEach(topic -> entries.put(BackupLedger.topicKey(topic), expiry));
    tryWrite(ledger, entries);
  }

  private void tryWrite(Ledger ledger, Map<String, String> entries) throws InterruptedException {
    try {
      if (isLedgerAvailable) {
        ledger.write(entries);
      }
    } catch (ExecutionException | KafkaException e) {
      reportUnavailableLedger(e);
    }
  }

  private void reportUnavailableLedger(Exception error) {
    isLedgerAvailable = false;
    report.log("The backup continues without " + Ledger.TOPIC + ": " + error);
  }

  private void reportOmissions(PartitionCapture capture, List<String> damage)
      throws BackupException, ExecutionException, InterruptedException {
    Set<String> shareGroups = new Groups(admin).shareGroups();
    if (!shareGroups.isEmpty()) {
      report.addWarning("The positions of these share groups are not saved: "
          + String.join(", ", shareGroups) + ". After a restore, they start at"
          + " share.auto.offset.reset.");
    }
    if (!capture.laggingPartitions().isEmpty()) {
      report.log("Left to the backups of other brokers, since this one is not in sync: "
          + String.join(", ", capture.laggingPartitions()));
    }
    List<String> errors = new ArrayList<>();
    if (!damage.isEmpty()) {
      errors.add(String.join("\n", damage) + "\nThe damage is on the disk of " + broker
          + ". Everything else was saved. If the partition has other replicas, replace this disk.");
    }
    if (!capture.tieredTopics().isEmpty()) {
      errors.add("Topics with tiered storage cannot be backed up: "
          + String.join(", ", capture.tieredTopics())
          + ". All other topics were saved. Add these topics to backup.exclude.");
    }
    if (!errors.isEmpty()) {
      throw new BackupException(
          damage.isEmpty() ? FailureKind.OTHER : FailureKind.DAMAGE, String.join("\n", errors));
    }
  }
}
