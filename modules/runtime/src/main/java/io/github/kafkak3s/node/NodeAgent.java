package io.github.kafkak3s.node;

import io.github.kafkak3s.node.clock.ClockGuard;
import io.github.kafkak3s.node.common.AgentContext;
import io.github.kafkak3s.node.common.BackgroundTask;
import io.github.kafkak3s.node.common.ClusterView;
import io.github.kafkak3s.node.common.HostAndPort;
import io.github.kafkak3s.node.common.NodeProperties;
import io.github.kafkak3s.node.disk.DiskWatchdog;
import io.github.kafkak3s.node.format.QuorumStateRepair;
import io.github.kafkak3s.node.heap.HeapWatchdog;
import io.github.kafkak3s.node.heap.ProducerIdLimit;
import io.github.kafkak3s.node.network.NetworkProbes;
import io.github.kafkak3s.node.peers.DnsServer;
import io.github.kafkak3s.node.peers.PeerAddresses;
import io.github.kafkak3s.node.recovery.BlockedPartitions;
import io.github.kafkak3s.node.recovery.BrokerStartHook;
import io.github.kafkak3s.node.recovery.ElectionRequest;
import io.github.kafkak3s.node.recovery.LeaderRecovery;
import io.github.kafkak3s.node.recovery.NewDiskGuard;
import io.github.kafkak3s.node.recovery.NewDiskMarker;
import io.github.kafkak3s.node.usage.UsageReporter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The entry point of {@code node.jar} as a Java agent in Kafka's JVM. */
public final class NodeAgent {

  private NodeAgent() {}

  /**
   * Runs before Kafka's main method, at every start of the container.
   *
   * @param arguments the arguments of {@link ReadinessAgent#premain}
   */
  public static void premain(String arguments)
      throws IOException, InterruptedException, ReflectiveOperationException {
    int comma = arguments.lastIndexOf(',');
    Path properties = Path.of(arguments.substring(0, comma));
    Path statusFile = Path.of(arguments.substring(comma + 1));
    AgentContext context = new AgentContext(properties, statusFile.getParent());
    NodeProperties node = context.node();
    // Pods with older defaults can get this jar too, and must behave as before.
    if (Boolean.getBoolean("kafka-k3s.recovery")) {
      repairQuorumState(node);
      HeapWatchdog.startIfJvmExitsOnOutOfMemory();
    }
    Map<Integer, String> brokers = context.brokers();
    Map<Integer, String> otherBrokers = new TreeMap<>(brokers);
    if (!brokers.isEmpty()) {
      otherBrokers.remove(node.nodeId());
    }
    ClusterView view = context.view();
    rememberPeerAddresses(node, brokers.values(), view);
    BlockedPartitions blocked = new BlockedPartitions(statusFile.getParent());
    context
        .reports()
        .addUsage(watchDisks(node, view).andThen(limitProducerIds()).andThen(blocked::report));
    Optional<ClockGuard> clock = Optional.empty();
    if (Boolean.getBoolean("kafka-k3s.peerChecks")) {
      NetworkProbes.start(context);
      clock = Optional.of(new ClockGuard(context));
    }
    ReadinessAgent.start(node, statusFile, new UsageReporter(node, context.reports()), view);
    if (clock.isPresent()) {
      clock.get().awaitSafeStart();
    }
    if (!brokers.isEmpty()) {
      ElectionRequest request = new ElectionRequest(statusFile.getParent());
      // A request that a crash has interrupted may be about another outage.
      request.delete();
      guardNewDisk(node, otherBrokers, request, blocked);
      BackgroundTask.repeat(
          "leader-recovery",
          LeaderRecovery.PAUSE_MILLIS,
          new LeaderRecovery(node, request, blocked, view)::run);
    }
  }

  private static void repairQuorumState(NodeProperties node) {
    try {
      QuorumStateRepair.forgetLeaderWithoutAddress(node.logDirectories().get(0));
    } catch (IOException | RuntimeException e) {
      // Let Kafka start, because its own message about a damaged file is more useful.
      System.out.println("Skipped the check of the quorum state: " + e);
    }
  }

  /** Starts to maintain the hosts file, if the pod mounts one. */
  private static void rememberPeerAddresses(
      NodeProperties node, Collection<String> initialBrokers, ClusterView view) {
    String hostsFile = System.getProperty("kafka-k3s.hostsFile");
    if (hostsFile == null) {
      return;
    }
    // Scaling restarts no pod, so only the view has the nodes that were added later.
    Supplier<Collection<String>> addresses = () -> {
      List<String> all = new ArrayList<>(node.allControllerAddresses());
      all.addAll(initialBrokers);
      all.addAll(view.controllers());
      all.addAll(view.brokers().values());
      return all;
    };
    try {
      String ownAddress = node.isBroker() ? node.brokerAddress() : node.controllerAddress();
      PeerAddresses peers = new PeerAddresses(
          Path.of(hostsFile), dnsServer(), HostAndPort.host(ownAddress), addresses);
      BackgroundTask.repeat("peer-addresses", PeerAddresses.PAUSE_MILLIS, peers::run);
    } catch (IOException | RuntimeException e) {
      System.out.println("Kafka needs DNS to reach the other nodes, because of this error: " + e);
    }
  }

  /** Returns the pod's DNS server. The property lets a test choose a server on another port. */
  private static DnsServer dnsServer() throws IOException {
    String address = System.getProperty("kafka-k3s.dnsServer");
    return address == null
        ? DnsServer.firstIn(Path.of("/etc/resolv.conf"))
        : new DnsServer(address);
  }

  /** Starts the disk watchdog if it is enabled, and returns its part of the usage report. */
  private static Consumer<Map<String, Long>> watchDisks(NodeProperties node, ClusterView view) {
    if (!Boolean.getBoolean("kafka-k3s.diskWatchdog")) {
      return values -> {};
    }
    DiskWatchdog watchdog = new DiskWatchdog(node);
    String port = Objects.toString(System.getenv("USAGE_PORT"), "");
    if (node.isBroker() && port.matches("[0-9]{1,5}")) {
      watchdog.shutDownOnHang(view, Integer.parseInt(port));
    }
    return watchdog::report;
  }

  /** Starts the limit if it is enabled, and returns its part of the usage report. */
  private static Consumer<Map<String, Long>> limitProducerIds() {
    if (!Boolean.getBoolean("kafka-k3s.producerIdLimit")) {
      return values -> {};
    }
    ProducerIdLimit limit = new ProducerIdLimit();
    BackgroundTask.repeat("producer-id-limit", ProducerIdLimit.PAUSE_MILLIS, limit::run);
    return limit::report;
  }

  private static void guardNewDisk(
      NodeProperties node,
      Map<Integer, String> otherBrokers,
      ElectionRequest request,
      BlockedPartitions blocked)
      throws ReflectiveOperationException {
    if (new NewDiskMarker(node).blocksStart()) {
      BrokerStartHook.runBeforeRegistration(
          new NewDiskGuard(node, otherBrokers, request, blocked)::awaitSafeStart);
    }
  }
}
