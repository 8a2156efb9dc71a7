package io.github.kafkak3s.compiler.cluster;

import static io.github.kafkak3s.compiler.cluster.DefaultRetention.SEGMENT_BYTES_PROPERTY;

import io.github.kafkak3s.core.kafka.BrokerConfig;
import io.github.kafkak3s.core.kubernetes.Quantity;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Computes the segment size of a new cluster. Log recovery and backups read the whole active
 * segment of each partition, and retention deletes only whole segments, so Kafka's 1 GiB makes all
 * three slow.
 */
final class DefaultSegmentSize {
  private static final long MEBI = 1L << 20;
  private static final long PREFERRED_MIB = 128;

  /**
   * The number of segments that may fill a broker's volumes. Each needs two memory maps, and Linux
   * allows 65,530 by default ({@code vm.max_map_count}).
   */
  private static final long MAX_SEGMENTS = 4096;

  private DefaultSegmentSize() {}

  /**
   * Returns the given defaults with a smaller segment size. They are unchanged if kafka.yaml sets
   * the size, or enables tiered storage, where each segment is an object with its own metadata.
   *
   * @param defaults the properties from {@link DefaultRetention}
   * @param config the Kafka properties in kafka.yaml
   */
  static Map<String, String> addTo(
      Map<String, String> defaults, BrokerConfig config, Storage storage) {
    if (config.explicitValues().containsKey(SEGMENT_BYTES_PROPERTY)
        || Boolean.parseBoolean(config.stringValue("remote.log.storage.system.enable"))) {
      return defaults;
    }
    long limit = new BrokerConfig(defaults, config.catalogue()).longValue(SEGMENT_BYTES_PROPERTY);
    // A batch must fit into a segment. The request size also bounds the batches of a topic that
    // has its own max.message.bytes.
    long largestBatch = Math.max(
        config.longValue("message.max.bytes"), config.longValue("socket.request.max.bytes"));
    long mibPerSegment = Quantity.of(storage.size()).mebibytes() / MAX_SEGMENTS * storage.volumes();
    for (long mib = PREFERRED_MIB; mib * MEBI < limit; mib *= 2) {
      if (mib >= mibPerSegment && mib * MEBI > largestBatch) {
        Map<String, String> options = new LinkedHashMap<>(defaults);
        options.put(SEGMENT_BYTES_PROPERTY, Long.toString(mib * MEBI));
        return options;
      }
    }
    return defaults;
  }
}
