package io.github.kafkak3s.manifests.nodes;

import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.core.kafka.Voter;
import io.github.kafkak3s.manifests.dns.ClusterDns;
import io.github.kafkak3s.manifests.dns.HostForm;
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
   * @param members the configured quorum members, identified by pod if the pod is in the bundle
   * @param hosts the resolved hosts of the quorum members
   */
  private record Group(
      String namespace,
      String label,
      Set<String> members,
      List<ResolvedHost> hosts,
      List<KafkaNode> nodes) {

    static Group of(List<KafkaNode> nodes, ClusterDns dns) {
      Workload workload = nodes.get(0).workload();
      Group group = new Group(
          workload.object().namespace(),
          workload.podLabels().getOrDefault(KafkaCluster.LABEL, ""),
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
        servers.addAll(node.declared().list(DynamicQuorum.BOOTSTRAP).orElse(List.of()));
        Optional<NodeOption> zooKeeper = node.declared().findExplicit("zookeeper.connect");
        if (zooKeeper.isPresent() && zooKeeper.get().value().isPresent()) {
          servers.add(zooKeeper.get().value().get());
        }
      }
      for (String server : servers) {
        ResolvedHost host = dns.resolve(HostForm.withoutPort(server), workload);
        group.hosts.add(host);
        PodIdentity own =
            host.kind() == ResolvedHost.Kind.LOOPBACK ? nodes.get(0).pod() : null;
        PodIdentity pod = host.pod().orElse(own);
        group.members.add(pod == null ? server : pod.workload().object().id() + "-" + pod.index());
      }
      return group;
    }

    boolean isSameCluster(Group other) {
      if (!K8sObject.maybeSameNamespace(namespace, other.namespace)) {
        return false;
      }
      if (!label.isEmpty() && !other.label.isEmpty()) {
        return label.equals(other.label);
      }
      return !Collections.disjoint(members, other.members);
    }

    boolean hasOnlyRole(Role role) {
      for (KafkaNode node : nodes) {
        if (!node.roles().equals(Set.of(role)) || node.isZooKeeper()) {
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
    boolean mayReferTo(Group controllers) {
      if (!K8sObject.maybeSameNamespace(namespace, controllers.namespace)
          || !label.isEmpty() && !controllers.label.isEmpty() && !label.equals(controllers.label)) {
        return false;
      }
      if (members.isEmpty()) {
        return controllers.members.isEmpty();
      }
      return hosts.stream()
          .anyMatch(host -> host.host().indexOf('.') < 0
              || host.kind() == ResolvedHost.Kind.NO_SERVICE
              || host.refersTo(controllers.nodes.get(0).workload()));
    }

    void add(Group other) {
      members.addAll(other.members);
      hosts.addAll(other.hosts);
      nodes.addAll(other.nodes);
    }
  }

  /** Returns the clusters in the order of their first nodes. */
  public static List<KafkaCluster> read(List<KafkaNode> nodes, ClusterDns dns) {
    Map<Workload, List<KafkaNode>> byWorkload = new LinkedHashMap<>();
    for (KafkaNode node : nodes) {
      byWorkload.computeIfAbsent(node.workload(), each -> new ArrayList<>()).add(node);
    }
    List<Group> groups = new ArrayList<>();
    for (List<KafkaNode> of : byWorkload.values()) {
      join(Group.of(of, dns), groups);
    }
    joinBrokers(groups);
    joinGroupsWithoutQuorum(groups);
    List<KafkaCluster> clusters = new ArrayList<>();
    for (Group group : groups) {
      clusters.add(toCluster(group));
    }
    return List.copyOf(clusters);
  }

  private static void join(Group group, List<Group> groups) {
    Group home = null;
    for (Group other : List.copyOf(groups)) {
      if (other.isSameCluster(group)) {
        if (home == null) {
          home = other;
          home.add(group);
        } else {
          home.add(other);
          groups.remove(other);
        }
      }
    }
    if (home == null) {
      groups.add(group);
    }
  }

  /** If there is exactly one broker-only group and one controller-only group, merges them. */
  private static void joinBrokers(List<Group> groups) {
    List<Group> brokers = new ArrayList<>();
    List<Group> controllers = new ArrayList<>();
    for (Group group : groups) {
      if (group.hasOnlyRole(Role.BROKER)) {
        brokers.add(group);
      } else if (group.hasOnlyRole(Role.CONTROLLER)) {
        controllers.add(group);
      }
    }
    if (brokers.size() == 1
        && controllers.size() == 1
        && brokers.get(0).mayReferTo(controllers.get(0))) {
      Group home = groups.indexOf(brokers.get(0)) < groups.indexOf(controllers.get(0))
          ? brokers.get(0)
          : controllers.get(0);
      Group other = home == brokers.get(0) ? controllers.get(0) : brokers.get(0);
      home.add(other);
      groups.remove(other);
    }
  }

  private static void joinGroupsWithoutQuorum(List<Group> groups) {
    for (Group group : List.copyOf(groups)) {
      if (!group.members().isEmpty() || !group.label().isEmpty()) {
        continue;
      }
      List<Group> homes = groups.stream()
          .filter(other -> !other.members().isEmpty()
              && K8sObject.maybeSameNamespace(other.namespace(), group.namespace()))
          .toList();
      if (homes.size() == 1) {
        homes.get(0).add(group);
        groups.remove(group);
      }
    }
  }

  private static KafkaCluster toCluster(Group group) {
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
  static Optional<Voters> parseVoters(Options declared) {
    Optional<NodeOption> fact = declared.withImageDefaults("controller.quorum.voters");
    if (fact.isEmpty() || fact.get().value().isEmpty()) {
      return Optional.empty();
    }
    Optional<List<Voter>> voters = Voter.parseAll(fact.get().value().get());
    return voters.isPresent() && !voters.get().isEmpty()
        ? Optional.of(new Voters(fact.get(), voters.get()))
        : Optional.empty();
  }
}
