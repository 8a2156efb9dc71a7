package io.github.kafkak3s.operations.importer.comparison;

import io.github.kafkak3s.core.diagnostics.SecretMask;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.kafka.KafkaOption;
import io.github.kafkak3s.core.kafka.OptionCatalogue;
import io.github.kafkak3s.manifests.nodes.KafkaNodeConfig;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import io.github.kafkak3s.manifests.start.EnvVariable;
import java.math.BigDecimal;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The config properties of a Kafka node.
 *
 * @param values the properties that are set; a value is empty if it is unknown or comes from a
 *     Secret
 * @param unknownPrefixes the prefixes of the properties that a source that could not be read may
 *     set
 */
public record Settings(
    Map<String, Optional<String>> values, OptionCatalogue catalogue, Set<String> unknownPrefixes) {
  static final String UNSET = "unset";

  static final String UNKNOWN = "unknown";

  static Settings of(KafkaNodeConfig config) {
    Map<String, Optional<String>> values = new TreeMap<>();
    for (NodeProperty property : config.allProperties()) {
      boolean isSecret = property.variable().filter(EnvVariable::isSecret).isPresent();
      values.put(property.name(), isSecret ? Optional.empty() : property.value());
    }
    return new Settings(values, config.catalogue(), config.unknownPrefixes());
  }

  /**
   * Returns the normalized value of a property, with Kafka's default applied if it is known to be
   * unset.
   */
  public String effectiveValue(String name) {
    Optional<KafkaOption> option = catalogue.findBrokerProperty(name);
    if (values.containsKey(name)) {
      return values.get(name).map(value -> normalize(option, value)).orElse(UNKNOWN);
    }
    if (unknownPrefixes.stream().anyMatch(name::startsWith)) {
      return UNKNOWN;
    }
    return option
        .flatMap(KafkaOption::defaultValue)
        .map(value -> normalize(option, value))
        .orElse(UNSET);
  }

  /** Returns a value in the form in which equal values have equal text. */
  public static String normalize(Optional<KafkaOption> option, String value) {
    return option
        .filter(each -> value.indexOf('$') < 0 && each.findProblem(value).isEmpty())
        .map(each -> each.normalize(value))
        .orElse(value);
  }

  /** Returns a value for display. The value of a password or of an unknown property is hidden. */
  static String display(Optional<KafkaOption> option, String value) {
    if (value.isEmpty()) {
      return "empty";
    }
    if (option.filter(each -> each.type() == KafkaOption.Type.DOUBLE).isPresent()
        && value.matches("[0-9]\\.[0-9]+E[0-9]{1,3}")) {
      return Double.parseDouble(value) == Double.MAX_VALUE
          ? "unlimited"
          : new BigDecimal(value).toPlainString();
    }
    boolean isPublic =
        value.equals(UNSET) || option.filter(each -> !each.isPassword()).isPresent();
    return isPublic ? Texts.shortenForDisplay(SecretMask.mask(value, "", false)) : "set";
  }
}
