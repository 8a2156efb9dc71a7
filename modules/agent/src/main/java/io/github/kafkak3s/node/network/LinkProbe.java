package io.github.kafkak3s.node.network;

import io.github.kafkak3s.node.common.HostAndPort;
import io.github.kafkak3s.node.peers.PeerAddresses;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;

/**
 * Tests the path to one peer, over new connections. It sends Kafka no data, so Kafka logs nothing.
 */
final class LinkProbe {
  static final String PAGE = "ping";

  /** More than a jumbo frame, and less than a socket's send buffer, so a write never blocks. */
  private static final String LARGE_PADDING = "x".repeat(10_000);

  /** The results. The names are part of the usage report. */
  enum State {
    OK,
    UNRESOLVED,
    /** No port opens. */
    UNREACHABLE,
    /** Packets pass, but a port of Kafka does not open, as while it starts. */
    PORT_CLOSED,
    LARGE_PACKETS_LOST
  }

  private final int agentPort;
  private final int timeoutMillis;

  LinkProbe(int agentPort, int timeoutMillis) {
    this.agentPort = agentPort;
    this.timeoutMillis = timeoutMillis;
  }

  State measure(String host, Collection<Integer> kafkaPorts) {
    InetAddress address;
    try {
      address = InetAddress.getByName(host);
    } catch (UnknownHostException e) {
      return State.UNRESOLVED;
    }
    if (PeerAddresses.NO_ADDRESS.contains(address.getHostAddress())) {
      return State.UNRESOLVED;
    }
    long openPorts = kafkaPorts.stream().filter(port -> opens(address, port)).count();
    if (openPorts == 0 && !opens(address, agentPort)) {
      return State.UNREACHABLE;
    }
    // A slow peer fails the small request too, or passes the second large one.
    if (!answers(address, LARGE_PADDING)
        && answers(address, "")
        && !answers(address, LARGE_PADDING)) {
      return State.LARGE_PACKETS_LOST;
    }
    return openPorts == kafkaPorts.size() ? State.OK : State.PORT_CLOSED;
  }

  private boolean opens(InetAddress address, int port) {
    return HostAndPort.isOpen(address.getHostAddress(), port, timeoutMillis);
  }

  /** The agents of all releases answer only after they have read all headers. */
  private boolean answers(InetAddress address, String padding) {
    try (Socket socket = new Socket(Proxy.NO_PROXY)) {
      // Otherwise, the kernel would retransmit lost packets for minutes.
      socket.setSoLinger(true, 0);
      socket.setSoTimeout(timeoutMillis);
      socket.connect(new InetSocketAddress(address, agentPort), timeoutMillis);
      String request = "GET /" + PAGE + " HTTP/1.0\r\nPadding: " + padding + "\r\n\r\n";
      socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
      return socket.getInputStream().read() >= 0;
    } catch (IOException e) {
      return false;
    }
  }
}
