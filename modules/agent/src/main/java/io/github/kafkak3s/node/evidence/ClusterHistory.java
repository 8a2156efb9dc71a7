package io.github.kafkak3s.node.evidence;

import static org.apache.kafka.common.config.TopicConfig.FLUSH_MESSAGES_INTERVAL_CONFIG;
import static org.apache.kafka.common.config.TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG;

import io.github.kafkak3s.program.memory.Fact;
import io.github.kafkak3s.program.memory.Memory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.metadata.ClientQuotaRecord;
import org.apache.kafka.common.metadata.ConfigRecord;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.RegisterBrokerRecord;
import org.apache.kafka.common.metadata.RemoveTopicRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * The facts in an unbroken range of the metadata log that matter to an election. All times are
 * offsets of that log. Anything may have changed before the range starts. Not thread-safe.
 */
public final class ClusterHistory {
  /** A time before all offsets. */
  public static final long NEVER = -1;

  private static final Set<String> DURABILITY_PROPERTIES = Set.of(
      MIN_IN_SYNC_REPLICAS_CONFIG, FLUSH_MESSAGES_INTERVAL_CONFIG, Durability.FLUSH_PROPERTY);

  private final long start;
  private final Map<Integer, BrokerHistory> brokers = new HashMap<>();
  private final Map<Uuid, Map<Integer, PartitionHistory>> partitionsByTopic = new HashMap<>();
  private final Map<String, Long> overridesSinceByTopic = new HashMap<>();
  private final Map<Uuid, String> createdTopics = new HashMap<>();
  private long dynamicDefaultsSince;
  private long reportsDueSince;
  private long lastPartitionChange;

  /** Creates an empty history, whose first record will have the given offset. */
  public ClusterHistory(long start) {
    this.start = start;
    this.dynamicDefaultsSince = start;
    this.reportsDueSince = start;
  }

  public BrokerHistory broker(int id) {
    return brokers.computeIfAbsent(id, key -> new BrokerHistory(dynamicDefaultsSince));
  }

  /**
   * Returns the time since which a partition has had its present set of replicas, and its topic has
   * had its present overrides of {@code min.insync.replicas} and {@code flush.messages}.
   */
  public long unchangedSince(TopicIdPartition partition) {
    return Math.max(
        partition(partition.topicId(), partition.partition()).replicasSince(),
        overridesSinceByTopic.getOrDefault(partition.topic(), start));
  }

  /**
   * Returns the last time at which a partition got a leader that may have lacked committed records:
   * after it was offline, or in an unclean election. Such a leader reuses their offsets.
   */
  public long lastRecovery(TopicIdPartition partition) {
    return partition(partition.topicId(), partition.partition()).recoveredAt();
  }

  /** Returns the brokers that have not been in sync since a partition's last unclean election. */
  public Set<Integer> outdatedAmong(TopicIdPartition partition, List<Integer> replicas) {
    PartitionHistory history = partition(partition.topicId(), partition.partition());
    return replicas.stream().filter(history::isOutdated).collect(Collectors.toSet());
  }

  /**
   * Tells the history a partition's replicas, which the log names only when they change.
   *
   * @param replicas the replicas at any time that this history covers
   */
  public void learnReplicas(TopicIdPartition partition, List<Integer> replicas) {
    partition(partition.topicId(), partition.partition()).learnReplicas(replicas);
  }

  /** Returns the time of the last event after which the brokers should report again. */
  long reportsDueSince() {
    return reportsDueSince;
  }

  long lastPartitionChange() {
    return lastPartitionChange;
  }

  /** Adds the next record of the log. */
  public void apply(long offset, ApiMessage record) {
    if (record instanceof PartitionChangeRecord) {
      changePartition(offset, (PartitionChangeRecord) record);
    } else if (record instanceof PartitionRecord) {
      createPartition(offset, (PartitionRecord) record);
    } else if (record instanceof ConfigRecord) {
      changeConfig(offset, (ConfigRecord) record);
    } else if (record instanceof ClientQuotaRecord) {
      addReport((ClientQuotaRecord) record);
    } else if (record instanceof RegisterBrokerRecord) {
      broker(((RegisterBrokerRecord) record).brokerId()).startRun(offset);
      // The log of a broker with a new disk starts at a snapshot, and lacks the earlier reports.
      reportsDueSince = offset;
    } else if (record instanceof TopicRecord) {
      createdTopics.put(((TopicRecord) record).topicId(), ((TopicRecord) record).name());
    } else if (record instanceof RemoveTopicRecord) {
      Uuid topic = ((RemoveTopicRecord) record).topicId();
      partitionsByTopic.remove(topic);
      overridesSinceByTopic.remove(createdTopics.remove(topic));
    }
  }

  private void createPartition(long offset, PartitionRecord record) {
    PartitionHistory created = new PartitionHistory(offset);
    created.learnReplicas(record.replicas());
    partitionsOf(record.topicId()).put(record.partitionId(), created);
    record.isr().forEach(id -> broker(id).markServing());
    reportsDueSince = offset;
  }

  private void changePartition(long offset, PartitionChangeRecord change) {
    PartitionHistory partition = partition(change.topicId(), change.partitionId());
    partition.apply(offset, change);
    if (change.isr() != null) {
      change.isr().forEach(id -> broker(id).markServing());
    }
    if (change.leader() >= 0) {
      broker(change.leader()).markServing();
    }
    lastPartitionChange = offset;
    if (partition.replicasSince() == offset || partition.recoveredAt() == offset) {
      reportsDueSince = offset;
    }
  }

  private void changeConfig(long offset, ConfigRecord record) {
    if (!DURABILITY_PROPERTIES.contains(record.name())) {
      return;
    }
    if (record.resourceType() == ConfigResource.Type.TOPIC.id()) {
      overridesSinceByTopic.put(record.resourceName(), offset);
    } else {
      brokers.clear();
      dynamicDefaultsSince = offset;
    }
    reportsDueSince = offset;
  }

  private void addReport(ClientQuotaRecord record) {
    if (record.remove() || record.entity().size() != 1) {
      return;
    }
    Memory.parseEntry(Fact.REPLICA_REPORT, String.valueOf(record.entity().get(0).entityName()))
        .filter(entry -> entry.getKey().matches("[0-9]{1,9}"))
        .ifPresent(entry -> ReplicaReport.parse(entry.getValue())
            .ifPresent(broker(Integer.parseInt(entry.getKey()))::add));
  }

  private PartitionHistory partition(Uuid topic, int number) {
    return partitionsOf(topic).computeIfAbsent(number, key -> new PartitionHistory(start));
  }

  private Map<Integer, PartitionHistory> partitionsOf(Uuid topic) {
    return partitionsByTopic.computeIfAbsent(topic, key -> new HashMap<>());
  }
}
