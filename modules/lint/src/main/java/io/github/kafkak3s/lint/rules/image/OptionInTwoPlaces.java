package io.github.kafkak3s.lint.rules.image;

import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.TemplateRule;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import io.github.kafkak3s.manifests.nodes.PropertyOrigin;
import io.github.kafkak3s.manifests.start.ConfigFile;
import io.github.kafkak3s.manifests.start.EnvVariable;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * KK4007: reports a property that is set both in a properties file and in an environment variable.
 */
public final class OptionInTwoPlaces implements TemplateRule {
  /**
   * The node id properties. This rule skips them because KK2101, KK3003 and KK4008 already report
   * conflicting node ids.
   */
  private static final Set<String> NODE_ID_PROPERTIES = Set.of("node.id", "broker.id");

  @Override
  public void check(KafkaNode node, Reporter reporter) {
    if (!node.isStartedByImageEntrypoint()) {
      return;
    }
    Map<String, ConfigFile.Entry> written = new LinkedHashMap<>();
    node.intendedConfigFiles().forEach(file -> written.putAll(propertiesByName(file)));
    node.propertiesFileInUse().ifPresent(file -> written.putAll(propertiesByName(file)));
    for (EnvVariable variable : node.environment().all()) {
      node.image()
          .propertyForVariable(variable.name())
          .filter(name -> !NODE_ID_PROPERTIES.contains(name))
          .map(written::get)
          .ifPresent(entry -> report(reporter, node, variable, entry));
    }
  }

  private static Map<String, ConfigFile.Entry> propertiesByName(ConfigFile file) {
    return file.properties().map(ConfigFile.Properties::byName).orElse(Map.of());
  }

  private static void report(
      Reporter reporter, KafkaNode node, EnvVariable variable, ConfigFile.Entry entry) {
    boolean isFile = node.effectiveConfig()
        .findExplicitOrImageDefault(entry.name())
        .map(NodeProperty::origin)
        .filter(PropertyOrigin.FILE::equals)
        .isPresent();
    reporter
        .at(
            variable.location(),
            "%s is set both by %s and in a properties file, but only %s takes effect"
                .formatted(entry.name(), variable.name(), isFile ? "the file" : "the variable"))
        .consequence("editing the overridden value has no effect")
        .help(isFile ? "remove " + variable.name() : "remove the setting from the properties file")
        .related(entry.location(), isFile ? "the value that takes effect" : "the overridden value");
  }
}
