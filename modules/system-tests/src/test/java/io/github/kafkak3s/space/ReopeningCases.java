package io.github.kafkak3s.space;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Polling;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * Closes and reopens the gate under producers, and compares what they wrote with the topic. Each
 * record has its producer's name as the key, and a consecutive number as the value.
 */
final class ReopeningCases {
  private static final String TOPIC = "orders";
  private static final int RECORDS_PER_ROUND = 10;

  /** Each record gets a batch of its own, so that several batches are in flight together. */
  private static final Map<String, Object> SMALL_BATCHES = Map.of("batch.size", 0, "linger.ms", 0);

  private final GuardedBroker broker;
  private final Map<String, Integer> acknowledged = new ConcurrentHashMap<>();
  private final Queue<Exception> errors = new ConcurrentLinkedQueue<>();

  ReopeningCases(GuardedBroker broker) {
    this.broker = broker;
  }

  /** Two Java producers write all the time, and further producers start during each closure. */
  void loseNothing(int closings, boolean usesLibrdkafka) throws Exception {
    broker.createTopic(TOPIC, 1, Map.of());
    ExecutorService threads = Executors.newCachedThreadPool();
    AtomicBoolean continues = new AtomicBoolean(true);
    try {
      List<Future<Void>> lasting = List.of(
          threads.submit(() -> write("lasting", false, continues)),
          threads.submit(() -> write("lasting-transactions", true, continues)));
      for (int round = 0; round < closings; round++) {
        broker.fillDisk();
        long rejections = countRejections();
        List<Future<Void>> started =
            newProducers(round, usesLibrdkafka).stream().map(threads::submit).toList();
        Polling.until("a request is rejected", () -> countRejections() > rejections);
        broker.freeDisk();
        awaitAll(started);
      }
      continues.set(false);
      awaitAll(lasting);
    } finally {
      threads.shutdownNow();
    }
    assertEquals(List.of(), List.copyOf(errors));
    assertTopicHasAcknowledgedRecords();
  }

  private long countRejections() throws IOException {
    return broker
        .node()
        .log()
        .lines()
        .filter(line -> line.contains("Writes are rejected"))
        .count();
  }

  private static void awaitAll(List<Future<Void>> tasks) throws Exception {
    for (Future<Void> task : tasks) {
      task.get(Polling.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }
  }

  private List<Callable<Void>> newProducers(int round, boolean usesLibrdkafka) {
    AtomicBoolean once = new AtomicBoolean(false);
    List<Callable<Void>> producers = new ArrayList<>();
    producers.add(() -> write("new-" + round, false, once));
    producers.add(() -> write("new-transactions-" + round, true, once));
    if (usesLibrdkafka) {
      producers.add(() -> writeWithKcat("kcat-" + round, "enable.gapless.guarantee=true"));
      producers.add(
          () -> writeWithKcat("kcat-transactions-" + round, "transactional.id=kcat-" + round));
    }
    return producers;
  }

  private Void write(String name, boolean usesTransactions, AtomicBoolean continues)
      throws InterruptedException {
    Map<String, Object> settings = new TreeMap<>(SMALL_BATCHES);
    if (usesTransactions) {
      settings.put("transactional.id", name);
    }
    try (KafkaProducer<String, String> producer = broker.producer(settings)) {
      if (usesTransactions) {
        producer.initTransactions();
      }
      int next = 0;
      do {
        if (usesTransactions) {
          producer.beginTransaction();
        }
        for (int i = 0; i < RECORDS_PER_ROUND; i++) {
          send(producer, name, next++);
        }
        if (usesTransactions) {
          producer.commitTransaction();
        }
        Thread.sleep(100);
      } while (continues.get());
    }
    return null;
  }

  @SuppressWarnings("FutureReturnValueIgnored") // The callback records the result.
  private void send(KafkaProducer<String, String> producer, String name, int number) {
    producer.send(new ProducerRecord<>(TOPIC, name, Integer.toString(number)), (result, error) -> {
      if (error == null) {
        acknowledged.merge(name, 1, Integer::sum);
      } else {
        errors.add(error);
      }
    });
  }

  /** The tool fails if a record is not delivered, or on a fatal error. */
  private Void writeWithKcat(String name, String setting) throws IOException, InterruptedException {
    Path input = Files.write(
        broker.node().directory().resolve(name + ".txt"),
        IntStream.range(0, RECORDS_PER_ROUND)
            .mapToObj(number -> name + ":" + number)
            .toList());
    Path log = input.resolveSibling(name + ".log");
    // Without -E, kcat exits when its only connection closes, although librdkafka reconnects.
    String command = "kcat -E -P -K: -b " + broker.bootstrapServer() + " -t " + TOPIC
        + " -X enable.idempotence=true -X batch.num.messages=1 -X linger.ms=0 -X " + setting;
    Process kcat = new ProcessBuilder(command.split(" "))
        .redirectInput(input.toFile())
        .redirectErrorStream(true)
        .redirectOutput(log.toFile())
        .start();
    try {
      assertTrue(kcat.waitFor(Polling.TIMEOUT.toSeconds(), TimeUnit.SECONDS));
      assertEquals(0, kcat.exitValue(), Files.readString(log));
    } finally {
      kcat.destroyForcibly();
    }
    acknowledged.put(name, RECORDS_PER_ROUND);
    return null;
  }

  private void assertTopicHasAcknowledgedRecords() {
    Map<String, List<Integer>> expected = new TreeMap<>();
    acknowledged.forEach(
        (name, count) -> expected.put(name, IntStream.range(0, count).boxed().toList()));
    Map<String, List<Integer>> read = new TreeMap<>();
    TopicPartition partition = new TopicPartition(TOPIC, 0);
    try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
        broker.clientConfig(Map.of("auto.offset.reset", "earliest")),
        new StringDeserializer(),
        new StringDeserializer())) {
      consumer.assign(List.of(partition));
      long end = consumer.endOffsets(List.of(partition)).get(partition);
      while (consumer.position(partition) < end) {
        for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofSeconds(1))) {
          read.computeIfAbsent(record.key(), name -> new ArrayList<>())
              .add(Integer.valueOf(record.value()));
        }
      }
    }
    assertEquals(expected, read);
    System.out.println(read.size() + " producers wrote "
        + read.values().stream().mapToInt(List::size).sum() + " records without an error");
  }
}
