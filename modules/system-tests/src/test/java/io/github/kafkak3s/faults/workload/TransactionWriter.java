package io.github.kafkak3s.faults.workload;

import io.github.kafkak3s.faults.history.Event.Acknowledged;
import io.github.kafkak3s.faults.history.Event.Sent;
import io.github.kafkak3s.faults.history.HistoryFile;
import io.github.kafkak3s.faults.history.LogRecord;
import io.github.kafkak3s.faults.history.WorkloadTopic;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** Writes numbered transactions with one record in each partition, and aborts some on purpose. */
public final class TransactionWriter {
  /** The key of all records in a transaction that the writer never tries to commit. */
  public static final String ABORTED_KEY = "aborted";

  private final KafkaClients clients;
  private final HistoryFile history;
  private final String topic;
  private long number;

  TransactionWriter(KafkaClients clients, HistoryFile history) {
    this.clients = clients;
    this.history = history;
    this.topic = clients.nameOf(WorkloadTopic.TRANSACTIONS);
  }

  void run() throws ExecutionException, InterruptedException {
    KafkaProducer<String, String> producer = clients.producer(Map.of("transactional.id", topic));
    try {
      producer.initTransactions();
      while (true) {
        number++;
        writeTransaction(producer, number % 5 == 0 ? ABORTED_KEY : "committed");
        Thread.sleep(Workload.INTERVAL_MILLIS);
      }
    } finally {
      producer.close(Duration.ZERO);
    }
  }

  private void writeTransaction(KafkaProducer<String, String> producer, String key)
      throws ExecutionException, InterruptedException {
    long sentAt = System.currentTimeMillis();
    String value = LogRecord.valueOf(number);
    Map<String, LogRecord> records = new TreeMap<>();
    producer.beginTransaction();
    for (int index = 0; index < WorkloadTopic.PARTITIONS; index++) {
      String partition = clients.nameInHistory(new TopicPartition(topic, index));
      history.append(new Sent(sentAt, partition, LogRecord.of(LogRecord.NO_OFFSET, key, value)));
      long offset =
          producer.send(new ProducerRecord<>(topic, index, key, value)).get().offset();
      records.put(partition, LogRecord.of(offset, key, value));
    }
    if (key.equals(ABORTED_KEY)) {
      producer.abortTransaction();
      return;
    }
    producer.commitTransaction();
    long now = System.currentTimeMillis();
    records.forEach(
        (partition, record) -> history.append(new Acknowledged(now, sentAt, partition, record)));
  }
}
