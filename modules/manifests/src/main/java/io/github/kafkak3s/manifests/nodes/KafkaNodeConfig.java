package io.github.kafkak3s.manifests.nodes;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kafka.BrokerConfig;
import io.github.kafkak3s.core.kafka.CommaList;
import io.github.kafkak3s.core.kafka.KafkaOption;
import io.github.kafkak3s.core.kafka.ListenerOption;
import io.github.kafkak3s.core.kafka.OptionCatalogue;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.manifests.shell.ShellText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The declared or effective configuration of one Kafka node. Immutable.
 *
 * <p>{@link KafkaNode#declaredConfig} is the intended configuration. It includes a mounted
 * properties file even if that file is never read. Most rules use it, so that mistakes are found
 * before they take effect. {@link KafkaNode#effectiveConfig} is the configuration that Kafka
 * actually receives. Use it to decide whether a node can start.
 *
 * <ul>
 *   <li>Value with defaults applied: {@link #value}, {@link #longValue}, {@link #booleanValue},
 *       {@link #listValue}
 *   <li>Value with its location and origin: {@link #findOrDefault}
 *   <li>Value for one listener: {@link #findForListener}
 *   <li>Explicit settings only: {@link #findExplicit}, {@link #findFirstExplicit}
 *   <li>Explicit settings and image defaults: {@link #findExplicitOrImageDefault},
 *       {@link #allProperties}
 *   <li>Whether a property is definitely unset: {@link #isDefinitelyUnset}
 *   <li>Location for reporting a missing property: {@link #locationOfAbsent}
 *   <li>Whether all sources could be read: {@link #complete}
 *   <li>Properties and types of the release: {@link #catalogue}
 * </ul>
 *
 * <p>An empty result may mean "unknown", in which case a rule must not report anything. Use
 * {@link #isDefinitelyUnset}, not {@code findExplicit(name).isEmpty()}, to prove that a property is
 * unset.
 */
public final class KafkaNodeConfig {
  private final Map<String, NodeProperty> facts;
  private final Set<String> overridable;
  private final OptionCatalogue catalogue;
  private final Set<String> unknownPrefixes;
  private final SourceLocation locationOfAbsent;
  private final Optional<SpaceGuard.Authorizer> spaceGuard;

  /**
   * Creates a configuration.
   *
   * @param properties the explicit settings and image defaults, in order
   * @param overridable the names of the properties that an unknown source may override
   * @param catalogue the config properties of the Kafka release
   * @param unknownPrefixes the prefixes of the names that an unknown source may set; the empty
   *     prefix covers all names
   * @param locationOfAbsent the location for reporting a missing property
   */
  KafkaNodeConfig(
      Map<String, NodeProperty> properties,
      Set<String> overridable,
      OptionCatalogue catalogue,
      Set<String> unknownPrefixes,
      SourceLocation locationOfAbsent,
      Optional<SpaceGuard.Authorizer> spaceGuard) {
    this.facts = Collections.unmodifiableMap(new LinkedHashMap<>(properties));
    this.overridable = Set.copyOf(overridable);
    this.catalogue = catalogue;
    this.unknownPrefixes = Set.copyOf(unknownPrefixes);
    this.locationOfAbsent = locationOfAbsent;
    this.spaceGuard = spaceGuard;
  }

  /** Returns the configuration in the {@code config} map of a custom resource's spec. */
  public static KafkaNodeConfig ofCustomResource(
      YamlNode spec, OptionCatalogue catalogue, boolean complete) {
    Map<String, NodeProperty> properties = new LinkedHashMap<>();
    for (YamlMap.Entry entry : spec.entriesAt("config")) {
      ShellText value = ShellText.of(entry.value().textAt());
      properties.put(
          entry.name(),
          new NodeProperty(
              entry.name(),
              value,
              value,
              entry.keyLocation(),
              entry.value().location(),
              PropertyOrigin.FILE,
              Optional.empty()));
    }
    return new KafkaNodeConfig(
        properties,
        Set.of(),
        catalogue,
        complete ? Set.of() : Set.of(""),
        spec.keyLocationOf("config"),
        Optional.empty());
  }

  /** Returns a copy with a property that an operator derives from the given field. */
  public KafkaNodeConfig withDerivedProperty(String name, String value, SourceLocation field) {
    Map<String, NodeProperty> properties = new LinkedHashMap<>(facts);
    properties.put(name, NodeProperty.ofDefault(name, value, field, PropertyOrigin.FILE));
    return new KafkaNodeConfig(
        properties, overridable, catalogue, unknownPrefixes, locationOfAbsent, spaceGuard);
  }

  /**
   * Returns whether every config source could be read. If not, unlisted properties may still be
   * set.
   */
  public boolean isComplete() {
    return unknownPrefixes.isEmpty();
  }

  /** Returns the prefixes of the properties that a source that could not be read may set. */
  public Set<String> unknownPrefixes() {
    return unknownPrefixes;
  }

  private boolean mayBeSetByUnknownSource(String name) {
    return unknownPrefixes.stream().anyMatch(name::startsWith);
  }

  /**
   * Returns the location for reporting a missing property: the first entry of the properties file,
   * or else the container's {@code env}.
   */
  public SourceLocation locationForMissingProperty() {
    return locationOfAbsent;
  }

  /** Returns the location where a property is set, or where it would be added. */
  public SourceLocation locationOf(String name) {
    return findExplicit(name).isPresent() ? facts.get(name).keyLocation() : locationOfAbsent;
  }

  /**
   * Returns the space guard's class if {@code authorizer.class.name} names it. All other methods
   * return the authorizer that the guard replaces.
   */
  public Optional<SpaceGuard.Authorizer> spaceGuard() {
    return spaceGuard;
  }

  public OptionCatalogue catalogue() {
    return catalogue;
  }

  /** Returns the explicit settings and image defaults in order, without Kafka's defaults. */
  public Collection<NodeProperty> allProperties() {
    return facts.values();
  }

  /** Returns the properties that unknown lines or arguments follow, and may override. */
  public List<NodeProperty> overridableProperties() {
    return facts.values().stream()
        .filter(each -> overridable.contains(each.name()))
        .toList();
  }

  public Optional<NodeProperty> findExplicit(String name) {
    NodeProperty fact = facts.get(name);
    return fact != null && fact.isExplicit() ? Optional.of(fact) : Optional.empty();
  }

  public Optional<NodeProperty> findFirstExplicit(List<String> names) {
    for (String name : names) {
      if (findExplicit(name).isPresent()) {
        return findExplicit(name);
      }
    }
    return Optional.empty();
  }

  /** Returns a property if it is set explicitly or by the image. Kafka's defaults are ignored. */
  public Optional<NodeProperty> findExplicitOrImageDefault(String name) {
    return Optional.ofNullable(facts.get(name));
  }

  /**
   * Returns whether a property is definitely not set explicitly; false if an unknown source may set
   * it.
   */
  public boolean isDefinitelyUnset(String name) {
    return !mayBeSetByUnknownSource(name) && findExplicit(name).isEmpty();
  }

  /**
   * Returns a property, falling back to the image default and then Kafka's default. Returns empty
   * if an unreadable source may set it, or if there is no default.
   */
  public Optional<NodeProperty> findOrDefault(String name) {
    NodeProperty fact = facts.get(name);
    if (fact != null) {
      return Optional.of(fact);
    }
    return mayBeSetByUnknownSource(name) ? Optional.empty() : kafkaDefault(name);
  }

  private Optional<NodeProperty> kafkaDefault(String name) {
    return catalogue
        .findBrokerProperty(name)
        .flatMap(KafkaOption::defaultValue)
        .map(value -> NodeProperty.ofDefault(name, value, locationOfAbsent, PropertyOrigin.KAFKA));
  }

  /**
   * Returns the listener-specific value of a property, or else the node-wide value or default.
   * Returns empty if unknown or unset.
   */
  public Optional<NodeProperty> findForListener(String listener, String name) {
    Optional<NodeProperty> own = findExplicitOrImageDefault(ListenerOption.prefix(listener) + name);
    return own.isPresent() ? own : findOrDefault(name);
  }

  /** Returns the upper-case name of the inter-broker listener, or empty if unknown. */
  public Optional<String> interBrokerListener() {
    String name = "inter.broker.listener.name";
    Optional<String> text = value(
        findExplicitOrImageDefault(name).isPresent() ? name : "security.inter.broker.protocol");
    return text.isPresent()
        ? Optional.of(text.get().trim().toUpperCase(Locale.ROOT))
        : Optional.empty();
  }

  /** Returns whether a listener is the inter-broker listener; false if unknown. */
  public boolean isInterBrokerListener(String listener) {
    return interBrokerListener().equals(Optional.of(listener));
  }

  /** Returns a property's value with defaults applied, or empty if unknown or unset. */
  public Optional<String> value(String name) {
    Optional<NodeProperty> fact = findOrDefault(name);
    return fact.isPresent() ? fact.get().value() : Optional.empty();
  }

  /**
   * Returns a property's integer value with defaults applied, or empty if unknown or not an
   * integer.
   */
  public Optional<Long> longValue(String name) {
    Optional<String> text = value(name);
    return text.isPresent() ? parseLong(text.get()) : Optional.empty();
  }

  /**
   * Returns a broker config with the known values, assuming Kafka's defaults for all other
   * properties.
   */
  public BrokerConfig toBrokerConfigWithDefaults() {
    Map<String, String> known = new LinkedHashMap<>();
    facts.forEach((name, fact) -> fact.value().ifPresent(value -> known.put(name, value)));
    return new BrokerConfig(known, catalogue);
  }

  /**
   * Returns a property's boolean value with defaults applied, or empty if unknown or not a boolean.
   */
  public Optional<Boolean> booleanValue(String name) {
    return switch (value(name).orElse("").trim().toLowerCase(Locale.ROOT)) {
      case "true" -> Optional.of(true);
      case "false" -> Optional.of(false);
      default -> Optional.empty();
    };
  }

  /** Returns a property's trimmed list items with defaults applied, or empty if unknown. */
  public Optional<List<String>> listValue(String name) {
    Optional<String> text = value(name);
    return text.isPresent() ? Optional.of(splitCommaList(text.get())) : Optional.empty();
  }

  /** Splits a comma-separated list and trims each item, as Kafka does. */
  static List<String> splitCommaList(String text) {
    List<String> items = new ArrayList<>();
    for (String item : CommaList.split(text)) {
      String trimmed = item.trim();
      if (!trimmed.isEmpty()) {
        items.add(trimmed);
      }
    }
    return List.copyOf(items);
  }

  public static Optional<Long> parseLong(String text) {
    String trimmed = text.trim();
    try {
      return trimmed.isEmpty() || trimmed.length() > 20
          ? Optional.empty()
          : Optional.of(Long.parseLong(trimmed));
    } catch (NumberFormatException e) {
      return Optional.empty();
    }
  }
}
