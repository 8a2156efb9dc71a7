package io.github.kafkak3s.brokers.local.child;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.LongSerializer;

/**
 * Produces numbered records at a steady rate and consumes them. It prints these events, each with
 * the partition as the first field:
 *
 * <ul>
 *   <li>{@code sent}: record number, send time
 *   <li>{@code acked}: record number, send time, acknowledgement time
 *   <li>{@code failed}: record number, send time, failure time, error
 *   <li>{@code read}: record number, time at which the tailing consumer received it
 *   <li>{@code found}: request time and response time of a repeated read of the oldest record
 * </ul>
 */
final class ClientTraffic {
  private static final long SEND_INTERVAL_NANOS = 10_000_000;
  private static final Duration POLL_TIMEOUT = Duration.ofMillis(200);
  private static final long REREAD_TIMEOUT_MS = 1_000;

  private final RehearsalClient client;
  private final List<TopicPartition> partitions;
  private final AtomicLong waiting = new AtomicLong();
  private volatile boolean isSending = true;

  /** Starts the producer and consumer threads. The topics must already exist. */
  ClientTraffic(RehearsalClient client, Collection<TopicPartition> partitions) {
    this.client = client;
    this.partitions = List.copyOf(partitions);
    startThread("drill-producer", this::runProducer);
    startThread("drill-reader", this::runConsumer);
    startThread("drill-rereader", this::rereadOldestRecords);
  }

  private void startThread(String name, Runnable task) {
    RehearsalClient.startDaemonThread(name, () -> {
      try {
        task.run();
      } catch (RuntimeException e) {
        e.printStackTrace();
        client.emit("ended", name, RehearsalClient.describe(e));
      }
    });
  }

  private void runProducer() {
    // Keep the default timeouts, like an application that only sets acks=all.
    try (KafkaProducer<Long, Long> producer = new KafkaProducer<>(
        client.configWithOverrides("acks=all", "enable.idempotence=true", "linger.ms=0"),
        new LongSerializer(),
        new LongSerializer())) {
      long next = System.nanoTime();
      for (long number = 0; isSending; number++) {
        TopicPartition partition = partitions.get((int) (number % partitions.size()));
        sendRecord(producer, partition, number / partitions.size());
        next = Math.max(next + SEND_INTERVAL_NANOS, System.nanoTime() - 10 * SEND_INTERVAL_NANOS);
        LockSupport.parkNanos(next - System.nanoTime());
      }
      producer.flush();
    }
  }

  private void sendRecord(
      KafkaProducer<Long, Long> producer, TopicPartition partition, long number) {
    long sent = client.now();
    waiting.incrementAndGet();
    client.emit("sent", partition, number, sent);
    try {
      producer.send(
          new ProducerRecord<>(partition.topic(), partition.partition(), null, number),
          (metadata, thrown) -> {
            if (thrown == null) {
              client.emit("acked", partition, number, sent, client.now());
            } else {
              client.emit(
                  "failed",
                  partition,
                  number,
                  sent,
                  client.now(),
                  RehearsalClient.describe(thrown));
            }
            waiting.decrementAndGet();
          });
    } catch (KafkaException e) {
      waiting.decrementAndGet();
      client.emit("failed", partition, number, sent, client.now(), RehearsalClient.describe(e));
    }
  }

  private void runConsumer() {
    try (KafkaConsumer<Long, Long> consumer = createConsumer("max.poll.records=500")) {
      consumer.assign(partitions);
      consumer.seekToBeginning(partitions);
      while (true) {
        for (ConsumerRecord<Long, Long> each : poll(consumer)) {
          client.emit("read", partition(each), each.value(), client.now());
        }
      }
    }
  }

  private void rereadOldestRecords() {
    try (KafkaConsumer<Long, Long> consumer =
        createConsumer("max.poll.records=50", "max.partition.fetch.bytes=1", "fetch.max.bytes=1")) {
      consumer.assign(partitions);
      while (true) {
        consumer.seekToBeginning(partitions);
        Set<TopicPartition> missing = new HashSet<>(partitions);
        long asked = client.now();
        while (!missing.isEmpty() && client.now() < asked + REREAD_TIMEOUT_MS) {
          for (ConsumerRecord<Long, Long> each : poll(consumer)) {
            if (missing.remove(partition(each))) {
              // Pause the partition, so that it is read only once per round.
              consumer.pause(List.of(partition(each)));
              client.emit("found", partition(each), asked, client.now());
            }
          }
        }
        consumer.resume(partitions);
        LockSupport.parkNanos(15 * SEND_INTERVAL_NANOS);
      }
    }
  }

  /** Polls for records, ignoring the retriable errors that killed brokers cause. */
  private static Iterable<ConsumerRecord<Long, Long>> poll(KafkaConsumer<Long, Long> consumer) {
    try {
      return consumer.poll(POLL_TIMEOUT);
    } catch (RetriableException e) {
      return List.of();
    }
  }

  /**
   * Stops the producer and waits for in-flight records until the deadline. Returns the number of
   * records that are still pending.
   */
  long stopProducer(long deadline) throws InterruptedException {
    isSending = false;
    while (waiting.get() > 0 && client.now() < deadline) {
      Thread.sleep(50);
    }
    return waiting.get();
  }

  /**
   * Reads every partition up to its current end offset. Each result row contains the partition, the
   * record numbers found (as ranges such as {@code 0-17,19-19}) and the read error, if any. Each
   * partition gets a share of the remaining time, so that an unreadable partition cannot use up the
   * whole timeout.
   */
  List<List<Object>> readAllPartitions(long deadline) {
    List<List<Object>> rows = new ArrayList<>();
    for (TopicPartition partition : partitions) {
      TreeSet<Long> found = new TreeSet<>();
      long share = Math.max(0, deadline - client.now()) / (partitions.size() - rows.size());
      String problem = readToEnd(partition, found, client.now() + share);
      rows.add(List.of(partition, formatRanges(found), problem));
    }
    return rows;
  }

  private String readToEnd(TopicPartition partition, Set<Long> found, long deadline) {
    Duration timeout = Duration.ofMillis(Math.max(1, deadline - client.now()));
    try (KafkaConsumer<Long, Long> consumer = createConsumer()) {
      long last = consumer.endOffsets(Set.of(partition), timeout).getOrDefault(partition, 0L);
      consumer.assign(Set.of(partition));
      consumer.seekToBeginning(Set.of(partition));
      while (consumer.position(partition, timeout) < last) {
        if (client.now() > deadline) {
          return "it could not be read to its end in time";
        }
        consumer.poll(POLL_TIMEOUT).forEach(record -> found.add(record.value()));
      }
      return "";
    } catch (KafkaException e) {
      return RehearsalClient.describe(e);
    }
  }

  private static String formatRanges(TreeSet<Long> numbers) {
    List<String> ranges = new ArrayList<>();
    long first = 0;
    for (long number : numbers) {
      first = numbers.contains(number - 1) ? first : number;
      if (!numbers.contains(number + 1)) {
        ranges.add(first + "-" + number);
      }
    }
    return String.join(",", ranges);
  }

  private KafkaConsumer<Long, Long> createConsumer(String... overrides) {
    List<String> options =
        new ArrayList<>(List.of("auto.offset.reset=earliest", "enable.auto.commit=false"));
    options.addAll(List.of(overrides));
    return new KafkaConsumer<>(
        client.configWithOverrides(options.toArray(String[]::new)),
        new LongDeserializer(),
        new LongDeserializer());
  }

  private static TopicPartition partition(ConsumerRecord<?, ?> record) {
    return new TopicPartition(record.topic(), record.partition());
  }
}
