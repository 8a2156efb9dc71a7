package io.github.kafkak3s.manifests;

import io.github.kafkak3s.core.kubernetes.Quantity;
import java.math.BigDecimal;
import java.util.Optional;

/**
 * A node of the Kubernetes cluster.
 *
 * @param name the node name, which is a placeholder if the user specified only the number of nodes
 * @param isServer true for a K3s server, false for an agent
 * @param zone the availability zone, if known
 * @param architecture the CPU architecture, such as {@code amd64}, if known
 * @param cpu the number of cores, if known
 * @param memory the memory size, if known
 * @param disk the disk space available for volumes, if known
 * @param isSchedulable whether pods may run on the node; K3s servers accept pods unless tainted
 */
public record KubernetesNode(
    String name,
    boolean isServer,
    Optional<String> zone,
    Optional<String> architecture,
    Optional<Quantity> cpu,
    Optional<Quantity> memory,
    Optional<Quantity> disk,
    boolean isSchedulable) {
  /** The label of a K3s server. */
  public static final String SERVER_LABEL = "node-role.kubernetes.io/control-plane";

  /** The memory that K3s itself uses, in bytes (K3s documentation, "Resource Profiling"). */
  private static final BigDecimal SERVER_OVERHEAD_BYTES = BigDecimal.valueOf(1_600_000_000L);

  private static final BigDecimal AGENT_OVERHEAD_BYTES = BigDecimal.valueOf(275_000_000L);

  /** Returns the bytes of memory that K3s leaves for pods, if the node's memory is known. */
  public Optional<BigDecimal> memoryForPods() {
    BigDecimal overhead = isServer ? SERVER_OVERHEAD_BYTES : AGENT_OVERHEAD_BYTES;
    return memory.map(all -> all.amount().subtract(overhead).max(BigDecimal.ZERO));
  }

  /** Returns a schedulable node of unknown size. */
  public static KubernetesNode placeholder(String name, boolean isServer) {
    return new KubernetesNode(
        name,
        isServer,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        true);
  }

  /** Returns whether the node cannot be told from one that was declared only as a count. */
  boolean isPlaceholder() {
    return name.matches("(server|agent)-[0-9]+") && equals(placeholder(name, isServer));
  }
}
