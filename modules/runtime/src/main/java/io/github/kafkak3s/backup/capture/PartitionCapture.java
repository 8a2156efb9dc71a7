package io.github.kafkak3s.backup.capture;

import io.github.kafkak3s.backup.cluster.Retention;
import io.github.kafkak3s.backup.job.Disk;
import io.github.kafkak3s.backup.job.Requests;
import io.github.kafkak3s.backup.job.Settings;
import io.github.kafkak3s.backup.repository.EarlyDeletions;
import io.github.kafkak3s.backup.repository.Manifest;
import io.github.kafkak3s.backup.repository.Origins;
import io.github.kafkak3s.backup.segments.BatchReader;
import io.github.kafkak3s.backup.segments.SegmentLinks;
import io.github.kafkak3s.program.ledger.BackupLedger;
import io.github.kafkak3s.program.placement.MinIsrCaps;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Captures the partitions that have an in-sync replica on one broker, by hard-linking their segment
 * files. The files are linked after the {@link ClusterMoment} has been read, so they contain every
 * record up to its end offsets.
 */
public final class PartitionCapture {
  private final Admin admin;
  private final Settings settings;
  private final BackupLedger ledger;
  private final List<Disk> disks;
  private final Manifest manifest = new Manifest();
  private final Set<String> tieredTopics = new TreeSet<>();
  private final Set<String> laggingPartitions = new TreeSet<>();
  private final Set<String> offlinePartitions = new TreeSet<>();
  private Instant time;

  PartitionCapture(Admin admin, Settings settings, BackupLedger ledger, List<Disk> disks) {
    this.admin = admin;
    this.settings = settings;
    this.ledger = ledger;
    this.disks = disks;
  }

  /**
   * Hard-links the segment files into the link directory of each disk, and returns the backup
   * manifest.
   */
  Manifest run() throws IOException, ExecutionException, InterruptedException {
    Map<String, TopicDescription> topics = addTopicsToManifest();
    Set<TopicPartition> online = new HashSet<>();
    topics.forEach((name, topic) -> topic.partitions().stream()
        .filter(Requests::hasLeader)
        .forEach(info -> online.add(new TopicPartition(name, info.partition()))));
    Set<TopicPartition> partitions = findInSyncPartitions(topics);
    ClusterMoment moment = new ClusterMoment(admin, online);
    time = moment.time;
    // Check the ISR again: only a replica that is still in sync is sure to have every record below
    // the end offsets.
    partitions.retainAll(findInSyncPartitions(Requests.describeTopics(admin, topics.keySet())));
    if (partitions.isEmpty() && !(laggingPartitions.isEmpty() && offlinePartitions.isEmpty())) {
      throw new IOException("The broker is not in sync for any of its partitions.");
    }
    for (TopicPartition partition : partitions) {
      linkSegments(partition, moment.positions.get(partition));
    }
    moment.positions.forEach((partition, position) -> manifest
        .topic(partition.topic())
        .orElseThrow()
        .addPosition(partition.partition(), position));
    Origins.fetch(admin, online)
        .forEach((partition, origin) -> manifest
            .topic(partition.topic())
            .orElseThrow()
            .setOrigin(partition.partition(), origin));
    EarlyDeletions.findYoungRecords(admin, partitions, manifest, time);
    manifest.markWholeCluster();
    return manifest;
  }

  /** Returns the moment that {@link #run} has captured. */
  Instant time() {
    return time;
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

  /** Returns this broker's partitions that no broker can back up, because they have no leader. */
  Set<String> offlinePartitions() {
    return offlinePartitions;
  }

  private Map<String, TopicDescription> addTopicsToManifest()
      throws ExecutionException, InterruptedException {
    Set<String> names = new TreeSet<>(admin.listTopics().names().get());
    names.removeIf(name -> Manifest.isSystemTopic(name) || settings.isExcluded(name));
    List<ConfigResource> resources = new ArrayList<>();
    names.forEach(name -> resources.add(new ConfigResource(ConfigResource.Type.TOPIC, name)));
    Map<String, TopicDescription> topics = new TreeMap<>(Requests.describeTopics(admin, names));
    Map<ConfigResource, Config> configs = admin.describeConfigs(resources).all().get();
    for (ConfigResource resource : resources) {
      TopicDescription topic = topics.get(resource.name());
      Map<String, String> config = topicLevelOverrides(configs.get(resource));
      if (Boolean.parseBoolean(config.get("remote.storage.enable"))) {
        tieredTopics.add(topic.name());
        topics.remove(topic.name());
        continue;
      }
      config = Retention.withoutSuspension(ledger, topic.name(), config);
      // Use the smallest replica count, because a partition that is being reassigned temporarily
      // has additional replicas.
      int replicas = topic.partitions().stream()
          .mapToInt(partition -> partition.replicas().size())
          .min()
          .orElseThrow();
      Manifest.Topic saved = manifest.addTopic(
          topic.name(), topic.topicId().toString(), topic.partitions().size(), replicas, config);
      if (ledger.get(BackupLedger.holdKey(topic.name())).isPresent()) {
        saved.markRetentionSuspended();
      }
      String policy = configs.get(resource).get("cleanup.policy").value();
      if (config.getOrDefault("cleanup.policy", policy).contains("compact")) {
        saved.markCompacted();
      } else {
        recordRetention(saved, configs.get(resource));
      }
    }
    return topics;
  }

  private static void recordRetention(Manifest.Topic topic, Config config) {
    long millis = Long.parseLong(config.get("retention.ms").value());
    // Kafka Streams purges topics that have no time limit, which older clients set as a huge value.
    if (millis > 0 && millis < Long.MAX_VALUE) {
      topic.setRetention(millis, Long.parseLong(config.get("retention.bytes").value()));
    }
  }

  public static Map<String, String> topicLevelOverrides(Config config) {
    Map<String, String> own = new TreeMap<>();
    for (ConfigEntry entry : config.entries()) {
      if (entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG
          && entry.value() != null) {
        own.put(entry.name(), entry.value());
      }
    }
    Map<String, String> saved = new TreeMap<>(MinIsrCaps.withoutCap(own));
    saved.keySet().removeIf(name -> name.endsWith(".throttled.replicas"));
    return saved;
  }

  private Set<TopicPartition> findInSyncPartitions(Map<String, TopicDescription> topics)
      throws IOException {
    int broker = disks.get(0).brokerId();
    Set<TopicPartition> inSync = new HashSet<>();
    for (TopicDescription topic : topics.values()) {
      for (TopicPartitionInfo info : topic.partitions()) {
        TopicPartition partition = new TopicPartition(topic.name(), info.partition());
        if (Requests.hasLeader(info) && info.isr().stream().anyMatch(node -> node.id() == broker)) {
          inSync.add(partition);
        } else if (info.replicas().stream().anyMatch(node -> node.id() == broker)) {
          Set<String> skipped = Requests.hasLeader(info) ? laggingPartitions : offlinePartitions;
          skipped.add(partition.toString());
        }
      }
    }
    return inSync;
  }

  private void linkSegments(TopicPartition partition, Manifest.Position position)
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
        Manifest.Partition saved = topic.addPartition(
            partition.partition(),
            parent.toString(),
            Math.max(position.startOffset, first),
            Math.max(position.endOffset, active),
            bytes,
            segments.size());
        saved.setSegmentOffsets(first, active);
        saved.setFirstSegmentBytes(Files.size(segments.get(0)));
        return;
      }
    }
    throw new IOException("Partition " + partition + " was moved or deleted during the backup.");
  }
}
