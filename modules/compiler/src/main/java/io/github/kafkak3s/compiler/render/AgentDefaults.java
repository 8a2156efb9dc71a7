package io.github.kafkak3s.compiler.render;

import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Pool;
import io.github.kafkak3s.manifests.nodes.AgentPart;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * The defaults of a pool that depend on the user's patches. A pod without {@code node.jar} could
 * not load the space guard, and a patch that was written for the TCP startup probe keeps that
 * probe.
 *
 * @param hasSpaceGuard whether the space guard is the authorizer of the pool's Kafka nodes
 * @param keepsPortProbe whether the TCP startup probe replaces the probe that follows progress
 */
record AgentDefaults(boolean hasSpaceGuard, boolean keepsPortProbe) {
  /**
   * Tries the patches with both startup probes.
   *
   * @param toTree returns the tree of a StatefulSet as the patches get it
   */
  static AgentDefaults of(
      Cluster cluster,
      Pool pool,
      PatchApplier patches,
      Function<StatefulSet, Map<String, Object>> toTree) {
    Set<AgentPart> parts = cluster.agentPartsOf(pool);
    boolean wantsGuard = parts.contains(AgentPart.SPACE_GUARD);
    if (!parts.contains(AgentPart.START_PROGRESS)
        || !patches.hasPatchesFor("StatefulSet", pool.objectName())) {
      return new AgentDefaults(wantsGuard, false);
    }
    PatchApplier.Trial withProgress =
        new AgentDefaults(wantsGuard, false).tryOn(cluster, pool, patches, toTree);
    PatchApplier.Trial withPort =
        new AgentDefaults(wantsGuard, true).tryOn(cluster, pool, patches, toTree);
    boolean keepsPortProbe = withPort.errors() == withProgress.errors()
        ? !PatchedKafkaContainer.of(withProgress.patched()).supportsProgressProbe()
        : withPort.errors() < withProgress.errors();
    PatchApplier.Trial chosen = keepsPortProbe ? withPort : withProgress;
    return new AgentDefaults(
        wantsGuard && PatchedKafkaContainer.of(chosen.patched()).loadsNodeJar(), keepsPortProbe);
  }

  StatefulSet renderStatefulSet(Cluster cluster, Pool pool, String checksum) {
    StatefulSet set = StatefulSetRenderer.render(cluster, pool, checksum);
    if (keepsPortProbe) {
      set.getSpec()
          .getTemplate()
          .getSpec()
          .getContainers()
          .get(0)
          .setStartupProbe(Probes.portStartupProbe(cluster, pool));
    }
    return set;
  }

  private PatchApplier.Trial tryOn(
      Cluster cluster,
      Pool pool,
      PatchApplier patches,
      Function<StatefulSet, Map<String, Object>> toTree) {
    return patches.tryOn(toTree.apply(renderStatefulSet(cluster, pool, "unknown")));
  }
}
