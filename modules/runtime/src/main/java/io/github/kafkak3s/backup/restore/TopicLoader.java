package io.github.kafkak3s.backup.restore;

import io.github.kafkak3s.backup.cluster.Groups;
import io.github.kafkak3s.backup.cluster.RestoreProgress;
import io.github.kafkak3s.backup.cluster.Retention;
import io.github.kafkak3s.backup.job.BackupException;
import io.github.kafkak3s.backup.job.Disk;
import io.github.kafkak3s.backup.job.FailureKind;
import io.github.kafkak3s.backup.job.Report;
import io.github.kafkak3s.backup.job.Requests;
import io.github.kafkak3s.backup.job.Settings;
import io.github.kafkak3s.backup.job.Settings.Waiver;
import io.github.kafkak3s.backup.repository.Origins;
import io.github.kafkak3s.backup.repository.Restic;
import io.github.kafkak3s.backup.repository.TopicToRestore;
import io.github.kafkak3s.program.Directories;
import io.github.kafkak3s.program.DiskSpace;
import io.github.kafkak3s.program.ledger.BackupLedger;
import io.github.kafkak3s.program.ledger.RestoredTopic;
import io.github.kafkak3s.program.placement.PlacementException;
import io.github.kafkak3s.program.placement.ReplicaPlacement;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;

/**
 * Loads topics into the cluster through the disks of one broker, a {@link Batch} at a time. Each
 * batch is downloaded, created on that broker, and moved to its final brokers by the mover's
 * placement. A topic that fails does not stop the other topics.
 */
final class TopicLoader {
  /** How long to wait for Kafka to delete replicas, which takes a minute by default. */
  private static final Duration DELETION_TIMEOUT = Duration.ofMinutes(5);

  /** Limits the wait for consumers, because the pod blocks the deletion of a broker's PVC. */
  private static final Duration CONSUMER_TIMEOUT = Duration.ofMinutes(10);

  private static final int MAX_NAMED_TOPICS = 5;

  private final Admin admin;
  private final Settings settings;
  private final BackupLedger ledger;
  private final List<Disk> disks;
  private final Restic restic;
  private final Report report;
  private final RestoreProgress progress;
  private final Retention retention;
  private final PartitionAdoption adoption;
  private final Groups groups;
  private final SyncedWrites syncedWrites;

  /** The unfinished topics, each with the number of its partitions that exist. */
  private final Map<TopicToRestore, Integer> pending = new LinkedHashMap<>();

  private final Map<TopicToRestore, BackupException> failures = new LinkedHashMap<>();

  private Duration waitedForConsumers = Duration.ZERO;

  TopicLoader(
      Admin admin,
      Settings settings,
      BackupLedger ledger,
      List<Disk> disks,
      Restic restic,
      Report report)
      throws IOException {
    this.admin = admin;
    this.settings = settings;
    this.ledger = ledger;
    this.disks = disks;
    this.restic = restic;
    this.report = report;
    this.progress = new RestoreProgress(ledger, settings);
    this.retention = new Retention(admin, settings, ledger);
    this.adoption = new PartitionAdoption(admin, disks);
    this.groups = new Groups(admin);
    this.syncedWrites = new SyncedWrites(admin, ledger);
  }

  /**
   * Loads topics, and returns the topics that have failed.
   *
   * @param topics the topics, each with the number of partitions that an earlier attempt has
   *     created
   */
  Map<TopicToRestore, BackupException> load(Map<TopicToRestore, Integer> topics)
      throws IOException, ExecutionException, InterruptedException {
    syncedWrites.syncLedger();
    pending.putAll(topics);
    adoption.findRejected(newTopics(pending.keySet())).forEach(this::fail);
    Map<TopicToRestore, List<TopicPartition>> created = new LinkedHashMap<>();
    pending.forEach((topic, count) -> {
      if (count > 0) {
        created.put(topic, topic.partitions().subList(0, count));
      }
    });
    activateAndPlace(created);
    for (TopicToRestore topic : List.copyOf(pending.keySet())) {
      progress.findKnownDamage(topic).ifPresent(damage -> failForDamage(topic, damage));
    }
    while (!pending.isEmpty()) {
      Batch batch = awaitNextBatch();
      if (!batch.topics().isEmpty()) {
        download(batch);
        create(batch);
        activateAndPlace(batch.partitions());
      }
    }
    return failures;
  }

