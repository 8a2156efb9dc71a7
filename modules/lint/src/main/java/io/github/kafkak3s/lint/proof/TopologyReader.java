package io.github.kafkak3s.lint.proof;

import io.github.kafkak3s.manifests.KubernetesNode;
import io.github.kafkak3s.manifests.PodPlacement;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Builds the scheduling topology of a Kafka cluster from its workloads and the Kubernetes nodes.
 */
final class TopologyReader {
  private static final String UNSPECIFIED = "";

  private final List<Workload> workloads;
  private final List<List<KafkaNode>> pods;
  private final PinnedPods pinned;
  private final Placements placements;
  private final List<NodeAffinity> affinities;
  private final List<KubernetesNode> nodes;
  private final boolean isKnown;
  private final List<String> zones;

  /** How to treat the scheduling rules and zones that lint cannot evaluate. */
  enum Placements {
    /** Such rules are ignored. A guarantee that holds in this topology is true. */
    POSSIBLY_ALLOWED,
    /**
     * Such rules keep their pods apart, and all nodes without a known zone are in one zone. A
     * guarantee that fails in this topology is false.
     */
    CERTAINLY_ALLOWED
  }

  /** The key of a group of equivalent nodes: all nodes in a zone, or a single named node. */
  private record NodeGroupKey(String zone, String name) {}

  /**
   * Creates a reader.
   *
   * @param workloads the workloads that create the cluster's pods
   * @param pods the pods of each pod group
   */
  TopologyReader(
      List<Workload> workloads,
      List<List<KafkaNode>> pods,
      PinnedPods pinned,
      Placements placements) {
    this.workloads = workloads;
    this.pods = pods;
    this.pinned = pinned;
    this.placements = placements;
    this.affinities =
        pods.stream().map(group -> pinned.affinityOf(group.get(0))).toList();
    Optional<List<KubernetesNode>> knownNodes = pinned.schedulableNodes();
    this.nodes = knownNodes.orElse(List.of());
    this.isKnown = knownNodes.isPresent();
    Set<String> names = new LinkedHashSet<>();
    for (KubernetesNode node : nodes) {
      names.add(node.zone().orElse(UNSPECIFIED));
    }
    for (NodeAffinity affinity : affinities) {
      names.addAll(affinity.zones().orElse(Set.of()));
    }
    names.remove(UNSPECIFIED);
    if (placements == Placements.CERTAINLY_ALLOWED) {
      names.add(UNSPECIFIED);
    }
    this.zones = List.copyOf(names);
  }

  /** Returns the topology for the given pod groups, or empty if there are too many node groups. */
  Optional<Topology> read(List<PodGroup> podGroups) {
    Map<NodeGroupKey, List<KubernetesNode>> groups = groupNodes();
    if (groups.size() > Long.SIZE) {
      return Optional.empty();
    }
    List<Topology.NodeGroup> grounds = new ArrayList<>();
    for (Map.Entry<NodeGroupKey, List<KubernetesNode>> each : groups.entrySet()) {
      int members = each.getValue().size();
      grounds.add(new Topology.NodeGroup(
          zones.indexOf(each.getKey().zone()), members == 0 ? Topology.UNLIMITED : members));
    }
    int count = podGroups.size();
    long[] runsOn = new long[count];
    long[] byNode = new long[count];
    long[] byZone = new long[count];
    for (int kind = 0; kind < count; kind++) {
      int workload = podGroups.get(kind).workload();
      runsOn[kind] = allowedNodeGroupMask(affinities.get(kind), groups);
      for (int other = 0; other < count; other++) {
        int others = podGroups.get(other).workload();
        byNode[kind] |=
            haveAntiAffinity(workload, others, NodeAffinity.HOSTNAME_LABEL) ? 1L << other : 0;
        byZone[kind] |= haveAntiAffinity(workload, others, NodeAffinity.ZONE) ? 1L << other : 0;
        if (placements == Placements.CERTAINLY_ALLOWED) {
          byNode[kind] |= mayNeedSeparateNodes(pods.get(kind), pods.get(other)) ? 1L << other : 0;
          byZone[kind] |= mayNeedSeparateZones(workload, others) ? 1L << other : 0;
        }
      }
    }
    return Optional.of(new Topology(
        grounds,
        zones,
        isKnown,
        runsOn,
        byNode,
        byZone,
        spreadLimits(podGroups, NodeAffinity.HOSTNAME_LABEL, nodes.size()),
        spreadLimits(podGroups, NodeAffinity.ZONE, isKnown ? zones.size() : 0)));
  }

