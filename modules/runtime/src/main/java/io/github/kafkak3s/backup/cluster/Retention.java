package io.github.kafkak3s.backup.cluster;

import io.github.kafkak3s.backup.job.Requests;
import io.github.kafkak3s.backup.job.Settings;
import io.github.kafkak3s.backup.repository.TopicToRestore;
import io.github.kafkak3s.program.admin.DynamicConfigs;
import io.github.kafkak3s.program.ledger.BackupLedger;
import io.github.kafkak3s.program.memory.Fact;
import io.github.kafkak3s.program.memory.Memory;
import io.github.kafkak3s.program.retention.BrokerDefaults;
import io.github.kafkak3s.program.retention.Limit;
import io.github.kafkak3s.program.retention.RetentionRules;
import io.github.kafkak3s.program.retention.Suspension;
import io.github.kafkak3s.program.retention.TopicFacts;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;

/**
 * Suspends and resumes the retention of restored topics.
 *
 * <p>A topic is created without retention limits, so that Kafka deletes nothing while it is
 * restored. It also gets the {@code delete} policy, because Kafka cannot set the start offset of a
 * compacted topic. The ledger has the topic's own values, so that the provisioner can go back to
 * them when {@code restore} is removed. Until its replicas are complete, the topic also syncs every
 * append, so that a power cut after the restore loses none of them.
 */
public final class Retention {
  private static final String FLUSH_MESSAGES = TopicConfig.FLUSH_MESSAGES_INTERVAL_CONFIG;
  private static final List<String> EXPIRY = List.of(Limit.TIME.property(), Limit.SIZE.property());

  private final Admin admin;
  private final Settings settings;
  private final BackupLedger ledger;
  private final Map<String, String> defaults = new HashMap<>();

  public Retention(Admin admin, Settings settings, BackupLedger ledger) {
    this.admin = admin;
    this.settings = settings;
    this.ledger = ledger;
  }

  /** Returns the config with which a topic is created. */
  public static Map<String, String> suspendedConfig(TopicToRestore topic) {
    Map<String, String> config = new TreeMap<>(topic.config());
    config.putAll(Limit.KEEP_EVERYTHING);
    config.put(FLUSH_MESSAGES, "1");
    return config;
  }

  /** Returns a topic's config overrides, with its own values in place of the suspended values. */
  public static Map<String, String> withoutSuspension(
      BackupLedger ledger, String topic, Map<String, String> overrides) {
    return ledger
        .get(BackupLedger.holdKey(topic))
        .map(hold -> new Suspension(BackupLedger.originalsOfHold(hold), false).undo(overrides))
        .orElse(overrides);
  }

  /** Keeps the provisioner from applying earlier requests to keep less to the restored records. */
  public void voidRequests(Collection<TopicToRestore> topics)
      throws ExecutionException, InterruptedException {
    if (topics.isEmpty()) {
      return;
    }
    Memory memory = Memory.read(admin);
    topics.forEach(topic -> memory.put(Fact.RESTORED_TOPIC, topic.name(), ""));
    memory.save();
  }

  /** Returns the ledger entry that must be written before a topic is created. */
  public Map<String, String> holdEntry(TopicToRestore topic)
      throws ExecutionException, InterruptedException {
    return Map.of(
        BackupLedger.holdKey(topic.name()), holdValue(topic, Limit.KEEP_EVERYTHING.keySet()));
  }

  private String holdValue(TopicToRestore topic, Collection<String> names)
      throws ExecutionException, InterruptedException {
    Map<String, String> config = configOf(topic);
    Map<String, String> originals = new TreeMap<>();
    names.forEach(name -> originals.put(name, config.getOrDefault(name, "")));
    return BackupLedger.holdValue(settings.restoreId(), originals);
  }

  public boolean isSuspended(TopicToRestore topic) {
    return ledger.get(BackupLedger.holdKey(topic.name())).isPresent();
  }

  /**
   * Gives restored topics their own config. If retention would delete restored records at once, it
   * stays suspended, unless kafka.yaml allows their loss.
   */
  public void resume(Collection<TopicToRestore> topics)
      throws ExecutionException, InterruptedException {
    Map<TopicPartition, Long> retained = findFirstRetainedOffsets(topics);
    Map<ConfigResource, Collection<AlterConfigOp>> changes = new HashMap<>();
    Map<String, String> holds = new HashMap<>();
    for (TopicToRestore topic : topics) {
      boolean wouldDelete = exceedsSizeLimit(topic)
          || topic.partitions().stream()
              .anyMatch(each -> retained.getOrDefault(each, 0L) > topic.startOffset(each));
      boolean staysSuspended = wouldDelete && mayStaySuspended(topic);
      Map<String, String> config = new HashMap<>(configOf(topic));
      if (staysSuspended) {
        EXPIRY.forEach(name -> config.put(name, Limit.KEEP_EVERYTHING.get(name)));
      }
      List<AlterConfigOp> operations = new ArrayList<>();
      List<String> overridden = new ArrayList<>(Limit.PROPERTIES);
      overridden.add(FLUSH_MESSAGES);
      for (String name : overridden) {
        String value = config.get(name);
        operations.add(new AlterConfigOp(
            new ConfigEntry(name, value), value == null ? OpType.DELETE : OpType.SET));
      }
      changes.put(new ConfigResource(ConfigResource.Type.TOPIC, topic.name()), operations);
      holds.put(
          BackupLedger.holdKey(topic.name()), staysSuspended ? holdValue(topic, EXPIRY) : null);
    }
    if (!changes.isEmpty()) {
      Requests.retry(() -> admin.incrementalAlterConfigs(changes).all().get());
      ledger.write(holds);
    }
  }

