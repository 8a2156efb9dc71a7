package io.github.kafkak3s.e2e;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * Runs in a pod, and reads the first record of {@code orders} again and again with one consumer,
 * which keeps its connections open. It prints the result whenever that changes.
 */
public final class ReaderProgram {
  static final String PREFIX = "access: ";
  static final String READS = "reads";
  static final String NOT_AUTHORIZED = "not authorized";
  static final String NOT_AUTHENTICATED = "not authenticated";

  private ReaderProgram() {}

  /** Takes the path of client.properties as its only argument. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    Properties properties = new Properties();
    try (InputStream file = Files.newInputStream(Path.of(arguments[0]))) {
      properties.load(file);
    }
    properties.remove("group.id");
    properties.put("max.partition.fetch.bytes", "1");
    try (KafkaConsumer<byte[], byte[]> consumer =
        new KafkaConsumer<>(properties, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
      consumer.assign(List.of(new TopicPartition("orders", 0)));
      String previous = "";
      while (true) {
        String result = read(consumer);
        if (!result.equals(previous)) {
          System.out.println(PREFIX + result);
        }
        previous = result;
        Thread.sleep(1000);
      }
    }
  }

  private static String read(KafkaConsumer<byte[], byte[]> consumer) {
    try {
      consumer.seekToBeginning(consumer.assignment());
      return consumer.poll(Duration.ofSeconds(10)).isEmpty() ? "no records" : READS;
    } catch (AuthorizationException e) {
      return NOT_AUTHORIZED;
    } catch (AuthenticationException e) {
      return NOT_AUTHENTICATED;
    }
  }
}
