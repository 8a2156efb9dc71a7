package io.github.kafkak3s.lint.proof;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.FormatCommand;
import io.github.kafkak3s.manifests.nodes.FormatCommand.EmptyDiskGuard;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.LogDirectory;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import io.github.kafkak3s.manifests.objects.DeclaredTopic;
import io.github.kafkak3s.manifests.objects.DisruptionBudget;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.UnresolvedConstruct;
import io.github.kafkak3s.manifests.objects.Workload;
import io.github.kafkak3s.manifests.provisioner.StateLine;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/** Builds the failure model of a Kafka cluster from its manifests. */
final class FailureModelReader {
  private static final String RACK = "broker.rack";
  private static final String ROLES = "process.roles";

  /** The name prefixes of all settings that the proof and its premises read. */
  private static final List<String> READ_PREFIXES = List.of(
      "advertised.",
      "auto.create.",
      "broker.",
      "controller.",
      "default.",
      "inter.broker.",
      "listeners",
      "log.dir",
      "log.flush.",
      "metadata.log.",
      "min.insync.",
      "node.id",
      "offsets.",
      "process.",
      "security.inter.",
      "share.coordinator.",
      "transaction.state.",
      "unclean.",
      "zookeeper.");

  private final ManifestModel bundle;
  private final KafkaCluster cluster;
  private final List<Workload> workloads;
  private final List<DisruptionBudget> budgets = new ArrayList<>();
  private final List<OptionalInt> evictable = new ArrayList<>();
  private final Set<Integer> voterIds;
  private final Set<Integer> drainingIds;

  FailureModelReader(ManifestModel bundle, KafkaCluster cluster) {
    this.bundle = bundle;
    this.cluster = cluster;
    this.workloads = cluster.workloads();
    for (DisruptionBudget budget : bundle.budgets()) {
      if (workloads.stream().anyMatch(budget::covers)) {
        budgets.add(budget);
        evictable.add(budget.maxEvictablePods(budget.countSelectedPods(bundle.workloads())));
      }
    }
    this.voterIds = cluster.voters().isPresent() ? cluster.voters().get().ids() : Set.of();
    this.drainingIds = bundle.provisionerStateOf(cluster).nodeIds(StateLine.Kind.DRAIN);
  }

  /** Returns the unknown premise that rules out a failure model, or empty if there is a model. */
  Optional<PremiseResult> findGap() {
    Set<Integer> ids = new HashSet<>();
    for (KafkaNode node : cluster.nodes()) {
      Optional<PremiseResult> gap = findGap(node);
      if (gap.isPresent()) {
        return gap;
      }
      if (!ids.add(node.nodeId().orElseThrow())) {
        return unknownNodes(
            "several Kafka nodes have the node id " + node.nodeId().orElseThrow(),
            nodeIdLocationOf(node));
      }
    }
    int unreadBudget = evictable.indexOf(OptionalInt.empty());
    if (unreadBudget >= 0) {
      return unknownNodes(
          "a PodDisruptionBudget cannot be read",
          budgets.get(unreadBudget).object().location());
    }
    if (cluster.brokers().isEmpty()) {
      return unknownNodes(
          "lint found no broker", cluster.nodes().get(0).declaredConfig().locationOf(ROLES));
    }
    if (hasUnusedDefaultReplicationFactor() && createdTopics().isEmpty()) {
      return Optional.of(Premise.KNOWN_TOPICS.unknown(
          "clients create the topics with an unknown replication factor",
          cluster.brokers().get(0).declaredConfig().locationOf("auto.create.topics.enable")));
    }
    return Optional.empty();
  }

  private Optional<PremiseResult> findGap(KafkaNode node) {
    K8sObject workload = node.workload().object();
    if (bundle.set().hasUnknownChanges(workload)) {
      UnresolvedConstruct change =
          bundle.set().kustomizeOutcome().unresolvedChanges().get(workload);
      return unknownNodes(
          "it is unknown how a kustomization changes " + node.workload().displayName(),
          change == null ? workload.location() : change.location());
    }
    if (!node.intendedConfigFiles().isEmpty()) {
      return unknownNodes(
          "Kafka does not read the mounted file "
              + node.intendedConfigFiles().get(0).key(),
          node.declaredConfig().locationForMissingProperty());
    }
    if (mayHideSettings(node)) {
      return unknownNodes(
          "some Kafka settings of " + node.podName() + " are unknown", unreadSourceOf(node));
    }
    if (node.roles().isEmpty() || node.nodeId().isEmpty()) {
      return unknownNodes(
          "the role or id of " + node.podName() + " is unknown",
          node.roles().isEmpty()
              ? node.declaredConfig().locationOf(ROLES)
              : nodeIdLocationOf(node));
    }
    return Optional.empty();
  }

