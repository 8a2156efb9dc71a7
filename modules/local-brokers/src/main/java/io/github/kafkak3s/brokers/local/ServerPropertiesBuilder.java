package io.github.kafkak3s.brokers.local;

import io.github.kafkak3s.core.kafka.CommaList;
import io.github.kafkak3s.core.kafka.ListenerAddress;
import io.github.kafkak3s.core.kafka.PropertiesText;
import io.github.kafkak3s.core.kafka.Voter;
import io.github.kafkak3s.manifests.nodes.AgentPart;
import io.github.kafkak3s.manifests.nodes.AuthorizerSettings;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import io.github.kafkak3s.manifests.nodes.PropertyOrigin;
import io.github.kafkak3s.manifests.shell.ShellText;
import io.github.kafkak3s.manifests.start.ConfigFile;
import io.github.kafkak3s.manifests.start.EnvVariable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Builds a pod's server properties file from three sections: the bundle's own file, if any, then
 * settings from the environment and command line, then local overrides. For duplicate keys, Kafka
 * uses the last value ({@code java.util.Properties}).
 */
final class ServerPropertiesBuilder {

  private final KafkaNode node;
  private final PodVariables variables;
  private final LocalChanges replacements;
  private final Map<String, ConfigOverride> replaced = new LinkedHashMap<>();

  /**
   * A config value that overrides the bundle's value locally, and the reason for the override.
   * Overrides without a reason are not reported.
   */
  private record ConfigOverride(String value, Optional<String> reason) {}

  ServerPropertiesBuilder(KafkaNode node, PodVariables variables, LocalChanges replacements) {
    this.node = node;
    this.variables = variables;
    this.replacements = replacements;
  }

  KafkaNode node() {
    return node;
  }

  int id() {
    return node.nodeId().orElseThrow();
  }

  /**
   * Returns the value that the bundle sets for a property. Does not fall back to Kafka's default.
   */
  Optional<String> bundleValue(String option) throws LocalException {
    Optional<NodeProperty> fact = node.effectiveConfig().findExplicitOrImageDefault(option);
    return fact.isEmpty() ? Optional.empty() : Optional.of(requireKnownValue(fact.get()));
  }

  /**
   * Returns a property's value with local overrides applied. Does not fall back to Kafka's default.
   */
  Optional<String> currentValue(String option) throws LocalException {
    ConfigOverride line = replaced.get(option);
    return line == null ? bundleValue(option) : Optional.of(line.value());
  }

  boolean isOverridden(String option) {
    return replaced.containsKey(option);
  }

  /** Returns the listeners with local overrides applied, or an empty list if they are malformed. */
  List<ListenerAddress> listeners() throws LocalException {
    return ListenerAddress.parseAll(listenersText()).orElse(List.of());
  }

  /** Returns the value of {@code listeners}, or Kafka's default if it is unset. */
  String listenersText() throws LocalException {
    return currentValue("listeners")
        .orElse(node.effectiveConfig().catalogue().defaultOf("listeners"));
  }

  /** Returns the advertised address of a listener, if it has one. */
  Optional<ListenerAddress> advertisedAddress(String listener) throws LocalException {
    return currentValue("advertised.listeners").flatMap(ListenerAddress::parseAll).stream()
        .flatMap(List::stream)
        .filter(each -> each.name().equals(listener))
        .findFirst();
  }

  /** Returns the voters with local overrides applied, or an empty list if they are malformed. */
  List<Voter> voters() throws LocalException {
    return currentValue("controller.quorum.voters").flatMap(Voter::parseAll).orElse(List.of());
  }

  /** Returns whether the pod has the broker role locally. */
  boolean isBroker() throws LocalException {
    return listContains("process.roles", "broker") || node.isBroker();
  }

  /** Returns whether the pod has the controller role locally. */
  boolean isController() throws LocalException {
    return listContains("process.roles", "controller") || node.isController();
  }

  boolean isControllerListener(ListenerAddress listener) throws LocalException {
    return listContains("controller.listener.names", listener.name())
        || node.listeners().stream()
            .anyMatch(each -> each.isController() && each.name().equals(listener.name()));
  }

  /** Returns whether a list property currently contains an item, ignoring case. */
  boolean listContains(String option, String item) throws LocalException {
    return CommaList.split(currentValue(option).orElse("").strip()).stream()
        .anyMatch(item::equalsIgnoreCase);
  }

  /** Returns all listeners except controller listeners. */
  List<ListenerAddress> brokerListeners() throws LocalException {
    List<ListenerAddress> all = new ArrayList<>();
    for (ListenerAddress listener : listeners()) {
      if (!isControllerListener(listener)) {
        all.add(listener);
      }
    }
    return all;
  }

