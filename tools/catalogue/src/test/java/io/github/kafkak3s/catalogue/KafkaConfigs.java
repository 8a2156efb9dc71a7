package io.github.kafkak3s.catalogue;

import java.util.Map;
import kafka.server.KafkaConfig;
import org.apache.kafka.common.metrics.Sensor.RecordingLevel;

/** Checks configs with Kafka's own parser. */
final class KafkaConfigs {
  static final Map<String, String> VALID_CONFIG = Map.of(
      "process.roles", "broker,controller",
      "node.id", "0",
      "controller.quorum.voters", "0@127.0.0.1:9093",
      "controller.listener.names", "CONTROLLER",
      "listeners", "PLAINTEXT://127.0.0.1:9092,CONTROLLER://127.0.0.1:9093",
      "log.dirs", "/var/lib/kafka/data/kraft");

  private KafkaConfigs() {}

  static boolean kafkaAccepts(Map<String, String> options) {
    try {
      // Kafka parses the recording level only when it creates its metrics.
      RecordingLevel.forName(new KafkaConfig(options).getString("metrics.recording.level"));
      return true;
    } catch (RuntimeException e) {
      return false;
    }
  }
}
