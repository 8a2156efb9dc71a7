package billing;

import org.apache.kafka.clients.admin.NewTopic;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.TopicBuilder;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.DeadLetterPublishingRecoverer;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.util.backoff.FixedBackOff;

@SpringBootApplication
class BillingApplication {
  @Bean
  NewTopic amounts() {
    return TopicBuilder.name("amounts").partitions(2).build();
  }

  @Bean
  NewTopic deadLetters() {
    return TopicBuilder.name("amounts-dlt").partitions(2).build();
  }

  @Bean
  DefaultErrorHandler errorHandler(KafkaTemplate<?, ?> template) {
    return new DefaultErrorHandler(new DeadLetterPublishingRecoverer(template), new FixedBackOff(0, 0));
  }

  @KafkaListener(topics = "amounts", groupId = "invoicing")
  void bill(String amount) {
    System.out.println("Billed " + Integer.parseInt(amount));
  }
}
