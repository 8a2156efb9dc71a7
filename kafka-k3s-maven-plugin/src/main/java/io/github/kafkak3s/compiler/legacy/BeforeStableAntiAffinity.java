package io.github.kafkak3s.compiler.legacy;

import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Pool;
import io.github.kafkak3s.compiler.render.Placement;
import io.github.kafkak3s.core.kafka.Role;
import java.util.List;
import java.util.TreeSet;

/** Undoes level 2: a broker-only pool gives the other pools an anti-affinity term for each role. */
record BeforeStableAntiAffinity(Cluster cluster) implements Downgrade {
  @Override
  public void statefulSet(StatefulSet set, Pool pool) {
    if (cluster.pools().stream().anyMatch(each -> !each.has(Role.CONTROLLER))) {
      List<Role> roles = List.copyOf(new TreeSet<>(pool.roles()));
      Downgrade.pod(set).setAffinity(Placement.affinity(cluster, pool, roles));
    }
  }
}
