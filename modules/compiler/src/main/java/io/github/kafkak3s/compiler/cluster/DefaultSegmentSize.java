package io.github.kafkak3s.compiler.cluster;

import static io.github.kafkak3s.compiler.cluster.DefaultRetention.SEGMENT_BYTES_PROPERTY;

import io.github.kafkak3s.core.kafka.BrokerConfig;
import io.github.kafkak3s.core.kafka.SegmentSize;
import io.github.kafkak3s.core.kubernetes.Quantity;
import java.util.LinkedHashMap;
import java.util.Map;

/** Computes the {@link SegmentSize} of a new cluster. */
final class DefaultSegmentSize {
  private static final long MEBI = 1L << 20;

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
    long volumesMib = Quantity.of(storage.size()).mebibytes() * storage.volumes();
    for (long mib = SegmentSize.recommendedMib(volumesMib); mib * MEBI < limit; mib *= 2) {
      if (mib * MEBI > largestBatch) {
        Map<String, String> options = new LinkedHashMap<>(defaults);
        options.put(SEGMENT_BYTES_PROPERTY, Long.toString(mib * MEBI));
        return options;
      }
    }
    return defaults;
  }
}
