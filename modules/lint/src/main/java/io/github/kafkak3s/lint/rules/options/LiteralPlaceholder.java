package io.github.kafkak3s.lint.rules.options;

import static io.github.kafkak3s.core.diagnostics.Severity.ERROR;
import static io.github.kafkak3s.core.diagnostics.Severity.WARNING;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kafka.KafkaOption;
import io.github.kafkak3s.lint.NodeRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.KafkaNodeConfig;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import io.github.kafkak3s.manifests.nodes.PropertyOrigin;
import io.github.kafkak3s.manifests.start.ConfigFile;
import io.github.kafkak3s.manifests.start.ConfigFile.Entry;
import io.github.kafkak3s.manifests.start.EnvVariable;
import io.github.kafkak3s.manifests.start.Placeholders;
import io.github.kafkak3s.manifests.start.Placeholders.Reference;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * KK3001: reports a placeholder that neither Kafka nor Kubernetes expands. The finding is only a
 * warning if a tool such as {@code envsubst} may fill it in before the manifests are applied.
 */
public final class LiteralPlaceholder implements NodeRule {
  /**
   * Properties that need a different value in each pod, so no single substitution can be correct.
   */
  private static final Set<String> PER_POD_OPTIONS =
      Set.of("node.id", "broker.id", "advertised.listeners");

  @Override
  public void check(KafkaNode node, Reporter reporter) {
    for (NodeProperty setting : node.effectiveConfig().allProperties()) {
      if (setting.origin() == PropertyOrigin.ENVIRONMENT) {
        String text = setting
            .variable()
            .filter(variable -> !variable.isSecret())
            .map(variable -> variable.text().raw())
            .orElse("");
        findUnexpandedPlaceholder(text, node.effectiveConfig(), node)
            .or(() -> findCommandSubstitution(text))
            .or(() -> Placeholders.findUnbracedReferenceInAddress(setting.name(), text))
            .filter(each -> UnreadOption.isReadByKafka(node, setting.name()))
            .ifPresent(each -> reportPlaceholderInVariable(
                reporter,
                setting,
                each,
                cannotBeSubstitutedBeforeApply(each, setting.name(), text, node, reporter)));
      } else if (setting.isExplicit()) {
        Optional<Reference> literal = findUnexpandedPlaceholder(
                setting.rawValue(), node.effectiveConfig(), node)
            .or(() ->
                Placeholders.findUnbracedReferenceInAddress(setting.name(), setting.rawValue()));
        if (literal.isPresent() && UnreadOption.isReadByKafka(node, setting.name())) {
          boolean isCertain = setting.origin() == PropertyOrigin.SCRIPT
              || cannotBeSubstitutedBeforeApply(
                  literal.get(), setting.name(), setting.rawValue(), node, reporter);
          reportPlaceholderInFile(
              reporter, setting.name(), setting.keyLocation(), literal.get(), isCertain, node);
        }
      }
    }
    for (ConfigFile file : node.intendedConfigFiles()) {
      for (Entry entry : file.properties().orElseThrow().entries()) {
        findUnexpandedPlaceholder(entry.value(), node.declaredConfig(), node)
            .filter(each -> UnreadOption.isReadByKafka(node, entry.name()))
            .ifPresent(each -> reportPlaceholderInFile(
                reporter,
                entry.name(),
                entry.location(),
                each,
                cannotBeSubstitutedBeforeApply(each, entry.name(), entry.value(), node, reporter),
                node));
      }
    }
  }

  private static Optional<Reference> findUnexpandedPlaceholder(
      String text, KafkaNodeConfig options, KafkaNode node) {
    for (Reference reference : Placeholders.findReferences(text)) {
      boolean isShells = reference.text().startsWith("$(");
      boolean isLiteral = reference.provider().isEmpty()
          ? !isShells || reference.isPlainVariableName()
          : !isResolvedByConfigProvider(reference, options, node);
      if (isLiteral) {
        return Optional.of(reference);
      }
    }
    return Optional.empty();
  }