  /** Returns the client listeners, or the inter-broker listener if the broker has no others. */
  List<ListenerAddress> clientListeners() throws LocalException {
    List<ListenerAddress> all = brokerListeners();
    List<ListenerAddress> others = all.stream()
        .filter(listener -> !node.effectiveConfig().isInterBrokerListener(listener.name()))
        .toList();
    return others.isEmpty() ? all : others;
  }

  /**
   * Overrides a property; {@link #reportOverrides} reports the change. If the property is already
   * overridden, the original reason is kept.
   */
  void override(String option, String value, String reason) throws LocalException {
    ConfigOverride before = replaced.get(option);
    if (before != null) {
      replaced.put(option, new ConfigOverride(value, before.reason()));
    } else if (bundleValue(option).filter(value::equals).isEmpty()) {
      replaced.put(option, new ConfigOverride(value, Optional.of(reason)));
    }
  }

  /** Overrides a property without reporting it; the caller reports the change. */
  void overrideWithoutReporting(String option, String value) {
    replaced.put(option, new ConfigOverride(value, Optional.empty()));
  }

  /** Records the overrides as local changes. */
  void reportOverrides() throws LocalException {
    if (node.agent().runs(AgentPart.SPACE_GUARD)) {
      replacements.add(
          node.podName(),
          "rejectWritesOnFullDisks",
          "true",
          "false",
          "other programs share the disk of this machine");
    }
    for (Map.Entry<String, ConfigOverride> line : replaced.entrySet()) {
      if (line.getValue().reason().isPresent()) {
        replacements.add(
            node.podName(),
            line.getKey(),
            maskIfSecret(line.getKey(), bundleValue(line.getKey()).orElse("")),
            maskIfSecret(line.getKey(), line.getValue().value()),
            line.getValue().reason().get());
      }
    }
  }

  private String maskIfSecret(String option, String value) {
    boolean isSecret = node.effectiveConfig()
        .findExplicitOrImageDefault(option)
        .flatMap(NodeProperty::variable)
        .filter(EnvVariable::isSecret)
        .isPresent();
    return isSecret ? "(not shown)" : LocalChanges.maskIfSecret(option, value);
  }

  String render() throws LocalException {
    StringBuilder text = new StringBuilder();
    Optional<String> own = node.propertiesFileInUse()
        .map(ConfigFile::text)
        .flatMap(file -> file.text().valueIfKnown());
    own.ifPresent(text::append);
    Map<String, String> added = new LinkedHashMap<>();
    for (NodeProperty fact : node.effectiveConfig().allProperties()) {
      boolean isInFile = own.isPresent() && fact.origin() == PropertyOrigin.FILE;
      if (!isInFile
          && fact.origin() != PropertyOrigin.KAFKA
          && !replaced.containsKey(fact.name())) {
        added.put(fact.name(), requireKnownValue(fact));
      }
    }
    appendSection(text, "Settings from the image, environment and command line.", added);
    Map<String, String> different = new LinkedHashMap<>();
    // The bundle's own file names the space guard, which local brokers do not have.
    node.effectiveConfig()
        .spaceGuard()
        .ifPresent(guard -> different.put(
            AuthorizerSettings.CLASS_NAME_PROPERTY, guard.replacedClass().orElse("")));
    replaced.forEach((option, line) -> different.put(option, line.value()));
    appendSection(text, "Local overrides.", different);
    return text.toString();
  }

  private static void appendSection(
      StringBuilder text, String comment, Map<String, String> options) {
    if (!options.isEmpty()) {
      // Add an empty line in case the previous line ends with a continuation backslash.
      text.append(text.length() == 0 ? "" : "\n\n");
      text.append("# ").append(comment).append('\n').append(PropertiesText.serialize(options));
    }
  }

  private String requireKnownValue(NodeProperty option) throws LocalException {
    String written = option.writtenText().raw();
    return option
        .value()
        .or(() -> option.origin() == PropertyOrigin.FILE ? Optional.of(written) : Optional.empty())
        .or(() -> option
            .variable()
            .filter(variable -> !variable.isSecret())
            .flatMap(variable -> variables.get(variable.name())))
        .or(() -> written.isEmpty() ? Optional.empty() : variables.expandReferences(written))
        .map(variables::replaceUnknownHostsWithPodAddress)
        .flatMap(raw -> ShellText.ofRaw(raw).valueIfKnown())
        .orElseThrow(
            () -> new LocalException(
                option.valueLocation() + ": the value of " + option.name() + " of pod "
                    + node.podName()
                    + " is not in the manifests, so Kafka cannot be started locally. Write the value into the manifests."));
  }
}
