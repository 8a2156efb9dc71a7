package io.github.kafkak3s.faults.workload;

import io.github.kafkak3s.faults.history.Event.Consumed;
import io.github.kafkak3s.faults.history.Event.OffsetCommitted;
import io.github.kafkak3s.faults.history.Event.OffsetFetched;
import io.github.kafkak3s.faults.history.Event.OffsetSent;
import io.github.kafkak3s.faults.history.HistoryFile;
import io.github.kafkak3s.faults.history.LogRecord;
import io.github.kafkak3s.faults.history.WorkloadTopic;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** The only member of a consumer group. It reads records, and fetches and commits offsets. */
final class GroupMember {
  private final KafkaClients clients;
  private final HistoryFile history;

  GroupMember(KafkaClients clients, HistoryFile history) {
    this.clients = clients;
    this.history = history;
  }

  void run() throws InterruptedException {
    String group = clients.nameOf(WorkloadTopic.PLAIN);
    // As a static member, a restarted consumer does not wait for the session of its predecessor.
    try (KafkaConsumer<String, String> consumer =
        clients.consumer(Map.of("group.id", group, "group.instance.id", "member"))) {
      consumer.subscribe(WorkloadTopic.CONSUMED.stream().map(clients::nameOf).toList());
      for (int round = 0; ; round++) {
        consume(consumer);
        List<TopicPartition> partitions = consumer.assignment().stream()
            .sorted(Comparator.comparing(TopicPartition::toString))
            .toList();
        if (!partitions.isEmpty()) {
          fetchOffsets(consumer);
          // A commit that is retried across an outage replaces a lost offset. The offsets of the
          // other partitions still show the loss.
          commit(consumer, partitions.get(round % partitions.size()));
        }
        Thread.sleep(Workload.INTERVAL_MILLIS);
      }
    }
  }

  private void consume(KafkaConsumer<String, String> consumer) {
    ConsumerRecords<String, String> polled = consumer.poll(Duration.ofMillis(100));
    for (TopicPartition partition : polled.partitions()) {
      List<LogRecord> records = polled.records(partition).stream()
          .map(record -> LogRecord.of(record.offset(), record.key(), record.value()))
          .toList();
      history.append(
          new Consumed(System.currentTimeMillis(), clients.nameInHistory(partition), records));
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
    history.append(new OffsetSent(sentAt, clients.nameInHistory(partition), offset));
    consumer.commitSync(Map.of(partition, new OffsetAndMetadata(offset)));
    history.append(new OffsetCommitted(
        System.currentTimeMillis(), sentAt, clients.nameInHistory(partition), offset));
  }
}
