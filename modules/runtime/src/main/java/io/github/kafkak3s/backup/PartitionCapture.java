package io.github.kafkak3s.backup;

import static org.apache.kafka.common.config.TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Captures the partitions that have an in-sync replica on one broker, by hard-linking their segment
 * files and writing a manifest.
 *
 * <p>It reads the consumer group offsets first, then the end offsets, and links the files last.
 * This order guarantees that no group offset is beyond an end offset, and that the files contain
 * every record up to the end offsets.
 */
final class PartitionCapture {
  /**
   * How long to wait for transaction markers, which reach the partitions shortly after the
   * producer's commit returns.
   */
  private static final long TRANSACTION_MARKER_DELAY_MILLIS = 1_000;

  private static final Pattern SAVED_MIN_ISR = Pattern.compile(Integer.MAX_VALUE + ":([0-9]+)");

  private final Admin admin;
  private final Settings settings;
  private final List<Disk> disks;
  private final Manifest manifest = new Manifest();
  private final Set<String> tieredTopics = new TreeSet<>();
  private final Set<String> laggingPartitions = new TreeSet<>();

  PartitionCapture(Admin admin, Settings settings, List<Disk> disks) {
    this.admin = admin;
    this.settings = settings;
    this.disks = disks;
  }

  /**
   * Hard-links the segment files into the link directory of each disk, and returns the backup
   * manifest.
   */
  Manifest run() throws IOException, ExecutionException, InterruptedException {
    addTopicsToManifest();
    Map<String, Map<TopicPartition, OffsetAndMetadata>> groups = fetchGroupOffsets();
    Thread.sleep(TRANSACTION_MARKER_DELAY_MILLIS);
    Set<TopicPartition> partitions = fetchInSyncPartitions();
    Map<TopicPartition, Long> starts = fetchOffsets(admin, partitions, OffsetSpec.earliest());
    Map<TopicPartition, Long> ends = fetchOffsets(admin, partitions, OffsetSpec.latest());
    // Check the ISR again: only a replica that is still in sync is sure to have every record below
    // the end offsets.
    partitions.retainAll(fetchInSyncPartitions());
    if (partitions.isEmpty() && !laggingPartitions.isEmpty()) {
      throw new IOException("The broker is not in sync for any of its partitions.");
    }
    for (TopicPartition partition : partitions) {
      Manifest.Partition saved =
          linkSegments(partition, starts.get(partition), ends.get(partition));
      groups.forEach((group, offsets) -> {
        if (offsets.get(partition) != null) {
          saved.addGroupOffset(group, offsets.get(partition));
        }
      });
    }
    for (Disk disk : disks) {
      Path file = Files.createDirectories(disk.linksDirectory()).resolve(Manifest.FILE);
      Files.writeString(file, manifest.toPropertiesText());
    }
    return manifest;
  }

  /**
   * Returns the topics that were skipped because some of their records are in remote (tiered)
   * storage.
   */
  Set<String> tieredTopics() {
    return tieredTopics;
  }

  /** Returns the partitions that were skipped because this broker's replica is not in sync. */
  Set<String> laggingPartitions() {
    return laggingPartitions;
  }

  private void addTopicsToManifest() throws ExecutionException, InterruptedException {
    Set<String> names = new TreeSet<>(admin.listTopics().names().get());
    names.removeIf(name -> name.equals(Ledger.TOPIC) || settings.isExcluded(name));
    List<ConfigResource> resources = new ArrayList<>();
    names.forEach(name -> resources.add(new ConfigResource(ConfigResource.Type.TOPIC, name)));
    Map<String, TopicDescription> topics = describeTopics(names);
    Map<ConfigResource, Config> configs = admin.describeConfigs(resources).all().get();
    for (ConfigResource resource : resources) {
      TopicDescription topic = topics.get(resource.name());
      Map<String, String> config = topicLevelOverrides(configs.get(resource));
      if (Boolean.parseBoolean(config.get("remote.storage.enable"))) {
        tieredTopics.add(topic.name());
        continue;
      }
      // Use the smallest replica count, because a partition that is being reassigned temporarily
      // has additional replicas.
      int replicas = topic.partitions().stream()
          .mapToInt(partition -> partition.replicas().size())
          .min()
          .orElseThrow();
      manifest.addTopic(
          topic.name(), topic.topicId().toString(), topic.partitions().size(), replicas, config);
    }
  }

