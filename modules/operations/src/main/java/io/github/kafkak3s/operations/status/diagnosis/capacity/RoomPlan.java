package io.github.kafkak3s.operations.status.diagnosis.capacity;

import io.github.kafkak3s.core.kafka.RetentionLimit;
import io.github.kafkak3s.operations.status.model.SpaceReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * Finds retention limits that free enough space on every full disk. It starts with the largest
 * topic, and keeps as much of it as possible.
 */
final class RoomPlan {
  /** The shortest retention time to advise, so that new records survive until they are read. */
  private static final Duration MIN_TIME = Duration.ofMinutes(1);

  /**
   * A lower limit for one topic.
   *
   * @param amount the value of the limit's property
   * @param freedBytes the most that it frees on any full disk
   * @param emptiesTopic whether it deletes all current records
   */
  record Reduction(
      String topic, RetentionLimit limit, long amount, long freedBytes, boolean emptiesTopic) {}

  private final List<SpaceReport> disks;
  private final List<String> emptied = new ArrayList<>();

  private RoomPlan(List<SpaceReport> disks) {
    this.disks = disks;
  }

  /**
   * Returns the limits, or none if even emptying the permitted topics would not be enough.
   *
   * @param disks the full disks
   */
  static List<Reduction> find(List<SpaceReport> disks, Predicate<String> mayReduce) {
    RoomPlan plan = new RoomPlan(disks);
    List<Reduction> reductions = new ArrayList<>();
    for (String topic : largestTopicsFirst(disks).stream().filter(mayReduce).toList()) {
      Optional<Reduction> partial = plan.findSizeLimit(topic, SpaceReport::advisedBytes)
          .or(() -> plan.findSizeLimit(topic, SpaceReport::neededBytes));
      reductions.add(partial.orElseGet(() -> plan.empty(topic)));
      if (partial.isPresent() || plan.isEnough()) {
        return reductions;
      }
    }
    return List.of();
  }

  static List<String> largestTopicsFirst(List<SpaceReport> disks) {
    Map<String, Long> sizes = new TreeMap<>();
    disks.forEach(disk ->
        disk.bytesByTopic().forEach((topic, bytes) -> sizes.merge(topic, bytes, Math::max)));
    return sizes.entrySet().stream()
        .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Returns the largest size limit with which every disk reaches a goal. */
  private Optional<Reduction> findSizeLimit(String topic, ToLongFunction<SpaceReport> goal) {
    NavigableSet<Long> limits = new TreeSet<>();
    disks.forEach(disk -> limits.addAll(disk.freedByLimit(topic).keySet()));
    for (long limit : limits.descendingSet()) {
      ToLongFunction<SpaceReport> freed = disk -> disk.freedByLimit(topic).getOrDefault(limit, 0L);
      if (disks.stream()
          .allMatch(disk -> freedSoFar(disk) + freed.applyAsLong(disk) >= goal.applyAsLong(disk))) {
        return Optional.of(new Reduction(topic, RetentionLimit.SIZE, limit, largest(freed), false));
      }
    }
    return Optional.empty();
  }

  /**
   * Returns the mildest limit that deletes a partition's last segment too. That is the age of the
   * newest record. If a record is dated in the future, only a size of 0 works.
   */
  private Reduction empty(String topic) {
    emptied.add(topic);
    long bytes = largest(disk -> disk.bytesByTopic().getOrDefault(topic, 0L));
    Duration idle = disks.stream()
        .filter(disk -> disk.bytesByTopic().containsKey(topic))
        .map(disk -> disk.idleTime(topic))
        .min(Comparator.naturalOrder())
        .orElseThrow();
    if (idle.plus(MIN_TIME).isNegative()) {
      return new Reduction(topic, RetentionLimit.SIZE, 0, bytes, true);
    }
    Duration time = Duration.ofMinutes(Math.max(MIN_TIME.toMinutes(), idle.toMinutes()));
    return new Reduction(topic, RetentionLimit.TIME, time.toMillis(), bytes, true);
  }

  private boolean isEnough() {
    return disks.stream().allMatch(disk -> freedSoFar(disk) >= disk.neededBytes());
  }

  private long freedSoFar(SpaceReport disk) {
    return disk.deletingBytes()
        + emptied.stream()
            .mapToLong(topic -> disk.bytesByTopic().getOrDefault(topic, 0L))
            .sum();
  }

  private long largest(ToLongFunction<SpaceReport> amount) {
    return disks.stream().mapToLong(amount).max().orElseThrow();
  }
}