  /** An automatic restore only continues a suspension, because no commit would end a new one. */
  private boolean mayStaySuspended(TopicToRestore topic) {
    if (settings.isAutomaticRestore()) {
      return topic.backedUpTopic().isRetentionSuspended();
    }
    return !settings.allows(Settings.Waiver.EXPIRED_RECORDS);
  }

  /**
   * Returns the offset of the first record that is within {@code retention.ms}, or the end of the
   * backup if there is none. Omits the partitions in which no record has expired.
   */
  public Map<TopicPartition, Long> findFirstRetainedOffsets(Collection<TopicToRestore> topics)
      throws ExecutionException, InterruptedException {
    Map<TopicPartition, OffsetSpec> request = new HashMap<>();
    Map<TopicPartition, Long> ends = new HashMap<>();
    long now = Instant.now().toEpochMilli();
    for (TopicToRestore topic : topics) {
      long millis = limit(topic, Limit.TIME);
      for (TopicPartition partition : topic.partitions()) {
        if (millis < now && topic.startOffset(partition) < topic.endOffset(partition)) {
          request.put(partition, OffsetSpec.forTimestamp(now - millis));
          ends.put(partition, topic.endOffset(partition));
        }
      }
    }
    Map<TopicPartition, Long> offsets = Requests.retry(() ->
        Requests.offsets(admin, request.keySet(), request::get, IsolationLevel.READ_UNCOMMITTED));
    // Offsets before the first record, such as those of an aborted transaction, have not expired.
    Map<TopicPartition, Long> firstRecords = Requests.retry(() -> Requests.offsets(
        admin,
        request.keySet(),
        each -> OffsetSpec.forTimestamp(0),
        IsolationLevel.READ_UNCOMMITTED));
    offsets.entrySet().removeAll(firstRecords.entrySet());
    offsets.replaceAll((partition, offset) ->
        offset < 0 ? ends.get(partition) : Math.min(offset, ends.get(partition)));
    return offsets;
  }

  /** Returns whether {@code retention.bytes} would delete restored records at once. */
  public boolean exceedsSizeLimit(TopicToRestore topic)
      throws ExecutionException, InterruptedException {
    long bytes = limit(topic, Limit.SIZE);
    return bytes != Limit.UNLIMITED
        && topic.partitions().stream()
            .flatMap(each -> topic.backupOf(each).flatMap(backup -> backup.segments).stream())
            .anyMatch(segments -> segments.losesSegmentAt(bytes));
  }

  /** Returns the retention settings that a topic gets instead of the declared settings. */
  public Map<String, String> heldSettings(TopicToRestore topic)
      throws ExecutionException, InterruptedException {
    Map<String, String> held = Limit.settingsIn(configOf(topic));
    held.entrySet().removeAll(topic.config().entrySet());
    return held;
  }

  private long limit(TopicToRestore topic, Limit limit)
      throws ExecutionException, InterruptedException {
    return limit.amount(configOf(topic), defaults());
  }

  /**
   * Returns the overrides that a topic gets after its suspension. Under its own name, it keeps at
   * least as much as in the backup, because the provisioner may have been holding a reduction.
   */
  private Map<String, String> configOf(TopicToRestore topic)
      throws ExecutionException, InterruptedException {
    if (!topic.name().equals(topic.savedName())
        || settings.allows(Settings.Waiver.EXPIRED_RECORDS)) {
      return topic.config();
    }
    TopicFacts facts = new TopicFacts(topic.config(), topic.backedUpTopic().config())
        .empty(topic.partitions().stream().allMatch(each -> topic.offsetCount(each) == 0));
    return RetentionRules.decide(facts, BrokerDefaults.uniform(defaults())).config();
  }

  private Map<String, String> defaults() throws ExecutionException, InterruptedException {
    if (defaults.isEmpty()) {
      defaults.putAll(new DynamicConfigs(admin).fetchTopicDefaults());
    }
    return defaults;
  }
}
