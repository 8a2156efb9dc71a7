package io.github.kafkak3s.node.internals;

import static io.github.kafkak3s.node.internals.Reflection.call;

import io.github.kafkak3s.node.common.Leadership;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.TopicImage;
import org.apache.kafka.metadata.BrokerRegistration;
import org.apache.kafka.metadata.PartitionRegistration;

/**
 * The metadata of the broker in this JVM. It can be read once the broker has begun to load its
 * logs, which is before it accepts requests.
 */
public final class LocalBroker {

  private LocalBroker() {}

  static Object server() {
    return YammerRegistry.findBrokerServer()
        .orElseThrow(() -> new KafkaInternalsException("Kafka has no gauge BrokerState"));
  }

  private static MetadataImage image() {
    return (MetadataImage) call(call(server(), "metadataCache"), "currentImage");
  }

  /** Returns the offset of the last metadata record that the broker knows to be committed. */
  public static long committedMetadataOffset() {
    return image().offset();
  }

  /** Returns the offset of the last metadata record that has taken effect on the broker's logs. */
  public static long appliedMetadataOffset() {
    Metrics metrics = (Metrics) call(server(), "metrics");
    Metric offset =
        metrics.metric(metrics.metricName("last-applied-record-offset", "broker-metadata-metrics"));
    if (offset == null) {
      throw new KafkaInternalsException("Kafka has no gauge last-applied-record-offset");
    }
    return ((Number) offset.metricValue()).longValue();
  }

  /** Returns the controller's view of a partition, or empty if the partition does not exist. */
  public static Optional<Leadership> leadershipOf(TopicPartition partition) {
    TopicImage topic = image().topics().getTopic(partition.topic());
    if (topic == null || !topic.partitions().containsKey(partition.partition())) {
      return Optional.empty();
    }
    PartitionRegistration state = topic.partitions().get(partition.partition());
    return Optional.of(new Leadership(
        new TopicIdPartition(topic.id(), partition),
        toList(state.replicas),
        state.leader,
        toList(state.isr),
        toList(state.elr),
        toList(state.lastKnownElr)));
  }

  private static List<Integer> toList(int[] brokers) {
    return IntStream.of(brokers).boxed().collect(Collectors.toList());
  }

  /** Returns the address of a registered broker's listener, even if that broker is fenced. */
  public static Optional<String> addressOf(int broker, String listener) {
    return Optional.ofNullable(image().cluster().broker(broker))
        .map(registration -> registration.listeners().get(listener))
        .map(endpoint -> endpoint.host() + ":" + endpoint.port());
  }

  public static List<Integer> unfencedBrokers() {
    return image().cluster().brokers().values().stream()
        .filter(registration -> !registration.fenced())
        .map(BrokerRegistration::id)
        .collect(Collectors.toList());
  }

  /** Returns the client ids that have quotas, which include the brokers' reports. */
  public static List<String> clientIdsWithQuotas() {
    return image().clientQuotas().entities().keySet().stream()
        .map(entity -> String.valueOf(entity.entries().get(ClientQuotaEntity.CLIENT_ID)))
        .collect(Collectors.toList());
  }
}
