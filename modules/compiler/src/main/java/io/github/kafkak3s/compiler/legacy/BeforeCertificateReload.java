package io.github.kafkak3s.compiler.legacy;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Pool;
import io.github.kafkak3s.compiler.render.AgentFormatScript;
import io.github.kafkak3s.compiler.render.CertificateRenderer;
import io.github.kafkak3s.compiler.render.FormatScript;
import io.github.kafkak3s.compiler.render.GenericObject;
import io.github.kafkak3s.compiler.render.MonitoringRenderer;
import io.github.kafkak3s.compiler.render.Volumes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Undoes defaults version 7. In earlier versions, Kafka reads its config directly from the
 * ConfigMap instead of from a per-pod copy, and loads its certificate only at startup. Certificates
 * are therefore valid for ten years and renewed after five, which leaves enough time for a routine
 * restart to load the renewed certificate.
 */
record BeforeCertificateReload(Cluster cluster) implements Downgrade {

  @Override
  public void downgradeStatefulSet(StatefulSet set, Pool pool) {
    Downgrade.podSpecOf(set)
        .getVolumes()
        .removeIf(volume -> volume.getName().equals(Volumes.CONFIG_COPY_VOLUME));
    Container format = Downgrade.formatContainer(set);
    format.setArgs(List.of());
    format.getVolumeMounts().removeIf(mount -> mount.getName().equals(Volumes.CONFIG_COPY_VOLUME));
    Container kafka = Downgrade.kafkaContainer(set);
    kafka.setVolumeMounts(format.getVolumeMounts());
  }

  @Override
  public void downgradeConfigMap(ConfigMap map, Pool pool) {
    String template = new AgentFormatScript(cluster, pool)
        .templateStartingWith("")
        .replace("@storage-tool@", "exec @storage-tool@");
    map.getData()
        .put(FormatScript.SCRIPT_KEY, FormatScript.fillPlaceholders(template, cluster, pool));
  }

  @Override
  public void downgradeNonPoolObject(HasMetadata object) {
    Downgrade.editExporterConfig(
        cluster, object, config -> config.replace("      reload_interval: 1m\n", ""));
    if (object.getKind().equals("Certificate")) {
      GenericObject certificate = (GenericObject) object;
      Map<String, Object> spec = new LinkedHashMap<>(certificate.getSpec());
      if (!spec.containsKey("duration")) {
        spec.putAll(CertificateRenderer.LONG_LIFETIME);
      }
      certificate.setSpec(spec);
    } else if (object.getKind().equals("PrometheusRule")) {
      String alerts = MonitoringRenderer.readTemplate(cluster, "alerts.yaml")
          + Downgrade.readResource("certificate-alert-6.yaml");
      Downgrade.setSpec(object, MonitoringRenderer.fillPlaceholders(alerts, cluster));
    }
  }
}
