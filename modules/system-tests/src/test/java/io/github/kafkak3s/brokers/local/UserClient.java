package io.github.kafkak3s.brokers.local;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * A test client that accesses the cluster as one user, configured only by a properties file.
 *
 * @param options the Kafka client config
 */
public record UserClient(Properties options) {
  /** The result of an operation that succeeded. */
  public static final String SUCCESS = "done";

  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  public static UserClient of(Path file) throws IOException {
    Properties options = new Properties();
    try (Reader reader = Files.newBufferedReader(file)) {
      options.load(reader);
    }
    return new UserClient(options);
  }

  /** Produces a record. Returns {@link #SUCCESS}, or the simple name of the resulting exception. */
  public String produce(String topic, String text) throws InterruptedException {
    return produce(topic, text, Map.of());
  }

  public String produceInTransaction(String topic, String text, String id)
      throws InterruptedException {
    return produce(topic, text, Map.of("transactional.id", id));
  }

  private String produce(String topic, String text, Map<String, String> overrides)
      throws InterruptedException {
    try (KafkaProducer<String, String> producer = new KafkaProducer<>(
        configWith(overrides), new StringSerializer(), new StringSerializer())) {
      if (!overrides.isEmpty()) {
        producer.initTransactions();
        producer.beginTransaction();
      }
      producer.send(new ProducerRecord<>(topic, text)).get();
      if (!overrides.isEmpty()) {
        producer.commitTransaction();
      }
      return SUCCESS;
    } catch (ExecutionException | KafkaException e) {
      return errorName(e);
    }
  }

  /**
   * Returns the simple name of the broker's error, unwrapping the producer's wrapper exceptions.
   */
  private static String errorName(Exception e) {
    Throwable answer = e;
    while (answer.getCause() != null
        && (answer instanceof ExecutionException || answer.getClass() == KafkaException.class)) {
      answer = answer.getCause();
    }
    return answer.getClass().getSimpleName();
  }

  /** Consumes the first record of a topic in a group. Returns its value or the exception's name. */
  public String consumeFirstRecord(String topic, String group) {
    Properties all = configWith(Map.of("group.id", group, "auto.offset.reset", "earliest"));
    try (KafkaConsumer<String, String> consumer =
        new KafkaConsumer<>(all, new StringDeserializer(), new StringDeserializer())) {
      consumer.subscribe(List.of(topic));
      long end = System.nanoTime() + TIMEOUT.toNanos();
      while (System.nanoTime() < end) {
        for (ConsumerRecord<String, String> each : consumer.poll(Duration.ofMillis(200))) {
          consumer.commitSync();
          return each.value();
        }
      }
      return "nothing came";
    } catch (KafkaException e) {
      return e.getClass().getSimpleName();
    }
  }

  private Properties configWith(Map<String, String> overrides) {
    Properties all = new Properties();
    all.putAll(options);
    all.putAll(overrides);
    return all;
  }
}
