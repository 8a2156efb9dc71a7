package io.github.kafkak3s.overload;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.Polling;
import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.compiler.SampleBundles;
import io.github.kafkak3s.loopback.BareNode;
import io.github.kafkak3s.loopback.GeneratedCluster;
import io.github.kafkak3s.overload.FlakyLink.Failure;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Shows that the default limits of the smallest broker do not harm Java clients that behave well.
 * With {@code -Dkafka-k3s.overload.defaults10=true}, the broker has the limits of defaults version
 * 10, and every test fails.
 */
@Requires(Requirement.LINUX)
@Tag("slow")
class SoundClientsTest {
  private static final String DEFAULTS_10 = "max.connections: 800, max.connections.per.ip: 240,"
      + " producer.id.expiration.ms: 1800000, queued.max.request.bytes: 104857600";

  private static final String KAFKA_YAML = """
      apiVersion: kafka-k3s/v1
      kind: KafkaCluster
      metadata: {name: kafka}
      spec:
        version: %s
        nodePools: {kafka: {replicas: 1, storage: {size: 50Gi}, heap: 256m}}
        listeners:
          CLIENT: {port: 9092, for: clients}
          CROWDED: {port: 9097, for: clients}
          FLAKY: {port: 9098, for: clients}
        config: {offsets.topic.num.partitions: 1, group.initial.rebalance.delay.ms: 0, %s}
      """;

  private static final int REPLICATION_PORT = 9091;
  private static final int CROWDED_PORT = 9097;
  private static final String HEAP = "-Xmx384m";

  private static GeneratedCluster cluster;
  private static BareNode broker;
  private static FlakyLink link;

  private final List<AutoCloseable> connections = new ArrayList<>();

