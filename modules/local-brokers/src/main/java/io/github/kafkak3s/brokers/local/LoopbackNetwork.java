package io.github.kafkak3s.brokers.local;

import io.github.kafkak3s.core.kafka.ListenerAddress;
import io.github.kafkak3s.manifests.dns.HostSyntax;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * A network that gives each pod its own loopback address. The bundle's ports and host names are
 * kept, so advertised listeners and quorum voters stay unchanged.
 */
final class LoopbackNetwork implements Network {
  private static final String LOCALHOST = "localhost";

  private static final String OVERRIDE_REASON = "each pod has its own address";

  private final LoopbackAddresses loopback;
  private final HostsFile names;
  private final Map<KafkaNode, Integer> numbers = new LinkedHashMap<>();
  private final Map<String, Set<KafkaNode>> externalHosts = new LinkedHashMap<>();

  /** The Kafka nodes with a listener that is reachable only from within the same pod. */
  private final Set<KafkaNode> nodesWithLocalhostListener = new HashSet<>();

  private final Set<String> unreachableListeners = new LinkedHashSet<>();

  LoopbackNetwork(List<KafkaNode> nodes, HostsFile names) throws LocalException {
    this.loopback = LoopbackAddresses.reserve(nodes.size());
    this.names = names;
    nodes.forEach(node -> numbers.put(node, numbers.size()));
  }

  @Override
  public String address(KafkaNode node) {
    return loopback.podAddress(numbers.get(node));
  }

  @Override
  public List<String> hostsFileLines() {
    List<String> lines =
        new ArrayList<>(names.sharedLines(List.copyOf(numbers.keySet()), this::address));
    externalHosts.forEach((host, nodes) -> {
      if (nodes.size() == 1) {
        lines.add(address(nodes.iterator().next()) + " " + host);
      }
    });
    return lines;
  }

  /**
   * Returns the hosts file lines that apply only to the given pod.
   *
   * <p>In a real pod, {@code localhost} reaches every listener. Locally, a listener binds to the
   * pod's address, or to a private address if the bundle binds it to {@code localhost}. The name
   * {@code localhost} therefore resolves to both addresses, the private address first. Java binds
   * to the first address of a name, while Kafka clients try each address in turn.
   */
  @Override
  public List<String> hostsFileLines(KafkaNode node) {
    List<String> lines = new ArrayList<>();
    if (nodesWithLocalhostListener.contains(node)) {
      lines.add(loopback.localhostAddress(numbers.get(node)) + " " + LOCALHOST);
    }
    lines.add(names.podHostNameLine(node, address(node)) + " " + LOCALHOST);
    return lines;
  }

  @Override
  public void rewriteAddresses(List<ServerPropertiesBuilder> pods) throws LocalException {
    for (ServerPropertiesBuilder pod : pods) {
      String address = address(pod.node());
      UnaryOperator<String> localhost =
          host -> HostSyntax.isLoopback(host) && !host.equals(address) ? LOCALHOST : host;
      UnaryOperator<String> bound =
          host -> host.isEmpty() || HostSyntax.classify(host) == HostSyntax.WILDCARD
              ? address
              : localhost.apply(host);
      pod.override(
          "listeners", withReplacedHosts(pod.listenersText(), "://", bound), OVERRIDE_REASON);
      // Rewrite loopback hosts to "localhost", which resolves differently in each pod. Otherwise
      // all pods would share 127.0.0.1.
      replaceHosts(pod, "advertised.listeners", "://", localhost);
      replaceHosts(pod, "controller.quorum.voters", "@", localhost);
      replaceHosts(pod, "controller.quorum.bootstrap.servers", "", localhost);
      for (ListenerAddress listener : pod.listeners()) {
        if (listener.host().equals(LOCALHOST)) {
          nodesWithLocalhostListener.add(pod.node());
        }
        if (listener.host().equals(address)) {
          requireFreePort(listener);
        }
        pod.advertisedAddress(listener.name())
            .filter(known -> known.port() == listener.port() && isExternalName(known.host()))
            .ifPresent(known -> externalHosts
                .computeIfAbsent(known.host(), host -> new LinkedHashSet<>())
                .add(pod.node()));
      }
    }
  }

