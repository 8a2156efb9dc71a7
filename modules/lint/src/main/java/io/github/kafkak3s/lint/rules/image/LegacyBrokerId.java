package io.github.kafkak3s.lint.rules.image;

import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.TemplateRule;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.start.EnvVariable;
import java.util.Optional;

/**
 * KK4008: reports a node id that is set through {@code broker.id}, the property's name in ZooKeeper
 * mode.
 */
public final class LegacyBrokerId implements TemplateRule {
  private static final Optional<String> LEGACY_PROPERTY = Optional.of("broker.id");

  @Override
  public void check(KafkaNode node, Reporter reporter) {
    if (node.usesZooKeeper() || !node.isStartedByImageEntrypoint()) {
      return;
    }
    for (EnvVariable variable : node.environment().all()) {
      if (node.image().propertyForVariable(variable.name()).equals(LEGACY_PROPERTY)) {
        String current = node.image().variableForProperty("node.id").orElseThrow();
        reporter
            .at(
                variable.location(),
                variable.name() + " is the old ZooKeeper-mode name of " + current)
            .consequence(
                "Kafka uses the value as node.id. It exits if both variables are set to different values")
            .help("rename the variable to " + current);
      }
    }
  }
}
