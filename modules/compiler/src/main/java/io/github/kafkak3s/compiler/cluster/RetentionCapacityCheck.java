package io.github.kafkak3s.compiler.cluster;

import static io.github.kafkak3s.core.diagnostics.CompilerRules.UNBOUNDED_RETENTION;
import static io.github.kafkak3s.core.diagnostics.TopicRules.RETENTION_EXCEEDS_DISK;

import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.spec.Located;
import io.github.kafkak3s.compiler.spec.TopicSpec;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kafka.BrokerConfig;
import io.github.kafkak3s.core.kafka.RetentionLimits;
import io.github.kafkak3s.core.kubernetes.Quantity;
import java.util.List;
import java.util.Map;

/**
 * Sums the retention limits of the declared topics and compares the total with the brokers'
 * volumes.
 */
final class RetentionCapacityCheck {

  private static final long MEBI = 1L << 20;

  private final List<Pool> pools;
  private final BrokerConfig defaults;
  private final Findings findings;

  /**
   * The sum of the retention limits that are set on the topics themselves, in MiB across all
   * replicas. Inherited limits and active segments are not included.
   */
  private double topicLimitsMib;

  private double all;
  private long replicas;
  private double largest = -1;
  private SourceLocation largestTopicLocation;

  /** Creates an empty total for the given broker pools. */
  RetentionCapacityCheck(List<Pool> pools, BrokerConfig defaults, Findings findings) {
    this.pools = pools;
    this.defaults = defaults;
    this.findings = findings;
  }

  /**
   * Adds the retention limit of a topic with {@code cleanup.policy=delete} to the total.
   *
   * @param count the topic's total number of replicas across all partitions
   */
  void addTopic(String name, Located<TopicSpec> topic, Map<String, String> config, long count) {
    String limit = TieredTopicChecks.diskLimitProperty(config);
    boolean isOwn = config.containsKey(limit);
    SourceLocation location =
        isOwn ? topic.value().value(TopicSpec.CONFIG).get(limit).location() : topic.location();
    long bytes = defaults.longValue(config, limit);
    if (bytes >= 0) {
      double needed = ((double) bytes + defaults.longValue(config, "segment.bytes")) / MEBI * count;
      topicLimitsMib += isOwn ? (double) bytes / MEBI * count : 0;
      all += needed;
      replicas += count;
      largestTopicLocation = needed > largest ? location : largestTopicLocation;
      largest = Math.max(largest, needed);
    } else if (isOwn && !TieredTopicChecks.isTiered(config)) {
      findings.add(
          UNBOUNDED_RETENTION,
          location,
          "topic \"%s\" has retention.bytes=%s, so its partitions have no size limit"
              .formatted(name, bytes),
          "set retention.bytes to the maximum size of a partition, because a broker exits when its disk is full");
    }
  }

  /**
   * Reports an error or warning if the retention limits exceed the size of the volumes. The check
   * runs only if kafka.yaml sets a limit explicitly, because the default limit assumes that few
   * topics reach it.
   */
  void checkTotalAgainstVolumes(KafkaSpec spec) {
    long disks = 0;
    long smallest = Long.MAX_VALUE;
    boolean isWritten = topicLimitsMib > 0;
    for (Pool pool : pools) {
      long disk =
          Quantity.of(pool.storage().size()).mebibytes() * pool.storage().volumes();
      disks += disk * pool.nodes().size();
      smallest = Math.min(smallest, disk);
      isWritten |= DefaultRetention.isRetentionSizeConfigured(spec, pool);
    }
    // Compare the average per broker with the smallest disk, because Kafka spreads replicas evenly
    // across brokers regardless of disk size.
    long brokers = Math.min(Pool.nodesOf(pools).size(), replicas);
    if (isWritten && brokers > 0 && all / brokers > smallest) {
      RetentionLimits fit =
          RetentionLimits.forDiskSize(smallest, (replicas + brokers - 1) / brokers);
      findings.add(
          topicLimitsMib >= disks ? RETENTION_EXCEEDS_DISK : UNBOUNDED_RETENTION,
          largestTopicLocation,
          "the topics can grow to %s MiB on each broker (retention.bytes plus active segments), but a broker has only %s MiB of disk space"
              .formatted((long) (all / brokers), smallest),
          fit.help("")
              + " for each topic that exceeds these values, or enlarge the volumes. A broker exits when its disk is full");
    }
  }
}
