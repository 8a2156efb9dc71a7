package io.github.kafkak3s.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** The entry point of {@code node.jar} as a Java agent in Kafka's JVM. */
public final class NodeAgent {
  private static final String POLICY_FILE = "format.policy";
  private static final String BROKER_KEY_PREFIX = "broker.";

  private NodeAgent() {}

  /**
   * Runs before Kafka's main method, at every start of the container.
   *
   * @param arguments the arguments of {@link ReadinessAgent#premain}
   */
  public static void premain(String arguments) throws IOException, ReflectiveOperationException {
    int comma = arguments.lastIndexOf(',');
    Path properties = Path.of(arguments.substring(0, comma));
    Path statusFile = Path.of(arguments.substring(comma + 1));
    NodeProperties node = new NodeProperties(properties);
    // Pods with older defaults can get this jar too, and must behave as before.
    if (Boolean.getBoolean("kafka-k3s.recovery")) {
      repairQuorumState(node);
      HeapWatchdog.startIfJvmExitsOnOutOfMemory();
    }
    BooleanSupplier hasOfflinePartitions = ReadinessAgent.start(node, statusFile);
    Map<Integer, String> brokers = readBrokers(properties.resolveSibling(POLICY_FILE));
    if (!brokers.isEmpty()) {
      ElectionRequest request = new ElectionRequest(statusFile.getParent());
      // A request that a crash has interrupted may be about another outage.
      request.delete();
      guardNewDisk(node, brokers, request);
      BackgroundTask.repeat(
          "leader-recovery",
          LeaderRecovery.PAUSE_MILLIS,
          new LeaderRecovery(node, request, hasOfflinePartitions)::run);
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

  private static void guardNewDisk(
      NodeProperties node, Map<Integer, String> brokers, ElectionRequest request)
      throws ReflectiveOperationException {
    if (new NewDiskMarker(node).blocksStart()) {
      Map<Integer, String> others = new TreeMap<>(brokers);
      others.remove(node.nodeId());
      BrokerStartHook.runBeforeRegistration(
          new NewDiskGuard(node, others, request)::awaitSafeStart);
    }
  }

  /**
   * Returns the addresses of all brokers by node id. The result is empty for a controller, and for
   * a bundle whose defaults do not guard new disks.
   */
  private static Map<Integer, String> readBrokers(Path policy) throws IOException {
    Map<Integer, String> addresses = new TreeMap<>();
    if (!Files.exists(policy)) {
      return addresses;
    }
    for (String line : Files.readAllLines(policy)) {
      if (line.startsWith(BROKER_KEY_PREFIX)) {
        String[] pair = line.substring(BROKER_KEY_PREFIX.length()).split("=", 2);
        addresses.put(Integer.valueOf(pair[0]), pair[1]);
      }
    }
    return addresses;
  }
}
