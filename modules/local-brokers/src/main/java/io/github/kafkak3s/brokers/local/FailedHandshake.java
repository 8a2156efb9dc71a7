package io.github.kafkak3s.brokers.local;

import java.util.Optional;
import java.util.stream.Stream;

/** A way in which a client fails to connect because it lacks the listener's security settings. */
public enum FailedHandshake {
  TLS(
      "(SSL handshake failed)",
      "A client failed the TLS handshake. It connects without TLS, does not trust the local CA, or lacks a required certificate."),
  SASL(
      "during SASL handshake",
      "A client sent a request before the SASL handshake. It connects without a user's credentials.");

  private static final String HELP =
      " Give the client all properties of a user's file, and not only the bootstrap servers. In Spring, build your own factory beans from KafkaProperties.";

  private final String logText;
  private final String description;

  FailedHandshake(String logText, String description) {
    this.logText = logText;
    this.description = description;
  }

  /** Recognizes a line of a broker's log. */
  static Optional<FailedHandshake> parse(String line) {
    if (!line.contains("Failed authentication with ")) {
      return Optional.empty();
    }
    return Stream.of(values()).filter(each -> line.contains(each.logText)).findFirst();
  }

  /** Returns the cause and the help. */
  public String message() {
    return description + HELP;
  }
}