  /**
   * Returns the first {@code $(…)} command substitution in a variable's value. Such a substitution
   * is never expanded, because the image's entrypoint does not pass values through a shell.
   */
  private static Optional<Reference> findCommandSubstitution(String text) {
    return Placeholders.findReferences(text).stream()
        .filter(reference -> reference.text().startsWith("$("))
        .findFirst();
  }

  private static boolean isResolvedByConfigProvider(
      Reference reference, KafkaNodeConfig options, KafkaNode node) {
    boolean isConfigured =
        options.listValue("config.providers").orElse(List.of()).contains(reference.provider());
    boolean isAbsent = reference.provider().equals("env")
        && node.environment().isDefinitelyUnset(reference.name());
    return isConfigured && !isAbsent || !isConfigured && !options.isComplete();
  }

  /**
   * Returns whether a placeholder cannot be filled in by a tool such as {@code envsubst} before the
   * manifests are applied. This is the case if the variable exists only in the pod, or if each pod
   * needs a different value. Such tools handle <code>${NAME}</code> and <code>{{ NAME }}</code>,
   * but not config provider references.
   */
  private static boolean cannotBeSubstitutedBeforeApply(
      Reference reference, String option, String text, KafkaNode node, Reporter reporter) {
    String name = reference.name().split("[^A-Za-z0-9_]", 2)[0];
    return reporter.bundle().context().isGenerated()
        || !reference.provider().isEmpty()
        || reference.text().startsWith("$(")
        || node.environment().get(name).isPresent()
        || PER_POD_OPTIONS.contains(option)
            && node.workload().replicas() > 1
            && !text.contains(node.podName())
            && Placeholders.findReferences(text).stream()
                .allMatch(each -> each.provider().isEmpty());
  }

  private static void reportPlaceholderInFile(
      Reporter reporter,
      String option,
      SourceLocation location,
      Reference reference,
      boolean isCertain,
      KafkaNode node) {
    String name = reference.isPlainVariableName() ? reference.name() : "NAME";
    reporter
        .at(location, reference.text() + " is not expanded in " + option)
        .about(option)
        .severity(isCertain ? ERROR : WARNING)
        .consequence(
            (isCertain ? "" : "unless a tool replaces the placeholder before kubectl apply, ")
                + describeConsequence(option, node))
        .help(
            reference.provider().isEmpty()
                ? "write ${env:" + name
                    + "} instead. Also add config.providers=env and config.providers.env.class=org.apache.kafka.common.config.provider.EnvVarConfigProvider"
                : "add the provider to config.providers. Also give the pod the variable or file that the provider reads");
  }

  private static void reportPlaceholderInVariable(
      Reporter reporter, NodeProperty setting, Reference reference, boolean isCertain) {
    EnvVariable variable = setting.variable().orElseThrow();
    reporter
        .at(
            variable.valueLocation(),
            reference.text() + " is not expanded in " + variable.name() + " (" + setting.name()
                + ")")
        .about(setting.name())
        .severity(isCertain ? ERROR : WARNING)
        .consequence(
            "Kafka gets the placeholder as literal text. Kubernetes expands only $(NAME), and only if NAME is declared earlier. No shell evaluates the value")
        .help(
            "use $(NAME), and declare NAME earlier in env. Alternatively, set the variable in a start script");
  }

  private static String describeConsequence(String option, KafkaNode node) {
    return switch (option) {
      case "controller.quorum.voters" ->
        "Kafka exits with \"Each entry should be in the form {id}@{host}:{port}\". Releases before 4.0 may read a wrong host name instead";
      case "listeners", "advertised.listeners" ->
        "Kafka exits with \"Unable to parse … to a broker endpoint\"";
      default ->
        node.declaredConfig()
                .catalogue()
                .findBrokerProperty(option)
                .filter(KafkaOption::isNumber)
                .isPresent()
            ? "Kafka exits with \"Invalid value … for configuration " + option + "\""
            : "Kafka uses the placeholder itself as the value";
    };
  }
}
