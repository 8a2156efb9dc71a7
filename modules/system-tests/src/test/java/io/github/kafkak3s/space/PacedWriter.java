package io.github.kafkak3s.space;

import io.github.kafkak3s.Polling;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** Writes records of 64 KiB to a topic at a fixed rate, and never retries. */
public final class PacedWriter implements AutoCloseable {
  public static final int RECORDS_PER_MEBIBYTE = 16;

  private static final String VALUE = "x".repeat((1 << 20) / RECORDS_PER_MEBIBYTE);

  private final KafkaProducer<String, String> producer;
  private final String topic;
  private final int keys;
  private int written;

  /** Creates a writer that cycles through the given number of keys. */
  public PacedWriter(GuardedBroker broker, String topic, int keys) {
    this.producer =
        broker.producer(Map.of("enable.idempotence", false, "retries", 0, "linger.ms", 0));
    this.topic = topic;
    this.keys = keys;
    Polling.until("the leader of " + topic, () -> hasLeader(broker, topic));
  }

  private static boolean hasLeader(GuardedBroker broker, String topic) {
    try (KafkaConsumer<String, String> consumer = broker.consumer(Map.of())) {
      return !consumer.endOffsets(List.of(new TopicPartition(topic, 0))).isEmpty();
    }
  }

  /**
   * Writes an amount of records.
   *
   * @throws ExecutionException if the broker rejects a record
   */
  public void write(int mebibytes, int mebibytesPerSecond)
      throws ExecutionException, InterruptedException {
    long dueNanos = System.nanoTime();
    for (int i = 0; i < mebibytes * RECORDS_PER_MEBIBYTE; i++) {
      producer
          .send(new ProducerRecord<>(topic, Integer.toString(written % keys), VALUE))
          .get();
      written++;
      dueNanos += TimeUnit.SECONDS.toNanos(1) / mebibytesPerSecond / RECORDS_PER_MEBIBYTE;
      TimeUnit.NANOSECONDS.sleep(dueNanos - System.nanoTime());
    }
  }

  public int written() {
    return written;
  }

  @Override
  public void close() {
    producer.close();
  }
}
