package io.github.kafkak3s.backup;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * Describes the topic that a restore will create, combining the backed-up topic with the settings
 * in kafka.yaml.
 */
final class TopicToRestore {
  private final String name;
  private final boolean isRenamed;
  private final Manifest.Topic saved;
  private final Map<Integer, RestorePlan.PartitionBackup> sources;
  private final Settings settings;
  private final Optional<String> gap;

  TopicToRestore(String savedName, String name, RestorePlan plan, Settings settings)
      throws IOException, InterruptedException {
    this.name = name;
    this.isRenamed = !name.equals(savedName);
    this.saved = plan.topic(savedName);
    this.sources = plan.findPartitionBackups(savedName);
    this.settings = settings;
    this.gap = plan.describeGap(saved, sources);
  }

  /** Describes the partitions that have no backup or only an outdated one, if there are any. */
  Optional<String> gap() {
    return gap;
  }

  String name() {
    return name;
  }

  Manifest.Topic backedUpTopic() {
    return saved;
  }

  /**
   * Returns the snapshot to restore each partition from, keyed by partition number. Partitions
   * without a backup are omitted.
   */
  Map<Integer, RestorePlan.PartitionBackup> partitionBackups() {
    return sources;
  }

  List<TopicPartition> partitions() {
    return IntStream.range(0, saved.partitionCount())
        .mapToObj(number -> new TopicPartition(name, number))
        .collect(Collectors.toList());
  }

  /**
   * Returns the topic config declared in kafka.yaml, which the provisioner would apply anyway. If
   * the topic is not declared, returns the config from the backup.
   */
  Map<String, String> config() {
    return settings.declaredConfig(name).orElseGet(saved::config);
  }

  int replicationFactor() {
    return settings
        .declaredReplicationFactor(name)
        .orElse(Math.min(saved.replicationFactor(), settings.brokerCount()));
  }

  long startOffset(TopicPartition partition) {
    RestorePlan.PartitionBackup source = sources.get(partition.partition());
    return source == null ? 0 : source.partition.startOffset();
  }

  long endOffset(TopicPartition partition) {
    RestorePlan.PartitionBackup source = sources.get(partition.partition());
    return source == null ? 0 : source.partition.endOffset();
  }

  long sizeInBytes(TopicPartition partition) {
    RestorePlan.PartitionBackup source = sources.get(partition.partition());
    return source == null ? 0 : source.partition.sizeInBytes();
  }

  /**
   * Returns the offsets to commit, by consumer group. The result is empty if the topic is restored
   * under a different name.
   */
  Map<String, Map<TopicPartition, OffsetAndMetadata>> groupOffsets() {
    Map<String, Map<TopicPartition, OffsetAndMetadata>> groups = new TreeMap<>();
    if (!isRenamed) {
      sources.forEach((number, source) -> source
          .partition
          .groupOffsets()
          .forEach((group, offset) -> groups
              .computeIfAbsent(group, key -> new HashMap<>())
              .put(new TopicPartition(name, number), offset)));
    }
    return groups;
  }

  Set<String> snapshotDescriptions() {
    Set<String> snapshots = new TreeSet<>();
    sources.values().forEach(source -> snapshots.add(source.snapshot.toString()));
    return snapshots;
  }
}
