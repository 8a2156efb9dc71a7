package io.github.kafkak3s.faults.workload;

import io.github.kafkak3s.e2e.ClientProgram;
import io.github.kafkak3s.faults.history.Event.Acknowledged;
import io.github.kafkak3s.faults.history.Event.Sent;
import io.github.kafkak3s.faults.history.HistoryFile;
import io.github.kafkak3s.faults.history.LogRecord;
import io.github.kafkak3s.faults.history.WorkloadTopic;
import java.time.Duration;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** An idempotent producer that writes numbered records to every partition without transactions. */
final class RecordWriter {
  /** Keys are then retired, so that a later record cannot hide a loss in the compacted topic. */
  private static final int RECORDS_PER_KEY = 4;

  private final KafkaClients clients;
  private final TopicWatcher topics;
  private final HistoryFile history;
  private long number;

  RecordWriter(KafkaClients clients, TopicWatcher topics, HistoryFile history) {
    this.clients = clients;
    this.topics = topics;
    this.history = history;
  }

  void run() throws InterruptedException {
    KafkaProducer<String, String> producer = clients.producer(ClientProgram.PRODUCER_SETTINGS);
    try {
      while (true) {
        number++;
        for (String topic : topics.topics()) {
          if (!topic.equals(clients.nameOf(WorkloadTopic.TRANSACTIONS))) {
            for (int index = 0; index < WorkloadTopic.PARTITIONS; index++) {
              send(producer, new TopicPartition(topic, index));
            }
          }
        }
        Thread.sleep(Workload.INTERVAL_MILLIS);
      }
    } finally {
      producer.close(Duration.ZERO);
    }
  }

  private void send(KafkaProducer<String, String> producer, TopicPartition partition) {
    String key = Long.toString(number / RECORDS_PER_KEY);
    String value = LogRecord.valueOf(number);
    long sentAt = System.currentTimeMillis();
    history.append(new Sent(
        sentAt, clients.nameInHistory(partition), LogRecord.of(LogRecord.NO_OFFSET, key, value)));
    producer.send(
        new ProducerRecord<>(partition.topic(), partition.partition(), key, value),
        (metadata, error) -> {
          if (error != null) {
            System.out.println("A write to " + partition + " failed: " + error);
            return;
          }
          history.append(new Acknowledged(
              System.currentTimeMillis(),
              sentAt,
              clients.nameInHistory(partition),
              LogRecord.of(metadata.offset(), key, value)));
        });
  }
}
