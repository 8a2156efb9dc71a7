package io.github.kafkak3s.compiler.legacy;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Pool;
import io.github.kafkak3s.compiler.render.InSyncScriptRenderer;
import io.github.kafkak3s.compiler.render.Probes;
import io.github.kafkak3s.manifests.nodes.InSyncScript;

/**
 * The readiness script of defaults version 5, which runs a Kafka command-line tool. A cluster that
 * was created before version 6 keeps the script in later versions, because pods that have not been
 * replaced yet still run it.
 */
record ReadinessScript(Cluster cluster) implements Downgrade {
  static boolean isUsedBy(Cluster cluster, Pool pool) {
    return Probes.runsReadinessAgent(cluster, pool)
        && pool.resources().nonHeapMebibytes() >= InSyncScript.MIN_NON_HEAP_MEBIBYTES;
  }

  @Override
  public void downgradeConfigMap(ConfigMap map, Pool pool) {
    if (isUsedBy(cluster, pool)) {
      map.getData().put(InSyncScript.FILE_NAME, InSyncScriptRenderer.renderScript(cluster));
    }
  }
}
