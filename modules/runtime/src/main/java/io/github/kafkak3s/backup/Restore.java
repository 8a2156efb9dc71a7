package io.github.kafkak3s.backup;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicListing;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.UnknownMemberIdException;

/**
 * Restores topics into a running cluster, one at a time, by writing their files to the disks of one
 * broker. Each step is recorded in the {@link Ledger} topic, so an interrupted restore resumes and
 * a repeated restore changes nothing.
 */
final class Restore {
  // The states that the ledger records for a topic during a restore, in the order in which they
  // occur.
  private static final String STATE_CREATING = "creating";
  private static final String STATE_REPLICATING = "replicating";
  private static final String STATE_DONE = "done";

  private static final long POLL_MILLIS = 500;
  private static final int MAX_ATTEMPTS = 60;

  /** An operation that sends idempotent requests to Kafka, so it can be retried. */
  private interface RetriableOperation {
    void run() throws ExecutionException, InterruptedException;
  }

  private final Admin admin;
  private final Settings settings;
  private final List<Disk> disks;
  private final Report report;
  private final Restic restic;
  private final String restoreKey;
  private Ledger ledger;
  private Map<String, String> progress;

  Restore(Admin admin, Settings settings, List<Disk> disks, Report report) {
    this.admin = admin;
    this.settings = settings;
    this.disks = disks;
    this.report = report;
    this.restoreKey = Ledger.restoreKey(settings.restoreId());
    this.restic = new Restic(settings, disks);
  }

  void run() throws IOException, ExecutionException, InterruptedException {
    awaitBrokers();
    ledger = Ledger.open(admin, settings);
    progress = ledger.readEntries();
    if (STATE_DONE.equals(progress.get(restoreKey))) {
      report.log("This restore has already run. To repeat it, change restore.before.");
      return;
    }
    PartitionAdoption.deleteOrphanedDirectories(
        disks, admin.listTopics().names().get());
    RestorePlan plan = createPlan();
    Map<String, String> pending = new TreeMap<>(settings.topicsToRestore());
    if (pending.isEmpty()) {
      plan.topicNames().forEach(name -> pending.put(name, name));
      pending.keySet().removeIf(settings::isDeclaredAbsent);
    }
    List<String> failures = new ArrayList<>();
    while (!pending.isEmpty()) {
      Set<String> blockingGroups = new TreeSet<>();
      for (String savedName : List.copyOf(pending.keySet())) {
        try {
          TopicToRestore topic =
              new TopicToRestore(savedName, pending.get(savedName), plan, settings);
          if (restoreUnlessBlocked(topic, blockingGroups)) {
            pending.remove(savedName);
          }
        } catch (BackupException e) {
          failures.add("Topic " + savedName + " is not restored. " + e.getMessage());
          pending.remove(savedName);
        }
      }
      if (!pending.isEmpty()) {
        waitForConsumers(pending.keySet(), blockingGroups);
      }
    }
    if (!failures.isEmpty()) {
      throw new BackupException(String.join("\n", failures));
    }
    ledger.write(Map.of(restoreKey, STATE_DONE));
  }

  private RestorePlan createPlan() throws IOException, InterruptedException {
    Instant before = settings.restoreBefore();
    if (before.isAfter(Instant.now())) {
      // Reject a future time, because a retry could then select newer snapshots, even snapshots of
      // the empty cluster.
      throw new BackupException(
          "restore.before is in the future: " + before + ". Set it to a past time, in UTC.");
    }
    if (!restic.repositoryExists()) {
      throw new BackupException("There is no repository at " + settings.repository()
          + ". Check the repository in kafka.yaml.");
    }
    return new RestorePlan(
        restic.listSnapshots(), settings.clusterTag(), before, restic::readManifest);
  }

