package billing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.kafka.test.utils.KafkaTestUtils;

@SpringBootTest(properties = "kafka.client=file:${kafka-k3s.users:target/kafka-k3s/run/users}/billing.spring.properties")
class BillingApplicationTests {
  @Test
  void sendsInvalidAmountToDeadLetterTopic() throws Exception {
    try (var producer = new KafkaProducer<>(clientOf("test"), new StringSerializer(), new StringSerializer())) {
      producer.send(new ProducerRecord<>("amounts", "twelve")).get();
    }
    Properties options = clientOf("test");
    KafkaTestUtils.consumerProps("", "probe", false).forEach(options::putIfAbsent);
    try (var consumer = new KafkaConsumer<Integer, String>(options)) {
      consumer.subscribe(List.of("amounts-dlt"));
      assertEquals("twelve", KafkaTestUtils.getSingleRecord(consumer, "amounts-dlt").value());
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
