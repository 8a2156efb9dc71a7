package io.github.kafkak3s.lint.rules.image;

import io.github.kafkak3s.core.kafka.KafkaReleases.Threshold;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.TemplateRule;
import io.github.kafkak3s.manifests.nodes.KafkaNode;

/**
 * KK4001: reports a Kafka node without KAFKA_PROCESS_ROLES, which the cp-kafka image requires in
 * order to start in KRaft mode.
 */
public final class MissingProcessRolesEnv implements TemplateRule {
  @Override
  public void check(KafkaNode node, Reporter reporter) {
    if (!ConfluentEntrypoint.startsNodeInKraftMode(node)
        || !node.environment().isDefinitelyUnset("KAFKA_PROCESS_ROLES")) {
      return;
    }
    boolean isOld = !node.release().isAtLeast(Threshold.KRAFT_ONLY);
    Reporter.FindingBuilder report = reporter
        .at(
            node.container().envLocation(),
            "KAFKA_PROCESS_ROLES is not set, but the image "
                + node.container().image().text() + " requires it for KRaft mode")
        .consequence(
            isOld
                ? "the container starts in ZooKeeper mode and exits with"
                    + " \"KAFKA_ZOOKEEPER_CONNECT is required\""
                : "the container exits before Kafka starts, with the error \"environment variable KAFKA_PROCESS_ROLES is not set\"")
        .causedBy(ForeignImageVariable.findCausingRuleId(node, "process.roles"))
        .help(
            "set KAFKA_PROCESS_ROLES: broker,controller. If these pods have only one role, list only that role");
    node.declaredConfig()
        .findExplicit("process.roles")
        .ifPresent(option -> report
            .related(option.keyLocation(), "the image does not read this setting")
            .causedBy("KK4005"));
    node.declaredConfig()
        .findExplicit(ConfluentEntrypoint.ZOOKEEPER_CONNECT_PROPERTY)
        .ifPresent(option -> report.causedBy("KK3019"));
    node.effectiveConfig()
        .findExplicit("controller.quorum.voters")
        .ifPresent(
            option -> report.related(option.definitionLocation(), "the KRaft quorum is set here"));
  }
}
