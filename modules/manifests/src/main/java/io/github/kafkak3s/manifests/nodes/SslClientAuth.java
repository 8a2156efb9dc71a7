package io.github.kafkak3s.manifests.nodes;

import io.github.kafkak3s.core.kafka.ListenerOption;
import io.github.kafkak3s.core.kafka.SecurityProtocol;
import java.util.Locale;
import java.util.Optional;

/**
 * Whether a listener requests or requires a client certificate, as set by {@code ssl.client.auth}.
 */
public enum SslClientAuth {
  NONE,
  REQUESTED,
  REQUIRED,
  /** The value of {@code ssl.client.auth} is unknown. */
  UNKNOWN;

  private static final String PROPERTY_NAME = "ssl.client.auth";

  /**
   * Returns the setting for a listener. For SASL listeners, only the listener-prefixed property
   * applies (KIP-684).
   */
  public static SslClientAuth of(
      KafkaNodeConfig options, String listener, Optional<SecurityProtocol> protocol) {
    if (protocol.isPresent() && !protocol.get().isEncrypted()) {
      return NONE;
    }
    boolean isSasl = protocol.isPresent() && protocol.get().isSasl();
    Optional<NodeProperty> option = isSasl
        ? options.findExplicitOrImageDefault(ListenerOption.prefix(listener) + PROPERTY_NAME)
        : options.findForListener(listener, PROPERTY_NAME);
    if (option.isEmpty()) {
      return isSasl ? NONE : UNKNOWN;
    }
    return switch (option.get().value().orElse("").trim().toLowerCase(Locale.ROOT)) {
      case "none" -> NONE;
      case "requested" -> REQUESTED;
      case "required" -> REQUIRED;
      default -> UNKNOWN;
    };
  }
}
