package shop.billing;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.kafka.annotation.BackOff;
import org.springframework.kafka.annotation.DltHandler;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.annotation.RetryableTopic;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;

@Component
class Invoicer {
  private final KafkaTemplate<String, String> kafka;
  private final List<String> outcomes = new CopyOnWriteArrayList<>();

  Invoicer(KafkaTemplate<String, String> kafka) {
    this.kafka = kafka;
  }

  @RetryableTopic(attempts = "3", backOff = @BackOff(delay = 500, multiplier = 2))
  @KafkaListener(topics = "orders.placed", groupId = "billing")
  void bill(ConsumerRecord<String, String> order) {
    if (order.value().isBlank()) throw new IllegalStateException("order without a customer");
    kafka.send("billing.invoices", order.key(), "billed " + order.value()).join();
    outcomes.add(order.key() + " billed");
  }

  @DltHandler
  void giveUp(ConsumerRecord<String, String> order) {
    kafka.send("billing.invoices", order.key(), "rejected").join();
    outcomes.add(order.key() + " rejected");
  }

  List<String> outcomes() {
    return outcomes;
  }
}
