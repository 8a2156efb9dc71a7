package shop.orders;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.UUID;
import org.apache.kafka.streams.StoreQueryParameters;
import org.apache.kafka.streams.errors.InvalidStateStoreException;
import org.apache.kafka.streams.state.QueryableStoreTypes;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.kafka.config.StreamsBuilderFactoryBean;

@SpringBootTest(properties = {
  "kafka.client=file:${kafka-k3s.users:../target/kafka-k3s/run/users}/orders.spring.properties",
  "spring.kafka.streams.state-dir=target/state-${random.uuid}"
})
class OrdersIT {
  @Test
  void countsAnOrder(@Autowired Checkout checkout, @Autowired StreamsBuilderFactoryBean streams) {
    String customer = UUID.randomUUID().toString();
    checkout.place("1", customer);
    var totals = StoreQueryParameters.fromNameAndType("totals", QueryableStoreTypes.<String, Long>keyValueStore());
    await().atMost(Duration.ofMinutes(1)).ignoreExceptionsInstanceOf(InvalidStateStoreException.class)
        .until(() -> Long.valueOf(1).equals(streams.getKafkaStreams().store(totals).get(customer)));
  }
}
