package io.github.kafkak3s.compiler.render;

import io.fabric8.kubernetes.api.model.ExecAction;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.TCPSocketAction;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Defaults;
import io.github.kafkak3s.compiler.cluster.Listener;
import io.github.kafkak3s.compiler.cluster.Pool;
import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.core.kubernetes.Quantity;
import io.github.kafkak3s.manifests.nodes.InSyncProbe;
import io.github.kafkak3s.manifests.nodes.InSyncScript;
import java.util.List;

/**
 * Renders the probes of a Kafka pod, which connect to a listener port. A broker opens its
 * replication port once the controllers have unfenced it; a controller opens its port regardless of
 * quorum state. In a multi-broker cluster, a broker is ready only when its replicas are in sync.
 */
final class Probes {
  /** The assumed read rate of a slow disk, 100 MiB/s. Multiple volumes are read in parallel. */
  private static final int MEBIBYTES_PER_MINUTE = 6000;

  /**
   * Matches {@code initial.broker.registration.timeout.ms}, after which a broker without a quorum
   * exits.
   */
  private static final int MINUTES_TO_REGISTER = 10;

  /** One week. A broker that needs longer to start is considered hung. */
  private static final int MAX_MINUTES = 10_080;

  /**
   * The non-heap memory in MiB needed if the probe runs a Kafka tool: 150 for the broker and 90 for
   * the tool, both measured. With less, the container may be OOMKilled.
   */
  private static final int BESIDE_HEAP = 256;

  /** The timeout for the Kafka tool, which takes about 30 s on a busy single-board computer. */
  private static final int TOOL_SECONDS = 50;

  /** The status file that the readiness agent writes. */
  private static final String READINESS = MountPaths.TMP + "/readiness";

  private Probes() {}

  /**
   * Returns the startup probe, which waits 15 minutes, or longer for large volumes. Before opening
   * a port, a broker recovers the tail of each partition, or the whole log after some crashes, and
   * registers with the quorum.
   */
  static Probe startup(Cluster cluster, Pool pool) {
    int minutes = 15;
    if (cluster.defaults().since(Defaults.Level.THIRD)) {
      long reading = Quantity.of(pool.storage().size()).mebibytes() / MEBIBYTES_PER_MINUTE;
      // Grow in doubling steps, so that a small volume expansion does not restart the pods.
      while (minutes < reading + MINUTES_TO_REGISTER && minutes < MAX_MINUTES) {
        minutes *= 2;
      }
    }
    return connecting(portName(cluster, pool), 5, 2, minutes * 60 / 5);
  }

  static Probe readiness(Cluster cluster, Pool pool) {
    if (!waitsForReplicas(cluster, pool)) {
      return connecting(portName(cluster, pool), 5, 2, 3);
    }
    Probe probe = new Probe();
    if (hasAgent(cluster, pool)) {
      probe.setExec(new ExecAction(InSyncProbe.command(READINESS)));
      return timed(probe, 5, 10, 3);
    }
    probe.setExec(new ExecAction(List.of("/bin/sh", MountPaths.config(InSyncScript.KEY))));
    // On timeout the kubelet kills only the shell, so the tool must time out first.
    return timed(probe, 10, TOOL_SECONDS + 10, 3);
  }

  /** Returns whether a Java agent in the broker reports when its replicas are in sync. */
  static boolean hasAgent(Cluster cluster, Pool pool) {
    return cluster.defaults().since(Defaults.Level.SIXTH) && waitsForReplicas(cluster, pool);
  }

  /**
   * Returns whether the ConfigMap needs {@link #inSyncScript}. After a move to newer defaults, pods
   * that have not restarted yet still need it to be ready.
   */
  static boolean needsScript(Cluster cluster, Pool pool) {
    return waitsForReplicas(cluster, pool)
        && hasMemoryForTool(pool)
        && !cluster.defaults().formedSince(Defaults.Level.SIXTH);
  }

  /** Returns the JVM option that loads the readiness agent. */
  static String agent() {
    return InSyncProbe.agent(
        MountPaths.CONFIG,
        MountPaths.config(ConfigMapRenderer.propertiesKey("$(POD_NAME)")),
        READINESS);
  }

  /** Returns whether the pool's pods are ready only once their replicas are in sync. */
  static boolean waitsForReplicas(Cluster cluster, Pool pool) {
    return cluster.defaults().since(Defaults.Level.FIFTH)
        && pool.has(Role.BROKER)
        && cluster.brokers().size() > 1
        && (cluster.defaults().since(Defaults.Level.SIXTH) || hasMemoryForTool(pool));
  }

  private static boolean hasMemoryForTool(Pool pool) {
    long limit = Quantity.of(pool.resources().limits().get("memory")).mebibytes();
    return limit - pool.resources().heapMebibytes() >= BESIDE_HEAP;
  }

  /** Returns the readiness probe script that checks for in-sync replicas. */
  static String inSyncScript(Cluster cluster) {
    String tool = "timeout " + TOOL_SECONDS + " " + cluster.image().kind().tool("kafka-topics");
    // Use the inter-broker listener, which every broker has even during a listener change.
    boolean isEncrypted = cluster.listenersFor(Listener.Purpose.BROKERS).get(0).isEncrypted();
    String client = " --command-config " + MountPaths.config(ProvisionState.CLIENT_KEY);
    return new InSyncScript(
            MountPaths.CONFIG, MountPaths.TMP, "/proc/1/stat", tool + (isEncrypted ? client : ""))
        .text();
  }

  /** Returns a lenient liveness probe, because restarting a busy broker is worse than waiting. */
  static Probe liveness(Cluster cluster, Pool pool) {
    return connecting(portName(cluster, pool), 10, 5, 6);
  }

  /** Returns a TCP probe for a named port. */
  static Probe connecting(
      String port, int periodSeconds, int timeoutSeconds, int failureThreshold) {
    TCPSocketAction connect = new TCPSocketAction();
    connect.setPort(new IntOrString(port));
    Probe probe = new Probe();
    probe.setTcpSocket(connect);
    return timed(probe, periodSeconds, timeoutSeconds, failureThreshold);
  }

  private static Probe timed(
      Probe probe, int periodSeconds, int timeoutSeconds, int failureThreshold) {
    probe.setPeriodSeconds(periodSeconds);
    probe.setTimeoutSeconds(timeoutSeconds);
    probe.setFailureThreshold(failureThreshold);
    return probe;
  }

  private static String portName(Cluster cluster, Pool pool) {
    Listener.Purpose purpose =
        pool.has(Role.BROKER) ? Listener.Purpose.BROKERS : Listener.Purpose.CONTROLLERS;
    return cluster.listenersFor(purpose).get(0).portName();
  }
}
