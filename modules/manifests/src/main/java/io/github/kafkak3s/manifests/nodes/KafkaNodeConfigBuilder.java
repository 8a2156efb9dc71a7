package io.github.kafkak3s.manifests.nodes;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kafka.OptionCatalogue;
import io.github.kafkak3s.manifests.shell.ShellText;
import io.github.kafkak3s.manifests.start.ConfigFile;
import io.github.kafkak3s.manifests.start.ConfigFile.Entry;
import io.github.kafkak3s.manifests.start.ConfigFile.Properties;
import io.github.kafkak3s.manifests.start.EnvVariable;
import io.github.kafkak3s.manifests.start.Environment;
import io.github.kafkak3s.manifests.start.LocatedWord;
import io.github.kafkak3s.manifests.start.NamespaceInference;
import io.github.kafkak3s.manifests.start.Placeholders;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Builds the declared or effective configuration of one node. Later sources override earlier
 * sources.
 */
final class KafkaNodeConfigBuilder {
  private static final String CONFIG_PROVIDERS_PROPERTY = "config.providers";

  private final Environment environment;
  private final boolean isMeant;
  private final Optional<NamespaceInference> namespace;
  private final Map<String, NodeProperty> facts = new LinkedHashMap<>();
  private final Set<String> overridable = new HashSet<>();
  private final Set<String> unknownPrefixes = new HashSet<>();

  /**
   * Creates a builder.
   *
   * @param isDeclared true to build the declared configuration, in which placeholders are resolved
   *     even if nothing expands them at run time
   * @param namespace the inferred namespace of the pod, if the manifest does not specify it
   */
  KafkaNodeConfigBuilder(
      Environment environment, boolean isDeclared, Optional<NamespaceInference> namespace) {
    this.environment = environment;
    this.isMeant = isDeclared;
    this.namespace = namespace;
  }

  /** Records that a config source could not be read. */
  void markIncomplete() {
    unknownPrefixes.add("");
  }

  /**
   * Records unknown properties whose names start with the prefix. They may override the earlier
   * properties but not the later ones.
   */
  private void addUnknownProperties(String prefix) {
    unknownPrefixes.add(prefix);
    facts.keySet().stream().filter(name -> name.startsWith(prefix)).forEach(overridable::add);
  }

  /** Adds the entries of a properties file. */
  void addPropertiesFile(Properties file, PropertyOrigin origin) {
    boolean hasEnvProvider = hasEnvProvider(file);
    for (Entry entry : file.entries()) {
      if (!entry.hasKnownName()) {
        addUnknownProperties(entry.knownStartOfName());
        continue;
      }
      Optional<EnvVariable> variable =
          Placeholders.findReferencedVariable(entry.value(), environment);
      put(new NodeProperty(
          entry.name(),
          resolvePlaceholders(ShellText.ofRaw(entry.value()), hasEnvProvider),
          ShellText.ofRaw(entry.value()),
          entry.location(),
          variable.isPresent() ? variable.get().valueLocation() : entry.location(),
          origin,
          variable));
      if (entry.isOptional()) {
        overridable.add(entry.name());
      }
    }
  }

  private static boolean hasEnvProvider(Properties file) {
    for (Entry entry : file.entries()) {
      if (entry.name().equals(CONFIG_PROVIDERS_PROPERTY)
          && KafkaNodeConfig.splitCommaList(entry.value()).contains("env")) {
        return true;
      }
    }
    return false;
  }

  private ShellText resolvePlaceholders(ShellText text, boolean hasEnvProvider) {
    String raw = text.raw();
    if (raw.indexOf('$') < 0 && !raw.contains("{{")) {
      return text;
    }
    if (isMeant) {
      return Placeholders.resolveAsIntended(text, environment);
    }
    boolean isResolved = Placeholders.findReferences(raw).stream()
        .anyMatch(reference -> !reference.provider().isEmpty());
    return !isResolved
        ? text
        : hasEnvProvider ? Placeholders.resolveAsIntended(text, environment) : ShellText.unknown();
  }

