package io.github.kafkak3s.backup.restore;

import io.github.kafkak3s.backup.job.Requests;
import io.github.kafkak3s.backup.repository.Manifest;
import io.github.kafkak3s.backup.repository.Origins;
import io.github.kafkak3s.backup.repository.TopicToRestore;
import io.github.kafkak3s.program.ledger.RestoredTopic;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;

/**
 * The contents of an existing topic that has the name of a topic to restore. Its id alone proves
 * nothing, because a topic keeps its id when its disks are lost.
 */
final class LiveTopic {
  private final List<Long> ends = new ArrayList<>();
  private final List<Long> origins = new ArrayList<>();

  /** Queries the topic's partitions. */
  LiveTopic(Admin admin, TopicDescription topic) throws ExecutionException, InterruptedException {
    List<TopicPartition> partitions = new ArrayList<>();
    topic
        .partitions()
        .forEach(info -> partitions.add(new TopicPartition(topic.name(), info.partition())));
    Map<TopicPartition, Long> endOffsets =
        Requests.retry(() -> Requests.endOffsets(admin, partitions));
    Map<TopicPartition, Long> timestamps = Origins.fetch(admin, partitions);
    for (TopicPartition partition : partitions) {
      ends.add(endOffsets.get(partition));
      origins.add(timestamps.get(partition));
    }
  }

  boolean hasNeverHadRecords() {
    return ends.stream().allMatch(end -> end == 0);
  }

  /** Returns whether no partition was lost since the backup. */
  boolean continuesBackup(TopicToRestore topic) {
    return EarlierRestore.reaches(ends, topic.toLedgerEntry().endOffsets())
        && IntStream.range(0, origins.size())
            .noneMatch(number -> topic.backedUpTopic().wasRefilled(number, origins.get(number)));
  }

  /** Returns whether no partition was lost since a restore created it. */
  boolean continuesRestore(RestoredTopic restored, Manifest.Topic source) {
    if (!restored.isDone()) {
      // Until its start offset is restored, a partition can have an origin that its source lacked.
      return IntStream.range(0, origins.size())
          .noneMatch(number ->
              source.origin(number) >= 0 && source.wasRefilled(number, origins.get(number)));
    }
    return EarlierRestore.reaches(ends, restored.endOffsets())
        && IntStream.range(0, restored.origins().size())
            .filter(number -> restored.endOffsets().get(number) > 0)
            .noneMatch(number ->
                Origins.wasRefilled(restored.origins().get(number), origins.get(number), source));
  }
}
