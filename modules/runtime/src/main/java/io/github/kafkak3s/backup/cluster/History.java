package io.github.kafkak3s.backup.cluster;

import io.github.kafkak3s.backup.job.FailureKind;
import io.github.kafkak3s.backup.job.Report;
import io.github.kafkak3s.backup.job.RepositoryException;
import io.github.kafkak3s.backup.job.Requests;
import io.github.kafkak3s.backup.job.Settings;
import io.github.kafkak3s.backup.repository.LeftoverRestores;
import io.github.kafkak3s.backup.repository.Manifest;
import io.github.kafkak3s.backup.repository.Origins;
import io.github.kafkak3s.backup.repository.RecentBackups;
import io.github.kafkak3s.backup.repository.RepositoryCreation;
import io.github.kafkak3s.backup.repository.Restic;
import io.github.kafkak3s.backup.repository.Snapshot;
import io.github.kafkak3s.program.ledger.BackupLedger;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

/**
 * Decides whether the backups in the repository are the cluster's own, or those of a lost
 * predecessor. Kafka's cluster id cannot show this, because a cluster that is created again from
 * Git has the same id.
 *
 * <p>The verdict in the ledger only informs the provisioner. Every run decides again, until the
 * cluster has adopted the repository with that id: by a backup, by a restore of all topics, or
 * because it still has records of the last backup.
 */
public final class History {
  /** Followed by {@code <repository id>/<history id>}, for each history that the cluster has. */
  private static final String ADOPTED_PREFIX = "v1/adopted/";

  /** The location and the {@code startOver} with which a repository was last opened. */
  private static final String OPENED_KEY = "v1/repository";

  private final Admin admin;
  private final Settings settings;
  private final BackupLedger ledger;
  private final Restic restic;
  private final Report report;

  public History(
      Admin admin, Settings settings, BackupLedger ledger, Restic restic, Report report) {
    this.admin = admin;
    this.settings = settings;
    this.ledger = ledger;
    this.restic = restic;
    this.report = report;
  }

  /**
   * Returns the id of the repository, and creates it on first use. "Not found" alone proves
   * nothing, because storage that is not back yet gives the same answer.
   */
  public String openRepository() throws IOException, ExecutionException, InterruptedException {
    Optional<String> id = restic.repositoryId();
    if (id.isPresent()) {
      return id.get();
    }
    if (ledger.get(OPENED_KEY).equals(Optional.of(location()))) {
      throw new RepositoryException(
          FailureKind.REPOSITORY,
          "The repository " + settings.repositoryName() + " has vanished, with all restore points."
              + " Check its storage. If it is lost for good, set backup.startOver to the current time to create a new repository.");
    }
    report.log("Creating the repository " + settings.repositoryName() + ".");
    return RepositoryCreation.run(admin, ledger, restic);
  }

  /** Returns whether the cluster has opened a repository, at any location and with any release. */
  boolean hasUsedRepository() {
    return ledger.get(BackupLedger.HISTORY_KEY).isPresent() || ledger.hasBackups();
  }

  private String location() {
    return settings.repositoryName() + " " + settings.startOver();
  }

  /** Records the verdict, and returns the newest snapshot of a lost predecessor if there is one. */
  public Optional<Snapshot> findPredecessor(String repository)
      throws IOException, ExecutionException, InterruptedException {
    Optional<Snapshot> predecessor = Optional.empty();
    if (!hasAdopted(repository)) {
      predecessor = searchRepository(repository);
    }
    writeIfChanged(
        BackupLedger.HISTORY_KEY,
        predecessor
            .map(each -> BackupLedger.predecessor(each.restorePoint().toString()))
            .orElse(BackupLedger.OWN_HISTORY));
    writeIfChanged(OPENED_KEY, location());
    report.put("verdict", predecessor.isPresent() ? "predecessor" : BackupLedger.OWN_HISTORY);
    return predecessor;
  }

  private Optional<Snapshot> searchRepository(String repository)
      throws IOException, ExecutionException, InterruptedException {
    settings.requirePastStartOver();
    List<Snapshot> all = restic.listSnapshots();
    skipLeftoverRestores(repository, all);
    Optional<Snapshot> candidate = findCandidate(all, settings);
    if (candidate.isEmpty()) {
      return candidate;
    }
    Snapshot newest = candidate.get();
    if (wasAdoptedByEarlierRelease(all)) {
      adopt(repository, idOf(admin));
      return Optional.empty();
    }
    RecentBackups backups =
        new RecentBackups(all, newest.clusterTag(), Instant.MAX, restic::readManifest);
    Snapshot readable = backups.newestReadable();
    Manifest manifest = backups.manifest(readable).orElseThrow();
    if (stillHasRecordsOf(manifest, readable.restorePoint())) {
      adopt(repository, readable.history());
    }
    // Another Job may have made a backup or finished a restore while the repository was being read.
    ledger.refresh(admin);
    if (hasAdopted(repository)) {
      return Optional.empty();
    }
    report.put("lastRestorePoint", newest.restorePoint());
    report.put("topics", manifest.topicNames().size());
    if (!newest.clusterTag().equals(settings.clusterTag())) {
      report.put("predecessorTag", newest.clusterTag());
    }
    return candidate;
  }

