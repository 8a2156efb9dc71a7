package io.github.kafkak3s.operations.status.diagnosis.capacity;

import io.github.kafkak3s.core.kafka.RetentionLimit;
import io.github.kafkak3s.operations.status.model.SpaceReport;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * A lower limit for one topic.
 *
 * @param amount a whole number of mebibytes or minutes, in the unit of the limit's property
 */
record Reduction(LiveRetention live, RetentionLimit limit, long amount) {
  /** The shortest retention time to advise, so that new records survive until they are read. */
  private static final Duration MIN_TIME = Duration.ofMinutes(1);

  /** The kinds of loss, mildest first. */
  enum Harm {
    EARLIER_EXPIRY,
    ALL_EXPIRING_RECORDS,
    PERMANENT_RECORDS,
    LIVE_KEYS,
    ALL_PERMANENT_DATA
  }

  /** Returns the reductions of a topic that free space on some of the disks, mildest first. */
  static List<Reduction> allOf(LiveRetention live, List<SpaceReport> disks) {
    Stream<Reduction> trims = disks.stream()
        .flatMap(disk -> disk.sizeLimits(live.topic()))
        .distinct()
        .sorted(Comparator.reverseOrder())
        .map(bytes -> new Reduction(live, RetentionLimit.SIZE, bytes));
    return Stream.concat(trims, Stream.of(emptying(live, disks))).toList();
  }

  /**
   * Returns the mildest limit that deletes a partition's last segment too. That is the age of the
   * newest record. If a record is dated in the future, only a size of 0 works.
   */
  private static Reduction emptying(LiveRetention live, List<SpaceReport> disks) {
    Duration idle = disks.stream()
        .filter(disk -> disk.bytesByTopic().containsKey(live.topic()))
        .map(disk -> disk.idleTime(live.topic()))
        .min(Comparator.naturalOrder())
        .orElseThrow();
    if (idle.plus(MIN_TIME).isNegative()) {
      return new Reduction(live, RetentionLimit.SIZE, 0);
    }
    Duration time = Duration.ofMinutes(Math.max(MIN_TIME.toMinutes(), idle.toMinutes()));
    return new Reduction(live, RetentionLimit.TIME, time.toMillis());
  }

  String topic() {
    return live.topic();
  }

  /** Returns the value to set. */
  long value() {
    return EmergencyRetention.mark(amount);
  }

  boolean isInEffect() {
    return live.settings().amount(limit) <= value();
  }

  boolean emptiesTopic() {
    return limit == RetentionLimit.TIME || amount == 0;
  }

  Harm harm() {
    if (live.kind() == LiveRetention.Kind.EXPIRING) {
      return emptiesTopic() ? Harm.ALL_EXPIRING_RECORDS : Harm.EARLIER_EXPIRY;
    }
    if (emptiesTopic()) {
      return Harm.ALL_PERMANENT_DATA;
    }
    return live.kind() == LiveRetention.Kind.COMPACTED ? Harm.LIVE_KEYS : Harm.PERMANENT_RECORDS;
  }

  long freedOn(SpaceReport disk) {
    return emptiesTopic() ? disk.bytesOf(topic()) : disk.freedBy(topic(), amount);
  }

  long mostFreedOn(List<SpaceReport> disks) {
    return disks.stream().mapToLong(this::freedOn).max().orElseThrow();
  }

  /** Returns the largest share of the topic that is deleted on any of the disks, from 0 to 1. */
  double deletedShareOn(List<SpaceReport> disks) {
    return disks.stream()
        .mapToDouble(disk -> (double) freedOn(disk) / Math.max(1, disk.bytesOf(topic())))
        .max()
        .orElseThrow();
  }
}
