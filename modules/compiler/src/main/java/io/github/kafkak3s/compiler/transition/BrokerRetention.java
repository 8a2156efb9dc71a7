package io.github.kafkak3s.compiler.transition;

import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.core.kafka.TopicRetention;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Reads the retention that topics inherit from the brokers. */
public final class BrokerRetention {
  private BrokerRetention() {}

  /** Returns the strictest defaults of a bundle's brokers, or Kafka's defaults if it has none. */
  public static TopicRetention of(IndexedBundle bundle) {
    return TopicRetention.strictestOf(bundle.nodes(Role.BROKER).values().stream()
        .map(BrokerRetention::ofBroker)
        .toList());
  }

  /** Returns the losses in the defaults of any broker, even if another broker is stricter. */
  public static List<TopicRetention.Change> lossesBetween(
      IndexedBundle before, IndexedBundle after) {
    Map<String, KafkaNode> former = before.nodes(Role.BROKER);
    List<TopicRetention.Change> losses = new ArrayList<>(of(before).lossesTo(of(after)));
    after.nodes(Role.BROKER).forEach((pod, broker) -> {
      if (former.containsKey(pod)) {
        losses.addAll(ofBroker(former.get(pod)).lossesTo(ofBroker(broker)));
      }
    });
    return losses.stream().distinct().toList();
  }

  public static TopicRetention ofBroker(KafkaNode broker) {
    return TopicRetention.ofBroker(name -> broker
        .declaredConfig()
        .findExplicit(name)
        .map(property -> property.value().orElse("")));
  }
}
