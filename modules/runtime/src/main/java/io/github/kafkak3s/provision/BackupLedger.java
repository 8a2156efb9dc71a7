package io.github.kafkak3s.provision;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * The compacted topic through which the backup program controls the provisioner. The topic is a
 * stored format. Both programs use these keys, and the backup program has further keys of its own:
 *
 * <ul>
 *   <li>{@code v1/topic/<name>}: the time at which the topic's newest backup expires
 *   <li>{@code v1/restore/<id>}: present once the restore is complete
 *   <li>{@code v1/history}: {@code own}, or {@code predecessor <restore point>} while the
 *       repository has backups of a lost cluster that have not been restored
 *   <li>{@code v1/hold/<name>}: {@code <restore id> <config>=<value> ...}, the topic configs that a
 *       restore has overridden, with their original values
 * </ul>
 */
public final class BackupLedger {
  /** The name of the topic, which the backup program creates. */
  public static final String TOPIC = "__kafka_k3s_backup";

  /** The key that tells whose backups the repository has. */
  public static final String HISTORY_KEY = "v1/history";

  /** The value of {@link #HISTORY_KEY} if the repository has no backups of a lost cluster. */
  public static final String OWN_HISTORY = "own";

  static final String TOPIC_KEY_PREFIX = "v1/topic/";
  static final String HOLD_KEY_PREFIX = "v1/hold/";

  private static final String PREDECESSOR_PREFIX = "predecessor ";
  private static final TopicPartition PARTITION = new TopicPartition(TOPIC, 0);

  private final Map<String, Object> clientConfig;

  /** Creates a client for the ledger. */
  public BackupLedger(Map<String, Object> clientConfig) {
    this.clientConfig = Map.copyOf(clientConfig);
  }

  /** Returns the key that holds the expiry time of a topic's newest backup. */
  public static String topicKey(String topic) {
    return TOPIC_KEY_PREFIX + topic;
  }

  /** Returns the key that is present once a restore is complete. */
  public static String restoreKey(String restoreId) {
    return "v1/restore/" + restoreId;
  }

  /** Returns the value of {@link #HISTORY_KEY} if the repository has a lost cluster's backups. */
  public static String predecessor(String restorePoint) {
    return PREDECESSOR_PREFIX + restorePoint;
  }

  /** Returns the restore point in a value from {@link #predecessor}. */
  static String restorePointOf(String history) {
    return history.startsWith(PREDECESSOR_PREFIX)
        ? history.substring(PREDECESSOR_PREFIX.length())
        : history;
  }

  /** Returns the key that lists the configs of a topic that a restore has overridden. */
  public static String holdKey(String topic) {
    return HOLD_KEY_PREFIX + topic;
  }

  /**
   * Returns the value for a {@link #holdKey}.
   *
   * @param originals the values to go back to; an empty string if the topic had no override
   */
  public static String holdValue(String restoreId, Map<String, String> originals) {
    StringBuilder text = new StringBuilder(restoreId);
    // Remove spaces, which Kafka allows in lists such as "compact, delete".
    new TreeMap<>(originals)
        .forEach((name, value) ->
            text.append(' ').append(name).append('=').append(value.replace(" ", "")));
    return text.toString();
  }

  /** Returns the restore id in a {@link #holdValue}. */
  public static String restoreIdOfHold(String value) {
    return value.split(" ", 2)[0];
  }

  /** Returns a new map of the original configs in a {@link #holdValue}. */
  public static Map<String, String> originalsOfHold(String value) {
    return DesiredState.parseSettings(value.split(" ", -1), 1);
  }

  /** Reads all entries, except deleted entries. The topic must exist. */
  public Map<String, String> read() {
    Map<String, String> entries = new HashMap<>();
    try (Consumer<String, String> consumer =
        new KafkaConsumer<>(clientConfig, new StringDeserializer(), new StringDeserializer())) {
      consumer.assign(List.of(PARTITION));
      consumer.seekToBeginning(List.of(PARTITION));
      long end = consumer.endOffsets(List.of(PARTITION)).get(PARTITION);
      while (consumer.position(PARTITION) < end) {
        for (ConsumerRecord<String, String> entry : consumer.poll(Duration.ofSeconds(1))) {
          if (entry.value() == null) {
            entries.remove(entry.key());
          } else if (entry.key() != null) {
            entries.put(entry.key(), entry.value());
          }
        }
      }
    }
    return entries;
  }

  /** Writes entries, and waits until they are acknowledged. A null value deletes its entry. */
  public void write(Map<String, String> entries) throws ExecutionException, InterruptedException {
    Map<String, Object> config = new HashMap<>(clientConfig);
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
