package io.github.kafkak3s.compiler.render;

import io.fabric8.kubernetes.api.model.apps.RollingUpdateStatefulSetStrategy;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetPersistentVolumeClaimRetentionPolicy;
import io.fabric8.kubernetes.api.model.apps.StatefulSetSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSetUpdateStrategy;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Pool;

/** Renders a pool's StatefulSet. */
final class StatefulSetRenderer {
  /**
   * The pause between pod restarts. A replaced pod has a new IP address, and a JVM caches the old
   * one for 30 s. If the pod became a partition leader in that time, clients and followers would
   * connect to the old address, and wait 10 s for the attempt to time out.
   */
  private static final int MIN_READY_SECONDS = 30;

  private StatefulSetRenderer() {}

  /**
   * Renders the StatefulSet of a pool.
   *
   * @param configChecksum the checksum of the pods' config; a change triggers a rolling restart
   */
  static StatefulSet render(Cluster cluster, Pool pool, String configChecksum) {
    StatefulSetSpec spec = new StatefulSetSpec();
    spec.setServiceName(ServiceRenderer.headlessName(cluster));
    spec.setReplicas(pool.nodes().size());
    // Start the pods in parallel. With OrderedReady, the first pod would wait forever for a quorum
    // whose other pods do not exist yet.
    spec.setPodManagementPolicy("Parallel");
    spec.setUpdateStrategy(updateStrategy(cluster));
    spec.setMinReadySeconds(MIN_READY_SECONDS);
    spec.setRevisionHistoryLimit(10);
    spec.setPersistentVolumeClaimRetentionPolicy(
        new StatefulSetPersistentVolumeClaimRetentionPolicy("Retain", "Retain"));
    spec.setSelector(Labels.poolSelector(cluster, pool));
    spec.setTemplate(PodTemplateRenderer.render(cluster, pool, configChecksum));
    spec.setVolumeClaimTemplates(Volumes.renderPvcTemplates(cluster, pool));
    StatefulSet set = new StatefulSet();
    set.setMetadata(Labels.createMetadata(cluster, pool.objectName()));
    set.setSpec(spec);
    return set;
  }

  private static StatefulSetUpdateStrategy updateStrategy(Cluster cluster) {
    if (cluster.hasRestarter()) {
      return new StatefulSetUpdateStrategy(null, "OnDelete");
    }
    RollingUpdateStatefulSetStrategy all = new RollingUpdateStatefulSetStrategy();
    all.setPartition(0);
    return new StatefulSetUpdateStrategy(all, "RollingUpdate");
  }
}
