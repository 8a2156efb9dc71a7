package io.github.kafkak3s.brokers.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.brokers.local.LocalSettings.Addressing;
import io.github.kafkak3s.brokers.local.LocalSettings.FixedPorts;
import io.github.kafkak3s.core.kafka.ListenerAddress;
import io.github.kafkak3s.core.kafka.PropertiesText;
import io.github.kafkak3s.core.kafka.Voter;
import io.github.kafkak3s.manifests.ManifestModel;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the mode in which pods share 127.0.0.1 and use separate ports. */
@Tag("slow")
class SharedAddressNetworkTest {
  @TempDir
  Path directory;

  private LocalCluster prepareCluster(String golden, String release, boolean singleNode)
      throws Exception {
    ManifestModel bundle = LocalBundles.loadGolden(golden);
    return LocalCluster.prepare(
        bundle,
        bundle.clusters().get(0),
        LocalBundles.jars(release),
        new LocalSettings(directory, Addressing.OWN_PORTS, Optional.empty(), singleNode));
  }

  private LocalCluster prepareClusterOnFixedPorts(
      Path directory, String golden, String host, int port) throws Exception {
    ManifestModel bundle = LocalBundles.loadGolden(golden);
    return LocalCluster.prepare(
        bundle,
        bundle.clusters().get(0),
        LocalBundles.jars("4.3.1"),
        new LocalSettings(
            directory,
            Addressing.OWN_PORTS,
            Optional.empty(),
            false,
            Optional.of(new FixedPorts(host, port))));
  }

  private Map<String, String> readServerProperties(String pod) throws Exception {
    Path file = directory.resolve("pods/" + pod + "/volumes/config-copy/" + pod + ".properties");
    return PropertiesText.parse(Files.readString(file)).toMap();
  }

  @Test
  void assignsUniquePortsAndRewritesVoters() throws Exception {
    try (LocalCluster cluster = prepareCluster("dedicated", "4.3.1", false)) {
      Set<Integer> ports = new HashSet<>();
      Map<Integer, Integer> quorum = new TreeMap<>();
      int listeners = 0;
      for (LocalPod pod : cluster.pods()) {
        Map<String, String> options = readServerProperties(pod.name());
        for (ListenerAddress listener :
            ListenerAddress.parseAll(options.get("listeners")).orElseThrow()) {
          assertEquals("127.0.0.1", listener.host());
          ports.add(listener.port());
          listeners++;
          if (listener.name().equals("CONTROLLER")) {
            quorum.put(pod.id(), listener.port());
          } else {
            assertTrue(options.get("advertised.listeners").contains(listener.toString()));
          }
        }
      }
      assertEquals(listeners, ports.size());
      assertEquals(3, quorum.size());
      String voters = quorum.entrySet().stream()
          .map(entry -> new Voter(entry.getKey(), "127.0.0.1", entry.getValue()).toString())
          .collect(Collectors.joining(","));
      for (LocalPod pod : cluster.pods()) {
        assertEquals(
            voters, readServerProperties(pod.name()).get("controller.quorum.voters"), pod::name);
      }
      String servers = cluster.pods().stream()
          .flatMap(pod -> pod.endpoints().values().stream())
          .collect(Collectors.joining(","));
      assertEquals(
          servers,
          PropertiesText.parse(Files.readString(cluster.writeClientProperties("CLIENT")))
              .toMap()
              .get("bootstrap.servers"));
    }
  }

  @Test
  void concurrentClustersUseDifferentPorts(@TempDir Path other) throws Exception {
    ManifestModel bundle = LocalBundles.loadGolden("single");
    try (LocalCluster one = prepareCluster("single", "4.3.1", false);
        LocalCluster two = LocalCluster.prepare(
            bundle,
            bundle.clusters().get(0),
            LocalBundles.jars("4.3.1"),
            new LocalSettings(other, Addressing.OWN_PORTS, Optional.empty(), false))) {
      Set<String> endpoints = new HashSet<>(one.pods().get(0).endpoints().values());
      assertFalse(endpoints.isEmpty());
      assertFalse(endpoints.removeAll(two.pods().get(0).endpoints().values()));
    }
  }

