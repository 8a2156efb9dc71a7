package io.github.kafkak3s.e2e;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * A test client that commits numbered transactions, each with one record in every partition. It
 * answers count requests like {@link ClientProgram}. A transaction counts as lost if it was
 * committed and a record is missing, or if only a part of it can be read. The count does not end
 * while a transaction hangs.
 */
public final class TransactionLedgerProgram {
  static final String TOPIC = "transactions";

  private static final int PARTITIONS = 3;

  private final Properties options = new Properties();
  private final BitSet committed = new BitSet();
  private int started;
  private int counted;
  private int question = 1;

  private TransactionLedgerProgram() {}

  /** Runs the client. The only argument is the path of a client.properties file. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    TransactionLedgerProgram client = new TransactionLedgerProgram();
    try (Reader file = Files.newBufferedReader(Path.of(arguments[0]))) {
      client.options.load(file);
    }
    client.options.put("transactional.id", TOPIC);
    client.options.put("isolation.level", "read_committed");
    client.options.put("auto.offset.reset", "earliest");
    while (true) {
      try {
        client.commitUntilFailure();
      } catch (KafkaException | IllegalStateException e) {
        System.out.println("starts a new producer: " + e);
      }
      Thread.sleep(2000);
    }
  }

  private void commitUntilFailure() throws IOException, InterruptedException {
    KafkaProducer<String, String> producer =
        new KafkaProducer<>(options, new StringSerializer(), new StringSerializer());
    try {
      producer.initTransactions();
      while (true) {
        boolean isAsked = Files.exists(Path.of("/tmp/question-" + question));
        started++;
        producer.beginTransaction();
        for (int partition = 0; partition < PARTITIONS; partition++) {
          producer.send(new ProducerRecord<>(TOPIC, partition, null, Integer.toString(started)));
        }
        producer.commitTransaction();
        committed.set(started);
        if (isAsked) {
          Path draft = Files.writeString(Path.of("/tmp/draft"), count());
          Files.move(draft, Path.of("/tmp/answer-" + question), StandardCopyOption.ATOMIC_MOVE);
          question++;
        }
        Thread.sleep(250);
      }
    } finally {
      producer.close(Duration.ZERO);
    }
  }

  private String count() {
    Map<Integer, Integer> records = readUpToLastTransaction();
    long lost = IntStream.rangeClosed(1, started)
        .filter(number -> committed.get(number) || records.containsKey(number))
        .filter(number -> records.getOrDefault(number, 0) != PARTITIONS)
        .count();
    int fresh = committed.cardinality() - counted;
    counted += fresh;
    return fresh + " " + (fresh - lost) + " " + lost + " 0 0";
  }

  /** Returns the number of readable records of each transaction. */
  private Map<Integer, Integer> readUpToLastTransaction() {
    Map<Integer, Integer> records = new HashMap<>();
    try (KafkaConsumer<String, String> consumer =
        new KafkaConsumer<>(options, new StringDeserializer(), new StringDeserializer())) {
      List<TopicPartition> partitions = IntStream.range(0, PARTITIONS)
          .mapToObj(number -> new TopicPartition(TOPIC, number))
          .toList();
      consumer.assign(partitions);
      while (records.getOrDefault(started, 0) < PARTITIONS) {
        for (ConsumerRecord<String, String> each : consumer.poll(Duration.ofSeconds(1))) {
          records.merge(Integer.valueOf(each.value()), 1, Integer::sum);
        }
      }
    }
    return records;
  }
}
