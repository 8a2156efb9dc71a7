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
 * Reports compacted topics whose segments are too large for a disk's reserve. The log cleaner
 * copies one whole segment at a time, also while writes are rejected.
 */
record CompactionRoom(StatusContext context) {
  private static final String SETTING = "segment.bytes";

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
      // Replaced segments can take the other half of the margin.
      long room = new DiskReserve(disk.get().total()).margin() / 2;
      logDirs.replicaSizesByTopic(broker).forEach((topic, sizes) -> {
        long copy = Math.min(Collections.max(sizes), segmentBytes(topic));
        if (copy > room && LiveRetention.of(context, topic).settings().isCompacted()) {
          byTopic.putIfAbsent(topic, describe(topic, copy, room));
        }
      });
    }
    return List.copyOf(byTopic.values());
  }

  private long segmentBytes(String topic) {
    return new TopicSettings(context)
        .effectiveValue(topic, SETTING)
        .map(LogDirs::parseBytes)
        .orElse(0L);
  }

  private static Problem describe(String topic, long copyBytes, long roomBytes) {
    return Problem.warning(
            "Compacting topic " + topic + " can use up the reserve of an almost full disk")
        .withEvidence("the copy of one segment needs up to %s, but the reserve allows for %s"
            .formatted(Sizes.format(copyBytes), Sizes.format(roomBytes)))
        .withHelp(
            "free space or enlarge the disk now, because rejecting writes does not stop compaction",
            "also lower the topic's " + SETTING + " to " + Long.highestOneBit(roomBytes)
                + ". That applies only to new segments, and a batch must still fit into a segment");
  }
}