  /** Returns whether a host is a DNS name that resolves outside the Kubernetes cluster. */
  private boolean isExternalName(String host) {
    return !host.isEmpty()
        && host.indexOf(':') < 0
        && !host.chars().allMatch(c -> c == '.' || c >= '0' && c <= '9')
        && !names.isClusterInternal(host);
  }

  private static void replaceHosts(
      ServerPropertiesBuilder pod,
      String option,
      String separator,
      UnaryOperator<String> hostMapper)
      throws LocalException {
    Optional<String> list = pod.currentValue(option);
    if (list.isPresent()) {
      pod.override(option, withReplacedHosts(list.get(), separator, hostMapper), OVERRIDE_REASON);
    }
  }

  /**
   * Replaces the hosts in a comma-separated address list.
   *
   * @param separator the separator that precedes the host in each entry, such as {@code ://}
   * @param hostMapper maps each host to its replacement, or to itself to keep it
   */
  private static String withReplacedHosts(
      String list, String separator, UnaryOperator<String> hostMapper) {
    List<String> entries = new ArrayList<>();
    for (String entry : list.split(",", -1)) {
      int start = entry.indexOf(separator) + separator.length();
      int port = entry.lastIndexOf(':');
      if (start < separator.length() || port < start) {
        entries.add(entry);
        continue;
      }
      String host = HostSyntax.withoutPort(entry.substring(start)).strip();
      String other = hostMapper.apply(host);
      entries.add(
          other.equals(host) ? entry : entry.substring(0, start) + other + entry.substring(port));
    }
    return String.join(",", entries);
  }

  private static void requireFreePort(ListenerAddress listener) throws LocalException {
    if (!LoopbackAddresses.canBind(listener.host(), listener.port())) {
      throw new LocalException("Port " + listener.port() + " (listener " + listener.name()
          + ") is in use on " + listener.host()
          + ". Another process, perhaps Kafka or a container, listens on that port on all addresses. Stop that process, or change the port in the"
          + " manifests.");
    }
  }

  /**
   * Returns the bootstrap address for a listener, or empty if the listener is only reachable
   * externally.
   *
   * <p>A bundle may wrongly advertise an unresolvable cluster-internal name, or {@code localhost}
   * on the inter-broker listener. In those cases, this method returns the pod's own address, so
   * that clients can bootstrap and then run into the same error as in the real cluster.
   */
  @Override
  public Optional<String> endpoint(ServerPropertiesBuilder pod, ListenerAddress listener)
      throws LocalException {
    ListenerAddress known = pod.advertisedAddress(listener.name()).orElse(listener);
    String address = address(pod.node());
    String host = known.host().isEmpty() ? address : known.host();
    boolean isSamePort = known.port() == listener.port();
    if (isSamePort && (host.equals(address) || resolvesTo(host, pod.node()))) {
      return Optional.of(host + ":" + known.port());
    }
    boolean isBetweenBrokers = pod.node().effectiveConfig().isInterBrokerListener(listener.name());
    if (names.isClusterInternal(host) || isBetweenBrokers && host.equals(LOCALHOST)) {
      return Optional.of(address + ":" + listener.port());
    }
    unreachableListeners.add("listener " + listener.name() + ": advertised as " + host + ":"
        + known.port() + ", which does not resolve to a local broker");
    return Optional.empty();
  }

  private boolean resolvesTo(String host, KafkaNode node) {
    String address = address(node);
    return hostsFileLines().stream()
        .map(line -> List.of(line.split(" ")))
        .anyMatch(words -> words.get(0).equals(address) && words.contains(host));
  }

  @Override
  public List<String> unsimulatedPorts() {
    return List.copyOf(names.unsimulatedPorts());
  }

  @Override
  public List<String> unreachableListeners() {
    return List.copyOf(unreachableListeners);
  }

  @Override
  public void close() {
    loopback.close();
  }
}
