package io.github.kafkak3s.e2e;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * A test client that runs as a single class file in a pod with the Kafka image. It produces 20
 * numbered records per second with acks=all. When the file {@code /tmp/question-N} appears, it
 * reads the whole topic and writes a {@link RecordCounts} to {@code /tmp/answer-N}. N starts at 1.
 */
public final class ClientProgram {
  /**
   * The settings of a producer that retries through any outage. It has one request in flight,
   * because Kafka accepts any sequence number from a new producer. If Kafka rejects the first batch
   * and accepts the second, as it can while an ISR recovers, the first batch fails until it
   * expires.
   */
  public static final Map<String, String> PRODUCER_SETTINGS = Map.of(
      "acks",
      "all",
      "delivery.timeout.ms",
      "3600000",
      "max.in.flight.requests.per.connection",
      "1");

  static final String TOPIC = "drill";
  static final long LOGGED_PAUSE_MILLIS = 2000;

  private static final int PARTITIONS = 3;

  private final Properties connection;

  /** The record key, which distinguishes this process's records from other clients' records. */
  private final String key = UUID.randomUUID().toString();

  private final BitSet acknowledged = new BitSet();
  private final BitSet counted = new BitSet();
  private final long[] lastAcknowledgedNanos = new long[PARTITIONS];
  private final int[] lastAcknowledged = new int[PARTITIONS];
  private long pauseNanos;
  private int failed;
  private volatile int sent;
  private volatile boolean isProducerBroken;

  private ClientProgram(Properties connection) {
    this.connection = connection;
  }

  /** Runs the client. The only argument is the path of a client.properties file. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    Properties connection = new Properties();
    try (Reader file = Files.newBufferedReader(Path.of(arguments[0]))) {
      connection.load(file);
    }
    ClientProgram client = new ClientProgram(connection);
    Thread answers = new Thread(client::answerCountRequests);
    answers.setDaemon(true);
    answers.start();
    while (true) {
      try {
        client.produceUntilSendFails();
      } catch (KafkaException e) {
        log("no producer: " + e + ", " + e.getCause());
      }
      Thread.sleep(2000);
    }
  }

  /**
   * Produces until a send fails, for example because the user does not exist yet. The caller then
   * retries with a new producer.
   */
  private void produceUntilSendFails() throws InterruptedException {
    Properties options = clientPropertiesWith(PRODUCER_SETTINGS);
    options.put("metadata.max.age.ms", "30000");
    KafkaProducer<String, String> producer =
        new KafkaProducer<>(options, new StringSerializer(), new StringSerializer());
    try {
      isProducerBroken = false;
      while (!isProducerBroken) {
        int number = sent + 1;
        sent = number;
        producer.send(
            new ProducerRecord<>(TOPIC, number % PARTITIONS, key, Integer.toString(number)),
            (metadata, error) -> recordSendResult(number, error));
        Thread.sleep(50);
      }
    } finally {
      producer.close(Duration.ofSeconds(5));
    }
  }

  private synchronized void recordSendResult(int number, Exception error) {
    if (error != null) {
      if (!isProducerBroken) {
        log("record " + number + " failed: " + error);
      }
      failed++;
      isProducerBroken = true;
      return;
    }
    int partition = number % PARTITIONS;
    long now = System.nanoTime();
    if (lastAcknowledged[partition] > 0) {
      long pause = now - lastAcknowledgedNanos[partition];
      pauseNanos = Math.max(pauseNanos, pause);
      if (pause > Duration.ofMillis(LOGGED_PAUSE_MILLIS).toNanos()) {
        log("partition " + partition + " paused for " + Duration.ofNanos(pause).toMillis() + " ms");
      }
    }
    lastAcknowledgedNanos[partition] = now;
    lastAcknowledged[partition] = number;
    acknowledged.set(number);
  }

  private void answerCountRequests() {
    try {
      for (int question = 1; ; question++) {
        while (!Files.exists(Path.of("/tmp/question-" + question))) {
          Thread.sleep(200);
        }
        Path draft = Files.writeString(Path.of("/tmp/draft"), countRecords());
        Files.move(draft, Path.of("/tmp/answer-" + question), StandardCopyOption.ATOMIC_MOVE);
      }
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /**
   * Counts the records, after waiting until every partition acknowledges a new record and is fully
   * in sync.
   */
  private String countRecords() throws InterruptedException {
    int before = sent;
    log("waits until each partition acknowledges a record");
    while (!isAcknowledgedAfter(before)) {
      Thread.sleep(200);
    }
    while (true) {
      BitSet expected;
      synchronized (this) {
        expected = (BitSet) acknowledged.clone();
      }
      try {
        return summarizeCounts(expected, readSequenceNumbers());
      } catch (KafkaException e) {
        log("cannot count yet: " + e);
        Thread.sleep(3000);
      }
    }
  }

  private synchronized boolean isAcknowledgedAfter(int number) {
    return IntStream.of(lastAcknowledged).allMatch(last -> last > number);
  }

  private synchronized String summarizeCounts(BitSet expected, BitSet read) {
    BitSet lost = (BitSet) expected.clone();
    lost.andNot(read);
    BitSet fresh = (BitSet) expected.clone();
    fresh.andNot(counted);
    counted.or(expected);
    read.and(fresh);
    String count = fresh.cardinality() + " " + read.cardinality() + " " + lost.cardinality() + " "
        + failed + " " + Duration.ofNanos(pauseNanos).toMillis();
    log("counted " + count + (lost.isEmpty() ? "" : "; lost: " + lost));
    failed = 0;
    pauseNanos = 0;
    return count;
  }

  /** Returns the sequence numbers of this client's records in the topic. */
  private BitSet readSequenceNumbers() {
    Properties options = clientPropertiesWith(Map.of("auto.offset.reset", "earliest"));
    options.remove("group.id");
    try (KafkaConsumer<String, String> consumer =
        new KafkaConsumer<>(options, new StringDeserializer(), new StringDeserializer())) {
      for (PartitionInfo partition : consumer.partitionsFor(TOPIC)) {
        if (partition.inSyncReplicas().length < partition.replicas().length) {
          throw new KafkaException("under-replicated: " + partition);
        }
      }
      List<TopicPartition> partitions = IntStream.range(0, PARTITIONS)
          .mapToObj(number -> new TopicPartition(TOPIC, number))
          .toList();
      consumer.assign(partitions);
      Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
      BitSet numbers = new BitSet();
      while (partitions.stream().anyMatch(each -> consumer.position(each) < ends.get(each))) {
        for (ConsumerRecord<String, String> each : consumer.poll(Duration.ofSeconds(1))) {
          if (key.equals(each.key())) {
            numbers.set(Integer.parseInt(each.value()));
          }
        }
      }
      return numbers;
    }
  }

  private Properties clientPropertiesWith(Map<String, String> extraOptions) {
    Properties options = new Properties();
    options.putAll(connection);
    options.putAll(extraOptions);
    return options;
  }

  private static void log(String message) {
    System.out.println(Instant.now() + " " + message);
  }
}
