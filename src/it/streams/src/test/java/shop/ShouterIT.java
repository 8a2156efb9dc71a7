package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.KafkaStreams.State;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class ShouterIT {
  @Test
  @Timeout(180)
  void shouts() throws Exception {
    Properties probe = clientOf("test");
    probe.put("group.id", "probe");
    probe.put("auto.offset.reset", "earliest");
    try (KafkaStreams application = Shouter.create(clientOf("shouter"));
        var producer = new KafkaProducer<>(probe, new StringSerializer(), new StringSerializer());
        var consumer = new KafkaConsumer<>(probe, new StringDeserializer(), new StringDeserializer())) {
      application.start();
      while (application.state() != State.RUNNING && application.state() != State.ERROR) {
        Thread.sleep(100);
      }
      producer.send(new ProducerRecord<>("in", "hello")).get();
      consumer.subscribe(List.of("out"));
      List<String> received = new ArrayList<>();
      do {
        consumer.poll(Duration.ofSeconds(2)).forEach(record -> received.add(record.value()));
      } while (received.isEmpty() && application.state() != State.ERROR);
      assertEquals(List.of("HELLO"), received);
    }
  }

  static Properties clientOf(String user) throws IOException {
    Properties options = new Properties();
    String users = System.getProperty("kafka-k3s.users", "target/kafka-k3s/run/users");
    try (Reader file = Files.newBufferedReader(Path.of(users, user + ".properties"))) {
      options.load(file);
    }
    return options;
  }
}
