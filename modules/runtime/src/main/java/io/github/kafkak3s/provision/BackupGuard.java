package io.github.kafkak3s.provision;

import io.github.kafkak3s.provision.DesiredState.Item;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Prevents the provisioner from recreating a missing topic as an empty topic if it can be restored
 * from a backup. This class reads the backup ledger, a topic whose format is defined by the
 * {@code Ledger} class in {@code backup.jar}.
 */
final class BackupGuard {
  private static final TopicPartition LEDGER = new TopicPartition("__kafka_k3s_backup", 0);
  private static final String TOPIC_KEY_PREFIX = "v1/topic/";
  private static final String RESTORE_KEY_PREFIX = "v1/restore/";
  private static final long POLL_MILLIS = 3_000;

  private final DesiredState state;
  private final Properties client;

  BackupGuard(DesiredState state, Properties client) {
    this.state = state;
    this.client = client;
  }

  /** Waits until the restore that kafka.yaml requests, if any, is complete. */
  void awaitRestore(Admin admin, Log log) throws ExecutionException, InterruptedException {
    for (Item restore : state.itemsOfKind("restore")) {
      while (!readLedger(admin).containsKey(RESTORE_KEY_PREFIX + restore.name())) {
        log.printOnce("waiting until the restore in kafka.yaml is complete");
        Thread.sleep(POLL_MILLIS);
      }
    }
  }

  /**
   * Returns the declared topics, excluding topics that have a backup but no longer exist in the
   * cluster. Reports each excluded topic as a refused change.
   */
  List<Item> excludeMissingTopicsWithBackup(Admin admin, ChangeSet changes)
      throws ExecutionException, InterruptedException {
    List<Item> topics = state.itemsOfKind("topic");
    if (state.itemsOfKind("backup").isEmpty()) {
      return topics;
    }
    Map<String, String> ledger = readLedger(admin);
    Set<String> existing = admin.listTopics().names().get();
    List<Item> backedUp = topics.stream()
        .filter(topic -> ledger.get(TOPIC_KEY_PREFIX + topic.name()) != null)
        .collect(Collectors.toList());
    for (Item topic : backedUp) {
      Instant expiry = Instant.parse(ledger.get(TOPIC_KEY_PREFIX + topic.name()));
      if (topic.isAbsent()) {
        removeFromLedger(topic.name());
      } else if (!existing.contains(topic.name()) && expiry.isAfter(Instant.now())) {
        topics.remove(topic);
        changes.recordRefusal(
            "Topic " + topic.name() + " has vanished, and is not created empty because"
                + " it has a backup. Restore it (mvn kafka-k3s:explain -Dpage=backup), or create it"
                + " with kafka-topics to start empty.");
      }
    }
    return topics;
  }

  /**
   * Removes a deliberately deleted topic from the backup ledger, so that the topic can be declared
   * and created again.
   */
  private void removeFromLedger(String topic) throws ExecutionException, InterruptedException {
    try (Producer<String, String> producer =
        new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
      producer
          .send(new ProducerRecord<>(LEDGER.topic(), 0, TOPIC_KEY_PREFIX + topic, null))
          .get();
    }
  }

  private Map<String, String> readLedger(Admin admin)
      throws ExecutionException, InterruptedException {
    Map<String, String> entries = new HashMap<>();
    if (!admin.listTopics().names().get().contains(LEDGER.topic())) {
      return entries;
    }
    try (Consumer<String, String> consumer =
        new KafkaConsumer<>(client, new StringDeserializer(), new StringDeserializer())) {
      consumer.assign(List.of(LEDGER));
      consumer.seekToBeginning(List.of(LEDGER));
      long end = consumer.endOffsets(List.of(LEDGER)).get(LEDGER);
      while (consumer.position(LEDGER) < end) {
        consumer.poll(Duration.ofSeconds(1)).forEach(each -> entries.put(each.key(), each.value()));
      }
    }
    return entries;
  }
}
