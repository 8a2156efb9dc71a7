package io.github.kafkak3s.core.kafka;

import io.github.kafkak3s.core.kafka.KafkaOption.Type;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Recognizes properties that Kafka does not define but that are still read, because a node passes
 * its whole config to its plugins.
 *
 * @param catalogue the release's config properties
 * @param nodeConfig the node's complete config, which names the plugins
 */
record PluginOptions(OptionCatalogue catalogue, Map<String, String> nodeConfig) {
  private static final Set<String> BUILT_IN_PLUGIN_PROPERTIES = Set.of(
      "config.providers", // read by Kafka since 2.0, but declared only since 4.2
      "super.users", // read by StandardAuthorizer
      "allow.everyone.if.no.acl.found");

  private static final Set<String> PLUGIN_CLASS_PROPERTIES =
      Set.of("authorizer.class.name", "kafka.metrics.reporters", "metric.reporters");

  /** Returns whether one of Kafka's built-in plugins reads the property. */
  boolean isReadByBuiltInPlugin(String name) {
    return BUILT_IN_PLUGIN_PROPERTIES.contains(name)
        || name.startsWith("config.providers.")
        || name.startsWith("metrics.jmx.") // read by JmxReporter
        || name.startsWith(configuredPrefix("remote.log.storage.manager.impl.prefix"))
        || name.startsWith(configuredPrefix("remote.log.metadata.manager.impl.prefix"));
  }

  /**
   * Returns whether this is the unused {@code logs.dir} that the Bitnami chart writes next to
   * {@code log.dir}.
   */
  boolean isBitnamiLogsDir(String name) {
    return name.equals("logs.dir") && nodeConfig.containsKey("log.dir");
  }

  private String configuredPrefix(String option) {
    String declared = nodeConfig.get(option);
    return declared != null && !declared.isBlank()
        ? declared.trim()
        : catalogue
            .findBrokerProperty(option)
            .flatMap(KafkaOption::defaultValue)
            .orElse("\0");
  }

  /** Returns whether the config refers to a third-party class, whose properties are unknown. */
  boolean hasThirdPartyPlugin() {
    return nodeConfig.keySet().stream()
        .anyMatch(name -> isPluginClassProperty(name)
            && PluggableClasses.hasThirdPartyClass(nodeConfig.get(name)));
  }

  private boolean isPluginClassProperty(String name) {
    if (PLUGIN_CLASS_PROPERTIES.contains(name)) {
      return true;
    }
    Optional<KafkaOption> option = ListenerOption.parse(name)
        .flatMap(listeners -> listeners.definition(catalogue))
        .or(() -> catalogue.findBrokerProperty(name));
    return option.isPresent() && option.get().type() == Type.CLASS;
  }
}
