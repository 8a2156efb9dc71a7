package io.github.kafkak3s.backup;

import static io.github.kafkak3s.backup.BackupCluster.PASSWORD;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Polling;
import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.backup.BackupCluster.ChildProcess;
import io.github.kafkak3s.backup.job.Requests;
import io.github.kafkak3s.compiler.SampleBundles;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Backs up a cluster with more brokers than replicas while exactly-once applications run, restores
 * it into a new cluster, and lets the applications catch up. One application is a classic consumer
 * group, and the other is a streams group.
 */
@Requires({Requirement.LINUX, Requirement.RESTIC})
@Tag("all-releases")
class StreamsRestoreAllReleasesTest {
  private static final List<String> PROTOCOLS = List.of("classic", "streams");
  private static final int PARTITIONS = 6;
  private static final int CUSTOMERS = 29;
  private static final long ORDER_INTERVAL_MILLIS = 50;

  /** Bills each order, and counts the orders of each customer through a repartition topic. */
  private static final String APPLICATION = """
      import java.nio.file.Files;
      import java.nio.file.Path;
      import java.util.Properties;
      import org.apache.kafka.common.serialization.Serdes;
      import org.apache.kafka.streams.KafkaStreams;
      import org.apache.kafka.streams.StreamsBuilder;
      import org.apache.kafka.streams.kstream.*;
      import org.apache.kafka.streams.state.Stores;

      public class Billing {
        public static void main(String[] args) throws Exception {
          for (String protocol : new String[] {"classic", "streams"}) {
            var config = new Properties();
            config.load(Files.newBufferedReader(Path.of(args[0])));
            config.put("application.id", protocol);
            config.put("group.protocol", protocol);
            config.put("processing.guarantee", "exactly_once_v2");
            config.put("transaction.timeout.ms", "60000");
            config.put("state.dir", Path.of(args[0]).resolveSibling("state").toString());
            var text = Serdes.String();
            var builder = new StreamsBuilder();
            var orders = builder.stream("orders", Consumed.with(text, text));
            orders.to(protocol + ".billed", Produced.with(text, text));
            orders.groupBy((order, customer) -> customer, Grouped.with("customers", text, text))
                .count(Materialized.as(Stores.inMemoryKeyValueStore("totals")))
                .toStream()
                .mapValues(count -> count.toString())
                .to(protocol + ".totals", Produced.with(text, text));
            new KafkaStreams(builder.build(), config).start();
          }
        }
      }
      """;

  private final AtomicInteger orders = new AtomicInteger();

  @TempDir
  Path directory;

  @ParameterizedTest
  @CsvSource({"a a b, 2, false", "a a b c, 3, true"})
  void losesNoOrder(String rackNames, short replicas, boolean startsBackupsTogether)
      throws Exception {
    List<String> racks = List.of(rackNames.split(" ", -1));
    String repository = "repository=" + directory.resolve("repository");
    try (BackupCluster lost = new BackupCluster(SampleBundles.RELEASE, racks)) {
      backUpWhileOrdersArrive(lost, racks.size(), replicas, startsBackupsTogether, repository);
    }
    try (BackupCluster cluster = new BackupCluster(SampleBundles.RELEASE, racks)) {
      String before = "restore/before=" + Instant.now();
      System.out.println(cluster
          .startBackupProgram("restore", 0, PASSWORD, repository, "restore/id=1", before)
          .awaitExit(0));
      cluster.startStreamsApplication("Billing", APPLICATION);
      // Send orders to every partition, so that the applications commit their final positions.
      try (Producer<String, String> producer = createProducer(cluster)) {
        IntStream.range(0, PARTITIONS * CUSTOMERS).forEach(unused -> sendOrder(producer));
      }
      List<Executable> checks = new ArrayList<>();
      for (String protocol : PROTOCOLS) {
        Polling.until(protocol + " to catch up", () -> hasCaughtUp(cluster, protocol));
        checks.add(() -> assertNothingLost(cluster, protocol));
      }
      checks.add(() -> assertOneReplicaPerRack(cluster, replicas));
      assertAll(checks);
    }
  }

