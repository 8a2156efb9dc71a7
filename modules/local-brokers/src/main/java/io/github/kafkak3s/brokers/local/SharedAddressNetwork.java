package io.github.kafkak3s.brokers.local;

import io.github.kafkak3s.brokers.local.LocalSettings.FixedPorts;
import io.github.kafkak3s.core.kafka.ListenerAddress;
import io.github.kafkak3s.core.kafka.Voter;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A network in which all pods share one address (127.0.0.1 by default) and each listener gets its
 * own port.
 *
 * <p>A run reserves a block of ports by listening on the block's first port. The blocks are below
 * the ephemeral range. Otherwise a client that keeps reconnecting to a stopped broker could
 * eventually get the broker's port as its source port and prevent the restart.
 *
 * <p>Client listeners may use fixed ports. A fixed port is reserved by binding the UDP port with
 * the same number, which Kafka does not use. The reservation therefore also holds while the broker
 * is down.
 */
final class SharedAddressNetwork implements Network {
  private static final String LOCALHOST = "127.0.0.1";
  private static final int LAST_PORT = 65_535;
  private static final String OVERRIDE_REASON = "all pods share one address of this machine";
  private static final int FIRST_PORT = 20_480;
  private static final int PORTS_PER_BLOCK = 128;
  private static final int PORT_BLOCK_COUNT = 90;
  private static final String BLOCK_KEY = "ports.block";

  private final Optional<FixedPorts> fixed;
  private final String host;
  private final String address;
  private final ServerSocket claim;
  private final List<DatagramSocket> fixedClaims = new ArrayList<>();
  private final Map<KafkaNode, Map<String, Integer>> ports = new LinkedHashMap<>();
  private int last;

  /**
   * Reserves a free block of ports. The search starts at the saved block, or else at a block chosen
   * by process ID, so that concurrent runs rarely compete for the same block.
   */
  SharedAddressNetwork(Optional<FixedPorts> fixed, SavedState saved) throws LocalException {
    this.fixed = fixed;
    this.host = fixed.map(FixedPorts::host).orElse(LOCALHOST);
    this.address = resolveLocalAddress(host);
    int start = saved.get(BLOCK_KEY).map(Integer::parseInt).orElse((int)
        (ProcessHandle.current().pid() % PORT_BLOCK_COUNT));
    this.claim = IntStream.range(start, start + PORT_BLOCK_COUNT)
        .mapToObj(block -> LoopbackAddresses.tryBind(
            address, FIRST_PORT + block % PORT_BLOCK_COUNT * PORTS_PER_BLOCK))
        .flatMap(Optional::stream)
        .findFirst()
        .orElseThrow(() -> new LocalException("No block of ports from " + FIRST_PORT + " to "
            + (FIRST_PORT + PORT_BLOCK_COUNT * PORTS_PER_BLOCK) + " of " + address
            + " is free. Stop the processes that use these ports."));
    this.last = claim.getLocalPort();
    saved.put(BLOCK_KEY, Integer.toString((last - FIRST_PORT) / PORTS_PER_BLOCK));
  }

  /** Resolves a host name and checks that the address belongs to this machine. */
  private static String resolveLocalAddress(String host) throws LocalException {
    String help =
        " Use 127.0.0.1, or an address that containers can also reach, such as 172.17.0.1 for Docker on Linux.";
    try {
      InetAddress address = InetAddress.getByName(host);
      if (address.isAnyLocalAddress()) {
        throw new LocalException(host + " is not an address that clients can connect to." + help);
      }
      if (!LoopbackAddresses.canBind(address.getHostAddress(), 0)) {
        throw new LocalException("This machine does not have the address "
            + address.getHostAddress()
            + (address.getHostAddress().equals(host) ? "" : " of " + host)
            + "." + help);
      }
      return address.getHostAddress();
    } catch (UnknownHostException e) {
      throw new LocalException(
          "This machine cannot resolve the host name " + host + ". Add it to the hosts file, as in"
              + " \"127.0.0.1 " + host + "\".",
          e);
    }
  }

  /** Returns the next free port in the reserved block. */
  private int nextPort() throws LocalException {
    while (last + 1 < claim.getLocalPort() + PORTS_PER_BLOCK) {
      last++;
      Optional<DatagramSocket> unclaimed = tryReserveUdpPort(last);
      unclaimed.ifPresent(DatagramSocket::close);
      if (unclaimed.isPresent() && LoopbackAddresses.canBind(address, last)) {
        return last;
      }
    }
    throw new LocalException("The cluster has more listeners than there are ports for it on this"
        + " machine (" + (PORTS_PER_BLOCK - 1) + "). Run fewer nodes.");
  }

  @Override
  public String address(KafkaNode node) {
    return address;
  }

  @Override
  public List<String> hostsFileLines() {
    return host.equals(address) ? List.of() : List.of(address + " " + host);
  }

  @Override
  public List<String> hostsFileLines(KafkaNode node) {
    return List.of(address + " localhost " + node.podName());
  }

