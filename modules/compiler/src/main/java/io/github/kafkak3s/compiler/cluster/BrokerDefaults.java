package io.github.kafkak3s.compiler.cluster;

import io.github.kafkak3s.core.kafka.BrokerConfig;
import io.github.kafkak3s.core.kubernetes.Quantity;
import java.util.Map;

/**
 * Derives the broker properties that depend on a pool's heap and disks.
 *
 * @param config the Kafka properties in kafka.yaml
 * @param partitions the replicas that each broker holds of a topic with default settings
 * @param reusesDisks whether the pool has the disks of a running cluster, which is not new
 */
public record BrokerDefaults(
    BrokerConfig config,
    ClientLimits clientLimits,
    Storage storage,
    int partitions,
    boolean reusesDisks,
    boolean acceptsTokens) {
  /** Returns the retention size, which reused disks never get. */
  public Map<String, String> retention() {
    return reusesDisks
        ? Map.of()
        : DefaultRetention.defaultRetentionProperties(config, storage, partitions);
  }

  /** Returns {@link #retention} with a smaller segment size, which reused disks never get. */
  public Map<String, String> segmentSize() {
    return reusesDisks ? Map.of() : DefaultSegmentSize.addTo(retention(), config, storage);
  }

  public Map<String, String> compaction() {
    return CompactionLimits.properties(Quantity.of(storage.size()));
  }

  /** Makes a new cluster sync before it acknowledges, unless the user has chosen a timed flush. */
  public Map<String, String> flush() {
    return reusesDisks || config.explicitValues().containsKey("log.flush.scheduler.interval.ms")
        ? Map.of()
        : Map.of("log.flush.interval.messages", "1");
  }
}
