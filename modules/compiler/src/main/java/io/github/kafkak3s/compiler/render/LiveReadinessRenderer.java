package io.github.kafkak3s.compiler.render;

import io.fabric8.kubernetes.api.model.ExecAction;
import io.fabric8.kubernetes.api.model.Probe;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.ClusterNode;
import io.github.kafkak3s.compiler.cluster.Pool;
import io.github.kafkak3s.manifests.nodes.InSyncScript;
import io.github.kafkak3s.manifests.nodes.KafkaNodeConfig;
import io.github.kafkak3s.manifests.nodes.LiveReadinessScript;
import io.github.kafkak3s.manifests.nodes.LiveReadinessScript.Check;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Renders the readiness probe of a cluster that has several Kafka nodes and no agent. */
final class LiveReadinessRenderer {
  /** The time for which the script waits for a file to change. */
  private static final int WAIT_SECONDS = 15;

  /** The longest interval between two writes that leaves a safe margin to that time. */
  private static final long MAX_INTERVAL_MILLIS = 5000;

  /** The tool's heap that {@link InSyncScript#MIN_NON_HEAP_MEBIBYTES} allows for. */
  private static final int MIN_HEAP_MEBIBYTES = 64;

  private LiveReadinessRenderer() {}

  /** A Kafka node that stops working is unready after at most one period and two waits. */
  static Probe renderProbe() {
    Probe probe = new Probe();
    probe.setExec(
        new ExecAction(List.of("/bin/bash", MountPaths.configFilePath(InSyncScript.FILE_NAME))));
    // The kubelet would kill only the shell, so the tool must time out first.
    int timeout = InSyncScriptRenderer.TOOL_TIMEOUT_SECONDS + WAIT_SECONDS + 5;
    return Probes.applyTimings(probe, 10, timeout, 2);
  }

  static String renderScript(Cluster cluster, Pool pool) {
    // The other half is for the broker's own growth.
    long spare = (pool.resources().nonHeapMebibytes() - InSyncScript.MIN_NON_HEAP_MEBIBYTES) / 2;
    return new LiveReadinessScript(
            selectChecks(cluster, pool),
            MountPaths.CONFIG,
            MountPaths.TMP,
            "/dev/shm",
            InSyncScriptRenderer.PROCESS_STAT_FILE,
            InSyncScriptRenderer.topicsCommand(cluster),
            MIN_HEAP_MEBIBYTES + spare)
        .text();
  }

  private static Set<Check> selectChecks(Cluster cluster, Pool pool) {
    Set<Check> checks = EnumSet.of(Check.CLOCK);
    if (writeOften(cluster.controllers(), "metadata.max.idle.interval.ms")) {
      checks.add(Check.METADATA);
    }
    if (cluster.replicatesTo(pool)) {
      checks.add(Check.REPLICAS);
      if (checks.contains(Check.METADATA)
          && pool.storage().volumes() > 1
          && writeOften(pool.nodes(), "replica.high.watermark.checkpoint.interval.ms")) {
        checks.add(Check.VOLUMES);
      }
    }
    return checks;
  }

  /** Returns whether an interval is short and not turned off. Kafka's defaults are short enough. */
  private static boolean writeOften(List<ClusterNode> nodes, String intervalProperty) {
    return nodes.stream()
        .map(node -> node.options().get(intervalProperty))
        .filter(Objects::nonNull)
        .allMatch(value -> KafkaNodeConfig.parseLong(value)
            .filter(millis -> millis > 0 && millis <= MAX_INTERVAL_MILLIS)
            .isPresent());
  }
}
