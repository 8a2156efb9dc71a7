package io.github.kafkak3s.core.kafka;

import java.util.Locale;
import java.util.Optional;

/** A Kafka security protocol for listeners and clients. */
public enum SecurityProtocol {
  PLAINTEXT,
  SSL,
  SASL_PLAINTEXT,
  SASL_SSL;

  /** Finds a protocol by name, ignoring case as Kafka does. */
  public static Optional<SecurityProtocol> findByName(String name) {
    String upper = name.trim().toUpperCase(Locale.ROOT);
    for (SecurityProtocol protocol : values()) {
      if (protocol.name().equals(upper)) {
        return Optional.of(protocol);
      }
    }
    return Optional.empty();
  }

  /** Returns the protocol with or without TLS and SASL. */
  public static SecurityProtocol of(boolean isEncrypted, boolean isSasl) {
    return isEncrypted ? isSasl ? SASL_SSL : SSL : isSasl ? SASL_PLAINTEXT : PLAINTEXT;
  }

  public boolean isEncrypted() {
    return this == SSL || this == SASL_SSL;
  }

  public boolean isSasl() {
    return this == SASL_PLAINTEXT || this == SASL_SSL;
  }

  /** Returns whether the protocol uses TLS or SASL, so that clients need extra config. */
  public boolean isSecured() {
    return this != PLAINTEXT;
  }
}
