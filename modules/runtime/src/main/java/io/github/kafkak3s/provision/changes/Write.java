package io.github.kafkak3s.provision.changes;

import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.KafkaFuture;

/**
 * One entry of an Admin API request, such as a topic to create. {@link Writes} has the kinds.
 *
 * @param <T> the Admin API's type for the entry
 */
public final class Write<T> {
  /** Sends one request, and returns a lookup for the result of each entry. */
  interface Sender<T> {
    Function<T, KafkaFuture<?>> send(List<T> entries);
  }

  /** More requests in one batch could time out while they are queued in the client. */
  private static final int MAX_SEPARATE_REQUESTS = 50;

  private final Object api;
  private final Object resource;
  private final long weight;
  private final T entry;
  private final Sender<T> sender;

  /**
   * Creates a write without sending it.
   *
   * @param api equal for the writes that can share a request, which must have the same entry type
   * @param resource the changed resource, which Kafka accepts only once per request
   * @param weight the write's share of {@link Batch#MAX_WEIGHT}
   */
  Write(Object api, Object resource, long weight, T entry, Sender<T> sender) {
    this.api = api;
    this.resource = resource;
    this.weight = weight;
    this.entry = entry;
    this.sender = sender;
  }

  /** Returns a write that never shares its request. */
  public static Write<?> separate(Supplier<KafkaFuture<Void>> request) {
    return new Write<>(
        request, request, Batch.MAX_WEIGHT / MAX_SEPARATE_REQUESTS, request, all -> Supplier::get);
  }

  long weight() {
    return weight;
  }

  boolean canShareRequestWith(Write<?> other) {
    return api.equals(other.api) && !resource.equals(other.resource);
  }

  /** Sends the writes that share this write's request, and returns their results in order. */
  @SuppressWarnings("unchecked") // The writes of one API have the same entry type.
  List<KafkaFuture<?>> send(List<Write<?>> request) {
    List<T> entries = request.stream().map(write -> (T) write.entry).collect(Collectors.toList());
    return entries.stream().map(sender.send(entries)).collect(Collectors.toList());
  }
}
