package io.github.kafkak3s.compiler.legacy;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Listener;
import io.github.kafkak3s.compiler.render.ExporterRenderer;
import io.github.kafkak3s.compiler.render.MonitoringRenderer;
import io.github.kafkak3s.compiler.version.Feature;
import io.github.kafkak3s.compiler.version.OutputVersions;
import java.util.Map;

/** Removes what defaults versions 12 to 16 added to the exporter, the alerts and the dashboard. */
record OlderMonitoring(Cluster cluster, OutputVersions versions) implements Downgrade {
  @Override
  public void downgradeNonPoolObject(HasMetadata object) {
    String name = object.getMetadata().getName();
    Downgrade.editExporterConfig(cluster, object, this::withoutListenerCertificates);
    if (versions.predates(Feature.ALERT_LABELS) && object.getKind().equals("PrometheusRule")) {
      Downgrade.editSpec(
          object, json -> json.replaceAll("\"(kafka_cluster|namespace)\": ?\"[^\"]*\",\\s*", ""));
    }
    if (versions.predates(Feature.TRAFFIC_METRICS)
        && object instanceof ConfigMap map
        && name.equals(MonitoringRenderer.dashboardName(cluster))) {
      String dashboard = MonitoringRenderer.readTemplate(cluster, "dashboard.json");
      String file = map.getData().keySet().iterator().next();
      map.setData(Map.of(file, MonitoringRenderer.fillPlaceholders(dashboard, cluster)));
    }
    if (versions.predates(Feature.EXPORTER_TOLERATIONS)
        && object instanceof Deployment exporter
        && name.equals(ExporterRenderer.deploymentName(cluster))
        && !cluster.metrics().orElseThrow().spec().podFields().containsKey("tolerations")) {
      exporter.getSpec().getTemplate().getSpec().getAdditionalProperties().remove("tolerations");
    }
  }

  /** Keeps only the targets on the port of the client listener. */
  private String withoutListenerCertificates(String config) {
    int port = cluster.mostSecureListener(Listener.Purpose.CLIENTS).port();
    return config.replaceAll(", \\{endpoint: \"[^\"]*:(?!" + port + "\")[0-9]+\"}", "");
  }
}
