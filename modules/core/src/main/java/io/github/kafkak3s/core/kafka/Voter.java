package io.github.kafkak3s.core.kafka;

import java.util.List;
import java.util.Optional;

/**
 * One entry of {@code controller.quorum.voters}, such as
 * {@code 0@kafka-0.kafka.kafka.svc.cluster.local:9093}.
 *
 * @param id the controller's {@code node.id}
 * @param host the controller's host name or address; an IPv6 address has no brackets
 * @param port the controller's TCP port, 0 to 65535
 */
public record Voter(int id, String host, int port) {
  /**
   * Parses an entry in the same way as Kafka's {@code QuorumConfig.parseVoterConnections}. Returns
   * empty if Kafka would reject the entry.
   */
  public static Optional<Voter> parse(String entry) {
    String[] parts = entry.split("@");
    Optional<HostPort> parsed = parts.length == 2 ? HostPort.parse(parts[1]) : Optional.empty();
    if (parsed.isEmpty() || !parsed.get().hasValidPort()) {
      return Optional.empty();
    }
    HostPort address = parsed.get();
    try {
      return Optional.of(
          new Voter(Integer.parseInt(parts[0]), address.host(), Integer.parseInt(address.port())));
    } catch (NumberFormatException e) {
      return Optional.empty();
    }
  }

  /**
   * Parses a voter list in order; empty if Kafka rejects any entry. Duplicate ids are kept,
   * although Kafka uses only the last.
   */
  public static Optional<List<Voter>> parseAll(String voters) {
    return CommaList.parse(voters, Voter::parse);
  }

  /**
   * Returns whether Kafka accepts the text as {@code host:port}. This uses the most lenient version
   * of {@code Utils.HOST_PORT_PATTERN}, from Kafka 4.1 and earlier.
   */
  static boolean isHostAndPort(String text) {
    Optional<HostPort> address = HostPort.parse(text);
    return address.isPresent() && address.get().hasValidPort();
  }

  /** Formats the entry in Kafka's syntax. */
  @Override
  public String toString() {
    return id + "@" + (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
  }
}
