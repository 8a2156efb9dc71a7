package io.github.kafkak3s.operations.status.diagnosis.capacity;

import io.github.kafkak3s.core.kafka.DiskReserve;
import io.github.kafkak3s.operations.status.model.LogDirs;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.model.TopicSettings;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.text.Sizes;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Reports compacted topics whose copies may not fit into a disk's reserve. The log cleaner copies
 * whole segments, also while writes are rejected.
 */
record CompactionRoom(StatusContext context) {
  private static final String SETTING = "segment.bytes";

  /** Kafka checks the cleaner's rate every 0.3 s. A fast machine can copy this much in between. */
  private static final long BURST_BYTES = 384L << 20;

  private static final String FREE_SPACE =
      "free space or enlarge the disk now, because rejecting writes does not stop compaction";

  List<Problem> findProblems() {
    Map<String, Problem> byTopic = new TreeMap<>();
    LogDirs logDirs = context.kafka().logDirs();
    for (int broker : new TreeSet<>(logDirs.disks().keySet())) {
      Optional<LogDirs.Disk> disk = logDirs
          .fullestDisk(broker)
          .filter(each -> CapacityProblems.isNear(each.space().used(), each.total()));
      if (disk.isEmpty()) {
        continue;
      }
      long margin = new DiskReserve(disk.get().total()).margin();
      logDirs.replicaSizesByTopic(broker).forEach((topic, sizes) -> {
        if (LiveRetention.of(context, topic).settings().isCompacted()) {
          check(topic, sizes, margin).ifPresent(problem -> byTopic.putIfAbsent(topic, problem));
        }
      });
    }
    return List.copyOf(byTopic.values());
  }

  private Optional<Problem> check(String topic, List<Long> replicaSizes, long margin) {
    long burst =
        Math.min(BURST_BYTES, replicaSizes.stream().mapToLong(Long::longValue).sum());
    if (burst > margin) {
      return Optional.of(warnAbout(topic)
          .withEvidence(
              "the log cleaner can copy %s before Kafka slows it down, but the reserve allows for %s"
                  .formatted(Sizes.format(burst), Sizes.format(margin)))
          .withHelp(FREE_SPACE, "give brokers with compacted topics a disk of at least 8Gi"));
    }
    // Replaced segments can take the other half of the margin.
    long room = margin / 2;
    long copy = Math.min(Collections.max(replicaSizes), segmentBytes(topic));
    return copy > room ? Optional.of(describeLargeSegment(topic, copy, room)) : Optional.empty();
  }

  private long segmentBytes(String topic) {
    return new TopicSettings(context)
        .effectiveValue(topic, SETTING)
        .map(LogDirs::parseBytes)
        .orElse(0L);
  }

  private static Problem warnAbout(String topic) {
    return Problem.warning(
        "Compacting topic " + topic + " can use up the reserve of an almost full disk");
  }

  private static Problem describeLargeSegment(String topic, long copyBytes, long roomBytes) {
    return warnAbout(topic)
        .withEvidence("the copy of one segment needs up to %s, but the reserve allows for %s"
            .formatted(Sizes.format(copyBytes), Sizes.format(roomBytes)))
        .withHelp(
            FREE_SPACE,
            "also lower the topic's " + SETTING + " to " + Long.highestOneBit(roomBytes)
                + ". That applies only to new segments, and a batch must still fit into a segment");
  }
}
