package io.github.kafkak3s.operations.status.diagnosis.capacity;

import io.github.kafkak3s.core.kafka.RetentionLimit;
import io.github.kafkak3s.operations.status.model.SpaceReport;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the mildest retention limits that free enough space on every full disk. It starts with all
 * possible reductions, and drops each one that is not needed, the most harmful first.
 */
final class RoomPlan {
  private final List<SpaceReport> disks;

  /**
   * The reductions to choose from, mildest first. The deleted share of a topic counts before the
   * deleted bytes, so that a small topic does not lose most of its records to spare a huge topic.
   */
  private final List<Reduction> candidates;

  /** The reductions that Kafka will apply at its next check of the retention. */
  private final List<Reduction> pending;

  /**
   * Prepares a plan.
   *
   * @param disks the full disks
   * @param topics the topics on those disks, largest first
   */
  RoomPlan(List<SpaceReport> disks, List<LiveRetention> topics) {
    List<Reduction> all = topics.stream()
        .filter(live ->
            live.kind() != LiveRetention.Kind.INTERNAL && live.kind() != LiveRetention.Kind.TIERED)
        .flatMap(live -> Reduction.allOf(live, disks).stream())
        .toList();
    this.disks = disks;
    this.pending = all.stream().filter(Reduction::isInEffect).toList();
    this.candidates = all.stream()
        .filter(each -> !each.isInEffect())
        .sorted(Comparator.comparing(Reduction::harm)
            .thenComparing(each -> each.live().settings().amount(RetentionLimit.TIME))
            .thenComparingDouble(each -> each.deletedShareOn(disks))
            .thenComparingLong(each -> each.mostFreedOn(disks)))
        .toList();
  }

  /** Returns whether the retention that is in effect frees enough. */
  boolean needsNoChange() {
    return isEnough(List.of());
  }

  /** Returns at most one reduction per topic, or none if all together would not be enough. */
  List<Reduction> find() {
    if (!isEnough(candidates)) {
      return List.of();
    }
    List<Reduction> chosen = new ArrayList<>(candidates);
    for (int i = chosen.size() - 1; i >= 0; i--) {
      Reduction dropped = chosen.remove(i);
      if (!isEnough(chosen)) {
        chosen.add(i, dropped);
      }
    }
    return chosen;
  }

  /** Returns the mildest reduction of a topic that is enough by itself, and keeps some records. */
  Optional<Reduction> findTrimOf(String topic) {
    return candidates.stream()
        .filter(each -> each.topic().equals(topic) && !each.emptiesTopic())
        .filter(each -> isEnough(List.of(each)))
        .findFirst();
  }

  private boolean isEnough(List<Reduction> reductions) {
    return disks.stream()
        .allMatch(disk -> disk.deletingBytes() + freedOn(disk, reductions) >= disk.neededBytes());
  }

  private long freedOn(SpaceReport disk, List<Reduction> reductions) {
    Map<String, Long> byTopic = new HashMap<>();
    Stream.concat(pending.stream(), reductions.stream())
        .forEach(each -> byTopic.merge(each.topic(), each.freedOn(disk), Math::max));
    return byTopic.values().stream().mapToLong(Long::longValue).sum();
  }
}
