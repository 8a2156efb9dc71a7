package io.github.kafkak3s.compiler.cluster;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * The producer and consumer applications that {@link MigrationAllReleasesTest} runs. The arguments
 * are a client config file, then {@code produce <label>}, {@code produce-large <key>} or
 * {@code consume <group>}. The program prints {@code record <topic>-<partition> <key> <size>} for
 * each record that it commits or reads.
 */
public final class MigrationClient {
  private static final int TRANSACTIONS = 20;
  private static final int RECORDS_PER_TRANSACTION = 15;
  private static final int LARGE_RECORD_BYTES = 2_000_000;

  private static final List<TopicPartition> PARTITIONS = List.of(
      new TopicPartition("orders", 0),
      new TopicPartition("orders", 1),
      new TopicPartition("orders", 2),
      new TopicPartition("scans.raw", 0));

  private MigrationClient() {}

  public static void main(String[] arguments) throws IOException {
    Properties config = new Properties();
    try (Reader reader = Files.newBufferedReader(Path.of(arguments[0]))) {
      config.load(reader);
    }
    if (arguments[1].equals("consume")) {
      consume(config, arguments[2]);
      return;
    }
    config.put("transactional.id", "shop");
    config.put("max.request.size", 2 * LARGE_RECORD_BYTES);
    try (KafkaProducer<String, String> producer =
        new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
      producer.initTransactions();
      if (arguments[1].equals("produce")) {
        produce(producer, arguments[2]);
      } else {
        producer.beginTransaction();
        send(producer, PARTITIONS.get(3), arguments[2], LARGE_RECORD_BYTES, true);
        producer.commitTransaction();
      }
    }
  }

  /** Writes to all partitions and aborts every fourth transaction, including the last. */
  private static void produce(KafkaProducer<String, String> producer, String label) {
    for (int transaction = 1; transaction <= TRANSACTIONS; transaction++) {
      boolean commits = transaction % 4 != 0;
      producer.beginTransaction();
      for (int i = 0; i < RECORDS_PER_TRANSACTION; i++) {
        String key = label + "-" + transaction + "-" + i;
        send(producer, PARTITIONS.get(i % PARTITIONS.size()), key, 10, commits);
      }
      producer.flush();
      if (commits) {
        producer.commitTransaction();
      } else {
        producer.abortTransaction();
      }
    }
  }

  private static void send(
      KafkaProducer<String, String> producer,
      TopicPartition partition,
      String key,
      int size,
      boolean commits) {
    // The future can be ignored, because a failed send makes the transaction commit throw an
    // exception.
    var unused = producer.send(
        new ProducerRecord<>(partition.topic(), partition.partition(), key, "x".repeat(size)));
    if (commits) {
      print(partition, key, size);
    }
  }

  /** Reads from the group's position to the end of each partition, and commits. */
  private static void consume(Properties config, String group) {
    config.put("group.id", group);
    config.put("isolation.level", "read_committed");
    config.put("auto.offset.reset", "earliest");
    config.put("enable.auto.commit", "false");
    try (KafkaConsumer<String, String> consumer =
        new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
      consumer.subscribe(List.of("orders", "scans.raw"));
      Map<TopicPartition, Long> ends = consumer.endOffsets(PARTITIONS);
      while (!consumer.assignment().containsAll(PARTITIONS)
          || PARTITIONS.stream().anyMatch(each -> consumer.position(each) < ends.get(each))) {
        for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(200))) {
          TopicPartition from = new TopicPartition(record.topic(), record.partition());
          print(from, record.key(), record.value().length());
        }
      }
      consumer.commitSync();
    }
  }

  private static void print(TopicPartition partition, String key, int size) {
    System.out.println("record " + partition + " " + key + " " + size);
  }
}