  /** Returns whether a line with an unknown name may set something that the proof reads. */
  private static boolean mayHideSettings(KafkaNode node) {
    return node.declaredConfig().unknownPrefixes().stream()
        .anyMatch(unknown -> READ_PREFIXES.stream()
            .anyMatch(read -> read.startsWith(unknown) || unknown.startsWith(read)));
  }

  private static Optional<PremiseResult> unknownNodes(String reason, SourceLocation location) {
    return Optional.of(Premise.KNOWN_NODES.unknown(reason, location));
  }

  private static SourceLocation nodeIdLocationOf(KafkaNode node) {
    return node.nodeIdProperty()
        .map(NodeProperty::keyLocation)
        .orElse(node.declaredConfig().locationForMissingProperty());
  }

  /** Returns the first construct of a pod that lint cannot analyze, or else its Kafka command. */
  private static SourceLocation unreadSourceOf(KafkaNode node) {
    return node.resolvedPod().unresolved().stream()
        .map(UnresolvedConstruct::location)
        .findFirst()
        .orElseGet(() -> node.resolvedPod().mainLaunch().program().location());
  }

  /**
   * Returns the facts that are needed to compute the fault tolerance but cannot be read from the
   * manifests, such as which controllers are voters. Applies only to clusters whose Kafka nodes are
   * all known.
   */
  List<UnresolvedConstruct> findUnresolvedValues() {
    List<UnresolvedConstruct> unknowns = new ArrayList<>();
    if (findGap().isPresent()) {
      return unknowns;
    }
    for (KafkaNode node : cluster.controllers()) {
      Optional<NodeProperty> servers =
          node.declaredConfig().findExplicit("controller.quorum.bootstrap.servers");
      if (unknowns.isEmpty() && servers.isPresent() && !isVoter(node)) {
        unknowns.add(
            new UnresolvedConstruct(
                servers.get().keyLocation(),
                "which nodes are voters, because a dynamic quorum records them only on the disks of the controllers"));
      }
    }
    for (KafkaNode node : cluster.controllers()) {
      if (node.formatCommand().formatter() == FormatCommand.Formatter.UNKNOWN) {
        unknowns.add(new UnresolvedConstruct(
            node.formatCommand().location(),
            "the command that formats the disks of " + node.workload().displayName(),
            node.workload().object()));
      }
    }
    return unknowns;
  }

  /** Returns the model, or empty if the cluster is too large to analyze. */
  Optional<FailureModel> read() {
    return read(TopologyReader.Placements.POSSIBLY_ALLOWED);
  }

  Optional<FailureModel> read(TopologyReader.Placements placements) {
    PinnedPods pinned = new PinnedPods(bundle, cluster);
    Map<List<Object>, List<KafkaNode>> alike = new LinkedHashMap<>();
    for (KafkaNode node : cluster.nodes()) {
      List<Object> key = List.of(
          node.workload(),
          node.isBroker(),
          isDraining(node),
          isVoter(node),
          rack(node),
          hasEphemeralStorage(node),
          budgetIndexOf(node),
          pinned.affinityOf(node));
      alike.computeIfAbsent(key, each -> new ArrayList<>()).add(node);
    }
    if (alike.size() > Long.SIZE) {
      return Optional.empty();
    }
    List<Optional<String>> racks = new ArrayList<>();
    List<PodGroup> kinds = new ArrayList<>();
    for (List<KafkaNode> nodes : alike.values()) {
      KafkaNode first = nodes.get(0);
      if (first.isBroker() && !racks.contains(rack(first))) {
        racks.add(rack(first));
      }
      kinds.add(new PodGroup(
          nodes.stream().map(KafkaNode::podName).toList(),
          first.isBroker(),
          isDraining(first),
          isVoter(first),
          racks.indexOf(rack(first)),
          workloads.indexOf(first.workload()),
          hasEphemeralStorage(first),
          budgetIndexOf(first)));
    }
    return new TopologyReader(workloads, List.copyOf(alike.values()), pinned, placements)
        .read(kinds)
        .map(topology -> new FailureModel(
            kinds,
            topology,
            workloads.stream().mapToInt(RollingUpdate::limitOf).toArray(),
            evictable.stream().mapToInt(OptionalInt::orElseThrow).toArray(),
            TopicGroup.of(
                cluster,
                bundle.context().minIsr(),
                createdTopics(),
                !hasUnusedDefaultReplicationFactor()),
            countVoters(),
            reformatsEmptyDisks(),
            areRacksKnown()));
  }

