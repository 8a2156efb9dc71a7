package io.github.kafkak3s.node.peers;

import static io.github.kafkak3s.node.peers.PeerAddresses.NO_ADDRESS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.node.peers.FakeDns.Mode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class PeerAddressesTest {
  private static final String DOMAIN = ".kafka.kafka.svc.cluster.local";
  private static final String OWN = "kafka-0" + DOMAIN;
  private static final String FIRST = "kafka-1" + DOMAIN;
  private static final String SECOND = "kafka-2" + DOMAIN;

  private static final String KUBELET_ENTRIES = """
      # Kubernetes-managed hosts file.
      127.0.0.1\tlocalhost
      10.42.0.5\tkafka-0.kafka.kafka.svc.cluster.local\tkafka-0

      # Entries added by HostAliases.
      192.0.2.1\tlogin.example.com\tpinned-0.kafka.kafka.svc.cluster.local
      """;

  private static final Map<String, List<String>> BOTH_PEERS =
      Map.of(FIRST, List.of("10.42.1.5"), SECOND, List.of("10.42.2.5"));

  private final List<String> addresses =
      new ArrayList<>(List.of(OWN + ":9093", FIRST + ":9093", SECOND + ":9093", FIRST + ":9094"));

  private FakeDns dns;
  private Path file;
  private PeerAddresses peers;

  @BeforeEach
  void resolveBothPeers(@TempDir Path directory) throws IOException {
    dns = new FakeDns();
    dns.put(OWN, "10.42.0.5");
    dns.put(FIRST, "10.42.1.5");
    dns.put(SECOND, "10.42.2.5");
    file = Files.writeString(directory.resolve("hosts"), KUBELET_ENTRIES);
    startContainer();
    assertEquals(BOTH_PEERS, runAndReadPeers());
  }

  @AfterEach
  void stopDns() {
    dns.close();
  }

  private void startContainer() throws IOException {
    peers = new PeerAddresses(file, new DnsServer(dns.address()), OWN, () -> addresses);
  }

  private Map<String, List<String>> runAndReadPeers() throws IOException {
    peers.run();
    assertTrue(Files.readString(file).startsWith(KUBELET_ENTRIES));
    return new HostsFile(file).peers();
  }

  @ParameterizedTest
  @EnumSource(names = {"SILENT", "FAILING"})
  void keepsAddressesWithoutDnsWhenContainerRestarts(Mode outage) throws IOException {
    dns.setMode(outage);
    startContainer();

    assertEquals(BOTH_PEERS, runAndReadPeers());
  }

  @Test
  void replacesChangedAddressInSameFile() throws IOException {
    Object inode = Files.readAttributes(file, BasicFileAttributes.class).fileKey();
    dns.put(FIRST, "10.42.1.200");

    assertEquals(List.of("10.42.1.200"), runAndReadPeers().get(FIRST));
    assertEquals(inode, Files.readAttributes(file, BasicFileAttributes.class).fileKey());
  }

  @Test
  void dropsAddressOfDeletedPodButKeepsEntry() throws IOException {
    dns.remove(FIRST);
    assertEquals(NO_ADDRESS, runAndReadPeers().get(FIRST));

    dns.put(FIRST, "10.42.1.6");
    assertEquals(List.of("10.42.1.6"), runAndReadPeers().get(FIRST));
  }

  @Test
  void connectionToPeerWithoutAddressFailsWithoutWaiting() throws IOException {
    try (SocketChannel channel = SocketChannel.open()) {
      channel.configureBlocking(false);
      InetSocketAddress peer =
          new InetSocketAddress(InetAddress.getByName(NO_ADDRESS.get(0)), 9093);
      assertThrows(SocketException.class, () -> channel.connect(peer));
    }
  }

  /** This happens if the headless Service is deleted, or K3s is reinstalled. */
  @Test
  void keepsAddressesIfDnsKnowsNoPodAtAll() throws IOException {
    List.of(OWN, FIRST, SECOND).forEach(dns::remove);

    assertEquals(BOTH_PEERS, runAndReadPeers());
  }

  @Test
  void dropsAddressThatAnotherPeerHasTakenOver() throws IOException {
    dns.failQueriesFor(FIRST);
    dns.put(SECOND, "10.42.1.5");

    assertEquals(Map.of(FIRST, NO_ADDRESS, SECOND, List.of("10.42.1.5")), runAndReadPeers());
  }

  @Test
  void followsAddedBrokerAfterContainerRestarts() throws IOException {
    String added = "kafka-more-0" + DOMAIN;
    dns.put(added, "10.42.3.5");
    addresses.add(added + ":9094");
    assertEquals(List.of("10.42.3.5"), runAndReadPeers().get(added));

    addresses.remove(added + ":9094");
    startContainer();
    dns.put(added, "10.42.3.6");

    assertEquals(List.of("10.42.3.6"), runAndReadPeers().get(added));
  }

  @Test
  void leavesOtherNamesToOperatingSystem() throws IOException {
    addresses.addAll(List.of(
        "kafka-3.kafka:9094",
        "10.42.3.5:9094",
        "s3.example.com:443",
        "pinned-0" + DOMAIN + ":9094"));

    assertEquals(BOTH_PEERS, runAndReadPeers());
  }

  @Test
  void resolvesIpv6Address() throws IOException {
    dns.put(FIRST, "2001:db8:42::5");

    assertEquals(List.of("2001:db8:42::5"), runAndReadPeers().get(FIRST));
  }

  @Test
  void readsFirstNameserverOfResolvConf() throws IOException {
    Path resolvConf = Files.writeString(file.resolveSibling("resolv.conf"), """
        search kafka.svc.cluster.local
        #nameserver 192.0.2.2
        nameserver\t2001:db8:43::a
        nameserver 192.0.2.3
        """);
    assertEquals("[2001:db8:43::a]", DnsServer.firstIn(resolvConf).address());

    Files.writeString(resolvConf, "options ndots:5\n");
    assertThrows(IOException.class, () -> DnsServer.firstIn(resolvConf));
  }
}
