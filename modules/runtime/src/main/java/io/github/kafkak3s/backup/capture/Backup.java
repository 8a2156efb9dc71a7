package io.github.kafkak3s.backup.capture;

import io.github.kafkak3s.backup.cluster.Groups;
import io.github.kafkak3s.backup.cluster.History;
import io.github.kafkak3s.backup.cluster.RestoreProgress;
import io.github.kafkak3s.backup.job.BackupException;
import io.github.kafkak3s.backup.job.Disk;
import io.github.kafkak3s.backup.job.FailureKind;
import io.github.kafkak3s.backup.job.PropertyTree;
import io.github.kafkak3s.backup.job.Report;
import io.github.kafkak3s.backup.job.Requests;
import io.github.kafkak3s.backup.job.Settings;
import io.github.kafkak3s.backup.repository.Manifest;
import io.github.kafkak3s.backup.repository.Restic;
import io.github.kafkak3s.backup.repository.Snapshot;
import io.github.kafkak3s.backup.repository.TopicContinuity;
import io.github.kafkak3s.program.ledger.BackupLedger;
import io.github.kafkak3s.program.ledger.RestoredTopic;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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

/**
 * Backs up the partitions of one broker. The backup creates hard links to the segment files, which
 * the caller must remove afterwards.
 */
public final class Backup {
  private interface LedgerAction {
    void run() throws IOException, ExecutionException, InterruptedException;
  }

  private final Admin admin;
  private final Settings settings;
  private final String broker;
  private final List<Disk> disks;
  private final Report report;
  private final BackupRoom room;
  private final Restic restic;
  private final BackupLedger ledger;
  private final History history;

  /** The file with the history id, repository id and topics of this broker's previous backup. */
  private final Path stateFile;

  private boolean isLedgerAvailable = true;

  public Backup(Admin admin, Settings settings, String broker, List<Disk> disks, Report report) {
    this.admin = admin;
    this.settings = settings;
    this.broker = broker;
    this.disks = disks;
    this.report = report;
    this.room = new BackupRoom(disks);
    this.restic = new Restic(settings, room::check, report);
    this.ledger = new BackupLedger(settings.clientConfig());
    this.history = new History(admin, settings, ledger, restic, report);
    this.stateFile = disks.get(0).workDirectory().resolve("previous-backup.properties");
  }

  public void run() throws IOException, ExecutionException, InterruptedException {
    BackupLedger.createTopic(admin);
    String historyId = History.idOf(admin);
    PropertyTree previous = PropertyTree.read(stateFile);
    String repository = openOwnRepository(historyId, previous);
    UploadTurn turn = new UploadTurn(ledger, broker, Instant::now);
    try (turn) {
      ifLedgerAvailable(() -> turn.acquire(UploadTurn.RENEWAL_INTERVAL, report));
      captureAndUpload(historyId, repository, previous, turn);
    } finally {
      ifLedgerAvailable(turn::release);
    }
  }

  /**
   * Returns the repository's id. Refuses to back up a cluster that has not been restored yet,
   * because its backups would become the newest restore points.
   */
  private String openOwnRepository(String historyId, PropertyTree previous)
      throws IOException, ExecutionException, InterruptedException {
    try {
      ledger.refresh(admin);
    } catch (ExecutionException | KafkaException e) {
      // An offline ledger must not stop the backups of the partitions that are online.
      if (!previous.getString("history").equals(historyId)) {
        throw e;
      }
      String repository = restic.requireRepository();
      if (previous.has("repository") && !previous.getString("repository").equals(repository)) {
        throw e;
      }
      reportUnavailableLedger(e);
      return repository;
    }
    String repository = history.openRepository();
    Optional<Snapshot> predecessor = history.findPredecessor(repository);
    if (predecessor.isPresent()) {
      throw new BackupException(
          FailureKind.PREDECESSOR,
          "No backup is made. " + history.describePredecessor(predecessor.get()));
    }
    history.adopt(repository, historyId);
    return repository;
  }

  private void captureAndUpload(
      String historyId, String repository, PropertyTree previous, UploadTurn turn)
      throws IOException, ExecutionException, InterruptedException {
    // Read the restores first, so that the snapshot has the topics of each restore that it names.
    RestoreProgress progress = new RestoreProgress(ledger, settings);
    List<String> labels = new ArrayList<>(List.of(Snapshot.HISTORY_LABEL + "=" + historyId));
    progress.completedRestores().forEach(id -> labels.add(Snapshot.RESTORED_LABEL + "=" + id));
    history.adoptedHistories(repository).stream()
        .filter(id -> !id.isEmpty() && !id.equals(historyId))
        .forEach(id -> labels.add(Snapshot.CONTINUES_LABEL + "=" + id));
    // Capture before anything slow, so that all brokers capture at nearly the same time.
    PartitionCapture capture = new PartitionCapture(admin, settings, ledger, disks);
    Manifest manifest = capture.run();
    Instant point = Snapshot.restorePointOf(capture.time());
    TopicContinuity continuity = compareWithPrevious(manifest, point, previous);
    continuity.gaps().forEach(gap -> labels.add(Snapshot.GAP_LABEL + "=" + gap));
    for (Disk disk : disks) {
      Path file = Files.createDirectories(disk.linksDirectory()).resolve(Manifest.FILE);
      Files.writeString(file, manifest.toPropertiesText());
    }
    Path verifiedFile = disks.get(0).workDirectory().resolve("verified.properties");
    // The first upload to a repository reads every segment.
    boolean isFirstUpload = !previous.getString("repository").equals(repository);
    SegmentVerifier verifier = new SegmentVerifier(
        manifest, isFirstUpload ? new PropertyTree() : PropertyTree.read(verifiedFile));
    turn.allowTimeFor(verifier.pendingBytes());
    ifLedgerAvailable(() -> awaitTurn(turn));
    report.markRunning("Uploading the backup of " + broker + ".");
    upload(historyId, labels, capture.time(), verifier);
    List<String> damage = verifier.finish(verifiedFile, room);

    PropertyTree state = new PropertyTree();
    state.put("history", historyId);
    state.put("repository", repository);
    continuity.state().toMap().forEach(state.child("topic")::put);
    state.write(stateFile);
    recordTopics(manifest);
    reportOmissions(capture, damage);
  }

