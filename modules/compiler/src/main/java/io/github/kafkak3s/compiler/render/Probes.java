package io.github.kafkak3s.compiler.render;

import io.fabric8.kubernetes.api.model.ExecAction;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.TCPSocketAction;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Listener;
import io.github.kafkak3s.compiler.cluster.Pool;
import io.github.kafkak3s.compiler.version.Feature;
import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.core.kubernetes.Quantity;
import io.github.kafkak3s.manifests.nodes.InSyncProbe;
import io.github.kafkak3s.manifests.nodes.KafkaNodeConfig;
import io.github.kafkak3s.manifests.objects.ProgressProbe;
import java.util.List;

/**
 * Renders the probes of a Kafka pod. The startup and liveness probes connect to a listener port: a
 * broker opens its replication port once the controllers have unfenced it, and a controller opens
 * its port regardless of quorum state. The readiness probe reads the status that the readiness
 * agent writes, and the liveness probe also checks the age of that status. Without the agent, a
 * script checks the readiness.
 */
public final class Probes {
  /**
   * The assumed read rate of a slow disk, 100 MiB/s. The rate applies per volume, because Kafka
   * reads multiple volumes in parallel.
   */
  private static final int SLOW_DISK_MIB_PER_MINUTE = 6000;

  /**
   * The time that a broker waits for the quorum before it exits. It must equal
   * {@code initial.broker.registration.timeout.ms}.
   */
  private static final int REGISTRATION_TIMEOUT_MINUTES = 10;

  /**
   * The upper bound for the startup time, one week. A broker that needs longer to start is
   * considered hung.
   */
  private static final int MAX_STARTUP_MINUTES = 10_080;

  /** The file to which the readiness agent writes the Kafka node's readiness. */
  public static final String READINESS_FILE = MountPaths.TMP + "/readiness";

  /**
   * The liveness check: the port is open, and the agent has recently touched its file. The agent
   * does that in a thread of its own, whatever the state of Kafka. If a patch has removed the
   * agent, there is no file.
   */
  private static final String LIVENESS_SCRIPT = ": </dev/tcp/127.0.0.1/%2$s || exit 1;"
      + " [ ! -f %1$s ] || [ $((`date +%%s` - `date -r %1$s +%%s`)) -lt 60 ]"
      + " || { echo \"Kafka's JVM has been frozen for a minute\"; exit 1; }";

  private Probes() {}

  static Probe startupProbe(Cluster cluster, Pool pool) {
    if (!cluster.has(Feature.START_PROGRESS)) {
      return portStartupProbe(cluster, pool);
    }
    ProgressProbe script =
        new ProgressProbe(probedListener(cluster, pool).port(), stallSeconds(pool));
    Probe probe = new Probe();
    probe.setExec(new ExecAction(script.command()));
    return applyTimings(probe, 5, 10, MAX_STARTUP_MINUTES * 60 / 5);
  }

  /** Returns 15 minutes, or more if kafka.yaml lets a broker wait longer for the quorum. */
  private static int stallSeconds(Pool pool) {
    String timeout =
        pool.nodes().get(0).options().getOrDefault("initial.broker.registration.timeout.ms", "");
    long minutes = Math.max(
        REGISTRATION_TIMEOUT_MINUTES, KafkaNodeConfig.parseLong(timeout).orElse(0L) / 60_000);
    return (int) Math.min(minutes + 5, MAX_STARTUP_MINUTES) * 60;
  }

  /**
   * Returns the startup probe for pods that report no progress. It waits 15 minutes, or longer for
   * large volumes, because a broker opens its ports only after it has registered with the quorum
   * and recovered the end of each partition's log (or, after some crashes, the whole log).
   */
  static Probe portStartupProbe(Cluster cluster, Pool pool) {
    int minutes = 15;
    long reading = Quantity.of(pool.storage().size()).mebibytes() / SLOW_DISK_MIB_PER_MINUTE;
    // Increase the timeout by doubling it, so that a small volume expansion usually leaves the
    // probe unchanged and does not restart the pods.
    while (minutes < reading + REGISTRATION_TIMEOUT_MINUTES && minutes < MAX_STARTUP_MINUTES) {
      minutes *= 2;
    }
    return tcpProbe(portName(cluster, pool), 5, 2, minutes * 60 / 5);
  }