  static Map<String, String> topicLevelOverrides(Config config) {
    Map<String, String> own = new TreeMap<>();
    for (ConfigEntry entry : config.entries()) {
      if (entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG
          && entry.value() != null
          && !entry.name().endsWith(".throttled.replicas")) {
        own.put(entry.name(), entry.value());
      }
    }
    // Undo the temporary cap that the provisioner's MinIsrCaps sets while replicas move.
    ConfigEntry saved = config.get("leader.replication.throttled.replicas");
    Matcher original = SAVED_MIN_ISR.matcher(saved == null ? "" : String.valueOf(saved.value()));
    if (original.matches()) {
      own.put(MIN_IN_SYNC_REPLICAS_CONFIG, original.group(1));
      own.remove(MIN_IN_SYNC_REPLICAS_CONFIG, "0");
    }
    return own;
  }

  private Map<String, Map<TopicPartition, OffsetAndMetadata>> fetchGroupOffsets()
      throws ExecutionException, InterruptedException {
    Map<String, ListConsumerGroupOffsetsSpec> groups = new HashMap<>();
    for (var group : admin.listConsumerGroups().all().get()) {
      groups.put(group.groupId(), new ListConsumerGroupOffsetsSpec());
    }
    return groups.isEmpty()
        ? Map.of()
        : admin.listConsumerGroupOffsets(groups).all().get();
  }

  private Set<TopicPartition> fetchInSyncPartitions()
      throws IOException, ExecutionException, InterruptedException {
    int broker = disks.get(0).brokerId();
    Set<TopicPartition> inSync = new HashSet<>();
    for (TopicDescription topic : describeTopics(manifest.topicNames()).values()) {
      for (TopicPartitionInfo info : topic.partitions()) {
        TopicPartition partition = new TopicPartition(topic.name(), info.partition());
        boolean hasLeader = info.leader() != null && !info.leader().isEmpty();
        if (hasLeader && info.isr().stream().anyMatch(node -> node.id() == broker)) {
          inSync.add(partition);
        } else if (info.replicas().stream().anyMatch(node -> node.id() == broker)) {
          laggingPartitions.add(partition.toString());
        }
      }
    }
    return inSync;
  }

  private Manifest.Partition linkSegments(TopicPartition partition, long start, long end)
      throws IOException, InterruptedException {
    Manifest.Topic topic = manifest.topic(partition.topic()).orElseThrow();
    for (Disk disk : disks) {
      Path directory = disk.logDirectory().resolve(partition.toString());
      if (Disk.belongsToTopic(directory, topic.id())) {
        Path parent = disk.linksDirectory().resolve("topics").resolve(partition.topic());
        Path links = parent.resolve(Integer.toString(partition.partition()));
        SegmentLinks.create(directory, links);
        List<Path> segments = Disk.list(links);
        long bytes = 0;
        for (Path segment : segments) {
          bytes += Files.size(segment);
        }
        long first = BatchReader.baseOffsetOf(segments.get(0));
        // Extend the backup at least to the start of the active segment, because compaction may
        // have replaced a record with a newer record anywhere before that segment.
        long active = BatchReader.baseOffsetOf(segments.get(segments.size() - 1));
        return topic.addPartition(
            partition.partition(),
            parent.toString(),
            Math.max(start, first),
            Math.max(end, active),
            bytes,
            segments.size());
      }
    }
    throw new IOException("Partition " + partition + " was moved or deleted during the backup.");
  }

  private Map<String, TopicDescription> describeTopics(Collection<String> topics)
      throws ExecutionException, InterruptedException {
    return admin.describeTopics(topics).allTopicNames().get();
  }

  static Map<TopicPartition, Long> fetchOffsets(
      Admin admin, Collection<TopicPartition> partitions, OffsetSpec spec)
      throws ExecutionException, InterruptedException {
    Map<TopicPartition, OffsetSpec> request = new HashMap<>();
    partitions.forEach(partition -> request.put(partition, spec));
    Map<TopicPartition, Long> offsets = new HashMap<>();
    admin.listOffsets(request).all().get().forEach((key, info) -> offsets.put(key, info.offset()));
    return offsets;
  }
}
