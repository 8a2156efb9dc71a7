package io.github.kafkak3s.compiler.render;

import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Metrics;
import io.github.kafkak3s.compiler.spec.MetricsSpec;
import io.github.kafkak3s.compiler.version.Feature;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * The port on which the agent in each Kafka pod serves heap and disk metrics. Every pod has it, so
 * that enabling metrics restarts no pod. The NetworkPolicy opens it to the Kafka pods, and for a
 * PodMonitor.
 */
final class UsagePort {
  static final String NAME = "kafka-k3s-usage";

  private static final int PREFERRED_NUMBER = 9309;

  private UsagePort() {}

  /** Returns a port that the pods do not use otherwise; empty if their defaults are too old. */
  static Optional<Integer> of(Cluster cluster) {
    if (!cluster.has(Feature.USAGE_METRICS)) {
      return Optional.empty();
    }
    Set<Integer> taken = new HashSet<>();
    cluster.listeners().forEach(listener -> taken.add(listener.port()));
    cluster.metrics().flatMap(Metrics::jmxPort).ifPresent(taken::add);
    int port = PREFERRED_NUMBER;
    while (taken.contains(port)) {
      port++;
    }
    return Optional.of(port);
  }

  /** Returns whether a PodMonitor scrapes the port. Alerts imply the Prometheus Operator too. */
  static boolean isScraped(Cluster cluster) {
    return cluster.has(Feature.USAGE_METRICS)
        && cluster
            .metrics()
            .filter(metrics -> metrics.hasPodMonitor() || metrics.spec().value(MetricsSpec.ALERTS))
            .isPresent();
  }
}
