package io.github.kafkak3s.node;

import io.github.kafkak3s.node.clock.ClockGuard;
import io.github.kafkak3s.node.common.AgentContext;
import io.github.kafkak3s.node.common.AgentPort;
import io.github.kafkak3s.node.common.NodeProperties;
import io.github.kafkak3s.node.common.Reports;
import io.github.kafkak3s.node.disk.DiskProbe;
import io.github.kafkak3s.node.disk.DiskWatchdog;
import io.github.kafkak3s.node.evidence.ReplicaReporter;
import io.github.kafkak3s.node.format.QuorumStateRepair;
import io.github.kafkak3s.node.heap.HeapWatchdog;
import io.github.kafkak3s.node.heap.ProducerIdLimit;
import io.github.kafkak3s.node.internals.BrokerStartHook;
import io.github.kafkak3s.node.internals.TransactionMarkers;
import io.github.kafkak3s.node.lineage.LineageGuard;
import io.github.kafkak3s.node.network.NetworkProbes;
import io.github.kafkak3s.node.peers.DnsServer;
import io.github.kafkak3s.node.peers.PeerAddresses;
import io.github.kafkak3s.node.recovery.LeaderRecovery;
import io.github.kafkak3s.node.recovery.ShortLogGuard;
import io.github.kafkak3s.node.scrub.DiskChecks;
import io.github.kafkak3s.node.space.SpaceGuard;
import io.github.kafkak3s.node.start.StartProgress;
import io.github.kafkak3s.node.tasks.Hooks;
import io.github.kafkak3s.node.tasks.TaskRunner;
import io.github.kafkak3s.node.usage.ServiceReport;
import io.github.kafkak3s.program.admin.Log;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The entry point of {@code node.jar} as a Java agent in Kafka's JVM. This class lists every task,
 * hook and start check of the agent, except the reports that it shares with {@link ReadinessAgent}.
 * {@code docs/agent.md} describes them. Pods with older defaults can get this jar too, so a system
 * property of the newer defaults enables each part.
 */
public final class NodeAgent {
  private final AgentContext context;
  private final NodeProperties node;
  private final TaskRunner tasks = new TaskRunner();
  private final Hooks hooks;

  /** The checks that can block Kafka's start. They run once the agent answers its peers. */
  private final List<BrokerStartHook.Step> startChecks = new ArrayList<>();

  private NodeAgent(AgentContext context) {
    this.context = context;
    this.node = context.node();
    this.hooks = new Hooks(context.view()::isBrokerRunning, new Log(System.out));
  }

  /**
   * Runs before Kafka's main method, at every start of the container.
   *
   * @param arguments the arguments of {@link ReadinessAgent#premain}
   */
  public static void premain(String arguments) throws IOException, InterruptedException {
    int comma = arguments.lastIndexOf(',');
    Path statusFile = Path.of(arguments.substring(comma + 1));
    new NodeAgent(new AgentContext(Path.of(arguments.substring(0, comma)), statusFile.getParent()))
        .start(statusFile);
  }

  private void start(Path statusFile) throws IOException, InterruptedException {
    if (System.getProperty("kafka-k3s.hostsFile") != null) {
      rememberPeerAddresses(Path.of(System.getProperty("kafka-k3s.hostsFile")));
    }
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
    if (Boolean.getBoolean("kafka-k3s.startProgress")) {
      tasks.add("start-progress", 0, StartProgress.PAUSE_MILLIS, new StartProgress(context)::run);
    }
    if (Boolean.getBoolean("kafka-k3s.spaceGuard") && node.isBroker()) {
      rejectWritesOnFullDisks();
    }
    if (Boolean.getBoolean("kafka-k3s.peerChecks")) {
      probeNetwork();
      verifyAndRepairDisks();
      holdBackForeignDisk();
      watchClock();
    }
    if (!context.brokers().isEmpty()) {
      electLeadersAndHoldBackShortLogs();
      TransactionMarkers.keepForOfflinePartitions(hooks.expect("transaction-markers"));
      measureService();
    }
    reportOwnState();
    ReadinessAgent.addTasks(tasks, node, statusFile, context.reports(), context.view());

    tasks.start();
    for (BrokerStartHook.Step check : startChecks) {
      check.run();
    }
  }

