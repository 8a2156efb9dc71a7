package io.github.kafkak3s.manifests.nodes;

import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.core.kafka.Voter;
import io.github.kafkak3s.manifests.dns.ClusterDns;
import io.github.kafkak3s.manifests.dns.HostSyntax;
import io.github.kafkak3s.manifests.dns.ResolvedHost;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.PodIdentity;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Groups Kafka nodes into clusters. Nodes belong to the same cluster if they share a workload, a
 * {@code kafka-k3s/cluster} label or a quorum member. If the bundle has only one quorum, its
 * cluster also includes workloads that have no quorum settings and brokers that have wrong
 * controller addresses.
 */
public final class ClusterReader {

  private ClusterReader() {}

  /**
   * A group of workloads, with the data used to decide which cluster they belong to.
   *
   * @param quorumMembers the configured quorum members, identified by pod if the pod is in the
   *     bundle
   * @param quorumHosts the resolved hosts of the quorum members
   */
  private record WorkloadGroup(
      String namespace,
      String clusterLabel,
      Set<String> quorumMembers,
      List<ResolvedHost> quorumHosts,
      List<KafkaNode> nodes) {

    static WorkloadGroup of(List<KafkaNode> nodes, ClusterDns dns) {
      Workload workload = nodes.get(0).workload();
      WorkloadGroup group = new WorkloadGroup(
          workload.object().namespace(),
          workload.podLabels().getOrDefault(KafkaCluster.CLUSTER_NAME_LABEL, ""),
          new HashSet<>(),
          new ArrayList<>(),
          new ArrayList<>(nodes));
      Set<String> servers = new LinkedHashSet<>();
      for (KafkaNode node : nodes) {
        if (node.voters().isPresent()) {
          for (Voter voter : node.voters().get().voters()) {
            servers.add(voter.host() + ":" + voter.port());
          }
        }
        servers.addAll(node.declaredConfig()
            .listValue(DynamicQuorum.BOOTSTRAP_SERVERS_PROPERTY)
            .orElse(List.of()));
        Optional<NodeProperty> zooKeeper = node.declaredConfig().findExplicit("zookeeper.connect");
        if (zooKeeper.isPresent() && zooKeeper.get().value().isPresent()) {
          servers.add(zooKeeper.get().value().get());
        }
      }
      for (String server : servers) {
        ResolvedHost host = dns.resolve(HostSyntax.withoutPort(server), workload);
        group.quorumHosts.add(host);
        PodIdentity own =
            host.kind() == ResolvedHost.Kind.LOOPBACK ? nodes.get(0).pod() : null;
        PodIdentity pod = host.pod().orElse(own);
        group.quorumMembers.add(
            pod == null ? server : pod.workload().object().id() + "-" + pod.index());
      }
      return group;
    }

    boolean isSameCluster(WorkloadGroup other) {
      if (!K8sObject.mayBeSameNamespace(namespace, other.namespace)) {
        return false;
      }
      if (!clusterLabel.isEmpty() && !other.clusterLabel.isEmpty()) {
        return clusterLabel.equals(other.clusterLabel);
      }
      return !Collections.disjoint(quorumMembers, other.quorumMembers);
    }

    boolean hasOnlyRole(Role role) {
      for (KafkaNode node : nodes) {
        if (!node.roles().equals(Set.of(role)) || node.usesZooKeeper()) {
          return false;
        }
      }
      return true;
    }

    /**
     * Returns whether this group may be in the same cluster as the given controllers. This is the
     * case if the group's quorum host names may be misspelt names of those controllers, or if
     * neither group configures a quorum.
     */
    boolean mayReferTo(WorkloadGroup controllers) {
      if (!K8sObject.mayBeSameNamespace(namespace, controllers.namespace)
          || !clusterLabel.isEmpty()
              && !controllers.clusterLabel.isEmpty()
              && !clusterLabel.equals(controllers.clusterLabel)) {
        return false;
      }
      if (quorumMembers.isEmpty()) {
        return controllers.quorumMembers.isEmpty();
      }
      return quorumHosts.stream()
          .anyMatch(host -> host.host().indexOf('.') < 0
              || host.kind() == ResolvedHost.Kind.NO_SERVICE
              || host.kind() == ResolvedHost.Kind.MALFORMED
              || host.refersTo(controllers.nodes.get(0).workload()));
    }

    void mergeFrom(WorkloadGroup other) {
      quorumMembers.addAll(other.quorumMembers);
      quorumHosts.addAll(other.quorumHosts);
      nodes.addAll(other.nodes);
    }
  }

