package io.github.kafkak3s.compiler.cluster;

import io.github.kafkak3s.compiler.spec.MetricsSpec;
import java.util.Optional;

/**
 * The Prometheus metrics settings of a cluster.
 *
 * @param spec the {@code metrics} section of kafka.yaml
 */
public record Metrics(MetricsSpec spec) {
  public static final String PORT_NAME = "metrics";

  public static final String EXPORTER_USER = "exporter";

  /** Returns the exporter image, or empty if the exporter is disabled. */
  public Optional<String> exporterImage() {
    return spec.exporterImage().map(ImageResolver::withDefaultRegistry);
  }

  /** Returns the port of the JMX exporter agent in the Kafka pods, if configured. */
  public Optional<Integer> jmxPort() {
    return spec.optionalValue(MetricsSpec.JMX_PORT);
  }

  /** Returns whether Prometheus discovers the pods through a PodMonitor instead of annotations. */
  public boolean hasPodMonitor() {
    return spec.value(MetricsSpec.POD_MONITOR);
  }
}
