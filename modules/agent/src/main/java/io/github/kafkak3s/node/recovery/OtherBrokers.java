package io.github.kafkak3s.node.recovery;

import io.github.kafkak3s.node.common.AgentPort;
import io.github.kafkak3s.node.common.HostAndPort;
import io.github.kafkak3s.node.common.NodeProperties;
import io.github.kafkak3s.node.election.PeerLogs;
import io.github.kafkak3s.node.internals.LocalBroker;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Queries the registered brokers and their agents. */
final class OtherBrokers {

  private static final int CONNECT_MILLIS = 2_000;

  private final NodeProperties node;

  OtherBrokers(NodeProperties node) {
    this.node = node;
  }

  Map<Integer, PeerLogs> query(Collection<Integer> brokers) {
    Map<Integer, PeerLogs> peers = new HashMap<>();
    for (int broker : brokers) {
      String page = addressOf(broker).map(OtherBrokers::fetchPage).orElse("");
      peers.put(broker, LogEndsPage.parse(broker, isRunning(broker), page));
    }
    return peers;
  }

  private static String fetchPage(String address) {
    return AgentPort.fetchOrEmpty(HostAndPort.host(address), LogEndsPage.NAME);
  }

  Optional<String> findRunningAddress() {
    return LocalBroker.unfencedBrokers().stream()
        .filter(this::isRunning)
        .findFirst()
        .flatMap(this::addressOf);
  }

  /** Also tries the port, because a broker stays unfenced for some seconds after it has failed. */
  private boolean isRunning(int broker) {
    return LocalBroker.unfencedBrokers().contains(broker)
        && addressOf(broker).filter(OtherBrokers::isOpen).isPresent();
  }

  private Optional<String> addressOf(int broker) {
    return LocalBroker.addressOf(broker, node.brokerListener());
  }

  private static boolean isOpen(String address) {
    return HostAndPort.isOpen(HostAndPort.host(address), HostAndPort.port(address), CONNECT_MILLIS);
  }
}
