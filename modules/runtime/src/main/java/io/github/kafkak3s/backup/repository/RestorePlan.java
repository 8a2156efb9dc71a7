package io.github.kafkak3s.backup.repository;

import io.github.kafkak3s.backup.job.BackupException;
import io.github.kafkak3s.backup.repository.PartitionBackup.Fit;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Selects the moment to restore, and the snapshot to take each partition from.
 *
 * <p>Every manifest has the positions of all partitions at one moment, but only the segments of one
 * broker. The plan restores the newest moment for which all partitions are in some snapshot, and
 * cuts the segments of later snapshots at that moment.
 */
public final class RestorePlan {
  /** The time within which all brokers start the backups of one schedule. */
  public static final Duration ROUND = Duration.ofMinutes(5);

  /** How well the snapshots can reproduce a moment, best first. */
  private enum Coverage {
    EXACT,
    /** All partitions have segments, but Kafka has compacted or deleted some since that moment. */
    INEXACT,
    /** Some partitions are in no recent snapshot. */
    PARTIAL,
    /** The recent snapshots of some partitions end before that moment. */
    TOO_NEW
  }

  private final RecentBackups backups;
  private final Snapshot newest;
  private final Snapshot moment;

  /**
   * Creates a plan.
   *
   * @param selected the names of the topics to restore, or an empty set for all topics
   */
  public RestorePlan(RecentBackups backups, Set<String> selected)
      throws IOException, InterruptedException {
    this.backups = backups;
    this.newest = backups.newestReadable();
    this.moment = selectMoment(selected);
  }

  private Snapshot selectMoment(Set<String> selected) throws IOException, InterruptedException {
    Map<Coverage, Snapshot> newestByCoverage = new EnumMap<>(Coverage.class);
    for (Snapshot snapshot : backups.snapshots()) {
      Snapshot inexact = newestByCoverage.get(Coverage.INEXACT);
      if (newestByCoverage.containsKey(Coverage.EXACT)
          || backups.isBehindOthers(snapshot)
          || (inexact != null
              && snapshot.restorePoint().plus(ROUND).isBefore(inexact.restorePoint()))) {
        break;
      }
      if (!snapshot.history().equals(newest.history())) {
        continue;
      }
      Optional<Manifest> manifest = backups.manifest(snapshot);
      if (manifest.isPresent() && !manifest.get().hasWholeCluster()) {
        break;
      }
      if (manifest.isPresent() && hasSameTopicsAsNewest(snapshot, selected)) {
        Set<String> names = selected.isEmpty() ? manifest.get().topicNames() : selected;
        newestByCoverage.putIfAbsent(coverageOf(snapshot, names), snapshot);
      }
    }
    return newestByCoverage.values().stream().findFirst().orElse(newest);
  }

  private boolean hasSameTopicsAsNewest(Snapshot snapshot, Set<String> names)
      throws IOException, InterruptedException {
    for (String name : names) {
      Optional<String> id = topicIn(newest, name).map(Manifest.Topic::id);
      if (id.isPresent() && !id.equals(topicIn(snapshot, name).map(Manifest.Topic::id))) {
        return false;
      }
    }
    return true;
  }

  private Coverage coverageOf(Snapshot snapshot, Set<String> names)
      throws IOException, InterruptedException {
    Coverage worst = Coverage.EXACT;
    for (String name : names) {
      int count = topicIn(snapshot, name).map(Manifest.Topic::partitionCount).orElse(0);
      for (int number = 0; number < count && worst != Coverage.TOO_NEW; number++) {
        Coverage coverage = coverageOf(findBest(snapshot, name, number));
        worst = coverage.compareTo(worst) > 0 ? coverage : worst;
      }
    }
    return worst;
  }

  private Coverage coverageOf(Optional<PartitionBackup> backup) {
    if (backup.isEmpty()) {
      return Coverage.PARTIAL;
    }
    if (backup.get().fit == Fit.OTHER_MOMENT) {
      return backups.isBehindOthers(backup.get().snapshot) ? Coverage.PARTIAL : Coverage.TOO_NEW;
    }
    return backup.get().fit == Fit.EXACT ? Coverage.EXACT : Coverage.INEXACT;
  }

  private Optional<PartitionBackup> findBest(Snapshot at, String name, int number)
      throws IOException, InterruptedException {
    return findBackups(at, name, number, false).stream().findFirst();
  }

