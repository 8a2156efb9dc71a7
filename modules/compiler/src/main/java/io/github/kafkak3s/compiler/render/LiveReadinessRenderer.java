package io.github.kafkak3s.compiler.render;

import io.fabric8.kubernetes.api.model.Probe;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.ClusterNode;
import io.github.kafkak3s.compiler.cluster.Listener;
import io.github.kafkak3s.compiler.cluster.Pool;
import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.manifests.nodes.InSyncScript;
import io.github.kafkak3s.manifests.nodes.KafkaNodeConfig;
import io.github.kafkak3s.manifests.nodes.LiveReadinessScript;
import io.github.kafkak3s.manifests.nodes.LiveReadinessScript.Check;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Renders the readiness probe of a cluster that has several Kafka nodes and no agent. */
public final class LiveReadinessRenderer {
  /** The tool's heap that {@link InSyncScript#MIN_NON_HEAP_MEBIBYTES} allows for. */
  private static final int MIN_HEAP_MEBIBYTES = 64;

  /** The timeout for the tool, which takes about 30 s on a busy single-board computer. */
  private static final int TOOL_TIMEOUT_SECONDS = 50;

  private LiveReadinessRenderer() {}

  /**
   * A Kafka node that stops working is unready after at most one period and two waits. The timeout
   * follows the checks, so a pool also restarts if only the controllers' config changes its script.
   */
  static Probe renderProbe(Cluster cluster, Pool pool) {
    Probe probe =
        Probes.execProbe(List.of("/bin/bash", MountPaths.configFilePath(InSyncScript.FILE_NAME)));
    Set<Check> waits = selectChecks(cluster, pool);
    waits.retainAll(Set.of(Check.METADATA, Check.VOLUMES));
    // The kubelet would kill only the shell, so the tool must time out first.
    int timeout = TOOL_TIMEOUT_SECONDS + waits.size() * LiveReadinessScript.WAIT_SECONDS + 5;
    return Probes.applyTimings(probe, 10, timeout, 2);
  }

  static String renderScript(Cluster cluster, Pool pool) {
    return renderScript(cluster, pool, selectChecks(cluster, pool));
  }

  public static String renderScript(Cluster cluster, Pool pool, Set<Check> checks) {
    // The other half is for the broker's own growth.
    long spare = (pool.resources().nonHeapMebibytes() - InSyncScript.MIN_NON_HEAP_MEBIBYTES) / 2;
    return new LiveReadinessScript(
            checks,
            MountPaths.CONFIG,
            MountPaths.TMP,
            "/dev/shm",
            "/proc/1/stat",
            topicsCommand(cluster),
            MIN_HEAP_MEBIBYTES + spare)
        .text(cluster.defaults().template(LiveReadinessScript.class, LiveReadinessScript.TEMPLATE));
  }

  /** Returns the {@code kafka-topics} command line for the inter-broker listener. */
  public static String topicsCommand(Cluster cluster) {
    String tool =
        "timeout " + TOOL_TIMEOUT_SECONDS + " " + cluster.image().kind().toolPath("kafka-topics");
    // Use the inter-broker listener, which every broker has even during a listener change.
    boolean isEncrypted = cluster.listenersFor(Listener.Purpose.BROKERS).get(0).isEncrypted();
    String client =
        " --command-config " + MountPaths.configFilePath(ProvisionState.CLIENT_PROPERTIES_KEY);
    return tool + (isEncrypted ? client : "");
  }

  /** Returns a modifiable set. */
  public static Set<Check> selectChecks(Cluster cluster, Pool pool) {
    Set<Check> checks = EnumSet.of(Check.CLOCK);
    if (writeOften(cluster.controllers(), LiveReadinessScript.IDLE_INTERVAL_PROPERTY)) {
      checks.add(Check.METADATA);
    }
    if (cluster.replicatesTo(pool)) {
      checks.add(Check.REPLICAS);
    }
    if (checks.contains(Check.METADATA)
        && needsCheckpoints(cluster, pool)
        && writeOften(pool.nodes(), "replica.high.watermark.checkpoint.interval.ms")) {
      checks.add(Check.VOLUMES);
    }
    return checks;
  }

  /**
   * Returns whether a disk can hang while the metadata log grows. Only a controller syncs that log,
   * and it is on one volume.
   */
  private static boolean needsCheckpoints(Cluster cluster, Pool pool) {
    return !pool.has(Role.CONTROLLER)
        || (cluster.replicatesTo(pool) && pool.storage().volumes() > 1);
  }

  /** Returns whether an interval is short and not turned off. Kafka's defaults are short enough. */
  private static boolean writeOften(List<ClusterNode> nodes, String intervalProperty) {
    return nodes.stream()
        .map(node -> node.options().get(intervalProperty))
        .filter(Objects::nonNull)
        .allMatch(value -> KafkaNodeConfig.parseLong(value)
            .filter(LiveReadinessScript::canWaitFor)
            .isPresent());
  }
}
