package io.github.kafkak3s.sequences;

import io.github.kafkak3s.program.admin.DynamicConfigs;
import io.github.kafkak3s.program.memory.CredentialMark;
import io.github.kafkak3s.sequences.Declaration.Access;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** The applications of a cluster, and the test's own view of Kafka. */
final class Clients implements AutoCloseable {
  /** A record. No two writes have the same value. */
  record StoredRecord(String topic, int partition, long offset, String value) {}

  private static final String GROUP = "shop";

  private final Map<String, Object> config;
  private final Admin admin;

  Clients(String address) {
    config = Map.of(
        "bootstrap.servers", address + ":9094",
        "enable.idempotence", "false",
        "enable.metrics.push", "false",
        "metric.reporters", "",
        "auto.offset.reset", "earliest",
        "fetch.max.wait.ms", "10");
    admin = Admin.create(config);
  }

  /** Waits until the broker has applied all earlier metadata changes, which it applies in order. */
  void awaitMetadata() throws Exception {
    ClientQuotaEntity marker = new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, "marker"));
    double value = System.nanoTime() % 1_000_000_000 + 1.0;
    var change = new ClientQuotaAlteration.Op("producer_byte_rate", value);
    admin
        .alterClientQuotas(List.of(new ClientQuotaAlteration(marker, List.of(change))))
        .all()
        .get();
    Violation.await(
        "the broker's metadata",
        () -> admin
            .describeClientQuotas(ClientQuotaFilter.all())
            .entities()
            .get()
            .getOrDefault(marker, Map.of())
            .containsValue(value));
  }

  Set<String> topics() throws Exception {
    Set<String> names = new TreeSet<>(admin.listTopics().names().get());
    names.removeIf(name -> name.startsWith("__"));
    return names;
  }

  private List<TopicPartition> partitionsOf(Set<String> topics) throws Exception {
    return admin.describeTopics(topics).allTopicNames().get().values().stream()
        .flatMap(topic -> topic.partitions().stream()
            .map(partition -> new TopicPartition(topic.name(), partition.partition())))
        .toList();
  }

  boolean hasAllLeaders() throws Exception {
    Set<String> all =
        admin.listTopics(new ListTopicsOptions().listInternal(true)).names().get();
    return admin.describeTopics(all).allTopicNames().get().values().stream()
        .flatMap(topic -> topic.partitions().stream())
        .allMatch(partition -> partition.leader() != null && !partition.leader().isEmpty());
  }

  void createTopic(String name) throws Exception {
    if (!topics().contains(name)) {
      NewTopic topic = new NewTopic(name, Declaration.PARTITIONS, (short) 1);
      admin
          .createTopics(List.of(topic.configs(Map.of("retention.ms", "-1"))))
          .all()
          .get();
      awaitMetadata();
    }
  }

  void deleteTopic(String name) throws Exception {
    if (topics().contains(name)) {
      admin.deleteTopics(List.of(name)).all().get();
      awaitMetadata();
    }
  }

  /** Writes a record to each partition of the topics that exist, and marks it as consumed. */
  Set<StoredRecord> writeAndConsume(Set<String> topics, String value) throws Exception {
    Set<String> existing = topics();
    existing.retainAll(topics);
    long time = Instant.now().minus(Duration.ofDays(10)).toEpochMilli();
    Set<StoredRecord> written = new HashSet<>();
    try (var producer =
        new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
      for (TopicPartition each : partitionsOf(existing)) {
        var record = new ProducerRecord<>(each.topic(), each.partition(), time, value, value);
        long offset = producer.send(record).get().offset();
        written.add(new StoredRecord(each.topic(), each.partition(), offset, value));
        admin
            .alterConsumerGroupOffsets(GROUP, Map.of(each, new OffsetAndMetadata(offset + 1)))
            .all()
            .get();
      }
    }
    return written;
  }

  Set<StoredRecord> readAll() throws Exception {
    List<TopicPartition> partitions = partitionsOf(topics());
    Set<StoredRecord> records = new HashSet<>();
    try (var consumer =
        new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
      consumer.assign(partitions);
      Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
      Violation.await("the records", () -> {
        if (partitions.stream().allMatch(each -> consumer.position(each) >= ends.get(each))) {
          return true;
        }
        consumer
            .poll(Duration.ofSeconds(1))
            .forEach(each -> records.add(
                new StoredRecord(each.topic(), each.partition(), each.offset(), each.value())));
        return false;
      });
    }
    return records;
  }

  Map<TopicPartition, Long> groupOffsets() throws Exception {
    Map<TopicPartition, Long> offsets = new HashMap<>();
    admin
        .listConsumerGroupOffsets(GROUP)
        .partitionsToOffsetAndMetadata()
        .get()
        .forEach((partition, committed) -> offsets.put(partition, committed.offset()));
    return offsets;
  }

  String configValue(String topic, String property) throws Exception {
    return new DynamicConfigs(admin)
        .effectiveConfigEntry(DynamicConfigs.topicResource(topic), property)
        .value();
  }

  void setConfig(String topic, Map<String, String> overrides) throws Exception {
    new DynamicConfigs(admin).alter(DynamicConfigs.topicResource(topic), overrides);
    awaitMetadata();
  }

  /** Returns the access that a user's ACLs grant. A leftover password counts as read access. */
  Access accessOf(String user) throws Exception {
    List<AclOperation> operations = admin.describeAcls(AclBindingFilter.ANY).values().get().stream()
        .filter(acl -> acl.entry().principal().equals("User:" + user))
        .map(acl -> acl.entry().operation())
        .toList();
    if (operations.contains(AclOperation.WRITE)) {
      return Access.WRITE;
    }
    boolean hasPassword = admin.describeUserScramCredentials().all().get().values().stream()
        .filter(each -> each.name().equals(user))
        .flatMap(each -> each.credentialInfos().stream())
        .anyMatch(credential -> credential.iterations() != CredentialMark.REVOKED);
    return hasPassword || !operations.isEmpty() ? Access.READ : Access.NONE;
  }

  @Override
  public void close() {
    admin.close(Duration.ZERO);
  }
}
