package io.github.kafkak3s.provision.topics;

import io.github.kafkak3s.program.placement.Partition;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/** Finds out whether a topic has no records. An instance serves one pass. */
final class EmptyTopics {
  private static final int TIMEOUT_MILLIS = 5_000;

  private final Admin admin;
  private final Map<String, List<Partition>> partitionsByTopic;
  private boolean hasFailed;

  EmptyTopics(Admin admin, Map<String, List<Partition>> partitionsByTopic) {
    this.admin = admin;
    this.partitionsByTopic = partitionsByTopic;
  }

  /** Returns true only if the leader of every partition reports that it is empty. */
  boolean contains(String topic) throws InterruptedException {
    List<Partition> partitions = partitionsByTopic.get(topic);
    if (hasFailed || partitions == null || !partitions.stream().allMatch(Partition::hasLeader)) {
      return false;
    }
    try {
      Map<TopicPartition, ListOffsetsResultInfo> starts = fetch(partitions, OffsetSpec.earliest());
      return fetch(partitions, OffsetSpec.latest()).entrySet().stream()
          .allMatch(end -> end.getValue().offset() == starts.get(end.getKey()).offset());
    } catch (ExecutionException e) {
      hasFailed = true; // Do not wait for the same timeout for every held topic.
      return false;
    }
  }

  private Map<TopicPartition, ListOffsetsResultInfo> fetch(
      List<Partition> partitions, OffsetSpec spec) throws ExecutionException, InterruptedException {
    return admin
        .listOffsets(
            partitions.stream().collect(Collectors.toMap(Partition::id, partition -> spec)),
            new ListOffsetsOptions().timeoutMs(TIMEOUT_MILLIS))
        .all()
        .get();
  }
}
