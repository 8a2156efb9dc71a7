package io.github.kafkak3s.backup;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * A compacted topic with the state that must outlive a Job. The provisioner reads it too.
 *
 * <ul>
 *   <li>{@code v1/topic/<name>}: the time at which the topic's newest backup expires
 *   <li>{@code v1/restore/<id>/<name>}: the progress of one topic in a restore
 *   <li>{@code v1/restore/<id>}: present once the restore is complete
 *   <li>{@code v1/restored/<topic id>}: the id of the topic's restore, and the sum of the restored
 *       end offsets
 * </ul>
 */
final class Ledger {
  static final String TOPIC = "__kafka_k3s_backup";

  private static final TopicPartition PARTITION = new TopicPartition(TOPIC, 0);

  private final Settings settings;

  private Ledger(Settings settings) {
    this.settings = settings;
  }

  /** Opens the ledger, and creates its topic if necessary. */
  static Ledger open(Admin admin, Settings settings)
      throws ExecutionException, InterruptedException {
    NewTopic topic = new NewTopic(TOPIC, Optional.of(1), Optional.empty())
        .configs(Map.of("cleanup.policy", "compact", "segment.bytes", "4194304"));
    try {
      admin.createTopics(List.of(topic)).all().get();
    } catch (ExecutionException e) {
      if (!(e.getCause() instanceof TopicExistsException)) {
        throw e;
      }
    }
    return new Ledger(settings);
  }

  static String topicKey(String topic) {
    return "v1/topic/" + topic;
  }

  static String restoreKey(String restoreId) {
    return "v1/restore/" + restoreId;
  }

  static String restoredTopicKey(Uuid topicId) {
    return "v1/restored/" + topicId;
  }

  Map<String, String> readEntries() {
    Map<String, String> entries = new HashMap<>();
    try (Consumer<String, String> consumer = new KafkaConsumer<>(
        settings.clientConfig(), new StringDeserializer(), new StringDeserializer())) {
      consumer.assign(List.of(PARTITION));
      consumer.seekToBeginning(List.of(PARTITION));
      long end = consumer.endOffsets(List.of(PARTITION)).get(PARTITION);
      while (consumer.position(PARTITION) < end) {
        consumer.poll(Duration.ofSeconds(1)).forEach(each -> entries.put(each.key(), each.value()));
      }
    }
    return entries;
  }

  void write(Map<String, String> entries) throws ExecutionException, InterruptedException {
    Map<String, Object> config = settings.clientConfig();
    // Disable idempotence: a duplicate ledger entry is harmless, and waiting for a producer id is
    // slow on a new cluster.
    config.put("enable.idempotence", "false");
    try (Producer<String, String> producer =
        new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
      List<Future<?>> results = new ArrayList<>();
      entries.forEach(
          (key, value) -> results.add(producer.send(new ProducerRecord<>(TOPIC, 0, key, value))));
      for (Future<?> result : results) {
        result.get();
      }
    }
  }
}
