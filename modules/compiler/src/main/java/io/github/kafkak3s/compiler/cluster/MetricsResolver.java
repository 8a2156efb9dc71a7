package io.github.kafkak3s.compiler.cluster;

import static io.github.kafkak3s.core.diagnostics.InputRules.INVALID_NAME;
import static io.github.kafkak3s.core.diagnostics.InputRules.MISSING_FIELD;
import static io.github.kafkak3s.core.diagnostics.InputRules.WRONG_TYPE;

import io.github.kafkak3s.compiler.spec.Authentication;
import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.spec.Located;
import io.github.kafkak3s.compiler.spec.MetricsSpec;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.kafka.Acl;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Validates the metrics settings and resolves the exporter's Kafka user. */
record MetricsResolver(Findings findings) {
  void check(Located<MetricsSpec> located, List<Listener> listeners) {
    MetricsSpec metrics = located.value();
    metrics.find(MetricsSpec.JMX_PORT).ifPresent(port -> rejectPortUsedByListener(port, listeners));
    if (metrics.exporterImage().isEmpty()) {
      if (metrics.find(MetricsSpec.JMX_PORT).isEmpty()) {
        findings.add(
            MISSING_FIELD,
            located.location(),
            "no metrics would be exported, because metrics.exporter is \"none\" and "
                + "metrics.jmxPort is not set",
            "set metrics.jmxPort to the port of the JMX exporter agent, or remove spec.metrics");
      }
      for (Located<Boolean> needing :
          List.of(metrics.get(MetricsSpec.ALERTS), metrics.get(MetricsSpec.DASHBOARD))) {
        if (needing.value()) {
          findings.add(
              WRONG_TYPE,
              needing.location(),
              "metrics.alerts and metrics.dashboard need the metrics exporter, but metrics.exporter is \"none\"",
              "remove \"exporter: none\" from spec.metrics");
        }
      }
    }
    metrics
        .find(MetricsSpec.CLIENTS)
        .filter(clients -> clients.value().isEmpty())
        .ifPresent(clients -> findings.add(
            MISSING_FIELD,
            clients.location(),
            "metrics.clients is empty, so no namespace could read the metrics",
            "add the namespace that Prometheus runs in to metrics.clients"));
  }

  private void rejectPortUsedByListener(Located<Integer> port, List<Listener> listeners) {
    for (Listener listener : listeners) {
      if (listener.port() == port.value()) {
        findings.add(
            WRONG_TYPE,
            port.location(),
            "metrics.jmxPort is %s, but the listener %s already uses that port"
                .formatted(port.value(), listener.name()),
            "run the JMX exporter agent on a free port, and set metrics.jmxPort to that port");
      } else if (listener.portName().equals(Metrics.PORT_NAME)) {
        findings.add(
            WRONG_TYPE,
            port.location(),
            ("the container port for JMX metrics is named \"%s\", and the port of listener %s "
                    + "would get the same name. Port names must be unique in a pod")
                .formatted(Metrics.PORT_NAME, listener.name()),
            "rename the listener");
      }
    }
  }

  /**
   * Returns the Kafka user of the metrics exporter, or empty if the exporter does not need to
   * authenticate.
   */
  static Optional<User> resolveExporterUser(KafkaSpec spec, Findings findings) {
    if (!needsExporterUser(spec)) {
      return Optional.empty();
    }
    if (spec.value(KafkaSpec.USERS).containsKey(Metrics.EXPORTER_USER)) {
      findings.add(
          INVALID_NAME,
          spec.value(KafkaSpec.USERS).get(Metrics.EXPORTER_USER).location(),
          "the user name \"%s\" is reserved for the metrics exporter"
              .formatted(Metrics.EXPORTER_USER),
          "remove this user, or choose another name");
    }
    List<Acl> permissions =
        List.of(Acl.allow("describe", "topic", "*"), Acl.allow("describe", "group", "*"));
    // The exporter transfers no records, so no other default quota can throttle it.
    String quota = "request_percentage";
    Map<String, Integer> quotas = spec.value(KafkaSpec.DEFAULT_QUOTAS).containsKey(quota)
        ? Map.of(quota, Integer.MAX_VALUE)
        : Map.of();
    return Optional.of(
        new User(Metrics.EXPORTER_USER, false, permissions, quotas, Optional.empty()));
  }

  static boolean needsExporterUser(KafkaSpec spec) {
    return spec.value(KafkaSpec.AUTHENTICATION) != Authentication.NONE
        && spec.find(KafkaSpec.METRICS)
            .flatMap(metrics -> metrics.value().exporterImage())
            .isPresent();
  }
}
