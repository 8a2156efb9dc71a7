package io.github.kafkak3s.compiler.cluster;

import static io.github.kafkak3s.core.diagnostics.TopicRules.UNKNOWN_OPTION;

import io.github.kafkak3s.compiler.spec.Option;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.kafka.KafkaOption;
import io.github.kafkak3s.core.kafka.OptionCatalogue;
import io.github.kafkak3s.core.kafka.OptionScope;
import io.github.kafkak3s.core.kafka.OptionStatus;
import io.github.kafkak3s.core.kafka.PropertyUnit;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Validates the config overrides of a topic or a group against a Kafka release. */
record ConfigOverrides(OptionScope scope, OptionCatalogue catalogue, Findings findings) {
  /**
   * Returns the valid overrides in Kafka's canonical form, sorted by name, and reports the others.
   */
  Map<String, String> resolve(Map<String, Option> options) {
    Map<String, String> config = new TreeMap<>();
    options.forEach((name, option) ->
        validateConfigValue(name, option).ifPresent(text -> config.put(name, text)));
    return config;
  }

  private String noun() {
    return scope.name().toLowerCase(Locale.ROOT);
  }

  /** Returns a value in Kafka's canonical form, or reports an error and returns empty. */
  private Optional<String> validateConfigValue(String name, Option option) {
    OptionStatus status = catalogue.status(scope, name, Map.of());
    if (status.status() != OptionStatus.Status.KNOWN
        && status.status() != OptionStatus.Status.OUTSIDE) {
      String help = suggestConversion(name, option.text().strip()).orElse(status.help());
      findings.add(UNKNOWN_OPTION, option.keyLocation(), status.message(), help);
      return Optional.empty();
    }
    String text = option.text().strip();
    if (text.contains("${")) {
      findings.add(
          UNKNOWN_OPTION,
          option.location(),
          "%s contains a variable (${…}), but variables are not expanded in a %s's config"
              .formatted(name, noun()),
          "write the value itself");
      return Optional.empty();
    }
    Optional<String> problem = status.option().flatMap(definition -> definition.findProblem(text));
    if (problem.isEmpty() && status.option().isEmpty() && text.matches("(?s).*\\s.*|")) {
      problem = Optional.of("the value is empty or contains a space");
    }
    String value = problem.isPresent()
        ? text
        : status.option().map(definition -> definition.normalize(text)).orElse(text);
    if (problem.isEmpty() && scope == OptionScope.GROUP && value.matches("(?s).*\\s.*")) {
      problem = Optional.of("the value contains a space");
    }
    if (problem.isPresent()) {
      findings.add(
          UNKNOWN_OPTION,
          option.location(),
          "Kafka would reject the %s, because the value of %s is invalid: %s"
              .formatted(noun(), name, problem.get()),
          status.option().map(definition -> definition.unitHelp(text)).orElse(""));
      return Optional.empty();
    }
    return Optional.of(value);
  }

  /** Returns help for a property in a unit that Kafka lacks, such as {@code retention.hours}. */
  private Optional<String> suggestConversion(String name, String value) {
    return PropertyUnit.of(name)
        .filter(unit -> unit != PropertyUnit.MILLISECONDS && unit != PropertyUnit.BYTES)
        .flatMap(unit -> findProperty(unit.toBaseProperty(name))
            .map(property -> unit.withSymbol(value)
                .map(converted -> "write \"%s: %s\"".formatted(property, converted))
                .orElse("use %s, and write its value with a unit".formatted(property))));
  }

  /** Finds a property by its own name, or by the name of its default on the brokers. */
  private Optional<String> findProperty(String name) {
    return catalogue.options(scope).stream()
        .filter(option ->
            option.name().equals(name) || option.brokerPropertyName().equals(Optional.of(name)))
        .map(KafkaOption::name)
        .findFirst();
  }
}
