package shop.orders;

import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Produced;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.annotation.EnableKafkaStreams;
import org.springframework.kafka.config.TopicBuilder;

@SpringBootApplication
@EnableKafkaStreams
public class OrdersApplication {
  public static void main(String[] args) {
    SpringApplication.run(OrdersApplication.class, args);
  }

  @Bean
  NewTopic placed() {
    return TopicBuilder.name("orders.placed").partitions(3).build();
  }

  @Bean
  NewTopic totals() {
    return TopicBuilder.name("orders.totals").partitions(3).compact().build();
  }

  @Bean
  KStream<String, String> ordersPerCustomer(StreamsBuilder builder) {
    var text = Serdes.String();
    var placed = builder.stream("orders.placed", Consumed.with(text, text));
    placed.groupBy((id, customer) -> customer, Grouped.with(text, text)).count(Materialized.as("totals")).toStream()
        .to("orders.totals", Produced.with(text, Serdes.Long()));
    return placed;
  }
}
