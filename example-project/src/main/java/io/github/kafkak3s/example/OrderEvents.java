package io.github.kafkak3s.example;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;

/**
 * Publishes order events. The order ID is the record key, so consumers receive the events of an
 * order in the sequence in which they were sent.
 */
public final class OrderEvents implements AutoCloseable {
  public static final String TOPIC = "orders.created";

  private final Producer<String, String> producer;

  /** Creates a publisher that owns the given producer and closes it in {@link #close}. */
  public OrderEvents(Producer<String, String> producer) {
    this.producer = producer;
  }

  /**
   * Sends an event. The returned stage completes when Kafka acknowledges the record, or completes
   * exceptionally if the send fails.
   */
  public CompletionStage<RecordMetadata> publish(OrderCreated event) {
    CompletableFuture<RecordMetadata> acknowledged = new CompletableFuture<>();
    producer.send(
        new ProducerRecord<>(TOPIC, event.orderId(), event.toJson()), (metadata, failure) -> {
          if (failure == null) {
            acknowledged.complete(metadata);
          } else {
            acknowledged.completeExceptionally(failure);
          }
        });
    return acknowledged;
  }

  @Override
  public void close() {
    producer.close();
  }
}
