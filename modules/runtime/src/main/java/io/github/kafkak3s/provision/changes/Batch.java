package io.github.kafkak3s.provision.changes;

import io.github.kafkak3s.program.admin.Log;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.errors.TimeoutException;

/** Writes that are sent at the same time, in as few requests as possible. */
final class Batch {
  /**
   * The controller rejects an operation with more than 10,000 metadata records. The margin is for
   * records that a write cannot foresee, such as the partitions of a topic with the default count.
   */
  static final int MAX_WEIGHT = 2_000;

  private final List<List<Write<?>>> requests = new ArrayList<>();
  private final Map<Write<?>, Throwable> errors = new HashMap<>();
  private long weight;

  /**
   * Adds all the writes, or returns false if they do not fit. An empty batch accepts any weight.
   */
  boolean offer(List<Write<?>> writes) {
    long total = weight + writes.stream().mapToLong(Write::weight).sum();
    if (total > MAX_WEIGHT && !requests.isEmpty()) {
      return false;
    }
    weight = total;
    writes.forEach(write -> requestFor(write).add(write));
    return true;
  }

  private List<Write<?>> requestFor(Write<?> write) {
    for (List<Write<?>> request : requests) {
      if (request.stream().allMatch(write::canShareRequestWith)) {
        return request;
      }
    }
    List<Write<?>> request = new ArrayList<>();
    requests.add(request);
    return request;
  }

  /** Sends the requests, and waits for the result of every write. */
  void send() throws InterruptedException {
    List<List<KafkaFuture<?>>> responses = new ArrayList<>();
    requests.forEach(request -> responses.add(start(request)));
    for (int i = 0; i < requests.size(); i++) {
      await(requests.get(i), responses.get(i));
    }
  }

  private static List<KafkaFuture<?>> start(List<Write<?>> request) {
    return request.get(0).send(request);
  }

  /**
   * Kafka can reject a whole request because of its size or of one entry. The halves of such a
   * request are sent again, in order, until each error belongs to its own write.
   */
  private void await(List<Write<?>> request, List<KafkaFuture<?>> results)
      throws InterruptedException {
    for (int i = 0; i < request.size(); i++) {
      try {
        results.get(i).get();
        errors.remove(request.get(i));
      } catch (ExecutionException e) {
        errors.put(request.get(i), Log.causeOf(e));
      }
    }
    if (request.size() > 1 && isRejected(request)) {
      List<Write<?>> first = request.subList(0, request.size() / 2);
      List<Write<?>> second = request.subList(first.size(), request.size());
      await(first, start(first));
      await(second, start(second));
    }
  }

  private boolean isRejected(List<Write<?>> request) {
    return errors.keySet().containsAll(request)
        && !request.stream().map(errors::get).allMatch(ChangeSet::isTemporary);
  }

  Optional<Throwable> firstErrorOf(List<Write<?>> writes) {
    return writes.stream().map(errors::get).filter(Objects::nonNull).findFirst();
  }

  /** Returns whether every write has timed out. */
  boolean hasTimedOut() {
    return requests.stream()
        .flatMap(List::stream)
        .allMatch(write -> errors.get(write) instanceof TimeoutException);
  }
}
