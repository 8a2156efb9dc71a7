package io.github.kafkak3s.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

/**
 * Tests the publisher against the brokers that kafka.yaml defines. The {@code kafka-k3s:start} goal
 * starts these brokers for this module.
 */
class OrderEventsIT {
  private static final int ORDERS = 1_000;
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  @Test
  void losesNoOrderWhenABrokerIsKilled() throws Exception {
    publish();
    assertEquals(ORDERS, read().size());
  }

  @Test
  void rejectsPublishByUnauthorizedUser() throws Exception {
    try (OrderEvents events = publisher("billing")) {
      OrderCreated order = new OrderCreated("o-1", "c-7", 1999, Instant.now());
      CompletionException refused = assertThrows(
          CompletionException.class,
          () -> events.publish(order).toCompletableFuture().join());
      assertInstanceOf(TopicAuthorizationException.class, refused.getCause());
    }
  }

  private static void publish() throws Exception {
    List<CompletableFuture<?>> acknowledged = new ArrayList<>();
    try (OrderEvents events = publisher("shop")) {
      for (int i = 0; i < ORDERS; i++) {
        OrderCreated order = new OrderCreated("o-" + i, "c-7", 1999, Instant.now());
        acknowledged.add(events.publish(order).toCompletableFuture());
        if (i == ORDERS / 2) {
          // Wait until the first half of the orders is acknowledged, then send the second half with
          // only two of the three brokers running.
          CompletableFuture.allOf(acknowledged.toArray(CompletableFuture[]::new))
              .join();
          kill("orders-1");
        }
      }
      CompletableFuture.allOf(acknowledged.toArray(CompletableFuture[]::new)).join();
    }
  }

  private static OrderEvents publisher(String user) throws IOException {
    return new OrderEvents(
        new KafkaProducer<>(client(user), new StringSerializer(), new StringSerializer()));
  }

  /**
   * Loads the client config (bootstrap servers and credentials) of a user who is declared in
   * kafka.yaml.
   */
  private static Properties client(String user) throws IOException {
    return load(Path.of(System.getProperty("kafka-k3s.users"), user + ".properties"));
  }

  private static Properties load(Path file) throws IOException {
    Properties properties = new Properties();
    try (Reader in = Files.newBufferedReader(file)) {
      properties.load(in);
    }
    return properties;
  }

  /** Kills a broker process to simulate a Kubernetes node failure. */
  private static void kill(String pod) throws IOException {
    Properties pods = load(Path.of("target/kafka-k3s/local/pods.properties"));
    long pid = Long.parseLong(pods.getProperty(pod + ".pid"));
    ProcessHandle.of(pid).orElseThrow().destroyForcibly();
  }

  private static Set<String> read() throws IOException {
    Set<String> orders = new HashSet<>();
    Instant end = Instant.now().plus(TIMEOUT);
    Properties billing = client("billing");
    billing.putAll(Map.of("group.id", "billing", "auto.offset.reset", "earliest"));
    try (KafkaConsumer<String, String> consumer =
        new KafkaConsumer<>(billing, new StringDeserializer(), new StringDeserializer())) {
      consumer.subscribe(List.of(OrderEvents.TOPIC));
      while (orders.size() < ORDERS && Instant.now().isBefore(end)) {
        for (ConsumerRecord<String, String> each : consumer.poll(Duration.ofMillis(200))) {
          orders.add(each.key());
        }
      }
    }
    return orders;
  }
}
