package io.github.kafkak3s.core.kafka;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A way in which a client fails to connect because its security settings do not fit the listener.
 */
public enum FailedHandshake {
  TLS(
      "\\(SSL handshake failed\\)",
      "A client fails the TLS handshake",
      "check that the client's security.protocol is SSL or SASL_SSL, that it trusts the cluster's CA, and that it has a certificate if the listener requires mutual TLS"),
  /** Kafka 3.9 logs a failed authentication, and Kafka 4.3 an exception on a line of its own. */
  NO_SASL(
      "Unexpected Kafka request of type \\w+ during SASL handshake",
      "A client connects without credentials to a listener that requires SASL",
      "set the client's security.protocol to SASL_SSL, and give it the credentials of a user"),
  MECHANISM(
      "Unsupported SASL mechanism [\\w-]+",
      "A client uses a SASL mechanism that the listener does not offer",
      "set the client's sasl.mechanism to SCRAM-SHA-512 for a password, or to OAUTHBEARER for a token"),
  TOKEN(
      "\\{\"status\":\"(invalid_token|insufficient_scope)\"",
      "Kafka rejects the OAuth token of a client",
      "check the issuer, audience, scope and expiry of the client's token"),
  /** The size is the start of a TLS ClientHello, 0x16030000 to 0x160303ff. */
  PROTOCOL(
      "due to invalid receive size|Invalid receive \\(size = 36929[56][0-9]{3} ",
      "A client uses TLS on a plaintext listener, or does not use Kafka's protocol",
      "check the client's port and its security.protocol");

  private final Pattern logText;
  private final String cause;
  private final String help;

  FailedHandshake(String logText, String cause, String help) {
    this.logText = Pattern.compile(logText);
    this.cause = cause;
    this.help = help;
  }

  /** Recognizes a line or an entry of a broker's log. */
  public static Optional<FailedHandshake> parse(String text) {
    return Stream.of(values()).filter(each -> each.logText.matcher(text).find()).findFirst();
  }

  public String cause() {
    return cause;
  }

  public String help() {
    return help;
  }
}
