package io.github.kafkak3s.backup;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** A topic as the restore will create it: from the backup, with the settings of kafka.yaml. */
final class RestoredTopic {
  private final String name;
  private final boolean isRenamed;
  private final Manifest.Topic saved;
  private final Map<Integer, RestorePlan.Source> sources;
  private final Settings settings;

  RestoredTopic(String savedName, String name, RestorePlan plan, Settings settings)
      throws IOException, InterruptedException {
    this.name = name;
    this.isRenamed = !name.equals(savedName);
    this.saved = plan.topic(savedName);
    this.sources = plan.sources(savedName);
    this.settings = settings;
  }

  String name() {
    return name;
  }

  Manifest.Topic saved() {
    return saved;
  }

  /** Returns the sources by partition number. A partition without a backup has none. */
  Map<Integer, RestorePlan.Source> sources() {
    return sources;
  }

  List<TopicPartition> partitions() {
    return IntStream.range(0, saved.partitionCount())
        .mapToObj(number -> new TopicPartition(name, number))
        .collect(Collectors.toList());
  }

  /** Returns the declared config, which the provisioner would apply anyway, or the saved one. */
  Map<String, String> config() {
    return settings.declaredConfig(name).orElseGet(saved::config);
  }

  int replicationFactor() {
    return settings
        .declaredReplicationFactor(name)
        .orElse(Math.min(saved.replicationFactor(), settings.brokerCount()));
  }

  long startOffset(TopicPartition partition) {
    RestorePlan.Source source = sources.get(partition.partition());
    return source == null ? 0 : source.partition.startOffset();
  }

  long endOffset(TopicPartition partition) {
    RestorePlan.Source source = sources.get(partition.partition());
    return source == null ? 0 : source.partition.endOffset();
  }

  long bytes(TopicPartition partition) {
    RestorePlan.Source source = sources.get(partition.partition());
    return source == null ? 0 : source.partition.bytes();
  }

  /** Returns the offsets to commit, by consumer group. A copy under another name gets none. */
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

  /** Returns the descriptions of the snapshots that the partitions come from. */
  Set<String> snapshots() {
    Set<String> snapshots = new TreeSet<>();
    sources.values().forEach(source -> snapshots.add(source.snapshot.toString()));
    return snapshots;
  }
}