  /** Finds the records that only earlier backups have, and marks their topics in the manifest. */
  private TopicContinuity compareWithPrevious(
      Manifest manifest, Instant point, PropertyTree previous) {
    TopicContinuity continuity = new TopicContinuity(previous.child("topic"), settings.retention());
    for (String name : ledger.entriesBelow(RestoredTopic.key("")).keySet()) {
      RestoredTopic entry = RestoredTopic.find(ledger, name).orElseThrow();
      if (entry.isDone()) {
        continuity.addRestoredTopic(name, entry);
      } else {
        manifest.topic(name).ifPresent(topic -> continuity.addUnfinishedTopic(topic, entry));
      }
    }
    ledger.entriesBelow(BackupLedger.topicKey("")).forEach((topic, expiry) -> {
      if (expiry.equals(BackupLedger.NEVER_EXPIRES) && manifest.topic(topic).isEmpty()) {
        continuity.addVanishedTopic(topic);
        manifest.addVanishedTopic(topic);
      }
    });
    continuity
        .compare(
            manifest,
            point,
            id -> ledger.get(RestoreProgress.RELEASED_TOPIC_PREFIX + id).isPresent())
        .forEach(report::addWarning);
    return continuity;
  }

  private void awaitTurn(UploadTurn turn)
      throws IOException, ExecutionException, InterruptedException {
    Optional<String> ahead = turn.findBrokerAhead(admin);
    while (ahead.isPresent()) {
      report.markRunning("Waiting for the upload of " + ahead.get() + ".");
      room.check();
      Thread.sleep(2 * Requests.POLL_MILLIS);
      ahead = turn.findBrokerAhead(admin);
    }
  }

  private void upload(String historyId, List<String> labels, Instant time, SegmentVerifier verifier)
      throws IOException, InterruptedException {
    List<Snapshot> snapshots = Snapshot.withTag(restic.listSnapshots(), settings.clusterTag());
    List<Instant> points = new ArrayList<>();
    snapshots.forEach(snapshot -> points.add(snapshot.restorePoint()));
    report.setRestorePoints(points);
    Optional<Snapshot> parent = Snapshot.findParent(snapshots, broker, historyId);
    if (Snapshot.hasOtherWriter(snapshots, broker, historyId)) {
      report.addWarning("Another running cluster also writes backups under the name "
          + settings.clusterTag() + ", and a restore may take the backups of either cluster. Give"
          + " one of them another backup.repository.");
    }
    List<Path> links = disks.stream().map(Disk::linksDirectory).collect(Collectors.toList());
    // Verify each segment while it is still in the page cache, so that the disk reads it only once.
    report.log(restic.backup(broker, labels, time, parent, links, verifier::verify));
    points.add(Snapshot.restorePointOf(time));
    points.sort(Collections.reverseOrder());
    report.setRestorePoints(points);
  }

  /**
   * Records the backed-up topics in the ledger topic, so that the provisioner does not recreate
   * them as empty topics if they disappear.
   */
  private void recordTopics(Manifest manifest) throws IOException, InterruptedException {
    String expiry = Instant.now().plus(settings.retention()).toString();
    Map<String, String> entries = new HashMap<>();
    manifest.topicNames().forEach(topic -> entries.put(BackupLedger.topicKey(topic), expiry));
    ifLedgerAvailable(() -> ledger.write(entries));
  }

  private void ifLedgerAvailable(LedgerAction action) throws IOException, InterruptedException {
    try {
      if (isLedgerAvailable) {
        action.run();
      }
    } catch (ExecutionException | KafkaException e) {
      reportUnavailableLedger(e);
    }
  }

  private void reportUnavailableLedger(Exception error) {
    isLedgerAvailable = false;
    report.log("The backup continues without " + BackupLedger.TOPIC + ": " + error);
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
    FailureKind kind = FailureKind.OTHER;
    if (!capture.offlinePartitions().isEmpty()) {
      kind = FailureKind.INCOMPLETE;
      errors.add("These partitions have no leader, and are not in the backup: "
          + String.join(", ", capture.offlinePartitions())
          + ". Everything else was saved. Repair their broker or disk.");
    }
    if (!damage.isEmpty()) {
      kind = FailureKind.DAMAGE;
      errors.add(String.join("\n", damage) + "\nThe damage is on the disk of " + broker
          + ". Everything else was saved. To copy an intact replica, run sh /tmp/replicas repair"
          + " <topic>-<partition> in the container kafka of that pod. If the pod lacks this command,"
          + " follow docs/damaged-disks.md#older-bundles.");
    }
    if (!capture.tieredTopics().isEmpty()) {
      errors.add("Topics with tiered storage cannot be backed up: "
          + String.join(", ", capture.tieredTopics())
          + ". All other topics were saved. Add these topics to backup.exclude.");
    }
    if (!errors.isEmpty()) {
      throw new BackupException(kind, String.join("\n", errors));
    }
  }
}
