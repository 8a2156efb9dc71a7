package io.github.kafkak3s.node;

import java.io.IOException;
import java.nio.file.Path;

/** The entry point of {@code node.jar} as a Java agent in Kafka's JVM. */
public final class NodeAgent {
  private NodeAgent() {}

  /**
   * Runs before Kafka's main method, at every start of the container.
   *
   * @param arguments the arguments of {@link ReadinessAgent#premain}
   */
  public static void premain(String arguments) throws IOException {
    // Pods with older defaults can get this jar too, and must behave as before.
    if (Boolean.getBoolean("kafka-k3s.recovery")) {
      repairQuorumState(Path.of(arguments.substring(0, arguments.lastIndexOf(','))));
      HeapWatchdog.startIfJvmExitsOnOutOfMemory();
    }
    ReadinessAgent.premain(arguments);
  }

  private static void repairQuorumState(Path properties) {
    try {
      QuorumStateRepair.forgetLeaderWithoutAddress(
          new NodeProperties(properties).logDirectories().get(0));
    } catch (IOException | RuntimeException e) {
      // Let Kafka start, because its own message about a damaged file is more useful.
      System.out.println("Skipped the check of the quorum state: " + e);
    }
  }
}
