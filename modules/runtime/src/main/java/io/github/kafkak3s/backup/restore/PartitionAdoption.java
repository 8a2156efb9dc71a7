package io.github.kafkak3s.backup.restore;

import io.github.kafkak3s.backup.cluster.Retention;
import io.github.kafkak3s.backup.job.BackupException;
import io.github.kafkak3s.backup.job.Disk;
import io.github.kafkak3s.backup.job.Requests;
import io.github.kafkak3s.backup.repository.TopicToRestore;
import io.github.kafkak3s.program.Directories;
import io.github.kafkak3s.program.SyncedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/**
 * Makes a running broker load ("adopt") rebuilt partition directories. When a broker creates a
 * partition, it opens any files that are already in the partition's directory. Kafka does not
 * document this behaviour, so this class verifies the result.
 */
final class PartitionAdoption {
  /**
   * The name of the marker file in a rebuilt partition directory. The file is removed once the
   * partition has its start offset and its group offsets.
   */
  private static final String MARKER_FILE = "kafka-k3s-restore";

  private static final Pattern PARTITION_DIRECTORY = Pattern.compile("(.+)-([0-9]{1,9})");

  /** How long to wait for the broker without any further topic being adopted. */
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final Admin admin;
  private final List<Disk> disks;
  private final int broker;

  PartitionAdoption(Admin admin, List<Disk> disks) throws IOException {
    this.admin = admin;
    this.disks = disks;
    this.broker = disks.get(0).brokerId();
  }

  /** Validates the creation of topics, and returns the topics that Kafka rejects. */
  Map<TopicToRestore, BackupException> findRejected(Collection<TopicToRestore> topics)
      throws ExecutionException, InterruptedException {
    List<NewTopic> request = new ArrayList<>();
    topics.forEach(
        topic -> request.add(new NewTopic(topic.name(), 1, (short) 1).configs(topic.config())));
    Map<String, KafkaFuture<Void>> results = admin
        .createTopics(request, new CreateTopicsOptions().validateOnly(true))
        .values();
    Map<TopicToRestore, BackupException> rejected = new LinkedHashMap<>();
    for (TopicToRestore topic : topics) {
      try {
        results.get(topic.name()).get();
      } catch (ExecutionException e) {
        if (!(e.getCause() instanceof InvalidConfigurationException
            || e.getCause() instanceof InvalidTopicException
            || e.getCause() instanceof PolicyViolationException)) {
          throw e;
        }
        rejected.put(
            topic,
            new BackupException("Kafka rejects the topic: " + e.getCause().getMessage()
                + " Declare it in kafka.yaml with a valid config, or restore it under another"
                + " name."));
      }
    }
    return rejected;
  }

  /**
   * Moves the rebuilt partition directories into the broker's log directories, and creates the
   * partitions with this broker as the only replica.
   */
  void createPartitions(Batch batch) throws IOException, ExecutionException, InterruptedException {
    if (disks.size() > 1) {
      chooseLogDirectories(batch);
    }
    List<NewTopic> newTopics = new ArrayList<>();
    Map<String, NewPartitions> newPartitions = new HashMap<>();
    for (TopicToRestore topic : batch.topics()) {
      List<TopicPartition> partitions = batch.partitions().get(topic);
      Map<Integer, List<Integer>> assignment = new HashMap<>();
      for (TopicPartition partition : partitions) {
        Path rebuilt = Download.rebuiltDirectory(batch, partition);
        SyncedFiles.write(rebuilt.resolve(MARKER_FILE), "");
        // The move fails if the target exists, so it never replaces a partition directory that
        // Kafka owns.
        SyncedFiles.move(
            rebuilt, batch.diskOf(partition).logDirectory().resolve(partition.toString()));
        assignment.put(partition.partition(), List.of(broker));
      }
      int existing = partitions.get(0).partition();
      if (existing == 0) {
        newTopics.add(
            new NewTopic(topic.name(), assignment).configs(Retention.suspendedConfig(topic)));
      } else {
        newPartitions.put(
            topic.name(),
            NewPartitions.increaseTo(
                existing + partitions.size(),
                Collections.nCopies(partitions.size(), List.of(broker))));
      }
    }
    admin.createTopics(newTopics).all().get();
    admin.createPartitions(newPartitions).all().get();
  }