  /** Selects the next batch. If it is empty, some topics have failed or must wait for consumers. */
  private Batch awaitNextBatch() throws IOException, ExecutionException, InterruptedException {
    for (Disk disk : disks) {
      Directories.deleteRecursively(disk.downloadsDirectory());
    }
    Set<String> active = findActiveGroups(pending.keySet());
    List<TopicToRestore> ready = new ArrayList<>(pending.keySet());
    ready.removeIf(topic -> groupsOf(List.of(topic)).stream().anyMatch(active::contains));
    if (ready.isEmpty()) {
      waitForConsumers(pending.keySet(), active);
      return new Batch(disks);
    }
    Instant deadline = Instant.now().plus(DELETION_TIMEOUT);
    while (true) {
      boolean willFreeSpace = false;
      for (Disk disk : disks) {
        willFreeSpace |= disk.hasPendingDeletions();
      }
      Batch batch = selectBatch(ready);
      if (!batch.topics().isEmpty()) {
        return batch;
      }
      if (!willFreeSpace || Instant.now().isAfter(deadline)) {
        ready.forEach(this::failForLackOfRoom);
        return batch;
      }
      report.markWaiting("Waiting for Kafka to free the space of moved or deleted replicas.");
      Thread.sleep(4 * Requests.POLL_MILLIS);
    }
  }

  /** Starts a topic only if the cluster has room for all its replicas. */
  private Batch selectBatch(List<TopicToRestore> topics)
      throws ExecutionException, InterruptedException {
    long room = clusterSpareBytes();
    int staying = settings.brokerCount() - settings.drainingBrokers().size();
    Batch batch = new Batch(disks);
    for (TopicToRestore topic : topics) {
      long bytes = remainingBytes(topic) * Math.min(topic.replicationFactor(), staying);
      if (bytes <= room || pending.get(topic) > 0) {
        batch.add(topic, pending.get(topic));
        room -= batch.topics().contains(topic) ? bytes : 0;
      }
    }
    return batch;
  }

  private long remainingBytes(TopicToRestore topic) {
    return topic.partitions().stream()
        .skip(pending.get(topic))
        .mapToLong(topic::sizeInBytes)
        .sum();
  }

  private long clusterSpareBytes() throws ExecutionException, InterruptedException {
    List<Integer> brokers = admin.describeCluster().nodes().get().stream()
        .map(Node::id)
        .filter(id -> !settings.drainingBrokers().contains(id))
        .collect(Collectors.toList());
    long spare = 0;
    for (var directories :
        admin.describeLogDirs(brokers).allDescriptions().get().values()) {
      for (LogDirDescription each : directories.values()) {
        spare += Math.max(
            0,
            new DiskSpace(each.totalBytes().orElse(0), each.usableBytes().orElse(0)).spareBytes());
      }
    }
    return spare;
  }

  private void failForLackOfRoom(TopicToRestore topic) {
    TopicPartition next = topic.partitions().get(pending.get(topic));
    fail(
        topic,
        new BackupException(
            FailureKind.NO_ROOM,
            "The brokers have no room for " + topic.replicationFactor() + " replicas of "
                + (remainingBytes(topic) >> 20) + " MiB, or the first broker has no room to rebuild"
                + " the " + (topic.sizeInBytes(next) >> 20) + " MiB of partition "
                + next.partition()
                + ". Free space or enlarge the disks."));
  }

  private void download(Batch batch) throws IOException, ExecutionException, InterruptedException {
    report.markRunning("Downloading " + namesOf(batch.topics()) + ".");
    Download download = new Download(batch, restic, settings.allows(Waiver.MISSING_PARTITIONS));
    download.run();
    download.replacedDamage().forEach(report::addWarning);
    for (Map.Entry<TopicToRestore, String> damage : download.failures().entrySet()) {
      progress.recordDamage(damage.getKey(), damage.getValue());
      failForDamage(damage.getKey(), damage.getValue());
    }
    batch.topics().retainAll(pending.keySet());
    progress.recordMissingOffsets(flatten(batch.partitions()), download.incompletePartitions());
  }

  private void failForDamage(TopicToRestore topic, String damage) {
    fail(
        topic,
        new BackupException(
            FailureKind.DAMAGE,
            damage + " No other recent backup has these records intact. Set restore.before to an"
                + " earlier restore point. Or, to restore the topic without the damaged records, "
                + settings.describeHowToAllow(Set.of(Waiver.MISSING_PARTITIONS))));
  }

