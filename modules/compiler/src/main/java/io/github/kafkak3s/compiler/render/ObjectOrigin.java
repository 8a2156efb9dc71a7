package io.github.kafkak3s.compiler.render;

import io.github.kafkak3s.compiler.cluster.Pool;
import java.util.Optional;

/**
 * The part of kafka.yaml that an object is rendered from.
 *
 * @param pool the name of the node pool; present only for {@link Component#POOL}
 */
public record ObjectOrigin(Component component, Optional<String> pool) {
  /** The role of an object in the bundle. */
  public enum Component {
    /** Objects that belong to the cluster as a whole, such as its ServiceAccount. */
    CLUSTER,
    NAMESPACE,
    NETWORK_POLICY,
    DISRUPTION_BUDGET,
    LISTENERS,
    POOL,
    RESTARTER,
    CERTIFICATES,
    METRICS,
    PROVISIONER,
    BACKUP,
    RESTORE
  }

  public static ObjectOrigin of(Component component) {
    return new ObjectOrigin(component, Optional.empty());
  }

  static ObjectOrigin of(Pool pool) {
    return new ObjectOrigin(Component.POOL, Optional.of(pool.name()));
  }
}
