package io.github.kafkak3s.compiler.cluster;

import io.github.kafkak3s.compiler.spec.Option;
import io.github.kafkak3s.compiler.spec.PlaintextSecrets;
import io.github.kafkak3s.core.diagnostics.CompilerRules;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.InputRules;
import io.github.kafkak3s.core.diagnostics.Rule;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.kafka.KafkaOption;
import io.github.kafkak3s.core.kafka.ListenerOption;
import io.github.kafkak3s.core.kafka.OptionCatalogue;
import io.github.kafkak3s.core.kafka.OptionScope;
import io.github.kafkak3s.core.kafka.OptionStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Validates the properties under {@code config:} against the Kafka release's definitions, because
 * Kafka silently ignores many mistakes.
 */
record OptionChecks(OptionCatalogue catalogue, List<Listener> listeners, Findings findings) {
  /** The limits that Kafka ignores after a listener prefix. */
  private static final Set<String> BROKER_LIMITS = Set.of(
      "max.connections.per.ip",
      "max.connections.per.ip.overrides",
      "connections.max.idle.ms",
      "connection.failed.authentication.delay.ms",
      "queued.max.request.bytes",
      "socket.request.max.bytes");

  private static final Pattern UNSUPPORTED_MECHANISM =
      Pattern.compile("\\bsasl\\.(?:kerberos\\.|(?:enabled\\.mechanisms|mechanism\\.[a-z.]+)="
          + "(?:.*,)?\\s*(PLAIN|GSSAPI|SCRAM-SHA-256)\\s*(?:,|$))");

  void check(Map<String, Option> config) {
    Map<String, String> file = NodeOptions.mergeConfigs(config, Map.of());
    for (Map.Entry<String, Option> option : config.entrySet()) {
      checkProperty(option.getKey(), option.getValue(), file);
    }
  }

  private void checkProperty(String name, Option option, Map<String, String> file) {
    Optional<ListenerOption> limit = ListenerOption.parse(name)
        .filter(each -> each.isTunable() || BROKER_LIMITS.contains(each.option()));
    if (limit.isPresent()) {
      checkListenerProperty(name, limit.get().option(), option);
      return;
    }
    String field = ComputedOptions.controllingFieldOf(name).orElse(null);
    if (field != null) {
      reportComputedProperty(
          name, option, option.text().contains("OAUTHBEARER") ? "spec.oauth" : field);
      return;
    }
    OptionStatus status = catalogue.status(OptionScope.BROKER, name, file);
    switch (status.status()) {
      case KNOWN -> checkValue(status.option().orElseThrow(), name, option);
      case OUTSIDE -> {}
      case WITHOUT_EFFECT, REMOVED -> report(CompilerRules.REMOVED_OPTION, option, status);
      case MISPLACED -> reportMisplacedProperty(name, option, status);
      case LATER, UNKNOWN -> report(CompilerRules.UNKNOWN_OPTION, option, status);
    }
  }

  private void checkListenerProperty(String name, String limit, Option option) {
    List<String> validNames = listeners.stream()
        .map(each -> ListenerOption.prefix(each.name()) + limit)
        .toList();
    if (BROKER_LIMITS.contains(limit)) {
      findings.add(new Finding(
          CompilerRules.MISPLACED_PROPERTY,
          Severity.ERROR,
          option.keyLocation(),
          "Kafka ignores \"%s\", because this limit applies to the whole broker".formatted(name),
          "rename the property to " + limit));
    } else if (validNames.contains(name)) {
      checkValue(catalogue.findBrokerProperty(limit).orElseThrow(), name, option);
    } else {
      findings.add(new Finding(
          CompilerRules.UNKNOWN_OPTION,
          Severity.ERROR,
          option.keyLocation(),
          "Kafka ignores \"%s\", because no listener has this name in lower case".formatted(name),
          "rename the property to one of " + String.join(", ", validNames)));
    }
  }

  /**
   * Reports a property that the user has set although the compiler computes it. Unsupported SASL
   * mechanisms get their own message, because no kafka.yaml field can enable them.
   */
  private void reportComputedProperty(String name, Option option, String field) {
    Matcher other = UNSUPPORTED_MECHANISM.matcher(name + "=" + option.text());
    if (other.find()) {
      findings.add(
          InputRules.COMPILER_MANAGED_PROPERTY,
          option.keyLocation(),
          "\"%s\" cannot be set, because the plugin does not support %s authentication"
              .formatted(name, other.group(1) == null ? "Kerberos" : other.group(1)),
          "remove the property, and set spec.authentication to scram-sha-512 (passwords), "
              + "mutual-tls (certificates) or oauth (tokens)");
      return;
    }
    findings.add(
        InputRules.COMPILER_MANAGED_PROPERTY,
        option.keyLocation(),
        "the Kafka property \"%s\" cannot be set under config, because %s"
            .formatted(name, ComputedOptions.reasonFor(name)),
        "remove the property. The plugin derives its value from " + field);
  }

  private void reportMisplacedProperty(String name, Option option, OptionStatus status) {
    if (name.startsWith("log4j")) {
      findings.add(
          CompilerRules.MISPLACED_PROPERTY,
          option.keyLocation(),
          status.message(),
          "remove the property, and set the level in spec.logging.root, or for one logger in spec.logging.loggers");
    } else if (catalogue.findProperty(OptionScope.GROUP, name).isPresent()) {
      findings.add(
          CompilerRules.MISPLACED_PROPERTY,
          option.keyLocation(),
          status.message(),
          "move the property to spec.groups.<group id>.config");
    } else {
      report(CompilerRules.MISPLACED_PROPERTY, option, status);
    }
  }

  private void checkValue(KafkaOption definition, String name, Option option) {
    if (definition.isPassword() && !PlaintextSecrets.isProviderReferenceOrEmpty(option.text())) {
      PlaintextSecrets.reportSecret(name, option.keyLocation(), findings);
      return;
    }
    Optional<String> problem = definition.findProblem(option.text());
    if (problem.isPresent()) {
      findings.add(
          CompilerRules.INVALID_OPTION_VALUE,
          option.location(),
          "Kafka would not start, because the value of %s is invalid: %s"
              .formatted(name, problem.get()),
          option.text().startsWith("$")
              ? "write the value itself, because variables are not expanded in kafka.yaml"
              : definition.unitHelp(option.text()));
    }
  }

  private void report(Rule rule, Option option, OptionStatus status) {
    findings.add(new Finding(rule, option.keyLocation(), status.message(), status.help())
        .withFix(status.fix()));
  }
}
