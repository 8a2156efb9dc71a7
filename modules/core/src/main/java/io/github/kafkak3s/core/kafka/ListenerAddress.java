package io.github.kafkak3s.core.kafka;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * An entry of {@code listeners} or {@code advertised.listeners}, such as
 * {@code CLIENT://kafka-0.kafka:9092}.
 *
 * @param name the listener name, normalized to upper case
 * @param host a name or address, with IPv6 unbracketed; empty for all interfaces
 * @param port the TCP port, 0 to 65535
 */
public record ListenerAddress(String name, String host, int port) {
  private static final String SCHEME_END = "://";

  /**
   * Parses an entry in the same way as Kafka's {@code SocketServerConfigs.URI_PARSE_REGEXP}.
   * Returns empty if the entry is invalid. Two entries without a comma between them are invalid,
   * because Kafka would read the first entry as part of the listener name and find no protocol for
   * that name.
   */
  public static Optional<ListenerAddress> parse(String entry) {
    int end = entry.lastIndexOf(SCHEME_END);
    if (end < 1 || entry.indexOf(SCHEME_END) < end || !HostPort.isOneLine(entry, end)) {
      return Optional.empty();
    }
    Optional<HostPort> address = HostPort.parse(entry.substring(end + SCHEME_END.length()));
    if (address.isEmpty()
        || !address.get().prefix().isEmpty()
        || address.get().port().length() > 9
        || !address.get().hasValidPort()) {
      return Optional.empty();
    }
    int port = Integer.parseInt(address.get().port());
    String name = entry.substring(0, end).toUpperCase(Locale.ROOT);
    return Optional.of(new ListenerAddress(name, address.get().host(), port));
  }

  /** Parses a comma-separated listener list in order; empty if any entry is invalid. */
  public static Optional<List<ListenerAddress>> parseAll(String listeners) {
    return CommaList.parse(listeners, ListenerAddress::parse);
  }

  /** Formats the entry in Kafka's syntax. */
  @Override
  public String toString() {
    return name + "://" + (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
  }
}
