package io.github.kafkak3s.compiler.legacy;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ExecAction;
import io.fabric8.kubernetes.api.model.Probe;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Listener;
import io.github.kafkak3s.compiler.cluster.Pool;
import io.github.kafkak3s.compiler.render.MountPaths;
import io.github.kafkak3s.compiler.render.Probes;
import io.github.kafkak3s.compiler.render.ProvisionState;
import io.github.kafkak3s.core.kubernetes.Quantity;
import io.github.kafkak3s.manifests.nodes.InSyncScript;
import java.util.List;

/**
 * The readiness script of defaults version 5, which runs a Kafka command-line tool. A cluster that
 * was created before version 6 keeps the script in later versions, because pods that have not been
 * replaced yet still run it.
 */
record ReadinessScript(Cluster cluster) implements Downgrade {
  /**
   * The non-heap memory that a pod needs in order to run the script, in MiB. The broker was
   * measured at 150 MiB and the tool at 90 MiB. With less memory, the container may be OOMKilled.
   */
  private static final int MIN_NON_HEAP_MEBIBYTES = 256;

  /** The timeout for the tool, which takes about 30 s on a busy single-board computer. */
  private static final int TOOL_TIMEOUT_SECONDS = 50;

  static boolean isUsedBy(Cluster cluster, Pool pool) {
    long limit = Quantity.of(pool.resources().limits().get("memory")).mebibytes();
    return Probes.runsReadinessAgent(cluster, pool)
        && limit - pool.resources().heapMebibytes() >= MIN_NON_HEAP_MEBIBYTES;
  }

  static Probe renderProbe() {
    Probe probe = new Probe();
    probe.setExec(
        new ExecAction(List.of("/bin/sh", MountPaths.configFilePath(InSyncScript.FILE_NAME))));
    // Give the probe a longer timeout than the tool, because when the probe times out, the kubelet
    // kills only the shell and not the tool.
    return Probes.applyTimings(probe, 10, TOOL_TIMEOUT_SECONDS + 10, 3);
  }

  @Override
  public void downgradeConfigMap(ConfigMap map, Pool pool) {
    if (isUsedBy(cluster, pool)) {
      map.getData().put(InSyncScript.FILE_NAME, renderScript());
    }
  }

  private String renderScript() {
    String tool =
        "timeout " + TOOL_TIMEOUT_SECONDS + " " + cluster.image().kind().toolPath("kafka-topics");
    // Use the inter-broker listener, which every broker has even during a listener change.
    boolean isEncrypted = cluster.listenersFor(Listener.Purpose.BROKERS).get(0).isEncrypted();
    String client =
        " --command-config " + MountPaths.configFilePath(ProvisionState.CLIENT_PROPERTIES_KEY);
    return new InSyncScript(
            MountPaths.CONFIG, MountPaths.TMP, "/proc/1/stat", tool + (isEncrypted ? client : ""))
        .text();
  }
}
