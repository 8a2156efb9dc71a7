package io.github.kafkak3s.backup;

import io.github.kafkak3s.provision.BackupLedger;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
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
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * A cached view of the compacted topic with the state that must outlive a Job. {@link BackupLedger}
 * defines the keys that the provisioner reads too. These keys are private to the backup program:
 *
 * <ul>
 *   <li>{@code v1/upload/<pod>}: the time until which other brokers wait for this broker's upload
 *   <li>{@code v1/recover}: the restore point of the automatic restore
 *   <li>{@code v1/restore/<id>/<name>}: the progress of one topic in a restore
 *   <li>{@code v1/restored/<topic id>}: the id of the topic's restore, and the sum of the restored
 *       end offsets
 *   <li>{@code v1/failed/<id>/<name>}: a failure that another download would only repeat
 *   <li>{@code v1/damaged/<id>/<name>/<partition>}: the offsets that a restore had to leave out
 * </ul>
 */
final class Ledger implements AutoCloseable {
  static final String TOPIC = BackupLedger.TOPIC;

  private static final TopicPartition PARTITION = new TopicPartition(TOPIC, 0);
  private static final Duration READ_TIMEOUT = Duration.ofMinutes(2);

  private final Settings settings;
  private final PropertyTree entries = new PropertyTree();
  private Consumer<String, String> consumer;
  private Producer<String, String> producer;

  /** Creates a ledger that has no entries until {@link #refresh} is called. */
  Ledger(Settings settings) {
    this.settings = settings;
  }

  /** Opens and reads the ledger. On a new cluster, first waits for all brokers. */
  static Ledger openWhenBrokersRun(Admin admin, Settings settings, Report report)
      throws ExecutionException, InterruptedException {
    Requests.awaitBrokers(admin, 1, report);
    if (!admin.listTopics().names().get().contains(TOPIC)) {
      Requests.awaitBrokers(admin, settings.brokerCount(), report);
      createTopic(admin);
    }
    Ledger ledger = new Ledger(settings);
    try {
      ledger.refresh();
      return ledger;
    } catch (RuntimeException e) {
      ledger.close();
      throw e;
    }
  }

  /** Creates the ledger's topic, unless it exists. */
  static void createTopic(Admin admin) throws ExecutionException, InterruptedException {
    NewTopic topic = new NewTopic(TOPIC, Optional.of(1), Optional.empty())
        .configs(Map.of("cleanup.policy", "compact", "segment.bytes", "4194304"));
    try {
      admin.createTopics(List.of(topic)).all().get();
    } catch (ExecutionException e) {
      if (!(e.getCause() instanceof TopicExistsException)) {
        throw e;
      }
    }
  }

  static String restoredTopicKey(String topicId) {
    return "v1/restored/" + topicId;
  }

  /** Reads the entries that were written since the last call. */
  void refresh() {
    if (consumer == null) {
      Map<String, Object> config = settings.clientConfig();
      config.put("auto.offset.reset", "earliest");
      config.put("allow.auto.create.topics", "false");
      // Closing a consumer waits for its last fetch.
      config.put("fetch.max.wait.ms", "20");
      consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
      consumer.assign(List.of(PARTITION));
    }
    Instant deadline = Instant.now().plus(READ_TIMEOUT);
    long end = consumer.endOffsets(List.of(PARTITION)).get(PARTITION);
    while (consumer.position(PARTITION) < end) {
      if (Instant.now().isAfter(deadline)) {
        throw new TimeoutException("Timed out reading " + TOPIC + ".");
      }
      consumer
          .poll(Duration.ofSeconds(1))
          .forEach(each -> apply(String.valueOf(each.key()), each.value()));
    }
  }

  private void apply(String key, String value) {
    if (value == null) {
      entries.remove(key);
    } else {
      entries.put(key, value);
    }
  }

  Optional<String> get(String key) {
    return entries.has(key) ? Optional.of(entries.getString(key)) : Optional.empty();
  }

  /** Returns the entries below a prefix that ends with a slash, keyed by the rest of their key. */
  Map<String, String> entriesBelow(String prefix) {
    return entries.child(prefix.substring(0, prefix.length() - 1)).toMap();
  }

  /** Writes an entry. A null value deletes it. */
  void write(String key, String value) throws ExecutionException, InterruptedException {
    write(Collections.singletonMap(key, value));
  }

  /** Writes entries in the order of the map. A null value deletes its entry. */
  void write(Map<String, String> changes) throws ExecutionException, InterruptedException {
    if (producer == null && !changes.isEmpty()) {
      Map<String, Object> config = settings.clientConfig();
      // Disable idempotence: a duplicate ledger entry is harmless, and waiting for a producer id is
      // slow on a new cluster.
      config.put("enable.idempotence", "false");
      config.put("max.in.flight.requests.per.connection", "1");
      producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
    }
    List<Future<?>> results = new ArrayList<>();
    for (Map.Entry<String, String> change : changes.entrySet()) {
      Future<?> result =
          producer.send(new ProducerRecord<>(TOPIC, 0, change.getKey(), change.getValue()));
      if (result.isDone()) {
        result.get(); // Fail now, because each further send would wait for the metadata again.
      }
      results.add(result);
    }
    for (Future<?> result : results) {
      result.get();
    }
    changes.forEach(this::apply);
  }

  @Override
  public void close() {
    if (producer != null) {
      producer.close(Duration.ZERO);
    }
    if (consumer != null) {
      consumer.close();
    }
  }
}
