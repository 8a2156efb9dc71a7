package io.github.kafkak3s.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/**
 * Makes a running broker load ("adopt") rebuilt partition directories. When a broker creates a
 * partition, it opens any files that are already in the partition's directory. Kafka does not
 * document this behaviour, so this class verifies the result.
 */
final class PartitionAdoption {
  /**
   * The name of the marker file in a rebuilt partition directory. The file is removed once the
   * broker is known to serve the partition.
   */
  private static final String MARKER_FILE = "kafka-k3s-restore";

  private static final Pattern PARTITION_DIRECTORY = Pattern.compile("(.+)-[0-9]+");
  private static final int MAX_POLL_ATTEMPTS = 600;
  private static final long POLL_INTERVAL_MILLIS = 100;

  private final Admin admin;
  private final TopicToRestore topic;
  private final List<Disk> disks;
  private final int broker;

  PartitionAdoption(Admin admin, TopicToRestore topic, List<Disk> disks) throws IOException {
    this.admin = admin;
    this.topic = topic;
    this.disks = disks;
    this.broker = disks.get(0).brokerId();
  }

  /**
   * Sends a validate-only request to create the topic, and returns the config that the topic would
   * have.
   */
  Config validateTopicCreation() throws BackupException, ExecutionException, InterruptedException {
    try {
      return admin
          .createTopics(List.of(newTopic()), new CreateTopicsOptions().validateOnly(true))
          .config(topic.name())
          .get();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof InvalidConfigurationException
          || e.getCause() instanceof InvalidTopicException) {
        throw new BackupException("Kafka rejects the topic: " + e.getCause().getMessage()
            + " Declare it in kafka.yaml with a valid config, or restore it under another name.");
      }
      throw e;
    }
  }

  /**
   * Moves the rebuilt partition directories into the broker's log directories, and creates the
   * topic with this broker as the only replica.
   */
  void createTopic(TopicDownload download)
      throws IOException, ExecutionException, InterruptedException {
    if (disks.size() > 1) {
      chooseLogDirectories(download);
    }
    for (TopicPartition partition : topic.partitions()) {
      Files.createFile(download.rebuiltDirectory(partition).resolve(MARKER_FILE));
      // The move fails if the target exists, so it never replaces a partition directory that Kafka
      // owns.
      Files.move(
          download.rebuiltDirectory(partition),
          download.assignedDisk(partition).logDirectory().resolve(partition.toString()));
    }
    admin.createTopics(List.of(newTopic())).all().get();
  }

  private NewTopic newTopic() {
    Map<Integer, List<Integer>> assignment = new HashMap<>();
    topic.partitions().forEach(partition -> assignment.put(partition.partition(), List.of(broker)));
    return new NewTopic(topic.name(), assignment).configs(topic.config());
  }

  /**
   * Assigns each partition to a log directory before the topic is created. For a replica that does
   * not exist yet, the broker returns an error but remembers the requested directory (KIP-113).
   */
  private void chooseLogDirectories(TopicDownload download)
      throws ExecutionException, InterruptedException {
    Map<TopicPartitionReplica, String> directories = new HashMap<>();
    for (TopicPartition partition : topic.partitions()) {
      directories.put(
          new TopicPartitionReplica(topic.name(), partition.partition(), broker),
          download.assignedDisk(partition).logDirectory().toString());
    }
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
   * Waits until Kafka serves the rebuilt partitions, and fails if it does not.
   *
   * @param mayHaveExpired whether retention may already have deleted all restored records
   */
  void awaitPartitionsAdopted(boolean mayHaveExpired)
      throws IOException, ExecutionException, InterruptedException {
    for (int check = 0; check < MAX_POLL_ATTEMPTS; check++) {
      try {
        if (isAdopted(mayHaveExpired)) {
          return;
        }
      } catch (ExecutionException e) {
        if (!(e.getCause() instanceof RetriableException)) {
          throw e;
        }
      }
      Thread.sleep(POLL_INTERVAL_MILLIS);
    }
    throw new BackupException("The topic exists, but Kafka does not serve the restored records."
        + " Either a client created the topic first, or the broker restarted at that moment."
        + " Delete the topic and run the restore again.");
  }

  private boolean isAdopted(boolean mayHaveExpired)
      throws IOException, ExecutionException, InterruptedException {
    String id = admin
        .describeTopics(List.of(topic.name()))
        .allTopicNames()
        .get()
        .get(topic.name())
        .topicId()
        .toString();
    int adopted = 0;
    for (Path directory : markedDirectories()) {
      adopted += Disk.belongsToTopic(directory, id) ? 1 : 0;
    }
    if (adopted < topic.partitions().size()) {
      return false;
    }
    var starts = PartitionCapture.fetchOffsets(admin, topic.partitions(), OffsetSpec.earliest());
    var ends = PartitionCapture.fetchOffsets(admin, topic.partitions(), OffsetSpec.latest());
    for (TopicPartition partition : topic.partitions()) {
      long end = topic.endOffset(partition);
      boolean expectsRecords = topic.startOffset(partition) < end && !mayHaveExpired;
      if (ends.get(partition) < end || (expectsRecords && starts.get(partition) >= end)) {
        return false;
      }
    }
    return true;
  }

  /**
   * Restores the log start offset of each partition. This hides records that were deleted before
   * the backup but were still stored in the same segment as newer records.
   */
  void restoreStartOffsets() throws ExecutionException, InterruptedException {
    ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic.name());
    if (RetentionCheck.hasDeleteCleanupPolicy(
        admin.describeConfigs(List.of(resource)).all().get().get(resource))) {
      Map<TopicPartition, RecordsToDelete> starts = new HashMap<>();
      for (TopicPartition partition : topic.partitions()) {
        starts.put(partition, RecordsToDelete.beforeOffset(topic.startOffset(partition)));
      }
      admin.deleteRecords(starts).all().get();
    }
  }

  void removeMarkers() throws IOException {
    for (Path directory : markedDirectories()) {
      Files.deleteIfExists(directory.resolve(MARKER_FILE));
    }
  }

  private List<Path> markedDirectories() {
    List<Path> directories = new ArrayList<>();
    for (Disk disk : disks) {
      for (TopicPartition partition : topic.partitions()) {
        directories.add(disk.logDirectory().resolve(partition.toString()));
      }
    }
    directories.removeIf(directory -> !Files.exists(directory.resolve(MARKER_FILE)));
    return directories;
  }

  /**
   * Deletes the directories that an interrupted restore moved into place without creating their
   * topic. A later topic of that name would otherwise start with their records.
   */
  static void deleteOrphanedDirectories(List<Disk> disks, Set<String> existingTopics)
      throws IOException {
    for (Disk disk : disks) {
      for (Path directory : Disk.list(disk.logDirectory())) {
        Matcher name = PARTITION_DIRECTORY.matcher(directory.getFileName().toString());
        if (name.matches()
            && !existingTopics.contains(name.group(1))
            && Files.exists(directory.resolve(MARKER_FILE))
            && !Files.exists(directory.resolve("partition.metadata"))) {
          Disk.deleteRecursively(directory);
        }
      }
    }
  }
}
