package io.github.kafkak3s.compiler.render;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Metrics;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The objects for the Prometheus Operator and Grafana: a PodMonitor, alerts and a dashboard. */
public final class MonitoringRenderer {
  private static final String API_VERSION = "monitoring.coreos.com/v1";

  /** Kubernetes truncates a longer prefix before it appends the random part of a pod name. */
  private static final int MAX_POD_PREFIX_LENGTH = 58;

  private static final String USAGE_ENDPOINT = """
      port: %s
      relabelings: [{action: replace, targetLabel: kafka_cluster, replacement: "%s"}]
      """;

  private MonitoringRenderer() {}

  /** Renders a PodMonitor for all pods of the cluster that have a metrics port. */
  static GenericObject renderPodMonitor(Cluster cluster) {
    Map<String, Object> spec = new LinkedHashMap<>();
    spec.put("selector", Map.of("matchLabels", Labels.allPodsMatchLabels(cluster)));
    List<Object> endpoints = new ArrayList<>();
    if (cluster.metrics().orElseThrow().hasPodMonitor()) {
      endpoints.add(Map.of("port", Metrics.PORT_NAME));
    }
    if (UsagePort.isScraped(cluster)) {
      endpoints.add(GenericObject.parseSpec(
          USAGE_ENDPOINT.formatted(UsagePort.NAME, ExporterRenderer.clusterLabelValue(cluster))));
    }
    spec.put("podMetricsEndpoints", endpoints);
    return GenericObject.createCustomResource(
        API_VERSION, "PodMonitor", Labels.createMetadata(cluster, cluster.name()), spec);
  }

  static GenericObject renderAlerts(Cluster cluster) {
    Map<String, Object> groups = parseAlerts(
        readTemplate(cluster, "alerts.yaml") + Mode.of(cluster).alerts(provisionerAlerts(cluster)),
        cluster);
    return GenericObject.createCustomResource(
        API_VERSION, "PrometheusRule", Labels.createMetadata(cluster, cluster.name()), groups);
  }

  /**
   * Returns the spec of a PrometheusRule. Alertmanager identifies an alert only by its labels, and
   * aggregations drop the labels of the metrics, so each rule sets its cluster and namespace.
   */
  static Map<String, Object> parseAlerts(String template, Cluster cluster) {
    String labels = "kafka_cluster: '@cluster@', namespace: '" + cluster.namespace() + "', ";
    return GenericObject.parseSpec(
        fillPlaceholders(template.replace("labels: {", "labels: {" + labels), cluster));
  }

  private static String provisionerAlerts(Cluster cluster) {
    if (!cluster.needsProvisioner()) {
      return "";
    }
    String alerts = readTemplate(cluster, "provisioner-alerts.yaml");
    if (ProvisionerHealth.hasAccessAlert(cluster)) {
      alerts += readTemplate(cluster, "access-alert.yaml");
    }
    String name = ProvisionRenderer.deploymentName(cluster);
    return alerts
        .replace("@namespace@", cluster.namespace())
        .replace("@provisioner@", name)
        .replace(
            "@pods@", name.substring(0, Math.min(name.length(), MAX_POD_PREFIX_LENGTH)) + ".*");
  }

  /**
   * Renders the Grafana dashboard. The file name is unique per cluster because Grafana loads all
   * dashboards into one folder.
   */
  static ConfigMap renderDashboard(Cluster cluster) {
    String file = "kafka-%s-%s.json".formatted(cluster.namespace(), cluster.name());
    ConfigMap map = ConfigMapRenderer.createConfigMap(
        cluster,
        dashboardName(cluster),
        Map.of(file, fillPlaceholders(dashboardTemplate(cluster), cluster)));
    map.getMetadata().getLabels().put("grafana_dashboard", "1");
    return map;
  }

  /** Appends the panels for the agent's metrics, if a PodMonitor scrapes them. */
  private static String dashboardTemplate(Cluster cluster) {
    String dashboard = readTemplate(cluster, "dashboard.json");
    if (!UsagePort.isScraped(cluster)) {
      return dashboard;
    }
    // The list of panels is the last field of the dashboard.
    String panels = readTemplate(cluster, "traffic-panels.json");
    return dashboard.substring(0, dashboard.lastIndexOf(']')).stripTrailing()
        + ","
        + panels.substring(1, panels.lastIndexOf(']'))
        + "  ]\n}\n";
  }

  public static String dashboardName(Cluster cluster) {
    return cluster.name() + "-dashboard";
  }

  /** Replaces the placeholders in the template of the alerts or the dashboard. */
  public static String fillPlaceholders(String text, Cluster cluster) {
    return text.replace("@cluster@", ExporterRenderer.clusterLabelValue(cluster))
        .replace("@brokers@", Integer.toString(cluster.brokers().size()));
  }

  public static String readTemplate(Cluster cluster, String file) {
    return cluster.defaults().template(MonitoringRenderer.class, "metrics/" + file);
  }
}