  /**
   * Restores a topic and returns true. If consumers of the topic are running, adds their groups to
   * {@code blockingGroups} and returns false instead.
   */
  private boolean restoreUnlessBlocked(TopicToRestore topic, Set<String> blockingGroups)
      throws IOException, ExecutionException, InterruptedException {
    String key = restoreKey + "/" + topic.name();
    String state = progress.get(key);
    if (STATE_DONE.equals(state)) {
      warnAboutGap(topic);
      return true;
    }
    TopicListing existing = admin.listTopics().namesToListings().get().get(topic.name());
    if (existing != null && state == null) {
      skipExistingTopic(existing, topic);
      return true;
    }
    PartitionAdoption adoption = new PartitionAdoption(admin, topic, disks);
    if (existing == null) {
      Set<String> running = findActiveConsumerGroups(topic);
      if (!running.isEmpty()) {
        blockingGroups.addAll(running);
        return false;
      }
      createTopicFromBackup(topic, adoption, key);
    }
    if (existing == null || STATE_CREATING.equals(state)) {
      adoption.awaitPartitionsAdopted(settings.allowsPartialRestore());
      runWithRetries(adoption::restoreStartOffsets);
      runWithRetries(() -> commitGroupOffsets(topic));
      ledger.write(Map.of(key, STATE_REPLICATING));
    }
    adoption.removeMarkers();
    replicate(topic);
    Uuid id = admin.listTopics().namesToListings().get().get(topic.name()).topicId();
    long endOffsetSum = topic.partitions().stream().mapToLong(topic::endOffset).sum();
    ledger.write(Map.of(
        key, STATE_DONE, Ledger.restoredTopicKey(id), settings.restoreId() + " " + endOffsetSum));
    warnAboutGap(topic);
    report.log("Restored topic " + topic.name() + " from "
        + String.join(", ", topic.snapshotDescriptions())
        + (topic.snapshotDescriptions().size() > 1
            ? ". These backups differ in time, so a transaction may be missing from a partition."
            : "."));
    return true;
  }

  private void warnAboutGap(TopicToRestore topic) {
    topic.gap().ifPresent(gap -> report.addWarning("Topic " + topic.name() + ": " + gap));
  }

  /**
   * Skips a topic that already exists, or throws an exception if that would hide a loss. Only a
   * restore of all topics may skip a topic: one that was never lost, or one that an earlier,
   * unfinished restore has created.
   */
  private void skipExistingTopic(TopicListing existing, TopicToRestore topic)
      throws BackupException, ExecutionException, InterruptedException {
    boolean restoresAll = settings.topicsToRestore().isEmpty();
    if (restoresAll && takeOverFromUnfinishedRestore(existing, topic)) {
      report.addWarning("Topic " + topic.name() + " keeps the records of the previous attempt.");
    } else if (restoresAll && wasNeverLost(existing, topic)) {
      report.log("Topic " + topic.name() + " still exists and is left unchanged.");
    } else {
      throw new BackupException("A topic " + topic.name() + " exists, and a restore never"
          + " overwrites a topic. Delete it first, or set another name in restore.topics with"
          + " \"as\".");
    }
  }

  /**
   * If an unfinished restore created the topic and the topic still has those records, assigns it to
   * this restore and returns true.
   */
  private boolean takeOverFromUnfinishedRestore(TopicListing existing, TopicToRestore topic)
      throws ExecutionException, InterruptedException {
    String key = Ledger.restoredTopicKey(existing.topicId());
    if (!progress.containsKey(key)) {
      return false;
    }
    String[] entry = progress.get(key).split(" ", 2);
    if (progress.containsKey(Ledger.restoreKey(entry[0]))) {
      return false;
    }
    long endOffsetSum =
        fetchEndOffsets(topic).values().stream().mapToLong(Long::longValue).sum();
    if (endOffsetSum < Long.parseLong(entry[1])) {
      return false;
    }
    ledger.write(Map.of(key, settings.restoreId() + " " + entry[1]));
    return true;
  }

  /**
   * Returns whether the topic is the one in the backup and reaches the backup's end offsets. The id
   * alone proves nothing, because a topic keeps its id when its disks are lost.
   */
  private boolean wasNeverLost(TopicListing existing, TopicToRestore topic)
      throws ExecutionException, InterruptedException {
    if (!existing.topicId().toString().equals(topic.backedUpTopic().id())) {
      return false;
    }
    return fetchEndOffsets(topic).entrySet().stream()
        .allMatch(end -> end.getValue() >= topic.endOffset(end.getKey()));
  }

  private Map<TopicPartition, Long> fetchEndOffsets(TopicToRestore topic)
      throws ExecutionException, InterruptedException {
    return PartitionCapture.fetchOffsets(admin, topic.partitions(), OffsetSpec.latest());
  }

