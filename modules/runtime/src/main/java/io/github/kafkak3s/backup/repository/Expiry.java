package io.github.kafkak3s.backup.repository;

import io.github.kafkak3s.backup.job.Settings;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Selects the snapshots that pruning deletes. The last backups of lost records never expire, until
 * the records are restored or {@code startOver} abandons them. A snapshot from the future neither
 * expires nor ages the others.
 */
final class Expiry {
  private final Settings settings;
  private final List<Snapshot> snapshots;
  private final Set<Snapshot> pinned = new HashSet<>();
  private final Set<Instant> pinnedPoints = new TreeSet<>();

  /** Evaluates all snapshots in the repository, which must be sorted newest first. */
  Expiry(List<Snapshot> all, Settings settings) {
    this.settings = settings;
    this.snapshots = new ArrayList<>(Snapshot.withTag(all, settings.clusterTag()));
    pinLostRecords();
    // This clock may be the wrong one, so the pins of both views apply.
    if (snapshots.removeIf(Snapshot::isFromFuture)) {
      pinLostRecords();
    }
  }

  private void pinLostRecords() {
    // The oldest snapshots have no history, so they count as the cluster's own.
    Set<String> continued = new HashSet<>(Set.of(""));
    snapshots.stream().limit(1).forEach(newest -> continued.add(newest.history()));
    snapshots.forEach(snapshot -> continued.addAll(snapshot.labels(Snapshot.CONTINUES_LABEL)));
    snapshots.stream().collect(Collectors.groupingBy(Snapshot::history)).forEach((id, history) -> {
      if (!continued.contains(id)) {
        pin(history.get(0), history.get(0));
      }
      pinBeforeGaps(history);
    });
  }

  private void pinBeforeGaps(List<Snapshot> history) {
    for (Snapshot last : Snapshot.newestOfEachBroker(history, 1)) {
      for (String gap : last.labels(Snapshot.GAP_LABEL)) {
        // After a restore, the intact snapshot can be a predecessor's.
        snapshots.stream()
            .filter(each -> (each.broker().equals(last.broker())
                    || each.restorePoint().equals(Instant.parse(gap)))
                && !each.labels(Snapshot.GAP_LABEL).contains(gap))
            .filter(each -> !each.restorePoint().isAfter(Instant.parse(gap)))
            .findFirst()
            .ifPresent(intact -> pin(intact, last));
      }
    }
  }

  /**
   * Keeps the snapshots that a restore needs to go back to an intact snapshot.
   *
   * @param evidence the snapshot from which the next pruning draws the same conclusion
   */
  private void pin(Snapshot intact, Snapshot evidence) {
    if (settings.abandons(intact.restorePoint())) {
      return;
    }
    Instant point = intact.restorePoint();
    List<Snapshot> earlier = new ArrayList<>();
    for (Snapshot snapshot : snapshots) {
      if (!snapshot.history().equals(intact.history())) {
        continue;
      }
      if (!snapshot.restorePoint().isAfter(point)) {
        earlier.add(snapshot);
      } else if (snapshot.restorePoint().isBefore(point.plus(RestorePlan.ROUND))) {
        pinned.add(snapshot);
      }
    }
    pinned.addAll(Snapshot.newestOfEachBroker(earlier, RecentBackups.PER_BROKER));
    pinned.add(evidence);
    pinnedPoints.add(point);
  }

  /**
   * Returns the snapshots to delete. Their age counts from their broker's newest snapshot, so a
   * broker whose backups fail keeps its last backups. For a removed broker, it counts from the
   * cluster's newest snapshot.
   */
  List<Snapshot> expiredSnapshots() {
    Map<String, Snapshot> newestByBroker = new HashMap<>();
    List<Snapshot> expired = new ArrayList<>();
    for (Snapshot snapshot : snapshots) {
      Snapshot newest = newestByBroker.computeIfAbsent(
          snapshot.broker(), broker -> settings.hasBroker(broker) ? snapshot : snapshots.get(0));
      if (!pinned.contains(snapshot)
          && snapshot.restorePoint().plus(settings.retention()).isBefore(newest.restorePoint())) {
        expired.add(snapshot);
      }
    }
    return expired;
  }

  /** Returns the restore points that are kept for their lost records, oldest first. */
  Set<Instant> pinnedPoints() {
    return pinnedPoints;
  }
}