  @Test
  void assignsFixedPortsConsecutively() throws Exception {
    int port = FreePorts.reserve();
    try (LocalCluster cluster =
        prepareClusterOnFixedPorts(directory, "outside", "localhost", port)) {
      Map<String, String> servers = new LinkedHashMap<>();
      int next = port;
      for (String listener : List.of("CLIENT_TLS", "LAN", "WEB", "OFFICE")) {
        servers.put(
            listener, "localhost:%s,localhost:%s,localhost:%s".formatted(next++, next++, next++));
      }
      assertEquals(servers, cluster.bootstrapServers());
    }
  }

  @Test
  void reportsUnavailablePortAndLikelyOwner(@TempDir Path other) throws Exception {
    int port = FreePorts.reserve();
    try (ServerSocket container =
        LoopbackAddresses.tryBind("127.0.0.1", port + 1).orElseThrow()) {
      assertEquals(
          "Port " + container.getLocalPort() + " of 127.0.0.1, for listener CLIENT of kafka-1, is"
              + " taken, perhaps by another Kafka or a container. Stop that process, or choose another first port.",
          assertThrows(
                  LocalException.class,
                  () -> prepareClusterOnFixedPorts(directory, "smallest", "127.0.0.1", port))
              .getMessage());
    }
    // A second cluster must not get the same ports, even though the brokers of the first cluster
    // have not started yet.
    try (LocalCluster first =
        prepareClusterOnFixedPorts(directory, "smallest", "127.0.0.1", port)) {
      assertEquals(3, first.pods().size());
      assertEquals(
          "Port " + port
              + " of 127.0.0.1, for listener CLIENT of kafka-0, is taken by other local brokers. Stop them, or choose another first port. Modules that are built in parallel need different ports.",
          assertThrows(
                  LocalException.class,
                  () -> prepareClusterOnFixedPorts(other, "smallest", "127.0.0.1", port))
              .getMessage());
    }
    assertTrue(assertThrows(
            LocalException.class,
            () -> prepareClusterOnFixedPorts(directory, "smallest", "0.0.0.0", port))
        .getMessage()
        .startsWith("0.0.0.0 is not an address that clients can connect to."));
    assertTrue(assertThrows(
            LocalException.class,
            () -> prepareClusterOnFixedPorts(directory, "smallest", "127.0.0.1", 65_534))
        .getMessage()
        .startsWith("No port is left for listener CLIENT of kafka-2"));
  }