  private void createTopicFromBackup(TopicToRestore topic, PartitionAdoption adoption, String key)
      throws IOException, ExecutionException, InterruptedException {
    if (topic.gap().isPresent() && !settings.allowsPartialRestore()) {
      throw new BackupException(
          topic.gap().get() + " To restore it anyway, set restore.allowPartial: true.");
    }
    Config config = adoption.validateTopicCreation();
    for (Disk disk : disks) {
      Disk.deleteRecursively(disk.downloadsDirectory());
    }
    new ReplicaAssignment(admin, topic, awaitBrokers()).requireDiskSpace();
    TopicDownload download = new TopicDownload(topic, disks);
    report.markRunning("Downloading topic " + topic.name() + ".");
    download.run(restic);
    if (!settings.allowsPartialRestore()) {
      RetentionCheck.run(
          topic.name(),
          download.rebuiltLogs(),
          config,
          topic.backedUpTopic().config(),
          System.currentTimeMillis());
    }
    awaitStoppedConsumers(topic);
    if (admin.listTopics().names().get().contains(topic.name())) {
      throw new BackupException("A client created the topic during the download. Stop that client,"
          + " delete the topic, and run the restore again.");
    }
    ledger.write(Map.of(key, STATE_CREATING));
    adoption.createTopic(download);
  }

  /**
   * Runs a step and retries it on retriable errors, because other brokers reject requests about a
   * new topic until they have received its metadata.
   */
  private static void runWithRetries(RetriableOperation step)
      throws ExecutionException, InterruptedException {
    for (int attempt = 1; ; attempt++) {
      try {
        step.run();
        return;
      } catch (ExecutionException e) {
        if (!(e.getCause() instanceof RetriableException) || attempt == MAX_ATTEMPTS) {
          throw e;
        }
        Thread.sleep(POLL_MILLIS);
      }
    }
  }

  private void commitGroupOffsets(TopicToRestore topic)
      throws ExecutionException, InterruptedException {
    for (var group : topic.groupOffsets().entrySet()) {
      while (true) {
        try {
          admin
              .alterConsumerGroupOffsets(group.getKey(), group.getValue())
              .all()
              .get();
          break;
        } catch (ExecutionException e) {
          if (!(e.getCause() instanceof UnknownMemberIdException)) {
            throw e;
          }
          // The commit was rejected because a consumer has joined the group since the last check.
          waitForConsumers(Set.of(topic.name()), Set.of(group.getKey()));
        }
      }
    }
  }

  private void replicate(TopicToRestore topic) throws ExecutionException, InterruptedException {
    ReplicaAssignment assignment = new ReplicaAssignment(admin, topic, awaitBrokers());
    assignment.start();
    report.markRunning("Replicating topic " + topic.name() + ".");
    while (!assignment.isComplete()) {
      Thread.sleep(POLL_MILLIS);
    }
  }

  private void awaitStoppedConsumers(TopicToRestore topic)
      throws ExecutionException, InterruptedException {
    for (Set<String> groups = findActiveConsumerGroups(topic);
        !groups.isEmpty();
        groups = findActiveConsumerGroups(topic)) {
      waitForConsumers(Set.of(topic.name()), groups);
    }
  }

  /**
   * Returns the topic's consumer groups that have active members. A running consumer would keep its
   * current position, which may be beyond the end of the backup.
   */
  private Set<String> findActiveConsumerGroups(TopicToRestore topic)
      throws ExecutionException, InterruptedException {
    Set<String> running = new TreeSet<>();
    var groups = admin.describeConsumerGroups(topic.groupOffsets().keySet()).describedGroups();
    for (var group : groups.entrySet()) {
      try {
        if (!group.getValue().get().members().isEmpty()) {
          running.add(group.getKey());
        }
      } catch (ExecutionException e) {
        if (!(e.getCause() instanceof GroupIdNotFoundException)) {
          throw e;
        }
      }
    }
    return running;
  }

  private void waitForConsumers(Set<String> topics, Set<String> groups)
      throws InterruptedException {
    report.markWaiting("Waiting to restore " + String.join(", ", topics)
        + ". Stop the consumers of these groups: " + String.join(", ", groups) + ".");
    Thread.sleep(4 * POLL_MILLIS);
  }

  private Collection<Node> awaitBrokers() throws ExecutionException, InterruptedException {
    while (true) {
      try {
        Collection<Node> brokers = admin.describeCluster().nodes().get();
        if (brokers.size() >= settings.brokerCount()) {
          return brokers;
        }
      } catch (ExecutionException e) {
        if (!(e.getCause() instanceof RetriableException)) {
          throw e;
        }
      }
      report.markWaiting("Waiting until all " + settings.brokerCount() + " brokers are running.");
      Thread.sleep(POLL_MILLIS);
    }
  }
}