  private void rememberPeerAddresses(Path hostsFile) {
    try {
      PeerAddresses peers =
          new PeerAddresses(hostsFile, dnsServer(), node.host(), context::addresses);
      tasks.add("peer-addresses", PeerAddresses.PAUSE_MILLIS, peers::run);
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
    if (context.mayIntervene() && HeapWatchdog.jvmExitsOnOutOfMemory()) {
      tasks.add("heap-watchdog", HeapWatchdog.PAUSE_MILLIS, new HeapWatchdog()::run);
    }
  }

  private void shutDownWhenDiskHangs() {
    DiskWatchdog watchdog = new DiskWatchdog(node, context.view());
    watchdog.publishTo(context.reports());
    startChecks.add(watchdog::logFailingDisks);
    for (DiskProbe probe : watchdog.probes()) {
      tasks.add("disk-probe", DiskProbe.PAUSE_MILLIS, probe::run);
    }
    if (node.isBroker() && context.mayIntervene() && AgentPort.number().isPresent()) {
      tasks.add("disk-watchdog", DiskWatchdog.PAUSE_MILLIS, watchdog::run);
    }
  }

  private void limitProducerIds() {
    ProducerIdLimit limit = new ProducerIdLimit();
    limit.publishTo(context.reports());
    tasks.add("producer-id-limit", ProducerIdLimit.PAUSE_MILLIS, limit::run);
  }

  private void rejectWritesOnFullDisks() {
    SpaceGuard guard = new SpaceGuard(context, hooks.expect("space-guard"));
    tasks.add("disk-space", SpaceGuard.PAUSE_MILLIS, guard::decide);
    tasks.add("peer-disk-space", SpaceGuard.PAUSE_MILLIS, guard::readPeers);
    tasks.add("rejected-producers", SpaceGuard.PAUSE_MILLIS, guard::releaseProducers);
    tasks.add("retention-preview", SpaceGuard.PREVIEW_PAUSE_MILLIS, guard::previewRetention);
  }

  private void measureService() {
    ServiceReport report = new ServiceReport();
    report.publishTo(context.reports());
    tasks.add("service-report", ServiceReport.PAUSE_MILLIS, report::run);
  }

  private void probeNetwork() {
    if (AgentPort.number().isPresent()) {
      tasks.add("network-probes", NetworkProbes.PAUSE_MILLIS, NetworkProbes.createTask(context));
    }
  }

  private void verifyAndRepairDisks() {
    DiskChecks checks = new DiskChecks(context);
    tasks.add(
        "scrubber", DiskChecks.SCRUB_START_MILLIS, DiskChecks.SCRUB_PAUSE_MILLIS, checks::scrub);
    tasks.add("peer-requests", DiskChecks.PEER_PAUSE_MILLIS, checks::servePeers);
    tasks.add("replica-commands", DiskChecks.COMMAND_PAUSE_MILLIS, checks::serveCommands);
    startChecks.add(checks.guard()::awaitIntactSnapshot);
    if (node.isBroker()) {
      Runnable fired = hooks.expect("index-check");
      BrokerStartHook.runBeforeRegistration(() -> {
        fired.run();
        checks.guard().ensureIntactTimeIndexes();
      });
    }
  }

  private void holdBackForeignDisk() {
    LineageGuard guard = new LineageGuard(context);
    tasks.add("lineage", LineageGuard.NEW_PAUSE_MILLIS, guard::update);
    startChecks.add(guard::awaitSafeStart);
  }

  private void watchClock() throws IOException {
    ClockGuard guard = new ClockGuard(context);
    tasks.add("clock-watch", ClockGuard.TICK_MILLIS, guard::tick);
    tasks.add("clock-state", ClockGuard.STATE_PAUSE_MILLIS, guard::readState);
    startChecks.add(guard::awaitSafeStart);
  }

  private void electLeadersAndHoldBackShortLogs() throws IOException {
    ReplicaReporter reporter = new ReplicaReporter(node, context.view());
    tasks.add(
        "replica-report",
        ReplicaReporter.PAUSE_MILLIS,
        ReplicaReporter.REPORT_PAUSE_MILLIS,
        reporter::run);
    LeaderRecovery recovery = new LeaderRecovery(context);
    tasks.add(
        "leader-recovery",
        LeaderRecovery.PAUSE_MILLIS,
        LeaderRecovery.RETRY_PAUSE_MILLIS,
        recovery::run);
    ShortLogGuard guard = new ShortLogGuard(context, recovery);
    Runnable fired = hooks.expect("log-comparison");
    BrokerStartHook.runBeforeUnfencing(guard::examineLoadedLogs, () -> {
      fired.run();
      guard.awaitSafeStart();
    });
  }

  private void reportOwnState() {
    tasks.add("hook-check", Hooks.PAUSE_MILLIS, hooks::check);
    Reports reports = context.reports();
    reports.addUsage(hooks::report);
    reports.addUsage(values ->
        tasks.failingTasks().forEach((task, seconds) -> values.put("failing." + task, seconds)));
    reports.addLabeledGauge("agent_failures", "part", () -> {
      Set<String> parts = new TreeSet<>(tasks.failingTasks().keySet());
      parts.addAll(hooks.missed());
      return parts;
    });
    if (!context.mayIntervene()) {
      reports.addUsage(values -> values.put("automaticRecovery", 0L));
    }
  }
}
