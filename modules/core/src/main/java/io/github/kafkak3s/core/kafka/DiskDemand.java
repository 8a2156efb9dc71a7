package io.github.kafkak3s.core.kafka;

import java.util.Optional;

/** Adds up the disk space that topics can use, and compares the total with a broker's disk. */
public final class DiskDemand {
  private static final long MEBI = 1L << 20;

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
    double mebibytes = ((double) retentionBytes + segmentBytes) / MEBI * count;
    topicsMib += mebibytes;
    replicas += count;
    return mebibytes;
  }

  /** Describes the excess if the topics do not fit. Kafka spreads their replicas evenly. */
  public Optional<String> findExcess() {
    if (replicas <= 0) {
      return Optional.empty();
    }
    long neededMib = (long) (topicsMib / Math.min(brokers, replicas) + metadataMib);
    if (neededMib <= diskMib) {
      return Optional.empty();
    }
    return Optional.of(
        "the topics can grow to %s MiB on each broker, including active segments and metadata, but a broker has only %s MiB of disk space"
            .formatted(neededMib, diskMib));
  }

  /** Returns advice on the limits that make the topics fit, if each topic sets them. */
  public String topicLimitsHelp() {
    return limitsHelp("", replicas);
  }

  /**
   * Returns advice on the broker defaults that make the topics fit. They leave room for as many
   * partitions again, because changing them restarts the brokers.
   */
  public String brokerLimitsHelp() {
    return limitsHelp("log.", 2 * replicas);
  }

  /**
   * Suggests limits that fill at most 80% of the disk, and leave space for the metadata log. The
   * segment size never exceeds the brokers' own, because larger segments slow down recovery.
   */
  private String limitsHelp(String prefix, long count) {
    long usableMib = Math.min(diskMib * 8 / 10, diskMib - metadataMib);
    long share = Math.max(2, usableMib / ((count + brokers - 1) / brokers));
    long segment = Math.max(1, Math.min(segmentMib, share / 4));
    return "set %1$sretention.bytes=%2$s and %1$ssegment.bytes=%3$s"
        .formatted(prefix, (share - segment) * MEBI, segment * MEBI);
  }
}
