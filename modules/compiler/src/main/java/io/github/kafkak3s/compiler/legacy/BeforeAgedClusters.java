package io.github.kafkak3s.compiler.legacy;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Pool;
import io.github.kafkak3s.compiler.render.LiveReadinessRenderer;
import io.github.kafkak3s.manifests.nodes.InSyncScript;
import io.github.kafkak3s.manifests.nodes.LiveReadinessScript.Check;
import java.util.Set;

/**
 * Undoes defaults version 17 for unmodified Kafka. In version 16, the readiness probe has a fixed
 * timeout, and watches checkpoints only on several volumes.
 */
record BeforeAgedClusters(Cluster cluster) implements Downgrade {
  @Override
  public void downgradeStatefulSet(StatefulSet set, Pool pool) {
    if (cluster.nodes().size() > 1) {
      Downgrade.kafkaContainer(set).getReadinessProbe().setTimeoutSeconds(70);
    }
  }

  @Override
  public void downgradeConfigMap(ConfigMap map, Pool pool) {
    Set<Check> checks = LiveReadinessRenderer.selectChecks(cluster, pool);
    if (pool.storage().volumes() == 1 || !cluster.replicatesTo(pool)) {
      checks.remove(Check.VOLUMES);
    }
    map.getData()
        .replace(InSyncScript.FILE_NAME, LiveReadinessRenderer.renderScript(cluster, pool, checks));
  }
}
