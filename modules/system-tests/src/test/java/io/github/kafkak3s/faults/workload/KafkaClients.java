package io.github.kafkak3s.faults.workload;

import io.github.kafkak3s.faults.history.WorkloadTopic;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Creates the clients of a run, and the names of its topics, its group and its transactional id.
 */
final class KafkaClients {
  private final Properties connection = new Properties();
  private final String prefix;

  KafkaClients(Path clientProperties, String prefix) throws IOException {
    this.prefix = prefix;
    try (Reader file = Files.newBufferedReader(clientProperties)) {
      connection.load(file);
    }
    connection.remove("group.id");
  }

  String prefix() {
    return prefix;
  }

  String nameOf(WorkloadTopic topic) {
    return prefix + topic.topicName();
  }

  String nameInHistory(TopicPartition partition) {
    return partition.toString().substring(prefix.length());
  }

  Admin admin() {
    return Admin.create(connection);
  }

  KafkaProducer<String, String> producer(Map<String, String> settings) {
    return new KafkaProducer<>(with(settings), new StringSerializer(), new StringSerializer());
  }

  KafkaProducer<byte[], byte[]> byteProducer(Map<String, String> settings) {
    return new KafkaProducer<>(
        with(settings), new ByteArraySerializer(), new ByteArraySerializer());
  }

  KafkaConsumer<String, String> consumer(Map<String, String> settings) {
    Properties properties = with(settings);
    properties.putAll(Map.of(
        "auto.offset.reset",
        "earliest",
        "enable.auto.commit",
        "false",
        "isolation.level",
        "read_committed"));
    return new KafkaConsumer<>(properties, new StringDeserializer(), new StringDeserializer());
  }

  private Properties with(Map<String, String> settings) {
    Properties properties = new Properties();
    properties.putAll(connection);
    properties.putAll(settings);
    return properties;
  }
}
