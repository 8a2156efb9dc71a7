package io.github.kafkak3s.node.peers;

import io.github.kafkak3s.node.common.HostAndPort;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Copies the DNS records of the other Kafka nodes to the pod's hosts file. Kafka resolves a name on
 * the thread that also sends votes and fetches, so a silent DNS server would stop elections and
 * replication. With the hosts file, only this task waits for DNS.
 *
 * <p>A peer keeps its last address until DNS gives it another, says that the pod is gone, or gives
 * the address to another peer. Kafka itself rejects a request that still reaches the wrong pod,
 * because requests contain the ids of the cluster, the voter or the topic. Not thread-safe.
 */
public final class PeerAddresses {
  public static final long PAUSE_MILLIS = 1_000;

  /**
   * The entry of a peer that has no address. Linux rejects a TCP connection to the broadcast
   * address at once. Without an entry, Kafka would query DNS and could block.
   */
  public static final List<String> NO_ADDRESS = List.of("255.255.255.255");

  /** The number of runs without any answer after which DNS counts as down. */
  private static final int SILENT_RUNS_BEFORE_LOGGING = 5;

  private final HostsFile hostsFile;
  private final DnsServer dns;
  private final String ownHost;
  private final Supplier<Collection<String>> clusterAddresses;
  private final Map<String, List<String>> peers;
  private int silentRuns;

  /**
   * Starts with the peers that an earlier container of the pod has left in the hosts file.
   *
   * @param ownHost the DNS name of this pod
   * @param clusterAddresses returns the {@code host:port} addresses of the known Kafka nodes
   */
  public PeerAddresses(
      Path hostsFile, DnsServer dns, String ownHost, Supplier<Collection<String>> clusterAddresses)
      throws IOException {
    this.hostsFile = new HostsFile(hostsFile);
    this.dns = dns;
    this.ownHost = ownHost;
    this.clusterAddresses = clusterAddresses;
    this.peers = new LinkedHashMap<>(this.hostsFile.peers());
  }

  /** Looks up every peer once, and returns the milliseconds until the next run. */
  public long run() throws IOException {
    Set<String> hosts = peerHosts();
    Map<String, List<String>> answers = new HashMap<>();
    for (String host : hosts) {
      Optional<List<String>> answer = lookUp(host);
      if (answer.isPresent()) {
        answers.put(host, answer.get());
        // Write at once, because the next lookup may wait for its timeout.
        setAddresses(host, answer.get());
      }
    }
    for (String host : hosts) {
      if (!answers.containsKey(host) && hasAddressOfAnotherPeer(host, answers.values())) {
        setAddresses(host, NO_ADDRESS);
      }
    }
    logOutage(answers.isEmpty() && !hosts.isEmpty());
    return PAUSE_MILLIS;
  }

  /**
   * Returns the names of the other pods of the headless Service. Any other name, such as one from a
   * patch, may need the search domains, and is left to the operating system.
   */
  private Set<String> peerHosts() {
    Set<String> hosts = new LinkedHashSet<>(peers.keySet());
    for (String address : clusterAddresses.get()) {
      String host = HostAndPort.host(address);
      if (domainOf(host).equals(domainOf(ownHost))
          && !host.equals(ownHost)
          && !hostsFile.hasFixedEntry(host)) {
        hosts.add(host);
      }
    }
    return hosts;
  }

  private static String domainOf(String host) {
    return host.substring(host.indexOf('.') + 1);
  }

  /** Returns the entry for a peer, or empty if DNS gives no reliable answer. */
  private Optional<List<String>> lookUp(String host) {
    try {
      List<String> addresses = dns.lookUp(host);
      if (!addresses.isEmpty()) {
        return Optional.of(addresses);
      }
      // A server that does not even know this running pod cannot prove that the peer is gone.
      return dns.lookUp(ownHost).isEmpty() ? Optional.empty() : Optional.of(NO_ADDRESS);
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private boolean hasAddressOfAnotherPeer(String host, Collection<List<String>> answers) {
    List<String> addresses = peers.getOrDefault(host, List.of());
    return answers.stream().anyMatch(answer -> !Collections.disjoint(answer, addresses));
  }

  private void setAddresses(String host, List<String> addresses) throws IOException {
    List<String> previous = peers.put(host, addresses);
    hostsFile.replacePeers(peers);
    if (addresses.equals(previous)) {
      return;
    }
    if (addresses.equals(NO_ADDRESS)) {
      System.out.println("DNS has no address for " + host
          + ". Until it has one, connections to that pod fail with \"Network (is) unreachable\".");
    } else {
      System.out.println("The address of " + host + " is " + String.join(", ", addresses) + ".");
    }
  }

  private void logOutage(boolean isSilent) {
    if (!isSilent && silentRuns >= SILENT_RUNS_BEFORE_LOGGING) {
      System.out.println("DNS resolves the other Kafka nodes again.");
    }
    silentRuns = isSilent ? silentRuns + 1 : 0;
    if (silentRuns == SILENT_RUNS_BEFORE_LOGGING) {
      System.out.println(
          "DNS does not resolve the other Kafka nodes. Kafka keeps using their last addresses.");
    }
  }
}
