package io.github.kafkak3s.compiler.cluster;

import static io.github.kafkak3s.core.diagnostics.CompilerRules.UNBOUNDED_RETENTION;
import static io.github.kafkak3s.core.diagnostics.TopicRules.RETENTION_EXCEEDS_DISK;

import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.spec.Located;
import io.github.kafkak3s.compiler.spec.TopicSpec;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kafka.BrokerConfig;
import io.github.kafkak3s.core.kafka.DiskDemand;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.core.kubernetes.Quantity;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Sums the retention limits of the declared topics and compares the total with the brokers'
 * volumes.
 */
public final class RetentionCapacityCheck {

  private static final long MEBI = 1L << 20;

  private final List<Pool> pools;
  private final BrokerConfig defaults;
  private final Findings findings;

  /**
   * The sum of the retention limits that are set on the topics themselves, in MiB across all
   * replicas. Inherited limits and active segments are not included.
   */
  private double topicLimitsMib;

  private final DiskDemand demand;
  private double largest = -1;
  private SourceLocation largestTopicLocation;

  /** Creates an empty total for the given broker pools. */
  RetentionCapacityCheck(List<Pool> pools, BrokerConfig defaults, Findings findings) {
    this.pools = pools;
    this.defaults = defaults;
    this.findings = findings;
    // Kafka spreads replicas regardless of disk size, so the smallest disk fills first.
    long smallestDiskMib =
        pools.stream().mapToLong(RetentionCapacityCheck::diskMib).min().orElseThrow();
    this.demand = new DiskDemand(defaults, Pool.nodesOf(pools).size(), smallestDiskMib);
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
      double needed = demand.addTopic(count, bytes, defaults.longValue(config, "segment.bytes"));
      topicLimitsMib += isOwn ? (double) bytes / MEBI * count : 0;
      largestTopicLocation = needed > largest ? location : largestTopicLocation;
      largest = Math.max(largest, needed);
    } else if (isOwn && !TieredTopicChecks.isTiered(config)) {
      findings.add(
          UNBOUNDED_RETENTION,
          location,
          "topic \"%s\" has retention.bytes=%s, so its partitions have no size limit"
              .formatted(name, bytes),
          "set retention.bytes to the maximum size of a partition, because full disks stop all writes"
              + DiskDemand.DELETION_WARNING);
    }
  }

  /**
   * Reports an error or warning if the retention limits exceed the size of the volumes, unless
   * {@link #warnAboutDerivedLimit} applies.
   */
  void checkTotalAgainstVolumes(KafkaSpec spec) {
    Optional<String> excess = demand.findExcess();
    if (excess.isEmpty() || !isReportedAsFinding(spec)) {
      return;
    }
    long disks =
        pools.stream().mapToLong(pool -> diskMib(pool) * pool.nodes().size()).sum();
    findings.add(
        topicLimitsMib >= disks ? RETENTION_EXCEEDS_DISK : UNBOUNDED_RETENTION,
        largestTopicLocation,
        excess.get(),
        demand.topicLimitsHelp() + ", because full disks stop all writes"
            + DiskDemand.DELETION_WARNING);
  }

  /**
   * A warning that the topics can outgrow the volumes with the limit that the plugin has derived.
   *
   * @param excess the needed and the available space
   * @param advice complete sentences, one per line
   */
  public record DerivedLimitWarning(String excess, List<String> advice) {}

  /**
   * Returns a warning if the topics can outgrow the volumes with the derived limit. The compiler
   * reports no finding for it, because the plugin's own default must not fail a build.
   */
  public static Optional<DerivedLimitWarning> warnAboutDerivedLimit(
      Cluster cluster, OptionCatalogues catalogues) {
    RetentionCapacityCheck check = new TopicResolver(
            cluster.spec(), catalogues.of(cluster.release()), cluster.pools(), new Findings())
        .sumRetentionLimits(cluster.topics());
    if (check.isReportedAsFinding(cluster.spec())) {
      return Optional.empty();
    }
    boolean isNew = cluster.previous().quorum().equals(CommittedQuorumState.NONE);
    String sideEffects = isNew
        ? ""
        : "\nThat restarts the brokers, and Kafka deletes the oldest records of larger partitions.";
    String advice = check
        .demand
        .brokerLimitsHelp()
        .map(limits -> "To make room for twice as many partitions, %s in spec.config.%s"
            .formatted(limits, sideEffects))
        .orElse("To limit them, " + DiskDemand.INDIVIDUAL_LIMITS_HELP + DiskDemand.DELETION_WARNING
            + ".");
    String suppression =
        "If the topics stay small, add \"lint: {rules: {KK6002: {severity: off, reason: small topics}}}\" to spec.";
    List<String> lines = (advice + "\n" + suppression).lines().toList();
    return check.demand.findExcess().map(excess -> new DerivedLimitWarning(excess, lines));
  }

  /**
   * Returns whether kafka.yaml sets a limit explicitly, or turns the rule off. In the second case,
   * the hidden finding shows that the override is needed.
   */
  private boolean isReportedAsFinding(KafkaSpec spec) {
    return topicLimitsMib > 0
        || spec.value(KafkaSpec.LINT).turnsOff(UNBOUNDED_RETENTION)
        || pools.stream().anyMatch(pool -> DefaultRetention.isRetentionSizeConfigured(spec, pool));
  }

  private static long diskMib(Pool pool) {
    return Quantity.of(pool.storage().size()).mebibytes() * pool.storage().volumes();
  }
}
