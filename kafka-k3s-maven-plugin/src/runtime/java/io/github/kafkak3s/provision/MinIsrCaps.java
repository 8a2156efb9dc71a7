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
 * Keeps topics writable that have fewer replicas than their {@code min.insync.replicas}.
 *
 * <p>Kafka caps that minimum at the number of replicas, but counts a replica as soon as its copy
 * starts. Writes with {@code acks=all} would then fail until the copy ends. So the cap is made
 * explicit during the move. If the mover is killed, the override stays; it equals the minimum that
 * was in effect before.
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
      ConfigEntry minIsr =
          configs.effective(DynamicConfigs.topic(topic), MIN_IN_SYNC_REPLICAS_CONFIG);
      if (Integer.parseInt(minIsr.value()) > factor.getValue()) {
        originals.putIfAbsent(topic, minIsr);
        String cap = factor.getValue().toString();
        configs.set(DynamicConfigs.topic(topic), MIN_IN_SYNC_REPLICAS_CONFIG, cap);
        log.once("topic " + topic + ": min.insync.replicas=" + cap + " while its replicas move");
      }
    }
  }

  void restore(DynamicConfigs configs) throws ExecutionException, InterruptedException {
    for (Map.Entry<String, ConfigEntry> topic : originals.entrySet()) {
      ConfigEntry original = topic.getValue();
      if (original.source() == ConfigSource.DYNAMIC_TOPIC_CONFIG) {
        configs.set(DynamicConfigs.topic(topic.getKey()), original.name(), original.value());
      } else {
        configs.delete(DynamicConfigs.topic(topic.getKey()), original.name());
      }
    }
    originals.clear();
  }
}
