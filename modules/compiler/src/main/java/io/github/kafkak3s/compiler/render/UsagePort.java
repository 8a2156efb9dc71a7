package io.github.kafkak3s.compiler.render;

import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Metrics;
import io.github.kafkak3s.compiler.spec.MetricsSpec;
import java.util.HashSet;
import java.util.Set;

/**
 * The port on which the agent in each Kafka pod serves heap and disk metrics. Every pod has it, so
 * that enabling metrics restarts no pod. The NetworkPolicy opens it to the Kafka pods, and for a
 * PodMonitor.
 */
final class UsagePort {
  static final String NAME = "kafka-k3s-usage";

  private UsagePort() {}

  /** Returns the first port from the given number on that the pods do not use otherwise. */
  static int firstFree(Cluster cluster, int lowest) {
    Set<Integer> taken = new HashSet<>();
    cluster.listeners().forEach(listener -> taken.add(listener.port()));
    cluster.metrics().flatMap(Metrics::jmxPort).ifPresent(taken::add);
    int port = lowest;
    while (taken.contains(port)) {
      port++;
    }
    return port;
  }

  /** Returns whether a PodMonitor scrapes the port. Alerts imply the Prometheus Operator too. */
  static boolean isScraped(Cluster cluster) {
    return Mode.of(cluster).usagePort().isPresent()
        && cluster
            .metrics()
            .filter(metrics -> metrics.hasPodMonitor() || metrics.spec().value(MetricsSpec.ALERTS))
            .isPresent();
  }
}