  private Optional<DatagramSocket> tryReserveUdpPort(int port) {
    try {
      return Optional.of(new DatagramSocket(port, InetAddress.getByName(address)));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Assigns the fixed ports to the client listeners. */
  private void assignFixedPorts(List<ServerPropertiesBuilder> pods, int first)
      throws LocalException {
    Map<String, List<KafkaNode>> listeners = new LinkedHashMap<>();
    for (ServerPropertiesBuilder pod : pods) {
      for (ListenerAddress each :
          pod.isBroker() ? pod.clientListeners() : List.<ListenerAddress>of()) {
        listeners.computeIfAbsent(each.name(), name -> new ArrayList<>()).add(pod.node());
      }
    }
    int port = first;
    for (Map.Entry<String, List<KafkaNode>> listener : listeners.entrySet()) {
      for (KafkaNode node : listener.getValue()) {
        reserveFixedPort(port, "listener " + listener.getKey() + " of " + node.podName());
        ports.computeIfAbsent(node, each -> new LinkedHashMap<>()).put(listener.getKey(), port);
        port++;
      }
    }
  }

  private void reserveFixedPort(int port, String listenerDescription) throws LocalException {
    if (port > LAST_PORT) {
      throw new LocalException("No port is left for " + listenerDescription
          + ", because brokers use consecutive ports and " + LAST_PORT
          + " is the highest port. Set kafka-k3s.local.port to a lower port.");
    }
    Optional<DatagramSocket> own = tryReserveUdpPort(port);
    own.ifPresent(fixedClaims::add);
    if (own.isEmpty() || !LoopbackAddresses.canBind(address, port)) {
      throw new LocalException(
          "Port " + port + " of " + address + ", for " + listenerDescription + ", is taken"
              + (own.isEmpty()
                  ? " by other local brokers. Stop them, or choose another first port. Modules that are built in parallel need different ports."
                  : ", perhaps by another Kafka or a container. Stop that process, or choose another first port."));
    }
  }

  @Override
  public void rewriteAddresses(List<ServerPropertiesBuilder> pods) throws LocalException {
    if (fixed.isPresent()) {
      assignFixedPorts(pods, fixed.get().first());
    }
    Map<Integer, Integer> quorum = new LinkedHashMap<>();
    for (ServerPropertiesBuilder pod : pods) {
      assignListenerPorts(pod, quorum);
    }
    for (ServerPropertiesBuilder pod : pods) {
      rewriteQuorumAddresses(pod, quorum);
    }
  }

  private void assignListenerPorts(ServerPropertiesBuilder pod, Map<Integer, Integer> quorum)
      throws LocalException {
    List<ListenerAddress> listeners = pod.listeners();
    if (listeners.isEmpty()) {
      throw new LocalException(
          pod.node().declaredConfig().locationForMissingProperty() + ": the listeners of pod "
              + pod.node().podName() + " cannot be read: " + pod.listenersText()
              + ". Write them as NAME://host:port, separated by commas.");
    }
    Map<String, Integer> own = ports.computeIfAbsent(pod.node(), node -> new LinkedHashMap<>());
    List<String> bound = new ArrayList<>();
    List<String> advertised = new ArrayList<>();
    for (ListenerAddress listener : listeners) {
      if (!own.containsKey(listener.name())) {
        own.put(listener.name(), nextPort());
      }
      int port = own.get(listener.name());
      bound.add(new ListenerAddress(listener.name(), address, port).toString());
      if (pod.advertisedAddress(listener.name()).isPresent()) {
        advertised.add(new ListenerAddress(listener.name(), host, port).toString());
      }
      if (pod.isControllerListener(listener)) {
        quorum.putIfAbsent(pod.id(), port);
      }
    }
    pod.override("listeners", String.join(",", bound), OVERRIDE_REASON);
    if (!advertised.isEmpty()) {
      pod.override("advertised.listeners", String.join(",", advertised), OVERRIDE_REASON);
    }
  }

  private void rewriteQuorumAddresses(ServerPropertiesBuilder pod, Map<Integer, Integer> quorum)
      throws LocalException {
    List<String> voters = new ArrayList<>();
    for (Voter voter : pod.voters()) {
      Integer port = quorum.get(voter.id());
      voters.add((port == null ? voter : new Voter(voter.id(), address, port)).toString());
    }
    if (!voters.isEmpty()) {
      pod.override("controller.quorum.voters", String.join(",", voters), OVERRIDE_REASON);
    }
    if (pod.currentValue("controller.quorum.bootstrap.servers")
        .filter(text -> !text.isBlank())
        .isPresent()) {
      List<String> servers =
          quorum.values().stream().map(port -> address + ":" + port).toList();
      pod.override(
          "controller.quorum.bootstrap.servers", String.join(",", servers), OVERRIDE_REASON);
    }
  }

  @Override
  public Optional<String> endpoint(ServerPropertiesBuilder pod, ListenerAddress listener) {
    return Optional.of(host + ":" + ports.get(pod.node()).get(listener.name()));
  }

  @Override
  public List<String> unsimulatedPorts() {
    return List.of();
  }

  @Override
  public List<String> unreachableListeners() {
    return List.of();
  }

  @Override
  public void close() {
    LoopbackAddresses.close(claim);
    fixedClaims.forEach(DatagramSocket::close);
  }
}
