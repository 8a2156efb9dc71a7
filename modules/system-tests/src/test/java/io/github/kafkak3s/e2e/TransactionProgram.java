package io.github.kafkak3s.e2e;

import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.AppInfoParser;

/**
 * Aborts one transaction and commits another, each spanning all brokers, and prints the records
 * that a consumer reads. Runs as a separate process because the test classpath has the Kafka 3.9
 * clients, and the transaction protocol changed in 4.0.
 */
public final class TransactionProgram {
  private static final String TOPIC = "transactions";
  private static final int PARTITIONS = 3;

  private TransactionProgram() {}

  /** Runs the transactions. The only argument is the path of a client.properties file. */
  public static void main(String[] arguments) throws Exception {
    Properties options = new Properties();
    try (Reader file = Files.newBufferedReader(Path.of(arguments[0]))) {
      options.load(file);
    }
    try (Admin admin = Admin.create(options)) {
      admin
          .createTopics(List.of(new NewTopic(TOPIC, PARTITIONS, (short) 3)))
          .all()
          .get();
    }
    options.put("transactional.id", TOPIC);
    options.put("transaction.timeout.ms", "600000");
    options.put("max.block.ms", "600000");
    try (KafkaProducer<String, String> producer =
        new KafkaProducer<>(options, new StringSerializer(), new StringSerializer())) {
      producer.initTransactions();
      send(producer, "aborted");
      producer.abortTransaction();
      send(producer, "committed");
      producer.commitTransaction();
    }
    options.put("group.id", TOPIC);
    options.put("isolation.level", "read_committed");
    options.put("auto.offset.reset", "earliest");
    Set<String> read = new TreeSet<>();
    try (KafkaConsumer<String, String> consumer =
        new KafkaConsumer<>(options, new StringDeserializer(), new StringDeserializer())) {
      consumer.subscribe(List.of(TOPIC));
      while (read.size() < PARTITIONS) {
        consumer.poll(Duration.ofSeconds(1)).forEach(each -> read.add(each.value()));
      }
    }
    System.out.println("Kafka " + AppInfoParser.getVersion() + " read " + read);
  }

  private static void send(KafkaProducer<String, String> producer, String text) throws Exception {
    producer.beginTransaction();
    for (int i = 0; i < PARTITIONS; i++) {
      producer.send(new ProducerRecord<>(TOPIC, i, null, text + "-" + i)).get();
    }
  }
}