  /**
   * Returns the newest snapshot that may be a predecessor's. Adding or renaming an environment
   * changes the tag, so other tags with the same namespace and name count too.
   *
   * @param all the snapshots in the repository, newest first
   */
  static Optional<Snapshot> findCandidate(List<Snapshot> all, Settings settings) {
    Optional<Snapshot> own =
        Snapshot.withTag(all, settings.clusterTag()).stream().findFirst();
    if (own.isPresent()) {
      String history = own.get().history();
      return all.stream()
          .filter(each -> !history.isEmpty()
              && each.history().equals(history)
              && settings.isFormerTag(each.clusterTag()))
          .filter(each -> each.restorePoint().isAfter(own.get().restorePoint()))
          .findFirst()
          .or(() -> own)
          .filter(each -> !settings.abandons(each.restorePoint()));
    }
    // A cluster with another tag may still be running, so startOver abandons its later backups too.
    Set<String> unrelated = all.stream()
        .filter(each -> settings.isSiblingTag(each.clusterTag())
            || (settings.isFormerTag(each.clusterTag()) && settings.abandons(each.restorePoint())))
        .map(Snapshot::history)
        .collect(Collectors.toSet());
    return all.stream()
        .filter(
            each -> settings.isFormerTag(each.clusterTag()) && !unrelated.contains(each.history()))
        .findFirst();
  }

  /** Earlier releases recorded no repository, so their backups and restores are the evidence. */
  private boolean wasAdoptedByEarlierRelease(List<Snapshot> all)
      throws ExecutionException, InterruptedException {
    if (ledger.get(OPENED_KEY).isPresent() || !ledger.hasOwnHistory()) {
      return false;
    }
    String id = idOf(admin);
    return !ledger.entriesBelow(RestoreProgress.RELEASED_TOPIC_PREFIX).isEmpty()
        || all.stream().anyMatch(each -> each.history().equals(id));
  }

  /** Records that the cluster continues a history in a repository. */
  public void adopt(String repository, String history)
      throws ExecutionException, InterruptedException {
    writeIfChanged(ADOPTED_PREFIX + repository + "/" + history, "true");
    writeIfChanged(BackupLedger.HISTORY_KEY, BackupLedger.OWN_HISTORY);
    report.put("verdict", BackupLedger.OWN_HISTORY);
  }

  public boolean hasAdopted(String repository) {
    return !adoptedHistories(repository).isEmpty();
  }

  /**
   * Skips the {@link LeftoverRestores}. In an adopted repository, new markers are the cluster's
   * own.
   */
  public void skipLeftoverRestores(String repository, List<Snapshot> all)
      throws ExecutionException, InterruptedException {
    ledger.refresh(admin); // The ledger must be at least as new as the snapshots.
    if (!hasAdopted(repository)) {
      new RestoreProgress(ledger, settings).skip(LeftoverRestores.find(all, settings));
    }
  }

  public Set<String> adoptedHistories(String repository) {
    return ledger.entriesBelow(ADOPTED_PREFIX + repository + "/").keySet();
  }

  public String describePredecessor(Snapshot newest) {
    String from = newest.clusterTag().equals(settings.clusterTag())
        ? ""
        : " and restore.from to " + newest.clusterTag();
    return "This cluster is new, but the repository has backups of a lost cluster with the same"
        + " name. The last restore point is " + newest.restorePoint() + ". To get the records back,"
        + " set restore.before to that time" + from
        + ". To continue without them, set backup.startOver to that time.";
  }

  /**
   * Returns the id that tells this cluster's snapshots from those of a cluster of the same name.
   */
  public static String idOf(Admin admin) throws ExecutionException, InterruptedException {
    return Requests.retry(() -> Requests.describeTopics(admin, List.of(BackupLedger.TOPIC)))
        .get(BackupLedger.TOPIC)
        .topicId()
        .toString();
  }

  private void writeIfChanged(String key, String value)
      throws ExecutionException, InterruptedException {
    if (!ledger.get(key).equals(Optional.of(value))) {
      ledger.write(key, value);
    }
  }

  /**
   * Returns whether some partition of a backup has survived. A topic's id alone proves nothing,
   * because a topic keeps its id when the brokers lose their disks.
   */
  private boolean stillHasRecordsOf(Manifest manifest, Instant point)
      throws ExecutionException, InterruptedException {
    Map<TopicPartition, Long> saved = savedEndsOfOnlinePartitions(manifest);
    if (manifest.topicNames().stream()
        .allMatch(name -> manifest.topic(name).orElseThrow().offsetCount() == 0)) {
      return !saved.isEmpty();
    }
    saved.values().removeIf(end -> end == 0);
    Map<TopicPartition, Long> ends = Requests.endOffsets(admin, saved.keySet());
    // Do not count newer records, which may have refilled an emptied partition.
    Requests.offsets(
            admin,
            saved.keySet(),
            each -> OffsetSpec.forTimestamp(point.toEpochMilli()),
            IsolationLevel.READ_UNCOMMITTED)
        .forEach((partition, firstNewer) -> {
          if (firstNewer == 0) {
            ends.remove(partition);
          }
        });
    // Clients can also write records with old timestamps.
    Origins.fetch(admin, saved.keySet()).forEach((partition, origin) -> {
      if (manifest
          .topic(partition.topic())
          .orElseThrow()
          .wasRefilled(partition.partition(), origin)) {
        ends.remove(partition);
      }
    });
    return ends.entrySet().stream().anyMatch(end -> end.getValue() >= saved.get(end.getKey()));
  }

  private Map<TopicPartition, Long> savedEndsOfOnlinePartitions(Manifest manifest)
      throws ExecutionException, InterruptedException {
    Map<TopicPartition, Long> saved = new HashMap<>();
    for (TopicDescription live : Requests.describeAllTopics(admin).values()) {
      Optional<Manifest.Topic> topic = manifest
          .topic(live.name())
          .filter(each -> each.id().equals(live.topicId().toString()));
      for (TopicPartitionInfo info : live.partitions()) {
        topic
            .filter(each -> Requests.hasLeader(info))
            .flatMap(each -> each.position(info.partition()))
            .ifPresent(each ->
                saved.put(new TopicPartition(live.name(), info.partition()), each.endOffset));
      }
    }
    return saved;
  }
}
