package io.github.kafkak3s.program.ledger;

import io.github.kafkak3s.program.state.DesiredState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.LeaderNotAvailableException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * The client of the compacted topic with the backup state that must outlive a Job. The topic is a
 * stored format. The provisioner reads these keys, and the backup program has further keys of its
 * own:
 *
 * <ul>
 *   <li>{@code v1/topic/<name>}: the time at which the topic's newest backup expires
 *   <li>{@code v1/restore/<id>}: present once the restore is complete
 *   <li>{@code v1/history}: {@code own}, or {@code predecessor <restore point>} while the
 *       repository has backups of a lost cluster that have not been restored
 *   <li>{@code v1/hold/<name>}: {@code <restore id> <config>=<value> ...}, the topic configs that a
 *       restore has overridden, with their original values
 *   <li>{@code v1/loaded/<name>}: a {@link RestoredTopic}
 * </ul>
 */
public final class BackupLedger {
  /** The name of the topic, which the backup program creates. */
  public static final String TOPIC = "__kafka_k3s_backup";

  /** The key that tells whose backups the repository has. */
  public static final String HISTORY_KEY = "v1/history";

  /** The value of {@link #HISTORY_KEY} if the repository has no backups of a lost cluster. */
  public static final String OWN_HISTORY = "own";

  /** The expiry time of the backups of a declared topic that has vanished. */
  public static final String NEVER_EXPIRES = Instant.MAX.toString();

  private static final String PREDECESSOR_PREFIX = "predecessor ";
  private static final TopicPartition PARTITION = new TopicPartition(TOPIC, 0);
  private static final int TIMEOUT_MILLIS = 30_000;

  private final Map<String, Object> clientConfig = new HashMap<>();
  private final Map<String, String> entries = new HashMap<>();

  /** The topic id and the end offset at which the entries were read. */
  private List<Object> version = List.of();

  /** Creates a client that keeps no connection open, and has no entries until {@link #refresh}. */
  public BackupLedger(Map<?, ?> clientConfig) {
    clientConfig.forEach((name, value) -> this.clientConfig.put(name.toString(), value));
  }

  /** Returns a copy of the config with which this client connects to Kafka. */
  public Properties clientConfig() {
    Properties copy = new Properties();
    copy.putAll(clientConfig);
    return copy;
  }

  /** Returns the key that holds the expiry time of a topic's newest backup. */
  public static String topicKey(String topic) {
    return "v1/topic/" + topic;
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
  public static String restorePointOf(String history) {
    return history.startsWith(PREDECESSOR_PREFIX)
        ? history.substring(PREDECESSOR_PREFIX.length())
        : history;
  }

  /** Returns the key that lists the configs of a topic that a restore has overridden. */
  public static String holdKey(String topic) {
    return "v1/hold/" + topic;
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

  /** Returns a new map of the original configs in a {@link #holdValue}. */
  public static Map<String, String> originalsOfHold(String value) {
    return DesiredState.parseSettings(value.split(" ", -1), 1);
  }

  /** Creates the ledger's topic, unless it exists. */
  public static void createTopic(Admin admin) throws ExecutionException, InterruptedException {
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

  /**
   * Reads the topic again if it has changed. The topic must exist.
   *
   * @throws LeaderNotAvailableException at once if the topic is offline
   */
  public void refresh(Admin admin) throws ExecutionException, InterruptedException {
    TopicDescription topic =
        admin.describeTopics(List.of(TOPIC)).allTopicNames().get().get(TOPIC);
    Node leader = topic.partitions().get(0).leader();
    if (leader == null || leader.isEmpty()) {
      throw new LeaderNotAvailableException("The topic " + TOPIC + " is offline.");
    }
    long end = admin
        .listOffsets(
            Map.of(PARTITION, OffsetSpec.latest()),
            new ListOffsetsOptions().timeoutMs(TIMEOUT_MILLIS))
        .partitionResult(PARTITION)
        .get()
        .offset();
    List<Object> current = List.of(topic.topicId(), end);
    if (!current.equals(version)) {
      // Read from the start, because a lost disk empties the topic without changing its id.
      Map<String, String> latest = readUpTo(end);
      entries.clear();
      apply(latest);
      version = current;
    }
  }

  /** Forgets the entries that were read, for a topic that no longer exists. */
  public void clear() {
    entries.clear();
    version = List.of();
  }

  private Map<String, String> readUpTo(long end) {
    Map<String, Object> config = new HashMap<>(clientConfig);
    config.put("auto.offset.reset", "earliest");
    config.put("allow.auto.create.topics", "false");
    // Closing a consumer waits for its last fetch.
    config.put("fetch.max.wait.ms", "20");
    Map<String, String> latest = new HashMap<>();
    try (Consumer<String, String> consumer =
        new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
      consumer.assign(List.of(PARTITION));
      Instant deadline = Instant.now().plusMillis(TIMEOUT_MILLIS);
      while (consumer.position(PARTITION, Duration.ofMillis(TIMEOUT_MILLIS)) < end) {
        if (Instant.now().isAfter(deadline)) {
          throw new TimeoutException("Timed out reading " + TOPIC + ".");
        }
        consumer
            .poll(Duration.ofSeconds(1))
            .forEach(each -> latest.put(String.valueOf(each.key()), each.value()));
      }
    }
    return latest;
  }

  private void apply(Map<String, String> changes) {
    entries.putAll(changes);
    entries.values().removeIf(value -> value == null);
  }

  /** Returns an entry as of the last refresh or write. */
  public Optional<String> get(String key) {
    return Optional.ofNullable(entries.get(key));
  }

  /** Returns a new map of the entries with a key prefix, keyed by the rest of their key. */
  public Map<String, String> entriesBelow(String prefix) {
    Map<String, String> found = new TreeMap<>();
    entries.forEach((key, value) -> {
      if (key.startsWith(prefix)) {
        found.put(key.substring(prefix.length()), value);
      }
    });
    return found;
  }

  /**
   * Returns whether the cluster was found to have no lost predecessor. The oldest backup program
   * wrote no verdict, so its backups count as one.
   */
  public boolean hasOwnHistory() {
    return get(HISTORY_KEY).map(OWN_HISTORY::equals).orElseGet(this::hasBackups);
  }

  /** Returns whether the cluster has backed up a topic. */
  public boolean hasBackups() {
    return !entriesBelow(topicKey("")).isEmpty();
  }

  /** Writes an entry. A null value deletes it. */
  public void write(String key, String value) throws ExecutionException, InterruptedException {
    write(Collections.singletonMap(key, value));
  }

  /**
   * Writes entries in the order of the map, and waits until they are acknowledged. A null value
   * deletes its entry.
   */
  public void write(Map<String, String> changes) throws ExecutionException, InterruptedException {
    if (changes.isEmpty()) {
      return;
    }
    Producer<String, String> producer =
        new KafkaProducer<>(producerConfig(), new StringSerializer(), new StringSerializer());
    try {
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
    } finally {
      producer.close(Duration.ZERO);
    }
    apply(changes);
  }

  private Map<String, Object> producerConfig() {
    Map<String, Object> config = new HashMap<>(clientConfig);
    // Disable idempotence: a duplicate ledger entry is harmless, and waiting for a producer id is
    // slow on a new cluster.
    config.put("enable.idempotence", "false");
    config.put("max.in.flight.requests.per.connection", "1");
    config.put("max.block.ms", TIMEOUT_MILLIS);
    config.put("request.timeout.ms", TIMEOUT_MILLIS / 2);
    config.put("delivery.timeout.ms", TIMEOUT_MILLIS);
    return config;
  }
}
