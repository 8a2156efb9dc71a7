package io.github.kafkak3s.backup.restore;

import io.github.kafkak3s.backup.job.BackupException;
import io.github.kafkak3s.backup.job.Disk;
import io.github.kafkak3s.backup.job.FailureKind;
import io.github.kafkak3s.backup.repository.Manifest;
import io.github.kafkak3s.backup.repository.PartitionBackup;
import io.github.kafkak3s.backup.repository.Restic;
import io.github.kafkak3s.backup.repository.TopicToRestore;
import io.github.kafkak3s.backup.segments.RebuiltLog;
import io.github.kafkak3s.program.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * Downloads and rebuilds the partitions of a batch, outside the broker's log directories. If the
 * backup of a partition is damaged, tries the other snapshots that have the partition.
 */
final class Download {
  private static final int MAX_REPLACEMENTS = 3;

  /** The attempts to download one partition. */
  private static final class Task {
    final TopicToRestore topic;
    final TopicPartition partition;
    final Deque<PartitionBackup> replacements = new ArrayDeque<>();
    PartitionBackup source;
    String firstDamage = "";
    boolean skipsDamage;

    Task(TopicToRestore topic, TopicPartition partition, PartitionBackup source) {
      this.topic = topic;
      this.partition = partition;
      this.source = source;
    }

    Manifest.Partition segments() {
      return source.segments.orElseThrow();
    }
  }

  private final Batch batch;
  private final Restic restic;
  private final boolean maySkipDamage;
  private final Map<TopicToRestore, String> failures = new LinkedHashMap<>();
  private final Map<TopicPartition, RebuiltLog> incomplete = new HashMap<>();
  private final List<String> replacedDamage = new ArrayList<>();

  Download(Batch batch, Restic restic, boolean maySkipDamage) {
    this.batch = batch;
    this.restic = restic;
    this.maySkipDamage = maySkipDamage;
  }

  static Path rebuiltDirectory(Batch batch, TopicPartition partition) {
    return batch.diskOf(partition).downloadsDirectory().resolve("rebuilt/" + partition);
  }

  void run() throws IOException, InterruptedException {
    List<Task> tasks = new ArrayList<>();
    for (TopicToRestore topic : batch.topics()) {
      for (TopicPartition partition : batch.partitions().get(topic)) {
        Optional<PartitionBackup> source =
            topic.backupOf(partition).filter(each -> each.segments.isPresent());
        if (source.isPresent()) {
          tasks.add(new Task(topic, partition, source.get()));
        } else {
          Path nothing = batch.diskOf(partition).downloadsDirectory().resolve("nothing");
          long end = topic.endOffset(partition);
          RebuiltLog.build(
              Files.createDirectories(nothing),
              end,
              end,
              false,
              rebuiltDirectory(batch, partition));
        }
      }
    }
    while (!tasks.isEmpty()) {
      // Start restic once per snapshot and disk, because each start derives the key from the
      // password and loads the index.
      Map<List<Object>, List<Task>> runs = tasks.stream()
          .collect(Collectors.groupingBy(
              task -> List.of(sourceOf(task), batch.diskOf(task.partition)),
              LinkedHashMap::new,
              Collectors.toList()));
      tasks = new ArrayList<>();
      for (List<Task> run : runs.values()) {
        tasks.addAll(downloadAndRebuild(run));
      }
      tasks.removeIf(task -> failures.containsKey(task.topic));
    }
  }

  /** Returns the directory with the topic directories, as {@code <snapshot id>:<path>}. */
  private static String sourceOf(Task task) {
    return task.source.snapshot.id() + ":"
        + Path.of(task.segments().parentDirectory()).getParent();
  }

  private static String directoryOf(Task task) {
    return task.topic.savedName() + "/" + task.partition.partition();
  }

  /** Runs tasks that have the same source and disk, and returns the tasks to repeat. */
  private List<Task> downloadAndRebuild(List<Task> tasks) throws IOException, InterruptedException {
    Path saved = batch.diskOf(tasks.get(0).partition).downloadsDirectory().resolve("saved");
    List<String> directories =
        tasks.stream().map(Download::directoryOf).collect(Collectors.toList());
    boolean isComplete = restic.restore(sourceOf(tasks.get(0)), directories, saved);
    List<Task> repeated = new ArrayList<>();
    for (Task task : tasks) {
      try {
        rebuild(task, Files.createDirectories(saved.resolve(directoryOf(task))), isComplete);
      } catch (BackupException damage) {
        if (chooseNextSource(task, damage)) {
          repeated.add(task);
        }
      }
    }
    Directories.deleteRecursively(saved);
    return repeated;
  }

  private void rebuild(Task task, Path directory, boolean isDownloadComplete) throws IOException {
    if (!task.skipsDamage) {
      requireAllSegments(task, directory, isDownloadComplete);
    }
    RebuiltLog log = RebuiltLog.build(
        directory,
        task.source.startOffset,
        task.source.endOffset,
        task.skipsDamage,
        rebuiltDirectory(batch, task.partition));
    if (log.missingOffsets() > 0) {
      incomplete.put(task.partition, log);
    } else if (!task.firstDamage.isEmpty()) {
      replacedDamage.add("Topic " + task.topic.name() + ": " + task.firstDamage + " The backup of "
          + task.source.snapshot + " was used instead.");
    }
  }

  /** Detects the files that restic could not read during the backup, or could not download. */
  private static void requireAllSegments(Task task, Path directory, boolean isDownloadComplete)
      throws IOException {
    List<Path> files = Disk.list(directory);
    long bytes = 0;
    for (Path file : files) {
      bytes += Files.size(file);
    }
    if (files.size() < task.segments().segmentCount()
        || (!isDownloadComplete && bytes < task.segments().sizeInBytes())) {
      throw new BackupException(
          FailureKind.DAMAGE,
          "The snapshot lacks segments of partition " + task.partition.partition() + ".");
    }
  }

  private boolean chooseNextSource(Task task, BackupException damage)
      throws IOException, InterruptedException {
    if (task.firstDamage.isEmpty()) {
      task.firstDamage =
          "The backup of " + task.source.snapshot + " is damaged. " + damage.getMessage();
      task.topic.replacementsOf(task.partition).stream()
          .limit(MAX_REPLACEMENTS)
          .forEach(task.replacements::add);
    }
    if (!task.replacements.isEmpty()) {
      task.source = task.replacements.remove();
      return true;
    }
    if (maySkipDamage && !task.skipsDamage) {
      task.source = task.topic.backupOf(task.partition).orElseThrow();
      task.skipsDamage = true;
      return true;
    }
    failures.putIfAbsent(task.topic, task.firstDamage);
    return false;
  }

  /** Returns the topics that have a partition without an intact backup, each with the cause. */
  Map<TopicToRestore, String> failures() {
    return failures;
  }

  /** Returns the partitions that were rebuilt without their damaged records. */
  Map<TopicPartition, RebuiltLog> incompletePartitions() {
    return incomplete;
  }

  /** Describes the damage that another snapshot has made up for. */
  List<String> replacedDamage() {
    return replacedDamage;
  }
}