  @BeforeAll
  static void startBroker() throws Exception {
    String config = Boolean.getBoolean("kafka-k3s.overload.defaults10") ? DEFAULTS_10 : "";
    cluster = GeneratedCluster.of(
        SampleBundles.RELEASE, KAFKA_YAML.formatted(SampleBundles.RELEASE, config));
    broker = cluster.node("kafka-0");
    link = new FlakyLink(broker.address(), 9098);
    // The JVM of the tests cannot resolve the host names of pods.
    String advertised = broker
        .options()
        .get("advertised.listeners")
        .replaceFirst("[^/]+:9092", clientAddress())
        .replaceFirst("[^/]+:9098", link.address());
    broker.configure(broker.options().with("advertised.listeners", advertised));
    broker.format().start(HEAP).awaitLog("Kafka Server started");
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", clientAddress()))) {
      admin
          .createTopics(Stream.of("ordered", "once", "small", "shared", "active")
              .map(name -> new NewTopic(name, 1, (short) 1))
              .toList())
          .all()
          .get();
    }
  }

  @AfterEach
  void closeConnections() throws Exception {
    for (AutoCloseable each : connections) {
      each.close();
    }
  }

  @AfterAll
  static void stopBroker() throws IOException {
    link.close();
    cluster.close();
  }

  /** Kafka measures idleness from the timestamps, so old timestamps also stand for a long pause. */
  @Test
  void retriesOfLaggingProducersAreNeitherDuplicatedNorReordered() throws Exception {
    KafkaProducer<String, String> idle = producerFor(link.address());
    KafkaProducer<String, String> retrying = producerFor(link.address());
    idle.send(oldRecord("ordered", "record a")).get();
    retrying.send(oldRecord("once", "record x")).get();
    link.disturb(Failure.LOST_RESPONSE, () -> sendLater(retrying, oldRecord("once", "record y")));

    broker.stop().start(HEAP).awaitLog("Kafka Server started");
    link.reconnect();
    retrying.flush();
    link.disturb(Failure.REJECTED_BATCH, () -> sendLater(idle, oldRecord("ordered", "record b")));
    sendLater(idle, oldRecord("ordered", "record c"));
    idle.flush();

    assertEquals(
        List.of(List.of("record x", "record y"), List.of("record a", "record b", "record c")),
        List.of(readAll("once"), readAll("ordered")));
  }

  @Test
  void stalledUploadsDoNotBlockOtherClients() throws Exception {
    KafkaProducer<String, String> producer = producerFor(clientAddress());
    for (int i = 0; i < 6; i++) {
      new DataOutputStream(connect(CROWDED_PORT, "127.0.0.1").getOutputStream()).writeInt(18 << 20);
    }

    for (int i = 0; i < 20; i++) {
      producer.send(new ProducerRecord<>("small", "record")).get();
    }

    assertEquals(20, readAll("small").size());
  }

  @Test
  void hundredConsumersShareOneAddress() throws Exception {
    producerFor(clientAddress()).send(new ProducerRecord<>("shared", "record")).get();
    List<KafkaConsumer<String, String>> consumers = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      consumers.add(consumerInGroup("group-" + i));
      consumers.get(i).subscribe(List.of("shared"));
    }

    Set<KafkaConsumer<String, String>> waiting = new HashSet<>(consumers);
    Polling.until(
        () -> {
          waiting.removeIf(consumer -> !consumer.poll(Duration.ofMillis(5)).isEmpty());
          return waiting.size();
        },
        count -> count == 0);
  }

  @Test
  void probeDisconnectsNobodyWhileAnotherListenerIsFull() throws Exception {
    KafkaProducer<String, String> producer = producerFor(clientAddress());
    producer.send(new ProducerRecord<>("active", "record")).get();
    for (int i = 0; i < 810; i++) {
      connect(CROWDED_PORT, "127.0.0." + (2 + i % 4));
    }

    for (int i = 0; i < 40; i++) {
      connect(REPLICATION_PORT, "127.0.0.1");
      producer.send(new ProducerRecord<>("active", "record")).get();
    }

    assertEquals(
        List.of(0.0),
        producer.metrics().values().stream()
            .filter(metric -> metric.metricName().name().equals("connection-close-total"))
            .map(Metric::metricValue)
            .toList());
    assertEquals(41, readAll("active").size());
  }

  private static String clientAddress() {
    return broker.address() + ":9092";
  }

  private Socket connect(int port, String source) throws IOException {
    Socket socket = new Socket(broker.address(), port, InetAddress.getByName(source), 0);
    connections.add(socket);
    return socket;
  }

  private KafkaProducer<String, String> producerFor(String server) {
    KafkaProducer<String, String> producer = new KafkaProducer<>(
        Map.of("bootstrap.servers", server), new StringSerializer(), new StringSerializer());
    connections.add(() -> producer.close(Duration.ZERO));
    return producer;
  }

  private KafkaConsumer<String, String> consumerInGroup(String group) {
    KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
        Map.of(
            "bootstrap.servers",
            clientAddress(),
            "group.id",
            group,
            "auto.offset.reset",
            "earliest",
            "enable.auto.commit",
            "false"),
        new StringDeserializer(),
        new StringDeserializer());
    connections.add(() -> consumer.close(Duration.ZERO));
    return consumer;
  }

  /** The test compares the log with the records, so it needs no result. */
  @SuppressWarnings("FutureReturnValueIgnored")
  private static void sendLater(
      KafkaProducer<String, String> producer, ProducerRecord<String, String> record) {
    producer.send(record);
  }

  private static ProducerRecord<String, String> oldRecord(String topic, String value) {
    return new ProducerRecord<>(
        topic, 0, Instant.now().minus(Duration.ofHours(2)).toEpochMilli(), null, value);
  }

  private List<String> readAll(String topic) {
    TopicPartition partition = new TopicPartition(topic, 0);
    KafkaConsumer<String, String> consumer = consumerInGroup("reader");
    consumer.assign(List.of(partition));
    consumer.seek(partition, 0);
    long end = consumer.endOffsets(List.of(partition)).get(partition);
    List<String> values = new ArrayList<>();
    while (consumer.position(partition) < end) {
      consumer.poll(Duration.ofSeconds(1)).forEach(record -> values.add(record.value()));
    }
    return values;
  }
}
