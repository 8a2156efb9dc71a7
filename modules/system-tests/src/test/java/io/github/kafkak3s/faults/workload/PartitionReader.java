package io.github.kafkak3s.faults.workload;

import io.github.kafkak3s.faults.history.Event.PartitionRead;
import io.github.kafkak3s.faults.history.HistoryFile;
import io.github.kafkak3s.faults.history.LogRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;

/** Reads all partitions from the beginning on request, as soon as all replicas are in sync. */
record PartitionReader(
    KafkaClients clients, TopicWatcher topics, HistoryFile history, Path request) {
  void run() throws IOException, InterruptedException {
    while (true) {
      if (Files.exists(request)) {
        readAll(Long.parseLong(Files.readString(request))).forEach(history::append);
        Files.delete(request);
      }
      Thread.sleep(200);
    }
  }

  private List<PartitionRead> readAll(long cutoff) {
    List<PartitionRead> reads = new ArrayList<>();
    // Without the CRC check, the checker sees an altered record, as librdkafka would.
    try (KafkaConsumer<String, String> consumer =
        clients.consumer(Map.of("check.crcs", "false", "fetch.max.wait.ms", "10"))) {
      for (String topic : topics.topics()) {
        for (PartitionInfo info : consumer.partitionsFor(topic)) {
          if (info.inSyncReplicas().length < info.replicas().length) {
            throw new KafkaException("Under-replicated: " + info);
          }
          TopicPartition partition = new TopicPartition(topic, info.partition());
          List<Integer> replicas = Stream.of(info.replicas()).map(Node::id).toList();
          List<LogRecord> records = read(consumer, partition);
          reads.add(new PartitionRead(
              System.currentTimeMillis(),
              cutoff,
              clients.nameInHistory(partition),
              replicas,
              records));
        }
      }
    }
    return reads;
  }

  private static List<LogRecord> read(
      KafkaConsumer<String, String> consumer, TopicPartition partition) {
    List<LogRecord> records = new ArrayList<>();
    consumer.assign(List.of(partition));
    long end = consumer.endOffsets(List.of(partition)).get(partition);
    while (consumer.position(partition) < end) {
      for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(200))) {
        records.add(LogRecord.of(record.offset(), record.key(), record.value()));
      }
    }
    return records;
  }
}