  private void create(Batch batch) throws IOException, ExecutionException, InterruptedException {
    for (Set<String> active = findActiveGroups(batch.topics());
        !active.isEmpty();
        active = findActiveGroups(batch.topics())) {
      waitForConsumers(batch.topics(), active);
    }
    Set<String> existing = admin.listTopics().names().get();
    Map<String, String> entries = new LinkedHashMap<>();
    for (TopicToRestore topic : newTopics(batch.topics())) {
      if (existing.contains(topic.name())) {
        fail(
            topic,
            new BackupException(
                FailureKind.TOPIC_EXISTS,
                "A client created the topic during the download. Stop that client, delete the"
                    + " topic, and run the restore again."));
      } else {
        entries.putAll(retention.holdEntry(topic));
        entries.put(RestoredTopic.key(topic.name()), topic.toLedgerEntry().toLedgerValue());
      }
    }
    batch.topics().retainAll(pending.keySet());
    ledger.write(entries);
    adoption.createPartitions(batch);
    batch.partitions().forEach((topic, added) -> pending.merge(topic, added.size(), Integer::sum));
  }

  /** Completes partitions that exist. Every step can be repeated after an interruption. */
  private void activateAndPlace(Map<TopicToRestore, List<TopicPartition>> partitions)
      throws IOException, ExecutionException, InterruptedException {
    for (TopicToRestore topic : adoption.awaitAdoption(partitions)) {
      fail(
          topic,
          new BackupException(
              FailureKind.TOPIC_EXISTS,
              "The topic exists, but Kafka does not serve the restored records. Either a client"
                  + " created the topic first, or the broker restarted at that moment. Delete the"
                  + " topic and run the restore again."));
    }
    partitions.keySet().retainAll(pending.keySet());
    if (partitions.isEmpty()) {
      return;
    }
    Map<String, TopicDescription> live = describe(partitions.keySet());
    Map<TopicToRestore, RestoredTopic> entries = new LinkedHashMap<>();
    for (TopicToRestore topic : partitions.keySet()) {
      entries.put(
          topic,
          topic.toLedgerEntry().withTopicId(live.get(topic.name()).topicId().toString()));
    }
    // Record the ids while the partitions still have their marker files.
    progress.save(entries);
    restoreOffsets(partitions);
    place(partitions);
    entries
        .keySet()
        .removeIf(topic -> pending.getOrDefault(topic, 0) < topic.partitions().size());
    Map<TopicPartition, Long> origins = Origins.fetch(
        admin,
        entries.keySet().stream()
            .flatMap(topic -> topic.partitions().stream())
            .collect(Collectors.toList()));
    retention.voidRequests(entries.keySet());
    retention.resume(entries.keySet());
    entries.replaceAll((topic, entry) -> entry
        .asDone()
        .withOrigins(topic.partitions().stream().map(origins::get).collect(Collectors.toList())));
    progress.save(entries);
    pending.keySet().removeAll(entries.keySet());
  }

  /**
   * Restores the group offsets and the start offsets. The start offset hides records that were
   * deleted before the backup, but were still stored in the same segment as newer records.
   */
  private void restoreOffsets(Map<TopicToRestore, List<TopicPartition>> partitions)
      throws IOException, ExecutionException, InterruptedException {
    Map<TopicPartition, RecordsToDelete> starts = new HashMap<>();
    Map<String, Map<TopicPartition, OffsetAndMetadata>> offsets = new TreeMap<>();
    partitions.forEach((topic, all) -> all.stream().filter(adoption::isMarked).forEach(each -> {
      if (topic.startOffset(each) > 0) {
        starts.put(each, RecordsToDelete.beforeOffset(topic.startOffset(each)));
      }
      topic
          .groupOffsets(each)
          .forEach((group, offset) ->
              offsets.computeIfAbsent(group, key -> new HashMap<>()).put(each, offset));
    }));
    if (!starts.isEmpty()) {
      Requests.retry(() -> admin.deleteRecords(starts).all().get());
    }
    if (!offsets.isEmpty()) {
      syncedWrites.startSyncingOffsets();
    }
    while (!offsets.isEmpty()) {
      // A group rejects the commit if a consumer has joined it since the last check.
      offsets.keySet().retainAll(Requests.retry(() -> groups.commit(offsets)));
      if (!offsets.isEmpty()) {
        waitForConsumers(partitions.keySet(), offsets.keySet());
      }
    }
    syncedWrites.stopSyncingOffsets();
    for (TopicPartition partition : flatten(partitions)) {
      adoption.removeMarker(partition);
    }
  }

