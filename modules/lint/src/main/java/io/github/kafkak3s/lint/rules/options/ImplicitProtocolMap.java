package io.github.kafkak3s.lint.rules.options;

import io.github.kafkak3s.core.kafka.SecurityProtocol;
import io.github.kafkak3s.lint.NodeRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.KafkaNodeConfig;
import java.util.List;

/**
 * KK3005: reports a missing {@code listener.security.protocol.map}. Kafka defaults the controller
 * listener to PLAINTEXT only while that map is unset.
 */
public final class ImplicitProtocolMap implements NodeRule {
  private static final String PROTOCOL_MAP = "listener.security.protocol.map";

  @Override
  public void check(KafkaNode node, Reporter reporter) {
    KafkaNodeConfig options = node.declaredConfig();
    boolean isDerived = options.isDefinitelyUnset(PROTOCOL_MAP)
        && options.findExplicitOrImageDefault(PROTOCOL_MAP).isEmpty()
        && options.listValue("controller.listener.names").orElse(List.of()).stream()
            .anyMatch(name -> SecurityProtocol.findByName(name).isEmpty());
    if (isDerived) {
      reporter
          .at(options.locationOf("listeners"), "listener.security.protocol.map is not set")
          .consequence(
              "Kafka assumes PLAINTEXT for the controller listener. This default stops working as soon as another listener needs the map")
          .help(
              "set listener.security.protocol.map with one entry for each listener, such as CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT");
    }
  }
}
