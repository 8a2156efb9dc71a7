package io.github.kafkak3s.compiler.legacy;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Probe;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Pool;
import io.github.kafkak3s.compiler.render.LiveReadinessRenderer;
import io.github.kafkak3s.compiler.render.MountPaths;
import io.github.kafkak3s.compiler.render.Probes;
import io.github.kafkak3s.manifests.nodes.AgentPart;
import io.github.kafkak3s.manifests.nodes.InSyncScript;
import java.util.List;

/**
 * The readiness script of defaults version 5, which runs a Kafka command-line tool. A cluster that
 * was created before version 6 keeps the script in later versions, because pods that have not been
 * replaced yet still run it. Unmodified Kafka has the same script in version 15.
 */
record ReadinessScript(Cluster cluster) implements Downgrade {
  static boolean isUsedBy(Cluster cluster, Pool pool) {
    return (cluster.replicatesTo(pool) || cluster.agentPartsOf(pool).contains(AgentPart.READINESS))
        && pool.resources().nonHeapMebibytes() >= InSyncScript.MIN_NON_HEAP_MEBIBYTES;
  }

  @Override
  public void downgradeConfigMap(ConfigMap map, Pool pool) {
    if (isUsedBy(cluster, pool)) {
      map.getData().put(InSyncScript.FILE_NAME, renderScript(cluster));
    }
  }

  static Probe renderProbe() {
    Probe probe =
        Probes.execProbe(List.of("/bin/sh", MountPaths.configFilePath(InSyncScript.FILE_NAME)));
    return Probes.applyTimings(probe, 10, 60, 3);
  }

  static String renderScript(Cluster cluster) {
    String topics = LiveReadinessRenderer.topicsCommand(cluster);
    return new InSyncScript(MountPaths.CONFIG, MountPaths.TMP, "/proc/1/stat", topics).text();
  }
}
