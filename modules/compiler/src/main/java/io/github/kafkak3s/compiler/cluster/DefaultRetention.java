package io.github.kafkak3s.compiler.cluster;

import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.spec.PoolSpec;
import io.github.kafkak3s.core.kafka.BrokerConfig;
import io.github.kafkak3s.core.kafka.OptionCatalogue;
import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.core.kubernetes.Quantity;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Computes the default retention size. Kafka's own default only limits the retention time, so busy
 * topics can fill the disk.
 *
 * <p>The limit is chosen so that four full partitions use 80% of a volume. If a topic with default
 * settings puts more than four partitions on a volume, that number is used instead. Few topics grow
 * that large, and a lower limit would delete their records while the disk is nearly empty.
 */
public final class DefaultRetention {
  private static final String RETENTION_BYTES_PROPERTY = "log.retention.bytes";
  static final String SEGMENT_BYTES_PROPERTY = "log.segment.bytes";
  private static final String FLUSH_MESSAGES_PROPERTY = "log.flush.interval.messages";
  private static final int MIN_PARTITIONS_PER_VOLUME = 4;
  private static final long MEBI = 1L << 20;

  /** The minimum segment size in MiB. A segment must hold the largest record batch. */
  private static final long MIN_SEGMENT_MIB = 64;

  private DefaultRetention() {}

  /** The size limit of a partition and the size of its segments, in bytes. */
  public record Limits(long retentionBytes, long segmentBytes) {}

  /** Returns the limits of a new broker that has one volume and no Kafka properties of its own. */
  public static Limits limitsFor(String volumeSize, OptionCatalogue catalogue) {
    BrokerConfig config = new BrokerConfig(Map.of(), catalogue);
    Storage storage = new Storage(volumeSize, "", 1, Storage.DEFAULT_DIRECTORY);
    BrokerConfig derived = new BrokerConfig(
        DefaultSegmentSize.addTo(defaultRetentionProperties(config, storage, 1), config, storage),
        catalogue);
    return new Limits(
        derived.longValue(RETENTION_BYTES_PROPERTY), derived.longValue(SEGMENT_BYTES_PROPERTY));
  }

  /**
   * Returns a broker's default retention properties. The result is empty if kafka.yaml sets a
   * retention size, a retention time above Kafka's default, or compaction.
   *
   * @param config the Kafka properties in kafka.yaml
   * @param storage the broker's volumes
   * @param partitions the number of partitions that the broker holds of a topic with default
   *     settings
   */
  static Map<String, String> defaultRetentionProperties(
      BrokerConfig config, Storage storage, int partitions) {
    Map<String, String> options = new LinkedHashMap<>();
    if (config.explicitValues().containsKey(RETENTION_BYTES_PROPERTY)
        || config.exceedsDefaultRetention(config.retentionMillis())
        || config.stringValue("log.cleanup.policy").equals("compact")) {
      return options;
    }
    int onVolume = (partitions + storage.volumes() - 1) / storage.volumes();
    long share = Quantity.of(storage.size()).mebibytes()
        * 8
        / 10
        / Math.max(MIN_PARTITIONS_PER_VOLUME, onVolume);
    // Reduce the segment size on a small volume, because Kafka never deletes the active segment.
    boolean isWritten = config.explicitValues().containsKey(SEGMENT_BYTES_PROPERTY);
    long written = isWritten ? config.longValue(SEGMENT_BYTES_PROPERTY) / MEBI : 0;
    long ofKafka = Long.parseLong(config.catalogue().defaultOf(SEGMENT_BYTES_PROPERTY)) / MEBI;
    long least = Math.max(MIN_SEGMENT_MIB, config.longValue("message.max.bytes") / MEBI + 1);
    long segment = written > 0 ? written : Math.min(ofKafka, Math.max(least, share / 4));
    // Leave room for one segment, because a partition can exceed its retention limit by that much.
    long kept = Math.max(1, Math.max(share - segment, share / 4));
    options.put(RETENTION_BYTES_PROPERTY, Long.toString(kept * MEBI));
    if (segment < ofKafka && !isWritten) {
      options.put(SEGMENT_BYTES_PROPERTY, Long.toString(segment * MEBI));
    }
    return options;
  }

  /** Returns whether kafka.yaml sets the retention size of a pool. */
  static boolean isRetentionSizeConfigured(KafkaSpec spec, Pool pool) {
    return spec.value(KafkaSpec.CONFIG).containsKey(RETENTION_BYTES_PROPERTY)
        || pool.spec().value(PoolSpec.CONFIG).containsKey(RETENTION_BYTES_PROPERTY);
  }

  /** Returns a note that explains the derived retention size of a new cluster. */
  public static List<String> derivedRetentionNotes(Cluster cluster) {
    for (Pool pool : cluster.pools()) {
      String kept = pool.nodes().get(0).options().get(RETENTION_BYTES_PROPERTY);
      if (kept != null && !isRetentionSizeConfigured(cluster.spec(), pool)) {
        return List.of(
            ("Kafka deletes the oldest records of a partition once it exceeds %s MiB. The plugin "
                    + "derived this limit from the disk size %s. To change the limit, set "
                    + "log.retention.bytes in spec.config")
                .formatted(Long.parseLong(kept) / MEBI, pool.storage().size()));
      }
    }
    return List.of();
  }

  /**
   * Returns a note for each default of a new cluster that the brokers lack, because the cluster's
   * first bundle had {@code bootstrap: false}.
   */
  public static List<String> missingDefaultsNotes(Cluster cluster) {
    String reason = "The cluster began with bootstrap: false and may have records, so ";
    List<String> notes = new ArrayList<>();
    if (anyBrokerLacks(cluster, FLUSH_MESSAGES_PROPERTY)) {
      notes.add(reason + "it does not sync writes. To sync them, set " + FLUSH_MESSAGES_PROPERTY
          + ": 1 in spec.config");
    }
    if (anyBrokerLacks(cluster, RETENTION_BYTES_PROPERTY)) {
      notes.add(reason + "its partitions get no size limit. To add one, set "
          + RETENTION_BYTES_PROPERTY
          + " in spec.config. Kafka then deletes the oldest records of larger partitions");
    }
    return notes;
  }

  private static boolean anyBrokerLacks(Cluster cluster, String property) {
    return cluster.pools().stream()
        .filter(pool -> pool.has(Role.BROKER))
        .anyMatch(pool -> !pool.nodes().get(0).options().containsKey(property));
  }
}
