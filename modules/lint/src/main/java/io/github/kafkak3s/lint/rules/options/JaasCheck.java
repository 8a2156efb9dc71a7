package io.github.kafkak3s.lint.rules.options;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kafka.ParsedJaasConfig.SyntaxError;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.nodes.JaasSource;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeListener;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import io.github.kafkak3s.manifests.start.EnvVariable;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Checks the JAAS login modules of SASL listeners, which are configured in a property or in the
 * JVM's JAAS file.
 */
record JaasCheck(KafkaNode node, Reporter reporter) {
  private static final String JAAS_FILE_PROPERTY = "java.security.auth.login.config";
  private static final String LISTENERS = "listeners";
  private static final List<String> JVM_VARIABLE_SUFFIXES = List.of("OPTS", "OPTIONS", "ARGS");

  void check() {
    boolean isKnown = node.image().hasKnownEntrypoint()
        && !node.mayRunBitnamiEntrypoint()
        && node.declaredConfig().isComplete()
        && node.environment().isComplete();
    if (node.listeners().stream().noneMatch(NodeListener::isSasl)) {
      return;
    }
    boolean mayHaveFile = !isKnown || mayHaveJaasFile();
    for (NodeListener listener : node.listeners()) {
      List<String> mechanisms = node.saslMechanisms(listener).orElse(List.of());
      for (String mechanism :
          listener.isSasl() ? new LinkedHashSet<>(mechanisms) : Set.<String>of()) {
        boolean hasOption = node.declaredConfig()
            .findExplicit(JaasSource.jaasPropertyName(listener, mechanism))
            .isPresent();
        Optional<JaasSource> text = JaasSource.of(node, listener, mechanism);
        boolean isSaid = text.isPresent() && reportIfInvalid(text.get(), listener)
            || !hasOption && !mayHaveFile && reportMissingJaas(listener, mechanism);
        if (isSaid) {
          return;
        }
      }
    }
  }

  private boolean reportIfInvalid(JaasSource text, NodeListener listener) {
    Optional<SyntaxError> fault = text.jaas().syntaxError();
    if (fault.isPresent()) {
      reporter
          .at(
              text.lineLocations().apply(fault.get().line()),
              "%s of %s is not a valid JAAS configuration, because %s is missing"
                  .formatted(text.sourceName(), node.podName(), fault.get().expected()))
          .consequence("Kafka cannot parse the JAAS configuration and exits at startup")
          .help("use the syntax <class> required <option>=\"<value>\" … <option>=\"<value>\";")
          .about(text.sourceName());
    } else if (text.modules(listener).isEmpty()) {
      reporter
          .at(
              text.lineLocations().apply(1),
              "%s of %s has no section %s with a login module, which the listener %s requires"
                  .formatted(
                      text.sourceName(),
                      node.podName(),
                      JaasSource.DEFAULT_SECTION,
                      listener.name()))
          .consequence(
              "Kafka exits with \"Could not find a 'KafkaServer' entry in the JAAS configuration\"")
          .help("rename the brokers' section in the JAAS file to " + JaasSource.DEFAULT_SECTION)
          .about(text.sourceName());
    }
    return fault.isPresent() || text.modules(listener).isEmpty();
  }

  private boolean reportMissingJaas(NodeListener listener, String mechanism) {
    String needed = JaasSource.jaasPropertyName(listener, mechanism);
    Optional<NodeProperty> other = unreadJaasOption();
    SourceLocation location = other
        .map(NodeProperty::definitionLocation)
        .orElseGet(
            () -> node.declaredConfig().findOrDefault(LISTENERS).orElseThrow().keyLocation());
    reporter
        .at(
            location,
            "the listener %s of %s uses %s, but has no JAAS configuration. The setting %s is missing%s, and KAFKA_OPTS has no %s"
                .formatted(
                    listener.name(),
                    node.podName(),
                    mechanism,
                    needed,
                    other.map(option -> " (only " + option.name() + " is set)").orElse(""),
                    JAAS_FILE_PROPERTY))
        .consequence(
            "Kafka exits with \"Could not find a 'KafkaServer' entry in the JAAS configuration\"")
        .help("set " + needed)
        .about(JaasSource.JAAS_CONFIG_PROPERTY);
    return true;
  }

  /** Returns a JAAS config property that is set but that no listener reads. */
  private Optional<NodeProperty> unreadJaasOption() {
    for (NodeProperty option : node.declaredConfig().allProperties()) {
      boolean isRead = false;
      for (NodeListener listener : node.listeners()) {
        isRead |= option.name().startsWith(listener.prefixedPropertyName(""))
            && option.name().length()
                > listener.prefixedPropertyName(JaasSource.JAAS_CONFIG_PROPERTY).length();
      }
      if (option.isExplicit()
          && option.name().endsWith(JaasSource.JAAS_CONFIG_PROPERTY)
          && !isRead) {
        return Optional.of(option);
      }
    }
    return Optional.empty();
  }

  /**
   * Returns whether the JVM may have a JAAS file. This is the case if an environment variable names
   * a JAAS file, or if a variable for JVM options has an unknown value.
   */
  private boolean mayHaveJaasFile() {
    for (EnvVariable variable : node.environment().all()) {
      boolean isForJvm = JVM_VARIABLE_SUFFIXES.stream().anyMatch(variable.name()::endsWith);
      if (variable.value().map(text -> text.contains(JAAS_FILE_PROPERTY)).orElse(isForJvm)) {
        return true;
      }
    }
    return false;
  }
}
