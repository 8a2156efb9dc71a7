package io.github.kafkak3s.compiler.legacy;

import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Pool;
import io.github.kafkak3s.compiler.render.SchedulingRenderer;
import io.github.kafkak3s.core.kafka.Role;
import java.util.List;
import java.util.TreeSet;

/**
 * Undoes defaults version 2. In version 1, if the cluster has a broker-only pool, every pool gets
 * one anti-affinity term for each of its roles.
 */
record BeforeStableAntiAffinity(Cluster cluster) implements Downgrade {
  @Override
  public void downgradeStatefulSet(StatefulSet set, Pool pool) {
    if (cluster.pools().stream().anyMatch(each -> !each.has(Role.CONTROLLER))) {
      List<Role> roles = List.copyOf(new TreeSet<>(pool.roles()));
      Downgrade.podSpecOf(set).setAffinity(SchedulingRenderer.renderAffinity(cluster, pool, roles));
      BeforeLiveReadiness.removeSpreadExemption(set);
    }
  }
}