  /** Adds the environment variables that the image converts to properties. */
  void addEnvironmentVariables(Function<String, Optional<String>> option) {
    if (!environment.isComplete()) {
      markIncomplete();
    }
    List<EnvVariable> variables = new ArrayList<>(environment.all());
    // If a property is set both by a KAFKA_CFG_* variable and by a shorter alias, Bitnami's
    // entrypoint uses the alias, so add the aliases last.
    variables.sort(Comparator.comparing(variable -> !variable.name().startsWith("KAFKA_CFG_")));
    for (EnvVariable variable : variables) {
      option
          .apply(variable.name())
          .ifPresent(name -> put(new NodeProperty(
              name,
              isMeant
                  ? Placeholders.resolveAsIntended(variable.text(), environment)
                  : variable.text(),
              variable.writtenText(),
              variable.location(),
              variable.valueLocation(),
              variable.source() == EnvVariable.Source.SCRIPT
                  ? PropertyOrigin.SCRIPT
                  : PropertyOrigin.ENVIRONMENT,
              Optional.of(variable))));
    }
  }

  /** Adds the {@code --override name=value} arguments of a command line. */
  void addCommandLineOverrides(List<LocatedWord> arguments) {
    for (int i = 0; i < arguments.size(); i++) {
      String word = arguments.get(i).displayName();
      LocatedWord pair = null;
      String text = "";
      if (word.equals("--override") && i + 1 < arguments.size()) {
        pair = arguments.get(++i);
        text = pair.text().renderWithPlaceholder(ConfigFile.UNKNOWN_PART);
      } else if (word.startsWith("--override=")) {
        pair = arguments.get(i);
        text = pair.text()
            .renderWithPlaceholder(ConfigFile.UNKNOWN_PART)
            .substring("--override=".length());
      } else if (arguments.get(i).valueIfKnown().isEmpty()) {
        // An argument with an unknown value could override any property, so the configuration is
        // incomplete.
        addUnknownProperties("");
      }
      int equals = text.indexOf('=');
      if (pair != null && equals > 0) {
        String value = text.substring(equals + 1);
        put(new NodeProperty(
            text.substring(0, equals).trim(),
            resolvePlaceholders(ShellText.ofRaw(value), false),
            ShellText.ofRaw(value),
            pair.location(),
            pair.location(),
            PropertyOrigin.ARGUMENT,
            Placeholders.findReferencedVariable(value, environment)));
      }
    }
  }

  void addImageDefaults(Map<String, String> defaults, SourceLocation location) {
    defaults.forEach((name, value) -> facts.putIfAbsent(
        name, NodeProperty.ofDefault(name, value, location, PropertyOrigin.IMAGE)));
  }

  /** Returns the current value of a property. */
  Optional<NodeProperty> get(String name) {
    return Optional.ofNullable(facts.get(name));
  }

  boolean isEmpty() {
    return facts.isEmpty();
  }

  void put(NodeProperty property) {
    ShellText text = property.text();
    if (isMeant
        && Placeholders.findUnbracedReferenceInAddress(property.name(), text.raw())
            .isPresent()) {
      text = Placeholders.resolveAsIntended(Placeholders.addBraces(text), environment);
    }
    text = namespace.isPresent() ? namespace.get().fillInNamespace(text) : text;
    overridable.remove(property.name());
    facts.put(property.name(), text == property.text() ? property : property.withText(text));
  }

  KafkaNodeConfig build(OptionCatalogue catalogue, SourceLocation locationOfAbsent) {
    Optional<SpaceGuard.Authorizer> guard = get(AuthorizerSettings.CLASS_NAME_PROPERTY)
        .flatMap(NodeProperty::value)
        .flatMap(SpaceGuard.Authorizer::named);
    return new KafkaNodeConfig(
        guard.map(this::propertiesWithoutGuard).orElse(facts),
        overridable,
        catalogue,
        unknownPrefixes,
        locationOfAbsent,
        guard);
  }

  private Map<String, NodeProperty> propertiesWithoutGuard(SpaceGuard.Authorizer guard) {
    Map<String, NodeProperty> properties = new LinkedHashMap<>(facts);
    properties.computeIfPresent(
        AuthorizerSettings.CLASS_NAME_PROPERTY,
        (name, written) -> guard.replacedClass().map(written::withValue).orElse(null));
    return properties;
  }
}
