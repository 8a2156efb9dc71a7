package io.github.kafkak3s.compiler.render;

import io.fabric8.kubernetes.api.model.Probe;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Pool;
import io.github.kafkak3s.manifests.nodes.InSyncProbe;
import io.github.kafkak3s.manifests.nodes.KafkaNodeConfig;
import io.github.kafkak3s.manifests.objects.ProgressProbe;
import java.util.List;

/**
 * Renders the probes of a Kafka pod with the agent. The readiness probe reads the status that the
 * agent writes, and the liveness probe also checks the age of that status.
 */
public final class AgentProbes {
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

  private AgentProbes() {}

  public static String javaAgentOption() {
    return InSyncProbe.agentJvmOption(
        MountPaths.CONFIG,
        MountPaths.configFilePath(ConfigMapRenderer.propertiesKey("$(POD_NAME)")),
        READINESS_FILE);
  }

  static Probe startupProbe(Cluster cluster, Pool pool) {
    ProgressProbe script =
        new ProgressProbe(Probes.probedListener(cluster, pool).port(), stallSeconds(pool));
    return Probes.applyTimings(
        Probes.execProbe(script.command()), 5, 10, Probes.MAX_STARTUP_MINUTES * 60 / 5);
  }

  /** Returns 15 minutes, or more if kafka.yaml lets a broker wait longer for the quorum. */
  private static int stallSeconds(Pool pool) {
    String timeout =
        pool.nodes().get(0).options().getOrDefault("initial.broker.registration.timeout.ms", "");
    long minutes = Math.max(
        Probes.REGISTRATION_TIMEOUT_MINUTES,
        KafkaNodeConfig.parseLong(timeout).orElse(0L) / 60_000);
    return (int) Math.min(minutes + 5, Probes.MAX_STARTUP_MINUTES) * 60;
  }

  static Probe readinessProbe() {
    return Probes.applyTimings(Probes.execProbe(InSyncProbe.liveCommand(READINESS_FILE)), 5, 10, 2);
  }

  /** A TCP probe is not enough, because the kernel accepts connections for a frozen process. */
  static Probe livenessProbe(Cluster cluster, Pool pool) {
    String script = LIVENESS_SCRIPT.formatted(
        READINESS_FILE, Probes.probedListener(cluster, pool).port());
    Probe probe = Probes.execProbe(List.of("/bin/bash", "-c", script));
    // A frozen JVM ignores SIGTERM.
    probe.setTerminationGracePeriodSeconds(30L);
    return Probes.applyTimings(probe, 10, 30, 6);
  }
}
