package io.github.kafkak3s.operations.status.diagnosis.capacity;

import io.github.kafkak3s.core.kafka.CommaList;
import io.github.kafkak3s.manifests.nodes.KafkaNodeConfig;
import io.github.kafkak3s.operations.status.model.DynamicBrokerSetting;
import io.github.kafkak3s.operations.status.model.StatusContext;
import java.util.Optional;

/**
 * The connection limits in effect on a Kafka node. Dynamic settings override the committed ones.
 */
record ConnectionLimits(StatusContext context, String pod) {
  /** Returns the limit that a config property sets, or {@link Long#MAX_VALUE} if it is unknown. */
  long of(String property) {
    return setting(property).flatMap(KafkaNodeConfig::parseLong).orElse(Long.MAX_VALUE);
  }

  long ofAddress(String address) {
    return CommaList.split(setting("max.connections.per.ip.overrides").orElse("")).stream()
        .filter(entry -> entry.startsWith(address + ":"))
        .findFirst()
        .flatMap(entry -> KafkaNodeConfig.parseLong(entry.substring(address.length() + 1)))
        .orElseGet(() -> of("max.connections.per.ip"));
  }

  private Optional<String> setting(String property) {
    return context
        .committed()
        .nodeId(pod)
        .flatMap(id -> dynamicSetting(id.toString(), property))
        .or(() -> dynamicSetting("", property))
        .or(() ->
            context.committed().node(pod).flatMap(node -> node.declaredConfig().value(property)));
  }

  private Optional<String> dynamicSetting(String broker, String property) {
    return context.kafka().brokers().dynamicSettings().stream()
        .filter(each -> each.broker().equals(broker) && each.name().equals(property))
        .map(DynamicBrokerSetting::value)
        .findFirst();
  }
}
