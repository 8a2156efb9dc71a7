package io.github.kafkak3s.backup;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Selects the snapshot to restore each partition from: the newest snapshot that contains the
 * partition and was taken before the requested time.
 */
final class RestorePlan {
  /** Loads the manifest of a snapshot. */
  interface ManifestSource {
    Manifest load(Snapshot snapshot) throws IOException, InterruptedException;
  }

  /** The backup of one partition, and the snapshot that contains it. */
  static final class PartitionBackup {
    final Snapshot snapshot;
    final Manifest.Partition partition;

    private PartitionBackup(Snapshot snapshot, Manifest.Partition partition) {
      this.snapshot = snapshot;
      this.partition = partition;
    }
  }

  private static final int MAX_MISSED_BACKUPS = 2;

  /** Twice the longest backup interval that kafka.yaml allows. */
  private static final Duration MAX_AGE = Duration.ofDays(2);

  private final List<Snapshot> candidates = new ArrayList<>();
  private final Map<String, Manifest> manifests = new HashMap<>();
  private final ManifestSource source;

  /** Creates a plan. The list must contain all snapshots in the repository, newest first. */
  RestorePlan(List<Snapshot> snapshots, String clusterTag, Instant before, ManifestSource source)
      throws BackupException {
    this.source = source;
    Snapshot oldest = null;
    for (Snapshot snapshot : snapshots) {
      if (snapshot.clusterTag().equals(clusterTag)) {
        oldest = snapshot;
        if (!snapshot.restorePoint().isAfter(before)) {
          candidates.add(snapshot);
        }
      }
    }
    Set<String> otherTags = snapshots.stream()
        .map(Snapshot::clusterTag)
        .filter(tag -> !tag.equals(clusterTag))
        .collect(Collectors.toCollection(TreeSet::new));
    if (oldest == null) {
      throw new BackupException("The repository has no backup of the cluster " + clusterTag
          + (otherTags.isEmpty() ? "." : ". Set restore.from to one of " + otherTags + "."));
    }
    if (candidates.isEmpty()) {
      throw new BackupException("There is no backup before " + before + ". Set restore.before to "
          + oldest.restorePoint() + " or later"
          + (otherTags.isEmpty() ? "." : ", or set restore.from to one of " + otherTags + "."));
    }
  }

  /** Returns the topics that existed at the time of the newest selected snapshot. */
  Set<String> topicNames() throws IOException, InterruptedException {
    Set<String> names = loadManifest(candidates.get(0)).topicNames();
    if (names.isEmpty()) {
      throw new BackupException("The backup of " + candidates.get(0) + " has no topics. Set"
          + " restore.before to a time before the topics were lost.");
    }
    return names;
  }

  Manifest.Topic topic(String name) throws IOException, InterruptedException {
    return loadManifest(candidates.get(0))
        .topic(name)
        .orElseThrow(() -> new BackupException("The backup of " + candidates.get(0)
            + " does not contain this topic. Check its name, and set restore.before to a time"
            + " before it was deleted."));
  }

  /**
   * Returns the snapshot to restore each partition from, keyed by partition number. Partitions that
   * are in no snapshot are omitted.
   */
  Map<Integer, PartitionBackup> findPartitionBackups(String name)
      throws IOException, InterruptedException {
    Manifest.Topic newest = topic(name);
    Map<Integer, PartitionBackup> sources = new TreeMap<>();
    for (Snapshot snapshot : candidates) {
      Optional<Manifest.Topic> topic = loadManifest(snapshot).topic(name);
      if (topic.isEmpty() || !topic.get().id().equals(newest.id())) {
        break; // This snapshot and all older ones predate the topic.
      }
      for (int number = 0; number < newest.partitionCount(); number++) {
        Optional<Manifest.Partition> partition = topic.get().partition(number);
        if (partition.isPresent()) {
          sources.putIfAbsent(number, new PartitionBackup(snapshot, partition.get()));
        }
      }
      if (sources.size() == newest.partitionCount()) {
        break;
      }
    }
    return sources;
  }

  /** Describes the partitions of a topic that have no backup or only an outdated one. */
  Optional<String> describeGap(Manifest.Topic topic, Map<Integer, PartitionBackup> sources) {
    List<String> gaps = new ArrayList<>();
    int partitionCount = topic.partitionCount();
    if (sources.size() < partitionCount) {
      gaps.add(
          "Only the partitions " + sources.keySet() + " of " + partitionCount + " have a backup.");
    }
    Map<String, List<Integer>> outdated = new TreeMap<>();
    sources.forEach((number, each) -> {
      if (isOutdated(each.snapshot)) {
        outdated
            .computeIfAbsent(each.snapshot.toString(), key -> new ArrayList<>())
            .add(number);
      }
    });
    outdated.forEach((snapshot, numbers) -> gaps.add(
        "The last backup of the partitions " + numbers + " is outdated: " + snapshot + "."));
    return gaps.isEmpty() ? Optional.empty() : Optional.of(String.join(" ", gaps));
  }

  /**
   * Returns whether the backups of a snapshot's broker must have failed since that snapshot. All
   * brokers use the same interval, so this is the case if some broker has made several newer
   * backups. Those may have been pruned, so the snapshot's age counts too.
   */
  private boolean isOutdated(Snapshot snapshot) {
    if (snapshot.restorePoint().plus(MAX_AGE).isBefore(candidates.get(0).restorePoint())) {
      return true;
    }
    return candidates.subList(0, candidates.indexOf(snapshot)).stream()
        .collect(Collectors.groupingBy(Snapshot::broker, Collectors.counting()))
        .values()
        .stream()
        .anyMatch(newer -> newer > MAX_MISSED_BACKUPS);
  }

  private Manifest loadManifest(Snapshot snapshot) throws IOException, InterruptedException {
    if (!manifests.containsKey(snapshot.id())) {
      manifests.put(snapshot.id(), source.load(snapshot));
    }
    return manifests.get(snapshot.id());
  }
}
