package io.github.kafkak3s.space;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Polling;
import io.github.kafkak3s.program.ledger.BackupLedger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** What clients can and cannot do while a broker rejects writes. */
record ClosedGateCases(GuardedBroker broker) {
  private static final Map<String, Object> NO_RETRIES =
      Map.of("enable.idempotence", false, "retries", 0);

  void onlyProduceRequestsAreRejected() throws Exception {
    String topic = "payments";
    broker.createTopic(topic, 1, Map.of());
    try (KafkaProducer<String, String> transactions =
            broker.producer(Map.of("transactional.id", "open"));
        KafkaProducer<String, String> producer = broker.producer(NO_RETRIES);
        Admin admin = broker.admin()) {
      transactions.initTransactions();
      transactions.beginTransaction();
      transactions.send(new ProducerRecord<>(topic, "before")).get();
      broker.fillDisk();

      assertFails(
          NotEnoughReplicasException.class, producer.send(new ProducerRecord<>(topic, "no")));
      transactions.commitTransaction();
      assertEquals("before", readAndCommitOneRecord(topic));
      broker.createTopic(BackupLedger.TOPIC, 1, Map.of());
      producer.send(new ProducerRecord<>(BackupLedger.TOPIC, "key", "value")).get();
      admin
          .deleteRecords(Map.of(new TopicPartition(topic, 0), RecordsToDelete.beforeOffset(1)))
          .all()
          .get();

      broker.freeDisk();
    }
  }

  private String readAndCommitOneRecord(String topic) {
    Map<String, String> settings = Map.of(
        "group.id",
        "readers",
        "auto.offset.reset",
        "earliest",
        "isolation.level",
        "read_committed");
    try (KafkaConsumer<String, String> consumer = broker.consumer(settings)) {
      consumer.subscribe(List.of(topic));
      String value = Polling.await("a record")
          .pollInSameThread()
          .until(() -> consumer.poll(Duration.ofSeconds(1)), records -> !records.isEmpty())
          .iterator()
          .next()
          .value();
      consumer.commitSync();
      return value;
    }
  }

  /** A batch that is in flight behind a rejected one must not be accepted. */
  void rejectedConnectionEndsWhenGateOpens() throws Exception {
    broker.createTopic("audit", 1, Map.of());
    try (KafkaProducer<String, String> producer = broker.producer(NO_RETRIES)) {
      broker.fillDisk();
      assertFails(
          NotEnoughReplicasException.class, producer.send(new ProducerRecord<>("audit", "no")));
      double closed = closedConnections(producer);

      broker.freeDisk();

      Polling.until("the broker disconnects", () -> closedConnections(producer) > closed);
      assertEquals(0, producer.send(new ProducerRecord<>("audit", "yes")).get().offset());
    }
  }

  private static double closedConnections(KafkaProducer<String, String> producer) {
    return producer.metrics().entrySet().stream()
        .filter(metric -> metric.getKey().name().equals("connection-close-total"))
        .mapToDouble(metric -> (Double) metric.getValue().metricValue())
        .sum();
  }

  void aclsStillDecide() throws Exception {
    broker.createTopic("secret", 1, Map.of());
    try (Admin admin = broker.admin();
        KafkaProducer<String, String> producer = broker.producer(NO_RETRIES)) {
      admin.createAcls(List.of(allowOnlyReads("secret"))).all().get();
      Polling.until(
          "the broker has the ACL",
          () -> !admin.describeAcls(AclBindingFilter.ANY).values().get().isEmpty());
      assertFails(
          TopicAuthorizationException.class, producer.send(new ProducerRecord<>("secret", "no")));
      broker.fillDisk();
      assertFails(
          TopicAuthorizationException.class, producer.send(new ProducerRecord<>("secret", "no")));
      broker.freeDisk();
    }
  }

  void aclRequestsFindNoAuthorizer() {
    try (Admin admin = broker.admin()) {
      assertFails(
          SecurityDisabledException.class,
          admin.describeAcls(AclBindingFilter.ANY).values());
      assertFails(
          SecurityDisabledException.class,
          admin.createAcls(List.of(allowOnlyReads("a"))).all());
      assertFails(
          SecurityDisabledException.class,
          admin.deleteAcls(List.of(AclBindingFilter.ANY)).all());
    }
  }

  private static AclBinding allowOnlyReads(String topic) {
    return new AclBinding(
        new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL),
        new AccessControlEntry("User:*", "*", AclOperation.READ, AclPermissionType.ALLOW));
  }

  /** Checks the names of the metrics and internals that the agent reads. */
  void agentMeasuresService() throws Exception {
    Path usage = broker.node().directory().resolve("usage");
    awaitPositiveValuesUnderTraffic(
        usage,
        List.of(
            "traffic.bytesIn",
            "traffic.bytesOut",
            "produce.micros",
            "sync.count",
            "hook.space-guard"));
    assertTrue(broker.metrics().contains("\nkafka_node_log_sync_seconds "));
    assertTrue(Files.exists(usage.resolveSibling("start-progress")));
    assertEquals(
        List.of(),
        broker
            .node()
            .log()
            .lines()
            .filter(line -> line.matches(
                "The agent's task (\\S*disk-space|rejected-|retention-|service-|start-).*"))
            .toList());
  }

  /**
   * Writes and reads records until the usage report has a positive value for each key. The agent
   * compares periodic samples, so it does not report traffic that ends before its first sample.
   */
  private void awaitPositiveValuesUnderTraffic(Path usage, List<String> keys) throws Exception {
    String topic = "traffic";
    broker.createTopic(topic, 1, Map.of());
    try (KafkaProducer<String, String> producer = broker.producer(Map.of());
        KafkaConsumer<String, String> consumer =
            broker.consumer(Map.of("auto.offset.reset", "earliest"))) {
      consumer.assign(List.of(new TopicPartition(topic, 0)));
      Polling.until(
          () -> {
            producer.send(new ProducerRecord<>(topic, "record")).get();
            consumer.poll(Duration.ofSeconds(1));
            return Files.exists(usage) ? Files.readString(usage, UTF_8) : "";
          },
          report -> keys.stream().allMatch(key -> hasPositiveValue(report, key)));
    }
  }

  private static boolean hasPositiveValue(String report, String key) {
    return report.lines().anyMatch(line -> line.matches(Pattern.quote(key) + "=[1-9][0-9]*"));
  }

  private static void assertFails(Class<? extends Exception> expected, Future<?> result) {
    assertInstanceOf(
        expected, assertThrows(ExecutionException.class, result::get).getCause());
  }
}
