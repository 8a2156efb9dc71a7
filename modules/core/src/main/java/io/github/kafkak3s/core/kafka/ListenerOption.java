package io.github.kafkak3s.core.kafka;

import io.github.kafkak3s.core.kafka.OptionStatus.Status;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * A per-listener property: {@code listener.name.<listener>.<option>} (KIP-103), optionally with a
 * lower-case SASL mechanism before the option (KIP-86).
 *
 * @param option the part after the listener name; may be empty
 */
public record ListenerOption(String option) {
  /** The prefix of all per-listener properties. */
  static final String PREFIX = "listener.name.";

  /** The limits that Kafka reads for each listener. */
  private static final Set<String> LIMITS = Set.of(
      "max.connections",
      "max.connection.creation.rate",
      "connections.max.reauth.ms",
      "num.network.threads");

  /** The security settings of a listener that affect neither credentials nor principals. */
  private static final Set<String> HANDSHAKE_SETTINGS = Set.of(
      "ssl.enabled.protocols",
      "ssl.cipher.suites",
      "ssl.protocol",
      "ssl.provider",
      "ssl.secure.random.implementation",
      "ssl.keymanager.algorithm",
      "ssl.trustmanager.algorithm",
      "sasl.server.max.receive.size");

  /** Returns the property prefix for a listener, such as {@code listener.name.client.}. */
  public static String prefix(String listener) {
    return PREFIX + listener.toLowerCase(Locale.ROOT) + ".";
  }

  /** Parses a property name; empty if it is not a per-listener property. */
  public static Optional<ListenerOption> parse(String name) {
    if (!name.startsWith(PREFIX)) {
      return Optional.empty();
    }
    int dot = name.indexOf('.', PREFIX.length());
    return Optional.of(new ListenerOption(dot < 0 ? "" : name.substring(dot + 1)));
  }

  /** Removes the listener prefix from the name of a limit. Returns any other name unchanged. */
  public static String withoutPrefixOfLimit(String name) {
    return parse(name)
        .filter(ListenerOption::isLimit)
        .map(ListenerOption::option)
        .orElse(name);
  }

  /** Returns whether this is a limit, rather than a part of the listener's security settings. */
  public boolean isLimit() {
    return LIMITS.contains(option);
  }

  /** Returns whether kafka.yaml may set this property for a single listener. */
  public boolean isTunable() {
    return isLimit() || HANDSHAKE_SETTINGS.contains(option);
  }

  Optional<KafkaOption> definition(OptionCatalogue catalogue) {
    Optional<KafkaOption> plain = catalogue.findBrokerProperty(option);
    return plain.isEmpty() && hasMechanismPrefix()
        ? catalogue.findBrokerProperty(withoutMechanism())
        : plain;
  }

  /** Returns whether the release recognizes this property. */
  OptionStatus status(OptionCatalogue catalogue) {
    if (option.isEmpty()) {
      return OptionStatus.of(
          Status.UNKNOWN,
          "the property name is missing after the listener name",
          "write " + PREFIX + "<listener>.<option>");
    }
    Optional<KafkaOption> definition = definition(catalogue);
    if (definition.isPresent()) {
      return OptionStatus.defined(definition.get());
    }
    boolean isKafkas =
        option.startsWith("ssl.") || option.startsWith("sasl.") || hasMechanismPrefix();
    if (!isKafkas) {
      return OptionStatus.readByPlugin();
    }
    String wanted = hasMechanismPrefix() ? withoutMechanism() : option;
    return OptionStatus.of(
        Status.UNKNOWN,
        "Kafka " + catalogue.release().version() + " does not know " + wanted
            + " as a listener setting",
        PropertyUnit.suggest(wanted, catalogue.names(OptionScope.BROKER)));
  }

  private boolean hasMechanismPrefix() {
    String rest = withoutMechanism();
    return rest.startsWith("sasl.") || rest.equals("connections.max.reauth.ms");
  }

  private String withoutMechanism() {
    return option.substring(option.indexOf('.') + 1);
  }
}
