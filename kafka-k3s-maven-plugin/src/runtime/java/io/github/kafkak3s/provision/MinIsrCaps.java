package io.github.kafkak3s.provision;

import static org.apache.kafka.common.config.TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;

/**
 * Temporarily lowers {@code min.insync.replicas} during a reassignment, so that topics with fewer
 * replicas than that setting stay writable.
 *
 * <p>Kafka caps the setting at the number of replicas, but counts a new replica as soon as copying
 * starts. Writes with {@code acks=all} would then fail until copying ends, so this class sets the
 * capped value as a topic override for the duration of the move. If the provisioner is killed, the
 * override remains, but its value equals the minimum that was in effect before the move.
 */
final class MinIsrCaps {
  private final Map<String, ConfigEntry> originals = new HashMap<>();
  private final Log log;

  MinIsrCaps(Log log) {
    this.log = log;
  }

  void set(DynamicConfigs configs, Collection<Partition> moving)
      throws ExecutionException, InterruptedException {
    Map<String, Integer> factors = new TreeMap<>();
    moving.forEach(each -> factors.merge(each.id().topic(), each.replicas().size(), Math::min));
    for (Map.Entry<String, Integer> factor : factors.entrySet()) {
      String topic = factor.getKey();
      ConfigEntry minIsr = configs.effectiveConfigEntry(
          DynamicConfigs.topicResource(topic), MIN_IN_SYNC_REPLICAS_CONFIG);
      if (Integer.parseInt(minIsr.value()) > factor.getValue()) {
        originals.putIfAbsent(topic, minIsr);
        String cap = factor.getValue().toString();
        configs.set(DynamicConfigs.topicResource(topic), MIN_IN_SYNC_REPLICAS_CONFIG, cap);
        log.printOnce(
            "topic " + topic + ": min.insync.replicas=" + cap + " while its replicas move");
      }
    }
  }

  void restore(DynamicConfigs configs) throws ExecutionException, InterruptedException {
    for (Map.Entry<String, ConfigEntry> topic : originals.entrySet()) {
      ConfigEntry original = topic.getValue();
      if (original.source() == ConfigSource.DYNAMIC_TOPIC_CONFIG) {
        configs.set(
            DynamicConfigs.topicResource(topic.getKey()), original.name(), original.value());
      } else {
        configs.delete(DynamicConfigs.topicResource(topic.getKey()), original.name());
      }
    }
    originals.clear();
  }
}
