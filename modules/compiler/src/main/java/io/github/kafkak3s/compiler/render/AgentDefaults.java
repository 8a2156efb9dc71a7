package io.github.kafkak3s.compiler.render;

import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Pool;
import io.github.kafkak3s.compiler.version.Feature;
import io.github.kafkak3s.core.kafka.Role;

/**
 * The defaults of a pool that depend on the user's patches. A pod without {@code node.jar} could
 * not load the space guard, and a patch that was written for the TCP startup probe keeps that
 * probe.
 *
 * @param hasSpaceGuard whether the space guard is the authorizer of the pool's Kafka nodes
 * @param keepsPortProbe whether the TCP startup probe replaces the probe that follows progress
 */
record AgentDefaults(boolean hasSpaceGuard, boolean keepsPortProbe) {
  static AgentDefaults of(Cluster cluster, Pool pool, PatchApplier patches) {
    boolean wantsGuard = cluster.hasSpaceGuard() && pool.has(Role.BROKER);
    if (!cluster.has(Feature.START_PROGRESS)
        || !patches.hasPatchesFor("StatefulSet", pool.objectName())) {
      return new AgentDefaults(wantsGuard, false);
    }
    PatchApplier.Trial withProgress =
        new AgentDefaults(wantsGuard, false).tryOn(cluster, pool, patches);
    PatchApplier.Trial withPort = new AgentDefaults(wantsGuard, true).tryOn(cluster, pool, patches);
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

  private PatchApplier.Trial tryOn(Cluster cluster, Pool pool, PatchApplier patches) {
    return patches.tryOn(ObjectTree.of(renderStatefulSet(cluster, pool, "unknown")));
  }
}