  /**
   * Returns whether {@code default.replication.factor} is 1 but no known topic uses that default.
   */
  private boolean hasUnusedDefaultReplicationFactor() {
    for (KafkaNode broker : cluster.brokers()) {
      if (broker.declaredConfig().longValue("default.replication.factor").orElse(0L) != 1
          || broker
                  .declaredConfig()
                  .longValue("offsets.topic.replication.factor")
                  .orElse(0L)
              == 1
          || bundle.usesDefaultReplicationFactor(broker)) {
        return false;
      }
    }
    return cluster.brokers().size() > 1;
  }

  /**
   * Returns the topics that the bundle creates, without the exempt topics. If the bundle has
   * several Kafka clusters, the list is empty, because it is unknown which cluster each topic
   * belongs to.
   */
  List<DeclaredTopic> createdTopics() {
    return allCreatedTopics().stream()
        .filter(topic -> topic.exemption().isEmpty())
        .toList();
  }

  /**
   * Returns the reason for each topic that is exempt from the proof, by the topic's description.
   */
  Map<String, String> exemptions() {
    Map<String, String> reasons = new LinkedHashMap<>();
    for (DeclaredTopic topic : allCreatedTopics()) {
      topic.exemption().ifPresent(reason -> reasons.put(TopicGroup.nameOf(topic), reason));
    }
    return reasons;
  }

  private List<DeclaredTopic> allCreatedTopics() {
    List<DeclaredTopic> made = new ArrayList<>();
    if (bundle.clusters().size() == 1) {
      made.addAll(bundle.provisionedTopics());
      made.addAll(bundle.scriptedTopics());
    }
    return made;
  }

  private boolean isDraining(KafkaNode node) {
    return node.isBroker() && drainingIds.contains(node.nodeId().orElseThrow());
  }

  private boolean isVoter(KafkaNode node) {
    return voterIds.contains(node.nodeId().orElseThrow());
  }

  private static Optional<String> rack(KafkaNode node) {
    Optional<String> rack = node.isBroker() ? node.declaredConfig().value(RACK) : Optional.empty();
    return rack.isPresent() && rack.get().isEmpty() ? Optional.empty() : rack;
  }

  private static boolean hasEphemeralStorage(KafkaNode node) {
    return !node.logDirectories().stream().allMatch(LogDirectory::isPersistent);
  }

  private int budgetIndexOf(KafkaNode node) {
    int found = PodGroup.NO_BUDGET;
    for (int i = 0; i < budgets.size(); i++) {
      if (budgets.get(i).covers(node.workload(), node.index())) {
        found = found == PodGroup.NO_BUDGET ? i : PodGroup.SEVERAL_BUDGETS;
      }
    }
    return found;
  }

  /** Returns the number of voters, or empty unless every voter is a controller in the bundle. */
  private OptionalInt countVoters() {
    int seen = 0;
    for (KafkaNode node : cluster.controllers()) {
      seen += isVoter(node) ? 1 : 0;
    }
    return seen > 0 && seen == voterIds.size()
        ? OptionalInt.of(voterIds.size())
        : OptionalInt.empty();
  }

  private Optional<Boolean> reformatsEmptyDisks() {
    boolean isErased = false;
    for (KafkaNode node : cluster.controllers()) {
      FormatCommand format = node.formatCommand();
      if (format.formatter() == FormatCommand.Formatter.UNKNOWN) {
        return Optional.empty();
      }
      isErased |= format.formatter() != FormatCommand.Formatter.NOTHING
          && (format.guard() == EmptyDiskGuard.NONE
              || format.guard() == EmptyDiskGuard.OPEN_POLICY);
    }
    return Optional.of(isErased);
  }

  private boolean areRacksKnown() {
    for (KafkaNode broker : cluster.brokers()) {
      Optional<NodeProperty> rack = broker.declaredConfig().findOrDefault(RACK);
      if (rack.isPresent() && rack.get().value().isEmpty()) {
        return false;
      }
    }
    return true;
  }
}
