package io.github.kafkak3s.backup.repository;

import io.github.kafkak3s.backup.job.PropertyTree;
import io.github.kafkak3s.program.ledger.RestoredTopic;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Detects topics that were created again, or have lost records, since an earlier backup of the
 * broker. A new backup of such a topic succeeds, but lacks the records of the earlier backups.
 */
public final class TopicContinuity {
  /** How long backups warn. A restore warns for as long as the earlier backups are kept. */
  private static final Duration WARNING_PERIOD = Duration.ofDays(1);

  private final PropertyTree before;
  private final PropertyTree after = new PropertyTree();
  private final Set<String> gaps = new TreeSet<>();
  private final Duration retention;

  /**
   * Creates a comparison.
   *
   * @param before the {@link #state} of the previous backup
   * @param retention how long backups are kept
   */
  public TopicContinuity(PropertyTree before, Duration retention) {
    this.before = before;
    this.retention = retention;
  }

  /**
   * Takes a restored topic as the previous state, unless a backup has already done so. Call this
   * before the other methods.
   */
  public void addRestoredTopic(String name, RestoredTopic restored) {
    PropertyTree known = before.child(name);
    String id = restored.topicId().orElseThrow();
    if (known.getString("restored").equals(id)) {
      return;
    }
    known.toMap().keySet().stream().filter(key -> !key.startsWith("lost/")).forEach(known::remove);
    known.put("restored", id);
    known.put("id", id);
    known.put("seen", restored.moment());
    for (int number = 0; number < restored.origins().size(); number++) {
      String key = Integer.toString(number);
      long end = restored.endOffsets().get(number);
      known.child("end").put(key, end);
      known.child("origin").put(key, restored.origins().get(number));
      known.child("online").put(key, restored.moment());
      for (String point : known.child("lost").childNames()) {
        PropertyTree lost = known.child("lost").child(point);
        if (lost.has(key)
            && end >= lost.getLong(key)
            && !restored.moment().isAfter(Instant.parse(point).plus(RestorePlan.ROUND))) {
          lost.remove(key);
        }
      }
    }
  }

  /** Counts a topic that a restore has not finished as a gap, because it may lack partitions. */
  public void addUnfinishedTopic(Manifest.Topic topic, RestoredTopic unfinished) {
    if (unfinished.topicId().map(topic.id()::equals).orElse(true)) {
      topic.setLastIntactRestorePoint(unfinished.moment());
      gaps.add(unfinished.moment().toString());
    }
  }

  /** Counts a declared topic that has vanished as a gap. Call this before {@link #compare}. */
  public void addVanishedTopic(String name) {
    PropertyTree known = before.child(name);
    if (known.has("seen")) {
      known.toMap().forEach(after.child(name)::put);
      gaps.add(known.getString("seen"));
    }
  }

  /**
   * Marks the affected topics in a new manifest, and returns warnings about them.
   *
   * @param isRestored tests whether an earlier release has restored the topic with the given id
   */
  public List<String> compare(
      Manifest manifest, Instant restorePoint, Predicate<String> isRestored) {
    // Remember deleted topics too, because they may be created again after this backup.
    for (String name : before.childNames()) {
      if (isWithin(before.child(name).getString("seen"), retention, restorePoint)
          || manifest.topic(name).isPresent()) {
        before.child(name).toMap().forEach(after.child(name)::put);
      }
    }
    List<String> warnings = new ArrayList<>();
    for (String name : manifest.topicNames()) {
      Manifest.Topic topic = manifest.topic(name).orElseThrow();
      PropertyTree known = after.child(name);
      if (known.has("id") && !known.getString("id").equals(topic.id())) {
        replaceTopic(known, restorePoint, isRestored.test(topic.id()));
      }
      comparePartitions(known, topic, restorePoint);
      findEarlyDeletions(known, topic, restorePoint);
      if (isWithin(known.getString("lastIntact"), retention, restorePoint)) {
        Instant lastIntact = Instant.parse(known.getString("lastIntact"));
        topic.setLastIntactRestorePoint(lastIntact);
        if (isWithin(known.getString("noticed"), WARNING_PERIOD, restorePoint)) {
          warnings.add("Topic " + name + ": " + describe(lastIntact));
        }
      }
      known.put("id", topic.id());
      known.put("seen", restorePoint);
    }
    after
        .childNames()
        .forEach(name -> gaps.addAll(after.child(name).child("lost").childNames()));
    return warnings;
  }

  private static void replaceTopic(PropertyTree known, Instant now, boolean isRestored) {
    if (isRestored) {
      known.remove("lastIntact");
    } else if (known.has("ends") && known.getLong("ends") > 0) {
      known.put("lastIntact", known.getString("seen"));
      known.put("noticed", now);
    }
    known.child("end").clear();
    known.child("young").clear();
    known.remove("ends");
  }

  private void comparePartitions(PropertyTree known, Manifest.Topic topic, Instant now) {
    PropertyTree ends = known.child("end");
    PropertyTree lastOnline = known.child("online");
    for (int number = 0; number < topic.partitionCount(); number++) {
      String key = Integer.toString(number);
      Optional<Manifest.Position> position = topic.position(number);
      if (position.isEmpty()) {
        if (!lastOnline.has(key)) {
          lastOnline.put(key, now);
        }
        gaps.add(lastOnline.getString(key));
        continue;
      }
      if (ends.has(key)
          && ends.getLong(key) > 0
          && (position.get().endOffset < ends.getLong(key)
              || Origins.wasRefilled(
                  known.child("origin").getLong(key), topic.origin(number), topic))) {
        recordLoss(known, lastOnline.getString(key), now).put(key, ends.getLong(key));
      }
      known.child("origin").put(key, topic.origin(number));
      ends.put(key, position.get().endOffset);
      lastOnline.put(key, now);
    }
    known.put("ends", ends.childNames().stream().mapToLong(ends::getLong).sum());
  }

  /**
   * Counts only the first of a series of early deletions as a loss. Otherwise, no backup would
   * expire while an application keeps deleting the records that it has processed.
   */
  private void findEarlyDeletions(PropertyTree known, Manifest.Topic topic, Instant now) {
    boolean continuesSeries = isWithin(known.getString("deletedEarly"), RecentBackups.MAX_AGE, now);
    EarlyDeletions deletions = new EarlyDeletions(known.child("young"), topic, now, retention);
    gaps.addAll(deletions.compare((lastIntact, partition, endOffset) -> {
      known.put("deletedEarly", now);
      if (!continuesSeries) {
        recordLoss(known, lastIntact, now).put(partition, endOffset);
      }
    }));
  }

  /** Returns the end offsets, by partition, that a restore must reach to undo the loss. */
  private static PropertyTree recordLoss(PropertyTree known, String lastIntact, Instant now) {
    known.put("lastIntact", lastIntact);
    known.put("noticed", now);
    return known.child("lost").child(lastIntact);
  }

  /** Returns the last restore points of the partitions that are offline or have lost records. */
  public Set<String> gaps() {
    return gaps;
  }

  static String describe(Instant lastIntact) {
    return "It was created again or has lost records, so newer backups lack its earlier records."
        + " The last restore point with them is " + lastIntact + ".";
  }

  /** Returns the state to pass to the next backup. */
  public PropertyTree state() {
    return after;
  }

  private static boolean isWithin(String time, Duration period, Instant now) {
    return !time.isEmpty() && Instant.parse(time).plus(period).isAfter(now);
  }
}
