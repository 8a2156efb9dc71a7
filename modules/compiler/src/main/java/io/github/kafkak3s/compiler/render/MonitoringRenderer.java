package io.github.kafkak3s.compiler.render;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.ClusterNode;
import io.github.kafkak3s.compiler.cluster.Metrics;
import io.github.kafkak3s.compiler.version.Feature;
import io.github.kafkak3s.core.diagnostics.Resources;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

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
        readTemplate("alerts.yaml")
            + certificateAlert(cluster)
            + (UsagePort.isScraped(cluster) ? usageAlerts(cluster) : "")
            + (cluster.has(Feature.DISK_WATCHDOG) ? readTemplate("watchdog-alerts.yaml") : "")
            + (cluster.has(Feature.PEER_CHECKS) ? readTemplate("peer-alerts.yaml") : "")
            + (cluster.has(Feature.AGENT_HEALTH) ? readTemplate("agent-alerts.yaml") : "")
            + (cluster.has(Feature.TRAFFIC_METRICS) ? readTemplate("traffic-alerts.yaml") : "")
            + (cluster.has(Feature.DEAD_THREAD_ALERT) ? readTemplate("dead-thread-alert.yaml") : "")
            + provisionerAlerts(cluster)
            + nodeDiskAlerts(cluster),
        cluster);
    return GenericObject.createCustomResource(
        API_VERSION, "PrometheusRule", Labels.createMetadata(cluster, cluster.name()), groups);
  }

  /**
   * Returns the spec of a PrometheusRule. Alertmanager identifies an alert only by its labels, and
   * aggregations drop the labels of the metrics, so each rule sets its cluster and namespace.
   */
  public static Map<String, Object> parseAlerts(String template, Cluster cluster) {
    String labels = cluster.has(Feature.ALERT_LABELS)
        ? "kafka_cluster: '@cluster@', namespace: '" + cluster.namespace() + "', "
        : "";
    return GenericObject.parseSpec(
        fillPlaceholders(template.replace("labels: {", "labels: {" + labels), cluster));
  }

  private static String certificateAlert(Cluster cluster) {
    if (!cluster.versions().allows(Feature.CERTIFICATE_RELOAD)
        && !new RenewalWatch(cluster).isEnabled()) {
      return readTemplate("certificate-restart-alert.yaml");
    }
    boolean isReleased =
        cluster.versions().hasAgent() && !cluster.has(Feature.LISTENER_CERTIFICATE_ALERT);
    return readTemplate(isReleased ? "certificate-alert.yaml" : "listener-certificate-alert.yaml");
  }

  /** Returns the disk alerts of pods that report no metrics, for lack of the agent. */
  private static String nodeDiskAlerts(Cluster cluster) {
    if (!cluster.has(Feature.NODE_DISK_ALERTS)) {
      return "";
    }
    return fillDiskPlaceholders(readTemplate("node-disk-alerts.yaml"), cluster);
  }

  /** Replaces the placeholders for the Kafka pods and their PVCs. */
  public static String fillDiskPlaceholders(String template, Cluster cluster) {
    String pods =
        cluster.nodes().stream().map(ClusterNode::podName).collect(Collectors.joining("|"));
    String templates = cluster.pools().stream()
        .flatMap(pool -> pool.storage().pvcTemplateNames().stream())
        .distinct()
        .collect(Collectors.joining("|"));
    return template
        .replace("@namespace@", cluster.namespace())
        .replace("@pods@", pods)
        .replace("@pvcs@", "(?:%s)-(%s)".formatted(templates, pods))
        .replace("@nodes@", Integer.toString(cluster.nodes().size()));
  }

  private static String usageAlerts(Cluster cluster) {
    String effect = cluster.hasSpaceGuard()
        ? "Kafka rejects writes shortly before no space is left."
        : "Kafka stops when no space is left.";
    return readTemplate("usage-alerts.yaml").replace("@fullDisk@", effect);
  }

  private static String provisionerAlerts(Cluster cluster) {
    if (!cluster.needsProvisioner() || !cluster.has(Feature.CONTINUOUS_PROVISIONER)) {
      return "";
    }
    String alerts = readTemplate(
        cluster.has(Feature.PROVISIONER_LIVENESS)
            ? "provisioner-alerts.yaml"
            : "released-provisioner-alerts.yaml");
    if (ProvisionerHealth.hasAccessAlert(cluster)) {
      alerts += readTemplate("access-alert.yaml");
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
    String dashboard = readTemplate("dashboard.json");
    if (!cluster.has(Feature.TRAFFIC_METRICS) || !UsagePort.isScraped(cluster)) {
      return dashboard;
    }
    // The list of panels is the last field of the dashboard.
    String panels = readTemplate("traffic-panels.json");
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

  public static String readTemplate(String file) {
    return Resources.readText(MonitoringRenderer.class, "metrics/" + file);
  }
}
