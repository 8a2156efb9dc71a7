package io.github.kafkak3s.faults.workload;

import io.github.kafkak3s.faults.history.Event.OffsetCommitted;
import io.github.kafkak3s.faults.history.Event.OffsetFetched;
import io.github.kafkak3s.faults.history.HistoryFile;
import io.github.kafkak3s.faults.history.WorkloadTopic;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** The only member of a consumer group. It alternates between fetching and committing offsets. */
final class GroupMember {
  private final KafkaClients clients;
  private final HistoryFile history;

  GroupMember(KafkaClients clients, HistoryFile history) {
    this.clients = clients;
    this.history = history;
  }

  void run() throws InterruptedException {
    String topic = clients.nameOf(WorkloadTopic.PLAIN);
    // As a static member, a restarted consumer does not wait for the session of its predecessor.
    try (KafkaConsumer<String, String> consumer =
        clients.consumer(Map.of("group.id", topic, "group.instance.id", "member"))) {
      consumer.subscribe(List.of(topic));
      for (int round = 0; ; round++) {
        consumer.poll(Duration.ofMillis(100));
        if (!consumer.assignment().isEmpty()) {
          fetchOffsets(consumer);
          // A commit that is retried across an outage replaces a lost offset. The offsets of the
          // other partitions still show the loss.
          commit(consumer, new TopicPartition(topic, round % WorkloadTopic.PARTITIONS));
        }
        Thread.sleep(Workload.INTERVAL_MILLIS);
      }
    }
  }

  private void fetchOffsets(KafkaConsumer<String, String> consumer) {
    Map<TopicPartition, OffsetAndMetadata> committed = consumer.committed(consumer.assignment());
    for (TopicPartition partition : consumer.assignment()) {
      OffsetAndMetadata offset = committed.get(partition);
      history.append(new OffsetFetched(
          System.currentTimeMillis(),
          clients.nameInHistory(partition),
          offset == null ? -1 : offset.offset()));
    }
  }

  private void commit(KafkaConsumer<String, String> consumer, TopicPartition partition) {
    long sentAt = System.currentTimeMillis();
    long offset = consumer.position(partition);
    consumer.commitSync(Map.of(partition, new OffsetAndMetadata(offset)));
    history.append(new OffsetCommitted(
        System.currentTimeMillis(), sentAt, clients.nameInHistory(partition), offset));
  }
}
