package io.github.kafkak3s.faults.history;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The topics that the workload creates. None of them may delete an acknowledged key during a run.
 */
public enum WorkloadTopic {
  PLAIN(Map.of("retention.ms", "-1")),
  TIMED(Map.of("retention.ms", "604800000", "segment.ms", "10000")),
  COMPACTED(Map.of(
      "cleanup.policy", "compact", "segment.ms", "10000", "min.cleanable.dirty.ratio", "0.01")),
  TRANSACTIONS(Map.of()),
  /** Has two replicas, and takes writes only while both are in sync. Not every run has it. */
  PAIR(Map.of());

  /** The topics of every run. */
  public static final List<WorkloadTopic> STANDARD = List.of(PLAIN, TIMED, COMPACTED, TRANSACTIONS);

  /** The topics that the consumer group reads. */
  public static final List<WorkloadTopic> CONSUMED = List.of(PLAIN, TRANSACTIONS);

  public static final int PARTITIONS = 3;

  @SuppressWarnings("ImmutableEnumChecker") // Map.of is immutable.
  private final Map<String, String> config;

  WorkloadTopic(Map<String, String> config) {
    this.config = config;
  }

  public Map<String, String> config() {
    return config;
  }

  /** Returns the replication factor of a topic that does not have the cluster's default. */
  public Optional<Integer> replicas() {
    return this == PAIR ? Optional.of(2) : Optional.empty();
  }

  public boolean hasPartition(String partition) {
    return partition.startsWith(topicName() + "-");
  }

  /** Returns the topic of a partition, or empty if a commit has added the topic. */
  public static Optional<WorkloadTopic> of(String partition) {
    return Stream.of(values()).filter(topic -> topic.hasPartition(partition)).findFirst();
  }

  public String topicName() {
    return name().toLowerCase(Locale.ROOT);
  }

  public List<String> partitions() {
    return partitionsOf(topicName());
  }

  public static List<String> partitionsOf(String topic) {
    return IntStream.range(0, PARTITIONS).mapToObj(index -> topic + "-" + index).toList();
  }
}
