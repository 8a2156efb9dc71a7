package io.github.kafkak3s.lint.rules.image;

import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.TemplateRule;
import io.github.kafkak3s.manifests.nodes.KafkaNode;

/**
 * KK4002: reports a Kafka node without CLUSTER_ID, which the cp-kafka image requires in order to
 * start.
 */
public final class MissingClusterId implements TemplateRule {
  @Override
  public void check(KafkaNode node, Reporter reporter) {
    if (ConfluentEntrypoint.startsNodeInKraftMode(node)
        && node.environment().isDefinitelyUnset("CLUSTER_ID")) {
      Reporter.FindingBuilder report = reporter
          .at(
              node.container().envLocation(),
              "CLUSTER_ID is not set, but the image " + node.container().image().text()
                  + " requires it")
          .consequence("the container exits before Kafka starts, and the disk stays unformatted")
          .help(
              "set CLUSTER_ID to the same value for all pods. Generate the value once with kafka-storage random-uuid. If the disks are already formatted, use the id from their meta.properties instead");
      node.declaredConfig()
          .findExplicit(ConfluentEntrypoint.ZOOKEEPER_CONNECT_PROPERTY)
          .ifPresent(option -> report.causedBy("KK3019"));
    }
  }
}