  /**
   * Assigns each partition to a log directory before it is created. For a replica that does not
   * exist yet, the broker returns an error but remembers the requested directory (KIP-113).
   */
  private void chooseLogDirectories(Batch batch) throws ExecutionException, InterruptedException {
    Map<TopicPartitionReplica, String> directories = new HashMap<>();
    batch
        .partitions()
        .values()
        .forEach(partitions -> partitions.forEach(partition -> directories.put(
            new TopicPartitionReplica(partition.topic(), partition.partition(), broker),
            batch.diskOf(partition).logDirectory().toString())));
    for (KafkaFuture<Void> result :
        admin.alterReplicaLogDirs(directories).values().values()) {
      try {
        result.get();
      } catch (ExecutionException e) {
        if (!(e.getCause() instanceof UnknownTopicOrPartitionException)) {
          throw e;
        }
      }
    }
  }

  /**
   * Waits until Kafka serves the given partitions, and returns the topics for which it does not.
   */
  Collection<TopicToRestore> awaitAdoption(Map<TopicToRestore, List<TopicPartition>> partitions)
      throws IOException, ExecutionException, InterruptedException {
    Map<TopicToRestore, List<TopicPartition>> pending = new LinkedHashMap<>(partitions);
    Instant deadline = Instant.now().plus(TIMEOUT);
    while (true) {
      if (pending.keySet().removeAll(findAdopted(pending))) {
        deadline = Instant.now().plus(TIMEOUT);
      }
      if (pending.isEmpty() || Instant.now().isAfter(deadline)) {
        return pending.keySet();
      }
      Thread.sleep(Requests.POLL_MILLIS);
    }
  }

  private List<TopicToRestore> findAdopted(Map<TopicToRestore, List<TopicPartition>> partitions)
      throws IOException, ExecutionException, InterruptedException {
    List<String> names = new ArrayList<>();
    partitions.keySet().forEach(topic -> names.add(topic.name()));
    Map<String, TopicDescription> live =
        Requests.retry(() -> Requests.describeTopics(admin, names));
    List<TopicToRestore> loaded = new ArrayList<>();
    List<TopicPartition> request = new ArrayList<>();
    for (TopicToRestore topic : partitions.keySet()) {
      if (isLoaded(partitions.get(topic), live.get(topic.name()))) {
        loaded.add(topic);
        request.addAll(partitions.get(topic));
      }
    }
    Map<TopicPartition, Long> ends = Requests.retry(() -> Requests.endOffsets(admin, request));
    loaded.removeIf(topic ->
        partitions.get(topic).stream().anyMatch(each -> ends.get(each) < topic.endOffset(each)));
    return loaded;
  }

  private boolean isLoaded(List<TopicPartition> partitions, TopicDescription live)
      throws IOException {
    for (TopicPartition partition : partitions) {
      Optional<Path> directory = markedDirectory(partition);
      if (partition.partition() >= live.partitions().size()
          || (directory.isPresent()
              && !Disk.belongsToTopic(directory.get(), live.topicId().toString()))) {
        return false;
      }
    }
    return true;
  }

  /** Returns whether a partition still lacks its start offset or its group offsets. */
  boolean isMarked(TopicPartition partition) {
    return markedDirectory(partition).isPresent();
  }

  void removeMarker(TopicPartition partition) throws IOException {
    Optional<Path> directory = markedDirectory(partition);
    if (directory.isPresent()) {
      SyncedFiles.deleteIfExists(directory.get().resolve(MARKER_FILE));
    }
  }

  private Optional<Path> markedDirectory(TopicPartition partition) {
    return disks.stream()
        .map(disk -> disk.logDirectory().resolve(partition.toString()))
        .filter(directory -> Files.exists(directory.resolve(MARKER_FILE)))
        .findFirst();
  }

  /**
   * Deletes the directories that an interrupted restore moved into place without creating their
   * partition. A later partition of that name would otherwise start with their records.
   */
  static void deleteOrphanedDirectories(List<Disk> disks, Map<String, Integer> partitionCounts)
      throws IOException {
    for (Disk disk : disks) {
      for (Path directory : Disk.list(disk.logDirectory())) {
        Matcher name = PARTITION_DIRECTORY.matcher(directory.getFileName().toString());
        if (name.matches()
            && Integer.parseInt(name.group(2)) >= partitionCounts.getOrDefault(name.group(1), 0)
            && Files.exists(directory.resolve(MARKER_FILE))
            && !Files.exists(directory.resolve("partition.metadata"))) {
          Directories.deleteRecursively(directory);
        }
      }
    }
  }
}
