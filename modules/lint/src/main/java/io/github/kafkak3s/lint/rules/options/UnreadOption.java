package io.github.kafkak3s.lint.rules.options;

import io.github.kafkak3s.core.diagnostics.NearestName;
import io.github.kafkak3s.core.kafka.KafkaReleases.Threshold;
import io.github.kafkak3s.core.kafka.OptionCatalogue;
import io.github.kafkak3s.core.kafka.OptionScope;
import io.github.kafkak3s.core.kafka.OptionStatus;
import io.github.kafkak3s.core.kafka.OptionStatus.Status;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A config property that a node's Kafka release does not read, for example because it is unknown,
 * removed or misplaced.
 *
 * @param node the first Kafka node of the workload that sets the property
 * @param setting the property's name, value and source location
 * @param status the status of the property in that release
 */
record UnreadOption(KafkaNode node, NodeProperty setting, OptionStatus status) {
  /** Returns the properties that are not valid broker properties in their node's Kafka release. */
  static List<UnreadOption> findUnreadOptions(ManifestModel bundle) {
    List<UnreadOption> judged = new ArrayList<>();
    for (KafkaNode node : bundle.firstNodePerWorkload()) {
      if (!node.isReleaseKnown() && !node.image().hasKnownEntrypoint()) {
        continue;
      }
      OptionCatalogue catalogue = node.declaredConfig().catalogue();
      Map<String, String> file = rawValuesByName(node);
      for (NodeProperty fact : node.declaredConfig().allProperties()) {
        // Skip empty variables, because they only clear a value that a Service or the image would
        // set. Also skip the variables of unknown images, because it is unknown how such an image
        // maps them to properties.
        boolean isNone = fact.isFromVariable()
            && (!node.image().hasKnownEntrypoint()
                || fact.value().filter(String::isBlank).isPresent());
        if (fact.isExplicit() && !isNone) {
          OptionStatus status = catalogue.status(OptionScope.BROKER, fact.name(), file);
          // Accept a property that Kafka 3.0 removed if the node runs an older Kafka release.
          boolean isThere = status.isReadByKafkaOrPlugin()
              || status.status() == Status.REMOVED
                  && node.runsReleaseBefore(Threshold.OLDEST_REMOVALS);
          if (!isThere) {
            judged.add(new UnreadOption(node, fact, status));
          }
        }
      }
    }
    return judged;
  }

  /**
   * Returns whether the node's Kafka release reads a property. KK3008 reports properties that it
   * does not read.
   */
  static boolean isReadByKafka(KafkaNode node, String name) {
    OptionCatalogue catalogue = node.declaredConfig().catalogue();
    return catalogue
        .status(OptionScope.BROKER, name, rawValuesByName(node))
        .isReadByKafkaOrPlugin();
  }

  private static Map<String, String> rawValuesByName(KafkaNode node) {
    Map<String, String> written = new HashMap<>();
    node.declaredConfig()
        .allProperties()
        .forEach(fact -> written.put(fact.name(), fact.rawValue()));
    return written;
  }

  /** Returns the help text of the status, or general advice if the status has none. */
  String help() {
    if (!status.help().isEmpty()) {
      return status.help();
    }
    return switch (status.status()) {
      case LATER -> "remove this setting, or upgrade to a Kafka release that has it";
      case MISPLACED -> "remove this setting, or move it to the configuration that it belongs to";
      default -> "";
    };
  }

  /** Reports the property, using the message and help text of its status. */
  Reporter.FindingBuilder report(Reporter reporter) {
    Reporter.FindingBuilder report = reporter
        .at(setting.keyLocation(), status.message())
        .about(setting.name())
        .help(help())
        .movesDataIf(status.status() == Status.UNKNOWN
            && NearestName.findAmong(
                    setting.name(), List.of("log.dirs", "log.dir", "metadata.log.dir"))
                .isPresent());
    status.fix().ifPresent(report::fix);
    return report;
  }
}