  /** Returns the clusters in the order of their first nodes. */
  public static List<KafkaCluster> groupIntoClusters(List<KafkaNode> nodes, ClusterDns dns) {
    Map<Workload, List<KafkaNode>> byWorkload = new LinkedHashMap<>();
    for (KafkaNode node : nodes) {
      byWorkload.computeIfAbsent(node.workload(), each -> new ArrayList<>()).add(node);
    }
    List<WorkloadGroup> groups = new ArrayList<>();
    for (List<KafkaNode> of : byWorkload.values()) {
      mergeIntoMatchingGroups(WorkloadGroup.of(of, dns), groups);
    }
    mergeBrokerAndControllerGroups(groups);
    joinGroupsWithoutQuorum(groups);
    List<KafkaCluster> clusters = new ArrayList<>();
    for (WorkloadGroup group : groups) {
      clusters.add(toCluster(group));
    }
    return List.copyOf(clusters);
  }

  private static void mergeIntoMatchingGroups(WorkloadGroup group, List<WorkloadGroup> groups) {
    WorkloadGroup home = null;
    for (WorkloadGroup other : List.copyOf(groups)) {
      if (other.isSameCluster(group)) {
        if (home == null) {
          home = other;
          home.mergeFrom(group);
        } else {
          home.mergeFrom(other);
          groups.remove(other);
        }
      }
    }
    if (home == null) {
      groups.add(group);
    }
  }

  /** If there is exactly one broker-only group and one controller-only group, merges them. */
  private static void mergeBrokerAndControllerGroups(List<WorkloadGroup> groups) {
    List<WorkloadGroup> brokers = new ArrayList<>();
    List<WorkloadGroup> controllers = new ArrayList<>();
    for (WorkloadGroup group : groups) {
      if (group.hasOnlyRole(Role.BROKER)) {
        brokers.add(group);
      } else if (group.hasOnlyRole(Role.CONTROLLER)) {
        controllers.add(group);
      }
    }
    if (brokers.size() == 1
        && controllers.size() == 1
        && brokers.get(0).mayReferTo(controllers.get(0))) {
      WorkloadGroup home = groups.indexOf(brokers.get(0)) < groups.indexOf(controllers.get(0))
          ? brokers.get(0)
          : controllers.get(0);
      WorkloadGroup other = home == brokers.get(0) ? controllers.get(0) : brokers.get(0);
      home.mergeFrom(other);
      groups.remove(other);
    }
  }

  private static void joinGroupsWithoutQuorum(List<WorkloadGroup> groups) {
    for (WorkloadGroup group : List.copyOf(groups)) {
      if (!group.quorumMembers().isEmpty() || !group.clusterLabel().isEmpty()) {
        continue;
      }
      List<WorkloadGroup> homes = groups.stream()
          .filter(other -> !other.quorumMembers().isEmpty()
              && K8sObject.mayBeSameNamespace(other.namespace(), group.namespace()))
          .toList();
      if (homes.size() == 1) {
        homes.get(0).mergeFrom(group);
        groups.remove(group);
      }
    }
  }

  private static KafkaCluster toCluster(WorkloadGroup group) {
    Optional<Voters> voters = DynamicQuorum.voters(group.nodes());
    for (KafkaNode node : group.nodes()) {
      voters = voters.isPresent() ? voters : node.voters();
    }
    return new KafkaCluster(group.namespace(), group.nodes(), voters);
  }

  /**
   * Parses a node's {@code controller.quorum.voters}. Returns empty if it is absent, unknown or
   * malformed.
   */
  static Optional<Voters> parseVoters(KafkaNodeConfig declared) {
    Optional<NodeProperty> fact = declared.findExplicitOrImageDefault("controller.quorum.voters");
    if (fact.isEmpty() || fact.get().value().isEmpty()) {
      return Optional.empty();
    }
    Optional<List<Voter>> voters = Voter.parseAll(fact.get().value().get());
    return voters.isPresent() && !voters.get().isEmpty()
        ? Optional.of(new Voters(fact.get(), voters.get()))
        : Optional.empty();
  }
}