  /** Groups the Kubernetes nodes. An empty group represents any number of unknown nodes. */
  private Map<NodeGroupKey, List<KubernetesNode>> groupNodes() {
    boolean byName = false;
    for (NodeAffinity affinity : affinities) {
      byName |= affinity.nodes().isPresent();
    }
    Map<NodeGroupKey, List<KubernetesNode>> groups = new LinkedHashMap<>();
    for (KubernetesNode node : nodes) {
      NodeGroupKey group =
          new NodeGroupKey(node.zone().orElse(UNSPECIFIED), byName ? node.name() : UNSPECIFIED);
      groups.computeIfAbsent(group, each -> new ArrayList<>()).add(node);
    }
    for (NodeAffinity affinity : affinities) {
      if (!affinity.allowsAnyNode(nodes)) {
        for (String zone : affinity.zones().orElse(Set.of(UNSPECIFIED))) {
          groups.putIfAbsent(new NodeGroupKey(zone, UNSPECIFIED), List.of());
        }
      }
    }
    return groups;
  }

  private static long allowedNodeGroupMask(
      NodeAffinity affinity, Map<NodeGroupKey, List<KubernetesNode>> groups) {
    boolean isPlaced = false;
    for (List<KubernetesNode> members : groups.values()) {
      isPlaced |= affinity.allowsAnyNode(members);
    }
    long bits = 0;
    int number = 0;
    for (Map.Entry<NodeGroupKey, List<KubernetesNode>> group : groups.entrySet()) {
      boolean takes = isPlaced
          ? affinity.allowsAnyNode(group.getValue())
          : group.getValue().isEmpty()
              && (affinity.zones().isEmpty()
                  || affinity.zones().get().contains(group.getKey().zone()));
      bits |= takes ? 1L << number : 0;
      number++;
    }
    return bits;
  }

  private boolean haveAntiAffinity(int one, int other, String key) {
    return AntiAffinity.hasAntiAffinityAgainst(workloads.get(one), workloads.get(other), key)
        || AntiAffinity.hasAntiAffinityAgainst(workloads.get(other), workloads.get(one), key);
  }

  private boolean mayNeedSeparateNodes(List<KafkaNode> group, List<KafkaNode> others) {
    return PodPlacement.requiresSeparateNodes(group.get(0), others.get(others.size() - 1))
        || pinned.keepApart(group, others);
  }

  private boolean mayNeedSeparateZones(int one, int other) {
    return AntiAffinity.maySeparateZones(workloads.get(one), workloads.get(other))
        || AntiAffinity.maySeparateZones(workloads.get(other), workloads.get(one));
  }

  /**
   * Converts topology spread constraints to limits on the number of pods. A node or zone may have
   * at most {@code maxSkew} more pods than the node or zone with the fewest pods.
   *
   * @param domains the number of nodes or zones, or 0 if unknown
   */
  private List<Topology.PodLimit> spreadLimits(List<PodGroup> podGroups, String key, int domains) {
    List<Topology.PodLimit> caps = new ArrayList<>();
    for (int workload = 0; workload < workloads.size() && domains > 0; workload++) {
      for (AntiAffinity.SpreadConstraint spread :
          AntiAffinity.hardSpreadConstraints(workloads.get(workload))) {
        // Skip workloads with node affinity, because the scheduler leaves the nodes and zones that
        // the affinity excludes out of the spread calculation.
        NodeAffinity affinity = NodeAffinity.of(workloads.get(workload));
        boolean isPlain = affinity.zones().isEmpty() && affinity.nodes().isEmpty();
        if (isPlain && spread.key().equals(key)) {
          Optional<Topology.PodLimit> cap = spreadLimit(podGroups, workload, spread, domains);
          if (cap.isPresent() && !caps.contains(cap.get())) {
            caps.add(cap.get());
          }
        }
      }
    }
    return caps;
  }

  /**
   * Converts one topology spread constraint to a limit on pods per node or zone. The limit covers
   * only the pods that declare the constraint, because other pods that match its selector may be
   * scheduled later.
   */
  private Optional<Topology.PodLimit> spreadLimit(
      List<PodGroup> podGroups, int workload, AntiAffinity.SpreadConstraint spread, int domains) {
    if (!spread.pods().matches(workloads.get(workload).podLabels())) {
      return Optional.empty();
    }
    long bits = 0;
    int own = 0;
    long counted = 0;
    for (int kind = 0; kind < podGroups.size(); kind++) {
      Workload each = workloads.get(podGroups.get(kind).workload());
      if (podGroups.get(kind).workload() == workload) {
        bits |= 1L << kind;
        own += podGroups.get(kind).size();
      }
      counted += spread.pods().matches(each.podLabels()) ? podGroups.get(kind).size() : 0;
    }
    long most = (counted + (domains - 1L) * spread.skew()) / domains;
    return most >= own ? Optional.empty() : Optional.of(new Topology.PodLimit(bits, (int) most));
  }
}