  /**
   * Returns the backups that bring a partition to its position in a snapshot, best first. If there
   * is none, returns the partition's newest backup, with that backup's own position.
   *
   * @param findsAll whether to read more manifests than the best backup needs
   */
  private List<PartitionBackup> findBackups(Snapshot at, String name, int number, boolean findsAll)
      throws IOException, InterruptedException {
    Manifest.Topic topic = topicIn(at, name).orElseThrow();
    Optional<Manifest.Position> position = topic.position(number);
    if (position.filter(each -> each.startOffset >= each.endOffset).isPresent()) {
      return List.of(PartitionBackup.withoutRecords(at, position.get()));
    }
    List<PartitionBackup> matching = new ArrayList<>();
    List<PartitionBackup> others = new ArrayList<>();
    boolean isOlder = false;
    for (Snapshot snapshot : backups.snapshots()) {
      if (isOlder && !findsAll && !(matching.isEmpty() && others.isEmpty())) {
        break; // The remaining snapshots end even earlier.
      }
      Optional<Manifest.Topic> same =
          topicIn(snapshot, name).filter(each -> each.id().equals(topic.id()));
      Optional<Manifest.Partition> segments = same.flatMap(each -> each.partition(number));
      if (segments.isPresent()
          && position
              .filter(each -> each.endOffset <= segments.get().endOffset())
              .isPresent()) {
        // Among equal fits, prefer the snapshot that is closest to the moment.
        matching.add(
            isOlder ? matching.size() : 0,
            PartitionBackup.of(snapshot, segments.get(), position.get(), topic.isCompacted()));
      } else if (segments.isPresent()) {
        Manifest.Position own = same.get().position(number).orElseThrow();
        others.add(PartitionBackup.of(snapshot, segments.get(), own, topic.isCompacted())
            .atOtherMoment());
      }
      isOlder |= snapshot.equals(at);
    }
    matching.sort(Comparator.comparing(each -> each.fit));
    return matching.isEmpty() && !others.isEmpty() ? others.subList(0, 1) : matching;
  }

  private Optional<Manifest.Topic> topicIn(Snapshot snapshot, String name)
      throws IOException, InterruptedException {
    return backups.manifest(snapshot).flatMap(manifest -> manifest.topic(name));
  }

  /** Returns the snapshot whose manifest has the moment that is restored. */
  public Snapshot moment() {
    return moment;
  }

  /** Returns the newest snapshot before the requested time, which may be too new to restore. */
  public Snapshot newest() {
    return newest;
  }

  /** Returns the topics that existed at the restored moment. */
  public Set<String> topicNames() throws IOException, InterruptedException {
    return backups.manifest(moment).orElseThrow().topicNames();
  }

  /** Returns the topics of the newest snapshot that were created after the restored moment. */
  public Map<String, Manifest.Topic> laterTopics() throws IOException, InterruptedException {
    Set<String> names = new TreeSet<>(backups.manifest(newest).orElseThrow().topicNames());
    names.removeAll(topicNames());
    Map<String, Manifest.Topic> topics = new TreeMap<>();
    for (String name : names) {
      topics.put(name, topicIn(newest, name).orElseThrow());
    }
    return topics;
  }

  Manifest.Topic topic(String name) throws IOException, InterruptedException {
    return topicIn(moment, name)
        .orElseThrow(() -> new BackupException("The backup of " + moment
            + " does not contain this topic. Check its name, and set restore.before to a time"
            + " before it was deleted."));
  }

  /**
   * Returns the best backup of each partition, keyed by partition number. Partitions that are in no
   * recent snapshot are omitted.
   */
  Map<Integer, PartitionBackup> findPartitionBackups(String name)
      throws IOException, InterruptedException {
    Map<Integer, PartitionBackup> sources = new TreeMap<>();
    int count = topic(name).partitionCount();
    for (int number = 0; number < count; number++) {
      Optional<PartitionBackup> best = findBest(moment, name, number);
      if (best.isPresent()) {
        sources.put(number, best.get());
      }
    }
    return sources;
  }

  /** Returns the other snapshots that have the same offsets, to replace a damaged backup. */
  List<PartitionBackup> findReplacements(String name, int number, PartitionBackup damaged)
      throws IOException, InterruptedException {
    List<PartitionBackup> all = new ArrayList<>(findBackups(moment, name, number, true));
    all.removeIf(each -> each.snapshot.equals(damaged.snapshot)
        || each.startOffset != damaged.startOffset
        || each.endOffset != damaged.endOffset);
    return all;
  }

  /** Returns whether a backup needs the waiver for outdated backups. */
  boolean isOutdated(PartitionBackup backup) {
    // An old snapshot that reaches the restored moment has every record.
    return backups.isOutdated(backup.fit == Fit.OTHER_MOMENT ? backup.snapshot : moment);
  }
}