  /** Uses draining brokers only for topics that need them, like the mover. */
  private void place(Map<TopicToRestore, List<TopicPartition>> partitions)
      throws ExecutionException, InterruptedException {
    report.markRunning("Replicating " + namesOf(partitions.keySet()) + ".");
    Set<Integer> draining = settings.drainingBrokers();
    int staying = settings.brokerCount() - draining.size();
    int usable = staying
        + (int)
            Requests.runningBrokers(admin).stream().filter(draining::contains).count();
    Map<Set<Integer>, Map<TopicPartition, Integer>> factorsByAvoidedBrokers = new LinkedHashMap<>();
    partitions.forEach((topic, all) -> {
      int factor = Math.min(topic.replicationFactor(), usable);
      if (factor < topic.replicationFactor()) {
        report.addWarning(
            "Topic " + topic.name() + " has " + factor + " of " + topic.replicationFactor()
                + " replicas, because a draining broker is down. Set its replicationFactor in kafka.yaml to add the others when the broker is back.");
      }
      Map<TopicPartition, Integer> factors = factorsByAvoidedBrokers.computeIfAbsent(
          factor > staying ? Set.of() : draining, key -> new HashMap<>());
      all.forEach(each -> factors.put(each, factor));
    });
    for (var group : factorsByAvoidedBrokers.entrySet()) {
      try {
        new ReplicaPlacement(admin, group.getKey(), settings.throttle(), report::log)
            .place(group.getValue());
      } catch (PlacementException e) {
        Map<String, TopicDescription> placed = describe(partitions.keySet());
        partitions.forEach((topic, all) -> {
          int factor = group.getValue().getOrDefault(all.get(0), 0);
          if (placed.get(topic.name()).partitions().stream()
              .anyMatch(each -> each.replicas().size() < factor)) {
            fail(topic, new BackupException(FailureKind.NO_ROOM, e.getMessage()));
          }
        });
      }
    }
  }

  private Map<String, TopicDescription> describe(Collection<TopicToRestore> topics)
      throws ExecutionException, InterruptedException {
    List<String> names = topics.stream().map(TopicToRestore::name).collect(Collectors.toList());
    return Requests.retry(() -> Requests.describeTopics(admin, names));
  }

  /**
   * Returns the groups that have members and offsets to restore. A running consumer would keep its
   * current position, which may be beyond the end of the backup.
   */
  private Set<String> findActiveGroups(Collection<TopicToRestore> topics)
      throws ExecutionException, InterruptedException {
    return groups.findActive(groupsOf(topics));
  }

  private static Set<String> groupsOf(Collection<TopicToRestore> topics) {
    Set<String> names = new TreeSet<>();
    for (TopicToRestore topic : topics) {
      topic.partitions().forEach(each -> names.addAll(topic.groupOffsets(each).keySet()));
    }
    return names;
  }

  private void waitForConsumers(Collection<TopicToRestore> topics, Set<String> active)
      throws BackupException, InterruptedException {
    String advice = "Stop the consumers of these groups: " + String.join(", ", active) + ".";
    if (waitedForConsumers.compareTo(CONSUMER_TIMEOUT) >= 0) {
      throw new BackupException(
          "Cannot restore " + namesOf(topics) + " while consumers are running. " + advice);
    }
    report.markWaiting("Waiting to restore " + namesOf(topics) + ". " + advice);
    Thread.sleep(4 * Requests.POLL_MILLIS);
    waitedForConsumers = waitedForConsumers.plusMillis(4 * Requests.POLL_MILLIS);
  }

  private List<TopicToRestore> newTopics(Collection<TopicToRestore> topics) {
    return topics.stream().filter(topic -> pending.get(topic) == 0).collect(Collectors.toList());
  }

  private void fail(TopicToRestore topic, BackupException cause) {
    pending.remove(topic);
    failures.put(topic, cause);
  }

  private static List<TopicPartition> flatten(
      Map<TopicToRestore, List<TopicPartition>> partitions) {
    return partitions.values().stream().flatMap(List::stream).collect(Collectors.toList());
  }

  private static String namesOf(Collection<TopicToRestore> topics) {
    String names = topics.stream()
        .limit(MAX_NAMED_TOPICS)
        .map(TopicToRestore::name)
        .collect(Collectors.joining(", "));
    int more = topics.size() - MAX_NAMED_TOPICS;
    return (topics.size() == 1 ? "topic " : "topics ")
        + names
        + (more > 0 ? " and " + more + " more" : "");
  }
}
