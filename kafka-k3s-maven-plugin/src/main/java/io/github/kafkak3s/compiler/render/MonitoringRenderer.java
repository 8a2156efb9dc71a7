package io.github.kafkak3s.compiler.render;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Defaults;
import io.github.kafkak3s.compiler.cluster.Metrics;
import io.github.kafkak3s.core.diagnostics.Resources;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The objects for the Prometheus Operator and Grafana: a PodMonitor, alerts and a dashboard. */
final class MonitoringRenderer {
  private static final String API = "monitoring.coreos.com/v1";

  private static final String ALERTS = "alerts";
  private static final String DASHBOARD = "dashboard";

  private MonitoringRenderer() {}

  /** Renders a PodMonitor for all pods of the cluster that have a metrics port. */
  static GenericKubernetesResource podMonitor(Cluster cluster) {
    Map<String, Object> spec = new LinkedHashMap<>();
    spec.put("selector", Map.of("matchLabels", Labels.selectingAll(cluster)));
    spec.put("podMetricsEndpoints", List.of(Map.of("port", Metrics.PORT_NAME)));
    return GenericObject.ofOperator(
        API, "PodMonitor", Labels.metadata(cluster, cluster.name()), spec);
  }

  static GenericKubernetesResource alerts(Cluster cluster) {
    Map<String, Object> groups = GenericObject.spec(text(ALERTS, ".yaml", cluster));
    return GenericObject.ofOperator(
        API, "PrometheusRule", Labels.metadata(cluster, cluster.name()), groups);
  }

  /**
   * Renders the Grafana dashboard. The file name is unique per cluster because Grafana loads all
   * dashboards into one folder.
   */
  static ConfigMap dashboard(Cluster cluster) {
    String file = "kafka-%s-%s.json".formatted(cluster.namespace(), cluster.name());
    ConfigMap map = ConfigMapRenderer.of(
        cluster, cluster.name() + "-dashboard", Map.of(file, text(DASHBOARD, ".json", cluster)));
    map.getMetadata().getLabels().put("grafana_dashboard", "1");
    return map;
  }

  private static String text(String name, String ending, Cluster cluster) {
    boolean isFirst = !cluster.defaults().since(Defaults.Level.FOURTH);
    String text = resource(name + (isFirst ? "-3" : "") + ending);
    if (name.equals(ALERTS) && !isFirst) {
      boolean isOld = !cluster.defaults().since(Defaults.Level.SEVENTH);
      text += resource("certificate-alert" + (isOld ? "-6" : "") + ending);
    }
    return text.replace("@cluster@", ExporterRenderer.label(cluster))
        .replace("@brokers@", Integer.toString(cluster.brokers().size()));
  }

  private static String resource(String file) {
    return Resources.text(MonitoringRenderer.class, "metrics/" + file);
  }
}