  static Probe readinessProbe(Cluster cluster, Pool pool) {
    if (cluster.hasLiveReadinessScript()) {
      return LiveReadinessRenderer.renderProbe(cluster, pool);
    }
    if (cluster.probesWithKafkaTool(pool)) {
      return InSyncScriptRenderer.renderProbe();
    }
    if (!readinessWaitsForSync(cluster, pool)) {
      return portReadinessProbe(cluster, pool);
    }
    Probe probe = new Probe();
    probe.setExec(new ExecAction(InSyncProbe.liveCommand(READINESS_FILE)));
    return applyTimings(probe, 5, 10, 2);
  }

  /** Returns a readiness probe that only checks whether the port is open. */
  public static Probe portReadinessProbe(Cluster cluster, Pool pool) {
    return tcpProbe(portName(cluster, pool), 5, 2, 3);
  }

  public static String readinessAgentJvmOption() {
    return InSyncProbe.agentJvmOption(
        MountPaths.CONFIG,
        MountPaths.configFilePath(ConfigMapRenderer.propertiesKey("$(POD_NAME)")),
        READINESS_FILE);
  }

  /** Returns whether the pool's pods are ready only if they are in sync with other pods. */
  private static boolean readinessWaitsForSync(Cluster cluster, Pool pool) {
    return runsReadinessAgent(cluster, pool) && cluster.nodes().size() > 1;
  }

  /**
   * Returns whether the pool's pods run the readiness agent. A single pod runs it too, because the
   * agent also cleans up after a killed backup. With older defaults, only brokers that have other
   * brokers to replicate from run it.
   */
  public static boolean runsReadinessAgent(Cluster cluster, Pool pool) {
    return cluster.versions().allows(Feature.READINESS_AGENT)
        && (cluster.has(Feature.READINESS_AGENT_IN_EVERY_POD) || cluster.replicatesTo(pool));
  }

  /** Returns a lenient liveness probe, because restarting a busy broker is worse than waiting. */
  static Probe livenessProbe(Cluster cluster, Pool pool) {
    if (!cluster.has(Feature.JVM_RECOVERY)) {
      return tcpProbe(portName(cluster, pool), 10, 5, 6);
    }
    // A TCP probe is not enough, because the kernel accepts connections for a frozen process.
    String script =
        LIVENESS_SCRIPT.formatted(READINESS_FILE, probedListener(cluster, pool).port());
    Probe probe = new Probe();
    probe.setExec(new ExecAction(List.of("/bin/bash", "-c", script)));
    // A frozen JVM ignores SIGTERM.
    probe.setTerminationGracePeriodSeconds(30L);
    return applyTimings(probe, 10, 30, 6);
  }

  /** Returns a TCP probe for a named port. */
  static Probe tcpProbe(String port, int periodSeconds, int timeoutSeconds, int failureThreshold) {
    TCPSocketAction connect = new TCPSocketAction();
    connect.setPort(new IntOrString(port));
    Probe probe = new Probe();
    probe.setTcpSocket(connect);
    return applyTimings(probe, periodSeconds, timeoutSeconds, failureThreshold);
  }

  public static Probe applyTimings(
      Probe probe, int periodSeconds, int timeoutSeconds, int failureThreshold) {
    probe.setPeriodSeconds(periodSeconds);
    probe.setTimeoutSeconds(timeoutSeconds);
    probe.setFailureThreshold(failureThreshold);
    return probe;
  }

  private static String portName(Cluster cluster, Pool pool) {
    return probedListener(cluster, pool).portName();
  }

  private static Listener probedListener(Cluster cluster, Pool pool) {
    Listener.Purpose purpose =
        pool.has(Role.BROKER) ? Listener.Purpose.BROKERS : Listener.Purpose.CONTROLLERS;
    return cluster.listenersFor(purpose).get(0);
  }
}
