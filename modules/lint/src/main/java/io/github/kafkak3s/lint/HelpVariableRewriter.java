package io.github.kafkak3s.lint;

import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Rewrites Kafka property names in help texts to environment variable names, such as
 * {@code log.dirs} to {@code KAFKA_LOG_DIRS}. Names are rewritten only if all Kafka nodes of the
 * bundle are configured through environment variables.
 */
final class HelpVariableRewriter {
  private static final Pattern PROPERTY_NAME =
      Pattern.compile("(?<![\\w.-]|config )[a-z]+(?:\\.[a-z0-9_-]+)+");

  private final Optional<KafkaNode> node;

  HelpVariableRewriter(ManifestModel bundle) {
    List<KafkaNode> nodes = bundle.firstNodePerWorkload();
    this.node = nodes.stream().allMatch(HelpVariableRewriter::isConfiguredOnlyByVariables)
        ? nodes.stream().findFirst()
        : Optional.empty();
  }

  private static boolean isConfiguredOnlyByVariables(KafkaNode node) {
    return node.isStartedByImageEntrypoint()
        && node.propertiesFileInUse().isEmpty()
        && node.unreadFiles().isEmpty();
  }

  /**
   * Replaces the property names in a help text with variable names. Arguments of Kafka CLI tools
   * are not changed.
   */
  String rewriteHelp(String help) {
    return node.isEmpty() || help.indexOf('.') < 0
        ? help
        : PROPERTY_NAME
            .matcher(help)
            .replaceAll(match -> Matcher.quoteReplacement(variableNameOf(match.group())));
  }

  private String variableNameOf(String option) {
    Optional<NodeProperty> written = node.orElseThrow().declaredConfig().findExplicit(option);
    if (written.isPresent()) {
      // An image may accept two environment variable names for one property, so use the variable
      // that the manifest sets.
      return written.get().isFromVariable()
          ? written.get().variable().orElseThrow().name()
          : option;
    }
    boolean isOption = option.startsWith("listener.name.")
        || node.orElseThrow()
            .declaredConfig()
            .catalogue()
            .findBrokerProperty(option)
            .isPresent();
    return isOption
        ? node.orElseThrow().image().variableForProperty(option).orElse(option)
        : option;
  }
}
