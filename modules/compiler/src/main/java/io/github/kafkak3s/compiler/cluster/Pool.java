package io.github.kafkak3s.compiler.cluster;

import io.github.kafkak3s.compiler.spec.PoolSpec;
import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.core.kubernetes.Quantity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A node pool, which becomes one StatefulSet. The components hold computed values; read fields that
 * need no computation from {@code spec}.
 *
 * @param name the pool's name in kafka.yaml
 * @param spec the pool as declared in kafka.yaml
 * @param objectName the StatefulSet name: {@code cluster-pool}, or just the cluster name if the
 *     pool has the same name
 * @param roles the roles of its nodes, in the order of {@link Role}
 * @param nodes its Kafka nodes, by ordinal from 0
 * @param storage its volumes
 * @param declaredVolumes the volumes of all its pods; empty if the storage class creates them
 * @param replication the replication settings of its nodes
 * @param resources CPU, memory and heap of the Kafka container
 * @param jvmOptions the JVM options that kafka.yaml requires, none containing a space
 */
public record Pool(
    String name,
    PoolSpec spec,
    String objectName,
    Set<Role> roles,
    List<ClusterNode> nodes,
    Storage storage,
    List<DeclaredVolume> declaredVolumes,
    Replication replication,
    Resources resources,
    List<String> jvmOptions) {

  /**
   * The CPU, memory and heap of a Kafka container.
   *
   * @param requests canonical Kubernetes quantities by resource name
   * @param limits canonical Kubernetes quantities by resource name
   * @param heapMebibytes the JVM heap size
   */
  public record Resources(
      Map<String, String> requests, Map<String, String> limits, int heapMebibytes) {
    public long nonHeapMebibytes() {
      return Quantity.of(limits.get("memory")).mebibytes() - heapMebibytes;
    }
  }

  public static String objectName(String cluster, String pool) {
    return pool.equals(cluster) ? cluster : cluster + "-" + pool;
  }

  /** Returns the Kafka nodes of the given pools, in order. */
  static List<ClusterNode> nodesOf(List<Pool> pools) {
    List<ClusterNode> nodes = new ArrayList<>();
    for (Pool pool : pools) {
      nodes.addAll(pool.nodes());
    }
    return nodes;
  }

  /** Returns the Kafka nodes with the given role, in order. */
  static List<ClusterNode> nodesOf(List<Pool> pools, Role role) {
    return nodesOf(pools.stream().filter(pool -> pool.has(role)).toList());
  }

  public String configMapName() {
    return objectName + "-config";
  }

  public boolean has(Role role) {
    return roles.contains(role);
  }

  /**
   * Returns the resource limits for a container that does not run the Kafka server. The CPU limit
   * is included only if one of the pools has a CPU limit. In that case the namespace may have a
   * ResourceQuota on {@code limits.cpu}, which rejects containers without a limit.
   */
  public static Map<String, String> helperLimits(List<Pool> pools, String cpu, String memory) {
    boolean hasCpuLimit =
        pools.stream().anyMatch(pool -> pool.resources().limits().containsKey("cpu"));
    return hasCpuLimit ? Map.of("cpu", cpu, "memory", memory) : Map.of("memory", memory);
  }
}
