package io.github.kafkak3s.lint.rules.image;

import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.TemplateRule;
import io.github.kafkak3s.manifests.nodes.KafkaNode;

/**
 * KK4003: reports a broker without KAFKA_ADVERTISED_LISTENERS, which the cp-kafka image requires in
 * order to start.
 */
public final class MissingAdvertisedListenersEnv implements TemplateRule {
  @Override
  public void check(KafkaNode node, Reporter reporter) {
    if (!ConfluentEntrypoint.startsNode(node)
        || !mayBeBroker(node)
        || !node.environment().isDefinitelyUnset("KAFKA_ADVERTISED_LISTENERS")) {
      return;
    }
    Reporter.FindingBuilder report = reporter
        .at(
            node.container().envLocation(),
            "KAFKA_ADVERTISED_LISTENERS is not set, but the image "
                + node.container().image().text() + " requires it for a broker")
        .consequence(
            "the container exits before Kafka starts, with the error \"environment variable KAFKA_ADVERTISED_LISTENERS is not set\"")
        .help(
            "set KAFKA_ADVERTISED_LISTENERS to the DNS name of each pod, such as PLAINTEXT://$(POD_NAME).<service>.<namespace>.svc.cluster.local:9092");
    node.declaredConfig()
        .findExplicit("advertised.listeners")
        .ifPresent(
            option -> report.related(option.keyLocation(), "the image does not read this setting"));
  }

  /**
   * Returns whether the node may be a broker. On a dedicated controller, the image rejects
   * KAFKA_ADVERTISED_LISTENERS.
   */
  private static boolean mayBeBroker(KafkaNode node) {
    return node.environment().isDefinitelyUnset("KAFKA_PROCESS_ROLES")
        || node.environment()
            .knownValue("KAFKA_PROCESS_ROLES")
            .filter(roles -> roles.contains("broker"))
            .isPresent();
  }
}
