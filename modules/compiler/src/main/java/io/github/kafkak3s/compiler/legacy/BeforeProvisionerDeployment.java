package io.github.kafkak3s.compiler.legacy;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Pool;
import io.github.kafkak3s.compiler.render.ExporterRenderer;
import io.github.kafkak3s.compiler.render.MonitoringRenderer;

/**
 * Undoes defaults version 4, except for the provisioner, which {@link ProvisionerJob} handles. In
 * earlier versions, PVC templates have no status, the NetworkPolicy does not allow Kafka's own pods
 * to connect as clients, and certificate expiry is not monitored.
 */
record BeforeProvisionerDeployment(Cluster cluster) implements Downgrade {
  @Override
  public void downgradeStatefulSet(StatefulSet set, Pool pool) {
    set.getSpec().getVolumeClaimTemplates().forEach(claim -> claim.setStatus(null));
  }

  @Override
  public void downgradeNonPoolObject(HasMetadata object) {
    Downgrade.editExporterConfig(
        cluster,
        object,
        config -> config
            .replace(ExporterRenderer.BROKER_LABEL_SETTING, "")
            .replace(", tlscheck]", "]")
            .replaceFirst("(?s)  tlscheck:\n.*", ""));
    String name = object.getMetadata().getName();
    if (object instanceof NetworkPolicy policy && name.equals(cluster.name())) {
      // In the older NetworkPolicy, only the first ingress rule, which is for replication, allows
      // traffic from Kafka's own pods.
      policy.getSpec().getIngress().stream()
          .skip(1)
          .filter(rule -> !rule.getFrom().isEmpty())
          .forEach(rule -> rule.setFrom(rule.getFrom().stream()
              .filter(peer -> !policy.getSpec().getPodSelector().equals(peer.getPodSelector()))
              .toList()));

    } else if (object.getKind().equals("PrometheusRule")) {
      Downgrade.setSpec(
          object,
          MonitoringRenderer.fillPlaceholders(Downgrade.readResource("alerts-3.yaml"), cluster));
    }
  }
}
