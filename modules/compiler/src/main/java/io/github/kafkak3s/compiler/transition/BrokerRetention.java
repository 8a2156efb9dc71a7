package io.github.kafkak3s.compiler.transition;

import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.core.kafka.TopicRetention;
import io.github.kafkak3s.manifests.nodes.KafkaNode;

/** Reads the retention that topics inherit from the brokers. */
public final class BrokerRetention {
  private BrokerRetention() {}

  /** Returns the strictest defaults of a bundle's brokers, or Kafka's defaults if it has none. */
  public static TopicRetention of(IndexedBundle bundle) {
    return TopicRetention.strictestOf(bundle.nodes(Role.BROKER).values().stream()
        .map(BrokerRetention::ofBroker)
        .toList());
  }

  static TopicRetention ofBroker(KafkaNode broker) {
    return TopicRetention.ofBroker(name -> broker
        .declaredConfig()
        .findExplicit(name)
        .map(property -> property.value().orElse("")));
  }
}
