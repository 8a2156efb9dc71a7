package io.github.kafkak3s.node;

import io.github.kafkak3s.node.clock.ClockGuard;
import io.github.kafkak3s.node.common.AgentContext;
import io.github.kafkak3s.node.common.AgentPort;
import io.github.kafkak3s.node.common.BackgroundTask;
import io.github.kafkak3s.node.common.NodeProperties;
import io.github.kafkak3s.node.disk.DiskWatchdog;
import io.github.kafkak3s.node.format.QuorumStateRepair;
import io.github.kafkak3s.node.heap.HeapWatchdog;
import io.github.kafkak3s.node.heap.ProducerIdLimit;
import io.github.kafkak3s.node.lineage.LineageGuard;
import io.github.kafkak3s.node.network.NetworkProbes;
import io.github.kafkak3s.node.peers.DnsServer;
import io.github.kafkak3s.node.peers.PeerAddresses;
import io.github.kafkak3s.node.recovery.BrokerStartHook;
import io.github.kafkak3s.node.recovery.LeaderRecovery;
import io.github.kafkak3s.node.recovery.ShortLogGuard;
import io.github.kafkak3s.node.recovery.TransactionMarkers;
import io.github.kafkak3s.node.scrub.DamageGuard;
import io.github.kafkak3s.node.scrub.Scrubber;
import io.github.kafkak3s.node.usage.UsageReporter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The entry point of {@code node.jar} as a Java agent in Kafka's JVM. The table in
 * {@code docs/what-runs-in-your-cluster.md} lists the same actions. Pods with older defaults can
 * get this jar too, so a system property of the newer defaults enables each action.
 */
public final class NodeAgent {

  private final AgentContext context;
  private final NodeProperties node;

  /** The checks that can block Kafka's start. They run once the agent answers its peers. */
  private final List<BrokerStartHook.Task> startChecks = new ArrayList<>();

  private NodeAgent(AgentContext context) {
    this.context = context;
    this.node = context.node();
  }

  /**
   * Runs before Kafka's main method, at every start of the container.
   *
   * @param arguments the arguments of {@link ReadinessAgent#premain}
   */
  public static void premain(String arguments)
      throws IOException, InterruptedException, ReflectiveOperationException {
    int comma = arguments.lastIndexOf(',');
    Path statusFile = Path.of(arguments.substring(comma + 1));
    new NodeAgent(new AgentContext(Path.of(arguments.substring(0, comma)), statusFile.getParent()))
        .start(statusFile);
  }

  private void start(Path statusFile)
      throws IOException, InterruptedException, ReflectiveOperationException {
    rememberPeerAddresses();
    if (Boolean.getBoolean("kafka-k3s.recovery")) {
      repairQuorumState();
      haltWhenOutOfHeap();
    }
    if (Boolean.getBoolean("kafka-k3s.diskWatchdog")) {
      shutDownWhenDiskHangs();
    }
    if (Boolean.getBoolean("kafka-k3s.producerIdLimit")) {
      limitProducerIds();
    }
    if (Boolean.getBoolean("kafka-k3s.peerChecks")) {
      NetworkProbes.start(context);
      scrubAndHoldBackDamagedDisk();
      startChecks.add(new LineageGuard(context)::awaitSafeStart);
      startChecks.add(new ClockGuard(context)::awaitSafeStart);
    }
    if (!context.brokers().isEmpty()) {
      electLeadersAndHoldBackShortLogs();
      TransactionMarkers.keepForOfflinePartitions();
    }
    reportReadinessAndUsage(statusFile);
    for (BrokerStartHook.Task check : startChecks) {
      check.run();
    }
  }

  /** Starts to maintain the hosts file, if the pod mounts one. */
  private void rememberPeerAddresses() {
    String hostsFile = System.getProperty("kafka-k3s.hostsFile");
    if (hostsFile == null) {
      return;
    }
    try {
      PeerAddresses peers =
          new PeerAddresses(Path.of(hostsFile), dnsServer(), node.host(), context::addresses);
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

  private void repairQuorumState() {
    try {
      QuorumStateRepair.forgetLeaderWithoutAddress(node.logDirectories().get(0));
    } catch (IOException | RuntimeException e) {
      // Let Kafka start, because its own message about a damaged file is more useful.
      System.out.println("Skipped the check of the quorum state: " + e);
    }
  }

  private void haltWhenOutOfHeap() {
    if (context.mayIntervene()) {
      HeapWatchdog.startIfJvmExitsOnOutOfMemory();
    }
  }

  private void shutDownWhenDiskHangs() {
    DiskWatchdog watchdog = new DiskWatchdog(node);
    context.reports().addUsage(watchdog::report);
    if (node.isBroker() && context.mayIntervene()) {
      AgentPort.number().ifPresent(port -> watchdog.shutDownOnHang(context.view(), port));
    }
  }

  private void limitProducerIds() {
    ProducerIdLimit limit = new ProducerIdLimit();
    context.reports().addUsage(limit::report);
    BackgroundTask.repeat("producer-id-limit", ProducerIdLimit.PAUSE_MILLIS, limit::run);
  }

  private void scrubAndHoldBackDamagedDisk() throws ReflectiveOperationException {
    DamageGuard guard = Scrubber.start(context);
    startChecks.add(guard::awaitIntactSnapshot);
    BrokerStartHook.runBeforeRegistration(guard::ensureIntactTimeIndexes);
  }

  private void electLeadersAndHoldBackShortLogs() throws IOException, ReflectiveOperationException {
    LeaderRecovery recovery = new LeaderRecovery(context);
    ShortLogGuard.install(context, recovery);
    BackgroundTask.repeat("leader-recovery", LeaderRecovery.PAUSE_MILLIS, recovery::run);
  }

  private void reportReadinessAndUsage(Path statusFile) throws IOException {
    if (!context.mayIntervene()) {
      context.reports().addUsage(values -> values.put("automaticRecovery", 0L));
    }
    ReadinessAgent.start(
        node, statusFile, new UsageReporter(node, context.reports()), context.view());
  }
}
