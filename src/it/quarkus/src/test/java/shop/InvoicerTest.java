package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quarkus.test.junit.QuarkusTest;
import io.smallrye.common.annotation.Identifier;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

@QuarkusTest
class InvoicerTest {
  @Inject
  @Identifier("default-kafka-broker")
  Map<String, Object> settings;

  @Test
  void addsCredentialsAndKeepsOwnSettings() {
    assertEquals("SASL_SSL", settings.get("security.protocol"));
    assertEquals("read_committed", settings.get("isolation.level"));
    assertEquals("billing", settings.get("group.id"));
  }

  @Test
  void billsAnOrder() throws Exception {
    Map<String, Object> probe = new HashMap<>(settings);
    probe.put("group.id", "probe");
    try (var producer = new KafkaProducer<>(probe, new StringSerializer(), new StringSerializer());
        var consumer = new KafkaConsumer<>(probe, new StringDeserializer(), new StringDeserializer())) {
      producer.send(new ProducerRecord<>("orders", "42")).get();
      consumer.subscribe(List.of("invoices"));
      assertEquals("invoice for 42", consumer.poll(Duration.ofMinutes(2)).iterator().next().value());
    }
  }
}
