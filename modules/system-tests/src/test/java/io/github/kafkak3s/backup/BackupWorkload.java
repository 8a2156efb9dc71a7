package io.github.kafkak3s.backup;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * A client that writes or reads the topics of the backup tests, and prints each record for
 * {@link RestoreAudit}. It compiles to a single class file, so that it can be mounted into a pod
 * from a ConfigMap.
 */
public final class BackupWorkload {
  /** The topic that is written with compression and without transactions. */
  public static final String NON_TRANSACTIONAL_TOPIC = "orders";

  /**
   * The topic that is written in transactions. Every third transaction is aborted, and one
   * transaction is left open.
   */
  public static final String TRANSACTIONAL_TOPIC = "payments";

  /** The compacted topic, which is written with only a few distinct keys. */
  public static final String COMPACTED_TOPIC = "customers";

  public static final List<String> TOPICS =
      List.of(NON_TRANSACTIONAL_TOPIC, TRANSACTIONAL_TOPIC, COMPACTED_TOPIC);
  public static final String GROUP = "billing";
  public static final int PARTITIONS = 4;

  /** The line that the writer prints once the group has committed its offsets. */
  public static final String READY_MESSAGE = "ready";

  private static final int ROUNDS_UNTIL_READY = 30;

  private final Properties client = new Properties();

  private BackupWorkload(Path file) throws IOException {
    try (Reader reader = Files.newBufferedReader(file)) {
      client.load(reader);
    }
  }

  /**
   * Writes until the process is killed, or reads topics to their end.
   *
   * @param arguments the client's properties file, {@code write} or {@code read}, and the topics
   */
  public static void main(String[] arguments) throws Exception {
    BackupWorkload workload = new BackupWorkload(Path.of(arguments[0]));
    List<String> topics = List.of(arguments).subList(2, arguments.length);
    if (arguments[1].equals("write")) {
      workload.produceUntilKilled(topics);
    } else {
      workload.readAndPrintRecords(topics);
    }
  }

  private void produceUntilKilled(List<String> topics)
      throws ExecutionException, InterruptedException {
    Producer<String, String> plain = createProducer(Map.of("compression.type", "gzip"));
    Producer<String, String> transactional = null;
    if (topics.contains(TRANSACTIONAL_TOPIC)) {
      transactional = transactionalProducer(GROUP + "-writer");
    }
    Map<TopicPartition, OffsetAndMetadata> positions = new HashMap<>();
    for (int round = 0; ; round++) {
      for (String topic : topics) {
        boolean isAborted = topic.equals(TRANSACTIONAL_TOPIC) && round % 3 == 0;
        List<String> lines;
        if (topic.equals(TRANSACTIONAL_TOPIC)) {
          transactional.beginTransaction();
          lines = sendToEachPartition(transactional, topic, round, isAborted, positions);
          if (isAborted) {
            transactional.abortTransaction();
          } else {
            transactional.commitTransaction();
          }
        } else {
          lines = sendToEachPartition(plain, topic, round, false, positions);
        }
        lines.forEach(line -> System.out.println((isAborted ? "aborted " : "acked ") + line));
      }
      if (round == ROUNDS_UNTIL_READY) {
        commitGroupOffsets(positions);
        if (topics.contains(TRANSACTIONAL_TOPIC)) {
          Producer<String, String> unfinished = transactionalProducer(GROUP + "-unfinished");
          unfinished.beginTransaction();
          sendToEachPartition(unfinished, TRANSACTIONAL_TOPIC, round, true, new HashMap<>())
              .forEach(line -> System.out.println("aborted " + line));
        }
        System.out.println(READY_MESSAGE);
      }
      Thread.sleep(round < ROUNDS_UNTIL_READY ? 0 : 200);
    }
  }

  /**
   * Sends one record to each partition, waits for the acknowledgements, and returns a line that
   * describes each record.
   */
  private static List<String> sendToEachPartition(
      Producer<String, String> producer,
      String topic,
      int round,
      boolean isAborted,
      Map<TopicPartition, OffsetAndMetadata> positions)
      throws ExecutionException, InterruptedException {
    String key = "key-" + (topic.equals(COMPACTED_TOPIC) ? round % 7 : round);
    String value = (isAborted ? "aborted-" : "value-") + round + "-" + "x".repeat(100);
    List<Future<RecordMetadata>> results = new ArrayList<>();
    for (int partition = 0; partition < PARTITIONS; partition++) {
      results.add(producer.send(new ProducerRecord<>(topic, partition, key, value)));
    }
    List<String> lines = new ArrayList<>();
    for (Future<RecordMetadata> result : results) {
      RecordMetadata stored = result.get();
      lines.add(describeRecord(topic, stored.partition(), stored.offset(), key, value));
      positions.put(
          new TopicPartition(topic, stored.partition()),
          new OffsetAndMetadata(stored.offset() * 2 / 3, "round " + round));
    }
    return lines;
  }

  private void commitGroupOffsets(Map<TopicPartition, OffsetAndMetadata> positions) {
    try (Consumer<String, String> consumer = createConsumer()) {
      consumer.commitSync(positions);
    }
    positions.forEach(BackupWorkload::printPosition);
  }

  /**
   * Reads the topics to their end and prints each record. Uncommitted records are read too, so that
   * the test can check that a restored topic has none.
   */
  private void readAndPrintRecords(List<String> topics) {
    try (Consumer<String, String> consumer = createConsumer()) {
      List<TopicPartition> partitions = new ArrayList<>();
      for (String topic : topics) {
        consumer
            .partitionsFor(topic)
            .forEach(info -> partitions.add(new TopicPartition(topic, info.partition())));
      }
      consumer.committed(Set.copyOf(partitions)).forEach(BackupWorkload::printPosition);
      consumer.assign(partitions);
      consumer.seekToBeginning(partitions);
      Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
      while (partitions.stream().anyMatch(each -> consumer.position(each) < ends.get(each))) {
        consumer
            .poll(Duration.ofMillis(200))
            .forEach(each -> System.out.println("read "
                + describeRecord(
                    each.topic(), each.partition(), each.offset(), each.key(), each.value())));
      }
    }
  }

  private static void printPosition(TopicPartition partition, OffsetAndMetadata position) {
    if (position != null) {
      System.out.println("position " + partition.topic() + " " + partition.partition() + " "
          + position.offset() + " " + position.metadata());
    }
  }

  private static String describeRecord(
      String topic, int partition, long offset, String key, String value) {
    String label = value.substring(0, value.lastIndexOf('-'));
    return topic + " " + partition + " " + offset + " " + key + " " + label;
  }

  private Producer<String, String> transactionalProducer(String id) {
    Producer<String, String> producer =
        createProducer(Map.of("transactional.id", id, "transaction.timeout.ms", "900000"));
    producer.initTransactions();
    return producer;
  }

  private Producer<String, String> createProducer(Map<String, String> config) {
    Properties all = new Properties();
    all.putAll(client);
    all.putAll(config);
    all.put("max.block.ms", "600000");
    all.put("delivery.timeout.ms", "600000");
    return new KafkaProducer<>(all, new StringSerializer(), new StringSerializer());
  }

  private Consumer<String, String> createConsumer() {
    Properties all = new Properties();
    all.putAll(client);
    all.putAll(Map.of("group.id", GROUP, "enable.auto.commit", "false"));
    all.put("default.api.timeout.ms", "300000");
    return new KafkaConsumer<>(all, new StringDeserializer(), new StringDeserializer());
  }
}
