package io.github.kafkak3s.backup.repository;

import io.github.kafkak3s.backup.job.BackupException;
import io.github.kafkak3s.backup.job.FailureKind;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The last few snapshots of each broker before a time, and their manifests. A restore reads no
 * other manifest, so its memory does not depend on the number of snapshots.
 */
public final class RecentBackups {
  /** Loads the manifest of a snapshot. */
  public interface ManifestSource {
    Manifest load(Snapshot snapshot) throws IOException, InterruptedException;
  }

  /** Twice the longest backup interval that kafka.yaml allows. */
  public static final Duration MAX_AGE = Duration.ofDays(2);

  /** The number of snapshots of each broker that a restore reads. */
  static final int PER_BROKER = 3;

  private final List<Snapshot> snapshots;
  private final Map<String, Manifest> manifests = new HashMap<>();
  private final Map<String, BackupException> unreadable = new LinkedHashMap<>();
  private final Instant before;
  private final Instant newestOfAll;
  private final ManifestSource source;

  /** Selects the snapshots. The list must contain all snapshots in the repository, newest first. */
  public RecentBackups(List<Snapshot> all, String clusterTag, Instant before, ManifestSource source)
      throws BackupException {
    this.before = before;
    this.source = source;
    List<Snapshot> ofCluster = Snapshot.withTag(all, clusterTag);
    Set<String> otherTags = all.stream()
        .filter(snapshot -> !snapshot.isMarker())
        .map(Snapshot::clusterTag)
        .filter(tag -> !tag.equals(clusterTag))
        .collect(Collectors.toCollection(TreeSet::new));
    if (ofCluster.isEmpty()) {
      throw new BackupException("The repository has no backup of the cluster " + clusterTag
          + (otherTags.isEmpty() ? "." : ". Set restore.from to one of " + otherTags + "."));
    }
    newestOfAll = ofCluster.get(0).restorePoint();
    List<Snapshot> eligible = new ArrayList<>(ofCluster);
    eligible.removeIf(snapshot -> snapshot.restorePoint().isAfter(before));
    snapshots = Snapshot.newestOfEachBroker(eligible, PER_BROKER);
    if (snapshots.isEmpty()) {
      throw new BackupException("There is no backup before " + before + ". Set restore.before to "
          + ofCluster.get(ofCluster.size() - 1).restorePoint() + " or later"
          + (otherTags.isEmpty() ? "." : ", or set restore.from to one of " + otherTags + "."));
    }
  }

  /** Returns the snapshots, newest first. */
  List<Snapshot> snapshots() {
    return snapshots;
  }

  /** Returns the cluster's last restore point, which may be after the requested time. */
  public Instant lastRestorePoint() {
    return newestOfAll;
  }

  /** Returns the newest snapshot whose manifest is readable. */
  public Snapshot newestReadable() throws IOException, InterruptedException {
    for (Snapshot snapshot : snapshots) {
      if (manifest(snapshot).isPresent()) {
        return snapshot;
      }
    }
    throw unreadable.get(snapshots.get(0).id());
  }

  /** Returns the manifest of a snapshot, or empty if it is damaged. */
  public Optional<Manifest> manifest(Snapshot snapshot) throws IOException, InterruptedException {
    if (!manifests.containsKey(snapshot.id()) && !unreadable.containsKey(snapshot.id())) {
      try {
        manifests.put(snapshot.id(), source.load(snapshot));
      } catch (BackupException e) {
        if (e.kind() != FailureKind.DAMAGE) {
          throw e;
        }
        unreadable.put(snapshot.id(), e);
      }
    }
    return Optional.ofNullable(manifests.get(snapshot.id()));
  }

  /** Describes each damaged manifest that was needed so far. */
  public List<String> describeUnreadable() {
    return unreadable.values().stream().map(Exception::getMessage).collect(Collectors.toList());
  }

  /**
   * Returns whether the backups of a snapshot's broker must have failed since that snapshot. All
   * brokers use the same interval, so this is the case if some broker has made several newer
   * backups. Those may have been pruned, so the snapshot's age counts too.
   */
  boolean isBehindOthers(Snapshot snapshot) {
    if (snapshot.restorePoint().plus(MAX_AGE).isBefore(snapshots.get(0).restorePoint())) {
      return true;
    }
    return snapshots.subList(0, snapshots.indexOf(snapshot)).stream()
        .collect(Collectors.groupingBy(Snapshot::broker, Collectors.counting()))
        .values()
        .stream()
        .anyMatch(newer -> newer >= PER_BROKER);
  }

  /** Returns whether a snapshot is much older than the user expects from the requested time. */
  boolean isOutdated(Snapshot snapshot) {
    return isBehindOthers(snapshot) || snapshot.restorePoint().plus(MAX_AGE).isBefore(before);
  }
}
