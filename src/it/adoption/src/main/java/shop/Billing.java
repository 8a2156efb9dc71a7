package shop;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Turns orders into invoices. */
record Billing(Properties config) {
  /** Creates the output topic if it is missing, as a NewTopic bean of Spring does. */
  void createInvoiceTopic() throws Exception {
    try (Admin admin = Admin.create(config)) {
      if (!admin.listTopics().names().get().contains("invoices")) {
        NewTopic topic = new NewTopic("invoices", 2, (short) 1).configs(Map.of("cleanup.policy", "compact"));
        admin.createTopics(List.of(topic)).all().get();
      }
    }
  }

  void billNextOrder() throws Exception {
    send("invoices", "invoice for " + receive("orders", "billing"));
  }

  void send(String topic, String value) throws Exception {
    try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
      producer.send(new ProducerRecord<>(topic, "key", value)).get();
    }
  }

  String receive(String topic, String group) {
    Properties member = new Properties();
    member.putAll(config);
    member.putAll(Map.of("group.id", group, "auto.offset.reset", "earliest"));
    try (var consumer = new KafkaConsumer<>(member, new StringDeserializer(), new StringDeserializer())) {
      consumer.subscribe(List.of(topic));
      return consumer.poll(Duration.ofMinutes(2)).iterator().next().value();
    }
  }
}