  @Test
  void reusesFixedPortAcrossRuns() throws Exception {
    int port = FreePorts.reserve();
    for (int run = 0; run < 2; run++) {
      try (LocalCluster cluster =
          prepareClusterOnFixedPorts(directory, "single", "localhost", port)) {
        LocalBundles.startAndAwaitReady(cluster);
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", "127.0.0.1:" + port))) {
          assertEquals(
              List.of("localhost:" + port),
              admin.describeCluster().nodes().get().stream()
                  .map(node -> node.host() + ":" + node.port())
                  .toList());
        }
      }
    }
  }

  @Test
  @Requires(Requirement.POSIX)
  void closeAfterMavenCleanKeepsFilesOfNextRun() throws Exception {
    LocalCluster cleaned = prepareCluster("single", "4.3.1", false);
    RunDirectory.deleteRecursively(directory);
    try (LocalCluster next = prepareCluster("single", "4.3.1", false)) {
      assertTrue(cleaned.isRunDirectoryDeleted());
      Path disk = Files.createDirectories(next.pods().get(0).plan().disks().get(0));
      Path record = Files.writeString(disk.resolve("record"), "acknowledged");
      cleaned.close();
      assertTrue(Files.exists(record));
      assertFalse(next.isRunDirectoryDeleted());
    }
  }

  @Test
  @Requires(Requirement.POSIX)
  void closeAfterMavenCleanDeletesLeftoverFiles() throws Exception {
    LocalCluster cleaned = prepareCluster("single", "4.3.1", false);
    RunDirectory.deleteRecursively(directory);
    // Simulate a broker that keeps writing briefly after the directory is deleted.
    Files.createDirectories(cleaned.pods().get(0).plan().disks().get(0));
    cleaned.close();
    prepareCluster("single", "4.3.1", false).close();
  }

  @Test
  void singleNodeModeSetsReplicaCountsToOne() throws Exception {
    try (LocalCluster cluster = prepareCluster("dedicated", "4.3.1", true)) {
      LocalPod pod = cluster.pods().get(0);
      assertEquals(List.of(pod), cluster.pods());
      assertEquals(
          "pods orders-brokers-1, orders-brokers-2, orders-controllers-0, orders-controllers-1,"
              + " orders-controllers-2: orders-brokers-0 replaces all pods",
          cluster.untestedParts().get(0));
      assertEquals("orders-brokers-0", pod.name());
      Map<String, String> options = readServerProperties(pod.name());
      assertEquals("broker,controller", options.get("process.roles"));
      List<ListenerAddress> listeners =
          ListenerAddress.parseAll(options.get("listeners")).orElseThrow();
      assertEquals(
          List.of("REPLICATION", "CLIENT", "CONTROLLER"),
          listeners.stream().map(ListenerAddress::name).toList());
      assertEquals(
          pod.id() + "@127.0.0.1:" + listeners.get(2).port(),
          options.get("controller.quorum.voters"));
      Set<String> copies = cluster.localChanges().stream()
          .filter(each -> each.to().equals("1"))
          .map(LocalChange::subject)
          .collect(Collectors.toSet());
      assertEquals(
          Set.of(
              "default.replication.factor",
              "min.insync.replicas",
              "offsets.topic.replication.factor",
              "share.coordinator.state.topic.min.isr",
              "share.coordinator.state.topic.replication.factor",
              "transaction.state.log.min.isr",
              "transaction.state.log.replication.factor"),
          copies);
      copies.forEach(option -> assertEquals("1", options.get(option), option));
      assertEquals(
          List.of("a single node replaces the whole cluster"),
          cluster.localChanges().stream()
              .filter(each -> each.subject().equals("controller.quorum.voters"))
              .map(LocalChange::reason)
              .toList());
    }
  }

  /**
   * Tests that single-node mode adds {@code ssl.client.auth} to the controller listener. The single
   * node is derived from a broker, and only the controllers' config has that setting.
   */
  @Test
  void singleNodeRequestsClientCertificateOnControllerListener() throws Exception {
    try (LocalCluster cluster = prepareCluster("cert-manager", "4.3.1", true)) {
      assertEquals(
          "requested",
          readServerProperties(cluster.pods().get(0).name())
              .get("listener.name.controller_tls.ssl.client.auth"));
    }
  }

  /**
   * Tests single-node mode with a hand-written bundle that configures Kafka through environment
   * variables.
   */
  @Test
  void singleNodeServesLocalClients() throws Exception {
    ManifestModel bundle = LocalBundles.loadHandWritten("environment");
    try (LocalCluster cluster = LocalCluster.prepare(
        bundle,
        bundle.clusters().get(0),
        LocalBundles.jars("4.0.2"),
        new LocalSettings(directory, Addressing.OWN_PORTS, Optional.of("300m"), true))) {
      LocalPod pod = cluster.pods().get(0);
      assertTrue(pod.plan().command().contains("-Xmx300m"));
      assertEquals(Optional.empty(), pod.start());
      LocalBundles.awaitReady(pod);
      Map<String, Object> options = new TreeMap<>(
          PropertiesText.parse(Files.readString(cluster.writeClientProperties("CLIENT")))
              .toMap());
      try (Admin admin = Admin.create(options)) {
        admin
            .createTopics(List.of(new NewTopic("orders", Optional.empty(), Optional.empty())))
            .all()
            .get();
        var topic =
            admin.describeTopics(List.of("orders")).allTopicNames().get().get("orders");
        assertEquals(1, topic.partitions().get(0).replicas().size());
        assertEquals(
            pod.endpoints().get("CLIENT"),
            topic.partitions().get(0).leader().host() + ":"
                + topic.partitions().get(0).leader().port());
      }
      assertEquals(List.of(), pod.lastErrors());
    }
  }
}
