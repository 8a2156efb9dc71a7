package io.github.kafkak3s.overload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.IntegerDeserializer;
import org.apache.kafka.common.serialization.IntegerSerializer;

/** A producer with Kafka's defaults that writes five numbered records a second, in a thread. */
final class CorrectClient implements AutoCloseable {
  private static final TopicPartition PARTITION = new TopicPartition("correct", 0);

  private final Properties config;
  private final KafkaProducer<Integer, Integer> producer;
  private final FutureTask<Integer> writer = new FutureTask<>(this::writeUntilStopped);
  private volatile boolean isStopped;

  CorrectClient(Properties config) {
    this.config = config;
    this.producer = new KafkaProducer<>(config, new IntegerSerializer(), new IntegerSerializer());
    new Thread(writer, "correct-client").start();
  }

  private int writeUntilStopped() throws Exception {
    int acknowledged = 0;
    long longestMillis = 0;
    while (!isStopped) {
      TimeUnit.MILLISECONDS.sleep(200);
      Instant start = Instant.now();
      producer.send(new ProducerRecord<>(PARTITION.topic(), acknowledged)).get();
      longestMillis =
          Math.max(longestMillis, Duration.between(start, Instant.now()).toMillis());
      acknowledged++;
    }
    System.out.println(
        "correct client: " + acknowledged + " records, longest pause " + longestMillis + " ms");
    return acknowledged;
  }

  /**
   * Stops after the current write, and returns the number of records. Fails if any write has
   * failed.
   */
  private int stop() throws Exception {
    isStopped = true;
    return writer.get();
  }

  /** Stops, and asserts that a new consumer reads each record once. */
  void assertEveryRecordIsStored() throws Exception {
    List<Integer> written = IntStream.range(0, stop()).boxed().toList();
    assertFalse(written.isEmpty());
    List<Integer> read = new ArrayList<>();
    try (KafkaConsumer<Integer, Integer> consumer =
        new KafkaConsumer<>(config, new IntegerDeserializer(), new IntegerDeserializer())) {
      consumer.assign(List.of(PARTITION));
      consumer.seek(PARTITION, 0);
      while (consumer.position(PARTITION)
          < consumer.endOffsets(List.of(PARTITION)).get(PARTITION)) {
        consumer.poll(Duration.ofSeconds(1)).forEach(record -> read.add(record.value()));
      }
    }
    assertEquals(written, read);
  }

  @Override
  public void close() {
    producer.close(Duration.ZERO);
  }
}
