package io.github.kafkak3s.lint.rules.options;

import static io.github.kafkak3s.core.diagnostics.Severity.ERROR;

import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.lint.NodeRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.rules.image.ForeignImageVariable;
import io.github.kafkak3s.lint.rules.quorum.DuplicateNodeId;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import java.util.stream.Stream;

/**
 * KK3003: reports a {@code node.id} that is missing or set only under its old name,
 * {@code broker.id}.
 */
public final class MissingNodeId implements NodeRule {
  @Override
  public void check(KafkaNode node, Reporter reporter) {
    if (node.usesZooKeeper()
        || node.declaredConfig().findExplicitOrImageDefault("node.id").isPresent()) {
      return;
    }
    boolean hasNone = node.declaredConfig().isDefinitelyUnset("node.id")
        && node.declaredConfig().isDefinitelyUnset("broker.id");
    if (hasNone && !node.roles().isEmpty()) {
      reporter
          .at(
              node.declaredConfig().locationForMissingProperty(),
              "neither node.id nor broker.id is set")
          .severity(ERROR)
          .impact(Impact.CANNOT_RUN)
          .consequence("Kafka exits with \"Missing required configuration node.id\"")
          .causedBy(ForeignImageVariable.findCausingRuleId(node, "node.id"))
          .help(
              node.image().isApache()
                      && node.declaredConfig().isDefinitelyUnset("process.roles")
                      && node.isStartedByImageEntrypoint()
                  ? "set node.id, process.roles, controller.quorum.voters, controller.listener.names and the listeners. The image uses its defaults only if you set no Kafka setting at all"
                  : DuplicateNodeId.helpText(node));
    }
    Stream.concat(node.propertiesFileInUse().stream(), node.intendedConfigFiles().stream())
        .flatMap(file -> file.properties().stream())
        .flatMap(file -> file.entries().stream())
        .filter(entry -> entry.name().equals("broker.id"))
        .forEach(entry -> reporter
            .at(entry.location(), "broker.id is set instead of node.id")
            .consequence(
                "Kafka still accepts the deprecated name, but exits if node.id is set to a different value")
            .help("rename the setting to node.id"));
  }
}
