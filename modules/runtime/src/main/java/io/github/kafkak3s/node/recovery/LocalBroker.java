package io.github.kafkak3s.node.recovery;

import io.github.kafkak3s.node.common.KafkaGauges;
import io.github.kafkak3s.node.common.NodeProperties;
import io.github.kafkak3s.node.common.PartitionLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.TopicImage;
import org.apache.kafka.metadata.BrokerRegistration;

/** The {@code BrokerServer} in this JVM, which can be read before it accepts requests. */
final class LocalBroker {

  private final NodeProperties node;
  private final Object server;

  LocalBroker(NodeProperties node, Object server) {
    this.node = node;
    this.server = server;
  }

  private MetadataImage image() {
    try {
      return (MetadataImage)
          KafkaGauges.call(KafkaGauges.call(server, "metadataCache"), "currentImage");
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns the offset of the last metadata record that the broker has applied. */
  long metadataOffset() {
    return image().offset();
  }

  /** Returns the broker's replicas, except those in an offline log directory. */
  List<LocalReplica> replicas() throws ReflectiveOperationException {
    MetadataImage image = image();
    List<LocalReplica> replicas = new ArrayList<>();
    for (PartitionLog log : PartitionLog.current()) {
      TopicPartition id = log.id();
      TopicImage topic = image.topics().getTopic(id.topic());
      if (topic != null && topic.partitions().containsKey(id.partition())) {
        replicas.add(new LocalReplica(
            node.nodeId(),
            new TopicIdPartition(topic.id(), id),
            topic.partitions().get(id.partition()),
            log));
      }
    }
    return replicas;
  }

  /** Returns the inter-broker address of a registered broker. */
  Optional<String> addressOf(int broker) {
    return Optional.ofNullable(image().cluster().broker(broker))
        .map(registration -> registration.listeners().get(node.brokerListener()))
        .map(endpoint -> endpoint.host() + ":" + endpoint.port());
  }

  List<Integer> unfencedBrokers() {
    return image().cluster().brokers().values().stream()
        .filter(registration -> !registration.fenced())
        .map(BrokerRegistration::id)
        .collect(Collectors.toList());
  }

  /** Returns the client ids that have quotas, which include the brokers' reports. */
  List<String> clientIdsWithQuotas() {
    return image().clientQuotas().entities().keySet().stream()
        .map(entity -> String.valueOf(entity.entries().get(ClientQuotaEntity.CLIENT_ID)))
        .collect(Collectors.toList());
  }
}
