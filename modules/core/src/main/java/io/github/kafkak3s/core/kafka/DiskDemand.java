package io.github.kafkak3s.core.kafka;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Adds up the disk space that topics can use, and compares the total with a broker's disk. */
public final class DiskDemand {
  /** The end of every help text that lowers a size limit. */
  public static final String DELETION_WARNING =
      ". Warning: Kafka then deletes the oldest records of any partition that exceeds the limit";

  /** The advice if no common limit is useful. */
  public static final String INDIVIDUAL_LIMITS_HELP =
      "set retention.bytes and segment.bytes in each topic to the size that it needs, and enlarge the volumes if their total does not fit";

  private static final long MEBI = 1L << 20;

  /**
   * The smallest partition size that is advised for several topics. Most of them stay small, so a
   * lower limit would only delete the records of the few large topics.
   */
  private static final long MIN_COMMON_SHARE_MIB = 128;

  private record TopicSize(long replicas, double replicaMib) {}

  private final List<TopicSize> topics = new ArrayList<>();

  private final int brokers;
  private final long diskMib;
  private final long metadataMib;
  private final long segmentMib;
  private double topicsMib;
  private long replicas;

  /** Creates an empty total for brokers that have at least the given disk space each. */
  public DiskDemand(BrokerConfig config, int brokers, long diskMib) {
    this.brokers = brokers;
    this.diskMib = diskMib;
    this.metadataMib = metadataMib(config);
    this.segmentMib = Math.min(1024, config.longValue("log.segment.bytes") / MEBI);
  }

  /** Returns the maximum size of the metadata log: its retention size plus the active segment. */
  public static long metadataMib(BrokerConfig config) {
    return 2 * (Math.max(0, config.longValue("metadata.max.retention.bytes")) / MEBI);
  }

  /**
   * Adds a topic, and returns its maximum size in MiB. Each replica needs the retention size plus
   * the active segment, which Kafka never deletes.
   *
   * @param count the number of replicas across all partitions
   */
  public double addTopic(long count, long retentionBytes, long segmentBytes) {
    double replicaMib = ((double) retentionBytes + segmentBytes) / MEBI;
    topics.add(new TopicSize(count, replicaMib));
    double mebibytes = replicaMib * count;
    topicsMib += mebibytes;
    replicas += count;
    return mebibytes;
  }

  /** Returns the MiB that a broker lacks if all topics reach their limits, or 0 if they fit. */
  public long excessMib() {
    if (replicas <= 0) {
      return 0;
    }
    return Math.max(0, (long) (topicsMib / Math.min(brokers, replicas) + metadataMib) - diskMib);
  }

  /** Describes the excess if the topics do not fit. Kafka spreads their replicas evenly. */
  public Optional<String> findExcess() {
    if (excessMib() == 0) {
      return Optional.empty();
    }
    return Optional.of(
        "the topics can grow to %s MiB on each broker, including active segments and metadata, but a broker has only %s MiB of disk space"
            .formatted(diskMib + excessMib(), diskMib));
  }

  /**
   * Returns advice on the topic limits that fit. The large topics share the space that the small
   * topics leave.
   */
  public String topicLimitsHelp() {
    List<TopicSize> bySize = topics.stream()
        .sorted(Comparator.comparingDouble(TopicSize::replicaMib))
        .toList();
    double freeMib = usableMib();
    long largeReplicas = replicas;
    int largeTopics = bySize.size();
    for (TopicSize topic : bySize) {
      if (largeTopics == 1 || topic.replicaMib() > shareOf(freeMib, largeReplicas)) {
        break;
      }
      freeMib -= topic.replicaMib() * topic.replicas() / brokers;
      largeReplicas -= topic.replicas();
      largeTopics--;
    }
    return describeLimits("", shareOf(freeMib, largeReplicas), largeTopics > 1)
        .map(limits -> limits + " in each topic whose limits are higher, or enlarge the volumes")
        .orElse(INDIVIDUAL_LIMITS_HELP);
  }

  /**
   * Returns advice on the broker defaults that make the topics fit. They leave room for as many
   * partitions again, because changing them restarts the brokers. Returns empty if the limit would
   * be tiny.
   */
  public Optional<String> brokerLimitsHelp() {
    return describeLimits("log.", shareOf(usableMib(), 2 * replicas), true);
  }

  /** Returns at most 80% of the disk, and leaves space for the metadata log. */
  private long usableMib() {
    return Math.min(diskMib * 8 / 10, diskMib - metadataMib);
  }

  private long shareOf(double spaceMib, long count) {
    long replicasPerBroker = Math.max(1, (count + brokers - 1) / brokers);
    return Math.max(2, (long) spaceMib / replicasPerBroker);
  }

  /**
   * The segment size never exceeds the brokers' own, because larger segments slow down recovery.
   */
  private Optional<String> describeLimits(String prefix, long shareMib, boolean isCommon) {
    if (isCommon && shareMib < MIN_COMMON_SHARE_MIB) {
      return Optional.empty();
    }
    long segment = Math.max(1, Math.min(segmentMib, shareMib / 4));
    return Optional.of("set %1$sretention.bytes=%2$s and %1$ssegment.bytes=%3$s"
        .formatted(prefix, (shareMib - segment) * MEBI, segment * MEBI));
  }
}
