package io.github.kafkak3s.compiler.render;

import io.fabric8.kubernetes.api.model.ExecAction;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.TCPSocketAction;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Listener;
import io.github.kafkak3s.compiler.cluster.Pool;
import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.core.kubernetes.Quantity;
import java.util.List;

/**
 * Renders the TCP probes of a Kafka pod, which its {@link Mode} may replace. A broker opens its
 * replication port once the controllers have unfenced it, and a controller opens its port
 * regardless of quorum state.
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
  static final int REGISTRATION_TIMEOUT_MINUTES = 10;

  /**
   * The upper bound for the startup time, one week. A broker that needs longer to start is
   * considered hung.
   */
  static final int MAX_STARTUP_MINUTES = 10_080;

  private Probes() {}

  /**
   * Returns the startup probe for pods that report no progress. It waits 15 minutes, or longer for
   * large volumes, because a broker opens its ports only after it has registered with the quorum
   * and recovered the end of each partition's log (or, after some crashes, the whole log).
   */
  public static Probe portStartupProbe(Cluster cluster, Pool pool) {
    int minutes = 15;
    long reading = Quantity.of(pool.storage().size()).mebibytes() / SLOW_DISK_MIB_PER_MINUTE;
    // Increase the timeout by doubling it, so that a small volume expansion usually leaves the
    // probe unchanged and does not restart the pods.
    while (minutes < reading + REGISTRATION_TIMEOUT_MINUTES && minutes < MAX_STARTUP_MINUTES) {
      minutes *= 2;
    }
    return tcpProbe(portName(cluster, pool), 5, 2, minutes * 60 / 5);
  }

  /** Returns a readiness probe that only checks whether the port is open. */
  public static Probe portReadinessProbe(Cluster cluster, Pool pool) {
    return tcpProbe(portName(cluster, pool), 5, 2, 3);
  }

  /** Returns a lenient liveness probe, because restarting a busy broker is worse than waiting. */
  public static Probe portLivenessProbe(Cluster cluster, Pool pool) {
    return tcpProbe(portName(cluster, pool), 10, 5, 6);
  }

  public static Probe execProbe(List<String> command) {
    Probe probe = new Probe();
    probe.setExec(new ExecAction(command));
    return probe;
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

  static Listener probedListener(Cluster cluster, Pool pool) {
    Listener.Purpose purpose =
        pool.has(Role.BROKER) ? Listener.Purpose.BROKERS : Listener.Purpose.CONTROLLERS;
    return cluster.listenersFor(purpose).get(0);
  }
}
