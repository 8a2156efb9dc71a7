package io.github.kafkak3s.backup;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Detects topics that were created again, or have lost records, since an earlier backup of the
 * broker. A new backup of such a topic succeeds, but lacks the records of the earlier backups.
 */
final class TopicContinuity {
  /** How long backups warn. A restore warns for as long as the earlier backups are kept. */
  private static final Duration WARNING_PERIOD = Duration.ofDays(1);

  private final PropertyTree before;
  private final PropertyTree after = new PropertyTree();
  private final Duration retention;

  /**
   * Creates a comparison.
   *
   * @param before the {@link #state} of the previous backup
   * @param retention how long backups are kept
   */
  TopicContinuity(PropertyTree before, Duration retention) {
    this.before = before;
    this.retention = retention;
  }

  /**
   * Marks the affected topics in a new manifest, and returns warnings about them.
   *
   * @param isRestored tests whether a restore has created the topic with the given id
   */
  List<String> compare(Manifest manifest, Instant restorePoint, Predicate<String> isRestored) {
    // Remember deleted topics too, because they may be created again after this backup.
    for (String name : before.childNames()) {
      if (isWithin(before.child(name).getString("seen"), retention, restorePoint)) {
        before.child(name).toMap().forEach(after.child(name)::put);
      }
    }
    List<String> warnings = new ArrayList<>();
    for (String name : manifest.topicNames()) {
      Manifest.Topic topic = manifest.topic(name).orElseThrow();
      PropertyTree known = after.child(name);
      boolean isNew = known.has("id") && !known.getString("id").equals(topic.id());
      Optional<Long> ends = sumOfEndOffsets(topic);
      if (isNew && isRestored.test(topic.id())) {
        known.remove("lastIntact");
      } else if (isNew
          || (ends.isPresent() && known.has("ends") && ends.get() < known.getLong("ends"))) {
        if (known.has("ends") && known.getLong("ends") > 0) {
          known.put("lastIntact", known.getString("seen"));
          known.put("noticed", restorePoint);
        }
      }
      if (isWithin(known.getString("lastIntact"), retention, restorePoint)) {
        Instant lastIntact = Instant.parse(known.getString("lastIntact"));
        topic.setLastIntactRestorePoint(lastIntact);
        if (isWithin(known.getString("noticed"), WARNING_PERIOD, restorePoint)) {
          warnings.add("Topic " + name + ": " + describe(lastIntact));
        }
      }
      known.put("id", topic.id());
      known.put("seen", restorePoint);
      if (ends.isPresent() || isNew) {
        known.put("ends", ends.orElse(0L));
      }
    }
    return warnings;
  }

  static String describe(Instant lastIntact) {
    return "It was created again or has lost records, so newer backups lack its earlier records."
        + " The last restore point with them is " + lastIntact + ".";
  }

  /** Returns the state to pass to the next backup. */
  PropertyTree state() {
    return after;
  }

  private static boolean isWithin(String time, Duration period, Instant now) {
    return !time.isEmpty() && Instant.parse(time).plus(period).isAfter(now);
  }

  /** Returns empty if a partition had no leader, so that its end offset is unknown. */
  private static Optional<Long> sumOfEndOffsets(Manifest.Topic topic) {
    long sum = 0;
    for (int number = 0; number < topic.partitionCount(); number++) {
      Optional<Manifest.Position> position = topic.position(number);
      if (position.isEmpty()) {
        return Optional.empty();
      }
      sum += position.get().endOffset;
    }
    return Optional.of(sum);
  }
}
