package io.github.kafkak3s.lint.rules.options;

import io.github.kafkak3s.core.kafka.KafkaReleases.Threshold;
import io.github.kafkak3s.lint.NodeRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.KafkaNodeConfig;
import java.util.List;

/** KK3002: reports KRaft properties that are set without {@code process.roles}. */
public final class MissingProcessRoles implements NodeRule {
  private static final List<String> KRAFT_PROPERTIES = List.of(
      "controller.quorum.voters",
      "controller.quorum.bootstrap.servers",
      "controller.listener.names");

  @Override
  public void check(KafkaNode node, Reporter reporter) {
    KafkaNodeConfig options = node.declaredConfig();
    boolean isMissing = options.isDefinitelyUnset("process.roles")
        && options.findExplicitOrImageDefault("process.roles").isEmpty()
        && !node.usesZooKeeper();
    if (isMissing) {
      options
          .findFirstExplicit(KRAFT_PROPERTIES)
          .ifPresent(
              option -> reporter
                  .at(
                      options.locationForMissingProperty(),
                      option.name() + " is set, but process.roles is not")
                  .related(option.keyLocation(), option.name() + " is set here")
                  .consequence(
                      node.release().isAtLeast(Threshold.KRAFT_ONLY)
                          ? "Kafka exits with \"Missing required configuration process.roles\""
                          : "Kafka starts as a broker of a ZooKeeper cluster and exits with \"No "
                              + "security protocol defined for listener CONTROLLER\"")
                  .help(
                      "set process.roles=broker,controller. If the node has only one role, list only that role"));
    }
  }
}
