package shop.billing;

import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.UUID;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.core.io.FileSystemResource;
import org.springframework.core.io.support.PropertiesLoaderUtils;

@SpringBootTest(properties = "kafka.client=file:" + BillingIT.USERS + "/billing.spring.properties")
class BillingIT {
  static final String USERS = "${kafka-k3s.users:../target/kafka-k3s/run/users}";

  /** The bad order passes through all four listeners. */
  @Test
  void billsGoodOrderAndRejectsBadOrder(@Autowired Invoicer invoicer, @Value(USERS) String users) throws Exception {
    String good = UUID.randomUUID().toString();
    String bad = UUID.randomUUID().toString();
    Properties orders = PropertiesLoaderUtils.loadProperties(new FileSystemResource(Path.of(users, "orders.properties")));
    try (var producer = new KafkaProducer<>(orders, new StringSerializer(), new StringSerializer())) {
      producer.send(new ProducerRecord<>("orders.placed", good, "ada")).get();
      producer.send(new ProducerRecord<>("orders.placed", bad, " ")).get();
    }
    await().atMost(Duration.ofMinutes(1)).until(() -> invoicer.outcomes().containsAll(List.of(good + " billed", bad + " rejected")));
  }
}
