package io.github.kafkak3s.example;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Properties;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Publishes one order from the command line: {@code PublishOrder <order> <customer> <cents>}. */
public final class PublishOrder {
  /** The client config file, mounted from the Secret {@code orders-user-shop}. */
  private static final String DEFAULT_CLIENT_CONFIG = "/etc/kafka-client/client.properties";

  private PublishOrder() {}

  /** Publishes the order. Set {@code KAFKA_CLIENT} to use a different client config file. */
  public static void main(String[] args) throws IOException {
    if (args.length != 3) {
      System.err.println("usage: PublishOrder <order> <customer> <cents>");
      System.exit(2);
    }
    OrderCreated event = new OrderCreated(args[0], args[1], Long.parseLong(args[2]), Instant.now());
    Properties client = new Properties();
    try (Reader in = Files.newBufferedReader(
        Path.of(System.getenv().getOrDefault("KAFKA_CLIENT", DEFAULT_CLIENT_CONFIG)))) {
      client.load(in);
    }
    try (OrderEvents events = new OrderEvents(
        new KafkaProducer<>(client, new StringSerializer(), new StringSerializer()))) {
      System.out.println(events.publish(event).toCompletableFuture().join());
    }
  }
}
