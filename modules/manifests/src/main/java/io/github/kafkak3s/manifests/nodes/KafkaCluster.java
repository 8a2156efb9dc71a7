package io.github.kafkak3s.manifests.nodes;

import io.github.kafkak3s.core.kafka.KafkaRelease;
import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.core.kafka.Voter;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The Kafka nodes of a bundle that form one cluster.
 *
 * @param namespace the namespace, or an empty string if unspecified
 * @param nodes the nodes, ordered by workload and ordinal; never empty
 * @param voters the dynamic quorum of a generated cluster, or else the static quorum of the first
 *     node that configures one
 */
public record KafkaCluster(String namespace, List<KafkaNode> nodes, Optional<Voters> voters) {
  /** The label that holds the cluster name on generated objects and pods. */
  public static final String CLUSTER_NAME_LABEL = "kafka-k3s/cluster";

  public KafkaCluster {
    nodes = List.copyOf(nodes);
  }

  /**
   * Returns the display name: the namespace and name of the first workload, such as
   * {@code kafka/kafka}. An unspecified namespace is omitted.
   */
  public String name() {
    return workloads().get(0).object().qualifiedName();
  }

  /** Returns the entries of {@link #voters}, or an empty list if they are unknown. */
  public List<Voter> voterList() {
    return voters.isPresent() ? voters.get().voters() : List.of();
  }

  public List<KafkaNode> brokers() {
    return nodesWithRole(Role.BROKER);
  }

  public List<KafkaNode> controllers() {
    return nodesWithRole(Role.CONTROLLER);
  }

  public List<KafkaNode> nodesWithUnknownRoles() {
    return nodes.stream().filter(node -> node.roles().isEmpty()).toList();
  }

  private List<KafkaNode> nodesWithRole(Role role) {
    return nodes.stream().filter(node -> node.roles().contains(role)).toList();
  }

  /** Returns the distinct broker IDs, or empty if any ID is unknown. */
  public Optional<Set<Integer>> brokerIds() {
    Set<Integer> ids = new TreeSet<>();
    for (KafkaNode broker : brokers()) {
      if (broker.nodeId().isEmpty()) {
        return Optional.empty();
      }
      ids.add(broker.nodeId().get());
    }
    return Optional.of(ids);
  }

  /**
   * Returns the largest number of brokers that can register. Pods with the same ID count once, and
   * every other pod that may be a broker counts as one. Returns empty if the number depends on the
   * Kubernetes nodes, as for a DaemonSet.
   */
  public Optional<Integer> maxBrokers() {
    Set<Object> distinct = new HashSet<>();
    for (KafkaNode node : nodes) {
      if (node.isBroker() || node.roles().isEmpty()) {
        if (node.nodeId().isEmpty() && node.workload().object().hasKind("DaemonSet")) {
          return Optional.empty();
        }
        distinct.add(node.nodeId().isPresent() ? node.nodeId().get() : node);
      }
    }
    return Optional.of(distinct.size());
  }

  /** Returns whether the roles, ID and configuration of every node are known. */
  public boolean isFullyAnalyzed() {
    for (KafkaNode node : nodes) {
      if (!node.declaredConfig().isComplete()
          || node.roles().isEmpty()
          || node.nodeId().isEmpty()) {
        return false;
      }
    }
    return true;
  }

  /** Returns whether any node runs in ZooKeeper mode. */
  public boolean usesZooKeeper() {
    for (KafkaNode node : nodes) {
      if (node.usesZooKeeper()) {
        return true;
      }
    }
    return false;
  }

  /** Returns the workloads that create the cluster's pods, in order. */
  public List<Workload> workloads() {
    return nodes.stream().map(KafkaNode::workload).distinct().toList();
  }

  public KafkaRelease oldestRelease() {
    KafkaRelease oldest = nodes.get(0).release();
    for (KafkaNode node : nodes) {
      if (node.release().compareTo(oldest) < 0) {
        oldest = node.release();
      }
    }
    return oldest;
  }

  /** Returns whether the cluster has a dynamic quorum with known voters. */
  public boolean hasDynamicQuorum() {
    return voters.isPresent()
        && voters.get().property().name().equals(DynamicQuorum.BOOTSTRAP_SERVERS_PROPERTY);
  }

  /** Returns whether every broker is also a controller of a static quorum. */
  public boolean areAllBrokersStaticVoters() {
    return voters.isPresent()
        && !hasDynamicQuorum()
        && !brokers().isEmpty()
        && brokers().stream().allMatch(KafkaNode::isController);
  }

  /** Returns whether the cluster has a single node, as is typical for development. */
  public boolean isSingleNode() {
    return nodes.size() == 1;
  }
}