  private void backUpWhileOrdersArrive(
      BackupCluster cluster, int brokers, short replicas, boolean together, String repository)
      throws Exception {
    List<NewTopic> topics = new ArrayList<>(List.of(new NewTopic("orders", PARTITIONS, replicas)));
    for (String protocol : PROTOCOLS) {
      topics.add(new NewTopic(protocol + ".billed", PARTITIONS, replicas));
      topics.add(new NewTopic(protocol + ".totals", PARTITIONS, replicas));
    }
    cluster.admin().createTopics(topics).all().get();
    cluster.startStreamsApplication("Billing", APPLICATION);
    ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    try (Producer<String, String> producer = createProducer(cluster)) {
      var sender = timer.scheduleAtFixedRate(
          () -> sendOrder(producer), 0, ORDER_INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
      for (String protocol : PROTOCOLS) {
        Polling.until(protocol + " to process orders", () -> {
          Thread.sleep(1_000);
          var offsets = cluster.admin().listConsumerGroupOffsets(protocol);
          return offsets.partitionsToOffsetAndMetadata().get().size() == 2 * PARTITIONS;
        });
      }
      List<ChildProcess> backups = new ArrayList<>();
      if (together) {
        cluster.startBackupProgram("backup", 0, PASSWORD, repository).awaitExit(0);
      }
      for (int broker = 0; broker < brokers; broker++) {
        backups.add(cluster.startBackupProgram("backup", broker, PASSWORD, repository));
        if (!together) {
          backups.get(broker).awaitExit(0);
        }
      }
      for (ChildProcess backup : backups) {
        backup.awaitExit(0);
      }
      sender.cancel(false);
    } finally {
      timer.shutdownNow();
    }
  }

  private void sendOrder(Producer<String, String> producer) {
    int order = orders.incrementAndGet();
    var unused = producer.send(
        new ProducerRecord<>("orders", order % PARTITIONS, "o" + order, "c" + order % CUSTOMERS));
  }

  private static boolean hasCaughtUp(BackupCluster cluster, String group) throws Exception {
    Thread.sleep(1_000);
    var committed = cluster
        .admin()
        .listConsumerGroupOffsets(group)
        .partitionsToOffsetAndMetadata()
        .get();
    // A repartition topic ends with a transaction marker, which a group need not commit.
    return committed.size() == 2 * PARTITIONS
        && Requests.endOffsets(cluster.admin(), committed.keySet()).entrySet().stream()
            .allMatch(end -> committed.get(end.getKey()).offset()
                >= end.getValue() - (end.getKey().topic().equals("orders") ? 0 : 1));
  }

  private static void assertNothingLost(BackupCluster cluster, String protocol) {
    Set<String> unbilled = new HashSet<>();
    Map<String, Long> expectedTotals = new HashMap<>();
    for (ConsumerRecord<String, String> order : read(cluster, "orders")) {
      unbilled.add(order.key());
      expectedTotals.merge(order.value(), 1L, Long::sum);
    }
    int count = unbilled.size();
    Set<String> billed = new HashSet<>();
    List<ConsumerRecord<String, String>> bills = read(cluster, protocol + ".billed");
    bills.forEach(bill -> billed.add(bill.key()));
    unbilled.removeAll(billed);
    Map<String, Long> totals = new HashMap<>();
    read(cluster, protocol + ".totals")
        .forEach(total -> totals.put(total.key(), Long.valueOf(total.value())));
    long tooLow = expectedTotals.entrySet().stream()
        .filter(each -> totals.getOrDefault(each.getKey(), 0L) < each.getValue())
        .count();
    int duplicates = bills.size() - billed.size();
    String summary = protocol + " group: " + count + " orders, " + unbilled.size() + " lost, "
        + duplicates + " billed twice, " + tooLow + " totals too low, sum of totals "
        + totals.values().stream().mapToLong(Long::longValue).sum();
    System.out.println(summary);
    assertEquals(Set.of(), unbilled, summary);
    assertEquals(0, tooLow, summary);
    // A group that has lost its offsets bills every order of the backup again.
    assertTrue(duplicates < (count - PARTITIONS * CUSTOMERS) / 2, summary);
  }

  private static void assertOneReplicaPerRack(BackupCluster cluster, int replicas)
      throws Exception {
    List<String> names = List.of("orders", "classic.billed", "streams.billed");
    for (var topic : Requests.describeTopics(cluster.admin(), names).values()) {
      for (TopicPartitionInfo partition : topic.partitions()) {
        assertEquals(
            replicas,
            partition.replicas().stream().map(Node::rack).distinct().count(),
            partition::toString);
      }
    }
  }

  private static List<ConsumerRecord<String, String>> read(BackupCluster cluster, String topic) {
    List<TopicPartition> partitions = IntStream.range(0, PARTITIONS)
        .mapToObj(each -> new TopicPartition(topic, each))
        .toList();
    List<ConsumerRecord<String, String>> records = new ArrayList<>();
    try (Consumer<String, String> consumer = new KafkaConsumer<>(
        Map.of(
            "bootstrap.servers", cluster.bootstrapServers(), "isolation.level", "read_committed"),
        new StringDeserializer(),
        new StringDeserializer())) {
      consumer.assign(partitions);
      consumer.seekToBeginning(partitions);
      Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
      while (partitions.stream().anyMatch(each -> consumer.position(each) < ends.get(each))) {
        consumer.poll(Duration.ofMillis(200)).forEach(records::add);
      }
    }
    return records;
  }

  private static Producer<String, String> createProducer(BackupCluster cluster) {
    return new KafkaProducer<>(
        Map.of(
            "bootstrap.servers",
            cluster.bootstrapServers(),
            "max.in.flight.requests.per.connection",
            "1"),
        new StringSerializer(),
        new StringSerializer());
  }
}
