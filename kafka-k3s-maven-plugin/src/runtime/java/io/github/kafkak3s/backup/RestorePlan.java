package io.github.kafkak3s.backup;

import java.io.IOException;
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
  static final class Source {
    final Snapshot snapshot;
    final Manifest.Partition partition;

    private Source(Snapshot snapshot, Manifest.Partition partition) {
      this.snapshot = snapshot;
      this.partition = partition;
    }
  }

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
    if (oldest == null) {
      Set<String> tags = snapshots.stream()
          .map(Snapshot::clusterTag)
          .collect(Collectors.toCollection(TreeSet::new));
      throw new BackupException("The repository has no backup of the cluster " + clusterTag
          + (tags.isEmpty() ? "." : ". Set restore.from to one of " + tags + "."));
    }
    if (candidates.isEmpty()) {
      throw new BackupException("There is no backup before " + before + ". Set restore.before to "
          + oldest.restorePoint() + " or later.");
    }
  }

  /** Returns the topics that existed at the time of the newest selected snapshot. */
  Set<String> topicNames() throws IOException, InterruptedException {
    return loadManifest(candidates.get(0)).topicNames();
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
  Map<Integer, Source> sources(String name) throws IOException, InterruptedException {
    Manifest.Topic newest = topic(name);
    Map<Integer, Source> sources = new TreeMap<>();
    for (Snapshot snapshot : candidates) {
      Optional<Manifest.Topic> topic = loadManifest(snapshot).topic(name);
      if (topic.isEmpty() || !topic.get().id().equals(newest.id())) {
        break; // This snapshot and all older ones predate the topic.
      }
      for (int number = 0; number < newest.partitionCount(); number++) {
        Optional<Manifest.Partition> partition = topic.get().partition(number);
        if (partition.isPresent()) {
          sources.putIfAbsent(number, new Source(snapshot, partition.get()));
        }
      }
      if (sources.size() == newest.partitionCount()) {
        break;
      }
    }
    return sources;
  }

  private Manifest loadManifest(Snapshot snapshot) throws IOException, InterruptedException {
    if (!manifests.containsKey(snapshot.id())) {
      manifests.put(snapshot.id(), source.load(snapshot));
    }
    return manifests.get(snapshot.id());
  }
}
