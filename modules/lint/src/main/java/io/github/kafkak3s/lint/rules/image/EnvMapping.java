package io.github.kafkak3s.lint.rules.image;

import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.TemplateRule;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.LogDirectory;
import io.github.kafkak3s.manifests.start.EnvVariable;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * KK4010: reports an environment variable that the image maps to a different property than
 * intended. In variable names, {@code _} becomes a dot, {@code __} an underscore and {@code ___} a
 * hyphen.
 */
public final class EnvMapping implements TemplateRule {
  private static final String LISTENER_PROPERTY_PREFIX = "listener.name.";

  /**
   * Matches a SCRAM mechanism name, even if its hyphens have been turned into dots or underscores.
   */
  private static final Pattern SCRAM = Pattern.compile("scram[._-]sha[._-](256|512)[.]");

  @Override
  public void check(KafkaNode node, Reporter reporter) {
    if (!node.isStartedByImageEntrypoint()) {
      return;
    }
    for (EnvVariable variable : node.environment().all()) {
      node.image()
          .propertyForVariable(variable.name())
          .ifPresent(option -> findIntendedProperty(node, option)
              .filter(intended -> !intended.equals(option))
              .ifPresent(intended -> report(reporter, node, variable, option, intended)));
    }
  }

  private static Optional<String> findIntendedProperty(KafkaNode node, String option) {
    if (option.startsWith(LISTENER_PROPERTY_PREFIX)) {
      return findIntendedListenerProperty(
          node, option.substring(LISTENER_PROPERTY_PREFIX.length()));
    }
    String dotted = replaceSeparatorsWithDots(option);
    return node.declaredConfig().catalogue().findBrokerProperty(option).isEmpty()
            && node.declaredConfig().catalogue().findBrokerProperty(dotted).isPresent()
        ? Optional.of(dotted)
        : Optional.empty();
  }

  /**
   * Returns the intended name of a per-listener property. Returns empty if the listeners are
   * unknown, because the name is then ambiguous: {@code sasl.ssl.…} could also belong to a listener
   * named SASL.
   */
  private static Optional<String> findIntendedListenerProperty(KafkaNode node, String suffix) {
    Set<String> names = node.listeners().stream()
        .map(listener -> listener.name().toLowerCase(Locale.ROOT))
        .collect(Collectors.toSet());
    return names.stream()
        .filter(name -> suffix.startsWith(name + "."))
        .findFirst()
        .or(() -> names.stream()
            .filter(name ->
                replaceSeparatorsWithDots(suffix).startsWith(replaceSeparatorsWithDots(name) + "."))
            .findFirst())
        .map(name -> LISTENER_PROPERTY_PREFIX + name + "."
            + correctScramMechanismName(suffix.substring(name.length() + 1)));
  }

  private static String correctScramMechanismName(String option) {
    Matcher matcher = SCRAM.matcher(option);
    return matcher.lookingAt()
        ? "scram-sha-" + matcher.group(1) + "." + option.substring(matcher.end())
        : option;
  }

  private static String replaceSeparatorsWithDots(String text) {
    return text.replace('_', '.').replace('-', '.');
  }

  private static void report(
      Reporter reporter, KafkaNode node, EnvVariable variable, String option, String intended) {
    reporter
        .at(
            variable.location(),
            "the image turns %s into the Kafka setting %s, not into %s"
                .formatted(variable.name(), option, intended))
        .consequence("Kafka ignores the unknown setting")
        .help("rename the variable to "
            + node.image().variableForProperty(intended).orElse(intended)
            + ". In a variable name, _ stands for a dot, __ for an underscore and ___ for a hyphen")
        .movesDataIf(LogDirectory.isSetBy(intended))
        .about(option);
  }
}
