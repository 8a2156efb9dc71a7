package io.github.kafkak3s.manifests;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.manifests.dns.ClusterDns;
import io.github.kafkak3s.manifests.dns.ResolvedHost;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.manifests.nodes.ClusterReader;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeReader;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.objects.DeclaredTopic;
import io.github.kafkak3s.manifests.objects.DisruptionBudget;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.NetworkPolicy;
import io.github.kafkak3s.manifests.objects.Service;
import io.github.kafkak3s.manifests.objects.StorageClass;
import io.github.kafkak3s.manifests.objects.UnresolvedConstruct;
import io.github.kafkak3s.manifests.objects.Workload;
import io.github.kafkak3s.manifests.provisioner.ProvisionedTopics;
import io.github.kafkak3s.manifests.provisioner.StateFile;
import io.github.kafkak3s.manifests.start.ContainerScript;
import io.github.kafkak3s.manifests.strimzi.StrimziCluster;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An immutable model of the workloads and Kafka clusters in a set of manifests. Lint rules and
 * availability proofs work on this model.
 *
 * @param context facts about the target environment
 * @param workloads all objects that create pods, in manifest order
 * @param nodes the pods that run Kafka, ordered by workload and ordinal
 * @param clusters the Kafka clusters that these pods form
 * @param strimziClusters the Strimzi clusters that the manifests define or have pools or topics for
 * @param budgets the PodDisruptionBudgets
 * @param policies the NetworkPolicies
 * @param topicCalls the commands that create topics, in workload order
 * @param unresolvedConstructs the constructs that could not be analyzed, sorted by source location
 * @param dns the resolver for host names in the manifests
 */
public record ManifestModel(
    ManifestSet set,
    LintContext context,
    List<Workload> workloads,
    List<KafkaNode> nodes,
    List<KafkaCluster> clusters,
    List<StrimziModel> strimziClusters,
    List<Service> services,
    List<DisruptionBudget> budgets,
    List<NetworkPolicy> policies,
    List<TopicCreateCommand> topicCalls,
    List<UnresolvedConstruct> unresolvedConstructs,
    ClusterDns dns) {
  public static ManifestModel of(
      ManifestSet set, LintContext context, OptionCatalogues catalogues) {
    ManifestModel applied = buildModel(set, context, catalogues);
    if (applied.nodes.isEmpty() && !set.kustomizeOutcome().unlistedObjects().isEmpty()) {
      // No Kafka nodes were found, possibly because the kustomization does not list their
      // manifests, so try again with the unlisted files included.
      ManifestModel all = buildModel(set.withUnlisted(), context, catalogues);
      return all.nodes.isEmpty() ? applied : all;
    }
    return applied;
  }

  private static ManifestModel buildModel(
      ManifestSet set, LintContext context, OptionCatalogues catalogues) {
    List<Workload> workloads = set.workloads();
    NodeReader reader = new NodeReader(set, context.release(), catalogues);
    List<KafkaNode> nodes = new ArrayList<>();
    for (Workload workload : workloads) {
      nodes.addAll(reader.read(workload));
    }
    List<Service> services = new ArrayList<>();
    List<DisruptionBudget> budgets = new ArrayList<>();
    List<NetworkPolicy> policies = new ArrayList<>();
    List<UnresolvedConstruct> unknowns = new ArrayList<>(reader.unresolvedConstructs());
    unknowns.addAll(set.kustomizeOutcome().unresolved());
    for (K8sObject object : set.distinctObjects()) {
      switch (object.kind()) {
        case "Service" -> services.add(Service.of(object));
        case "PodDisruptionBudget" -> budgets.add(DisruptionBudget.of(object));
        case "NetworkPolicy" -> policies.add(NetworkPolicy.of(object));
        default -> recordIfOperatorResource(object, unknowns);
      }
    }
    unknowns.sort(Comparator.comparing(UnresolvedConstruct::location));
    ClusterDns dns = new ClusterDns(set, List.copyOf(services), workloads);
    return new ManifestModel(
        set,
        context,
        workloads,
        List.copyOf(nodes),
        ClusterReader.groupIntoClusters(nodes, dns),
        set.strimziSiblings().clustersOf(set.distinctObjects()).stream()
            .map(cluster -> StrimziModel.of(cluster, set, catalogues))
            .toList(),
        List.copyOf(services),
        List.copyOf(budgets),
        List.copyOf(policies),
        TopicCreateCommand.findInScripts(set, workloads),
        List.copyOf(unknowns),
        dns);
  }

  /**
   * Records an operator's custom resource or a Helm release as unresolved, because the objects that
   * it generates are not in the manifests.
   */
  private static void recordIfOperatorResource(
      K8sObject object, List<UnresolvedConstruct> unknowns) {
    boolean isOperators = switch (object.kind()) {
      case "Kafka", "KafkaNodePool", "KafkaCluster", "KRaftController" ->
        !object.group().isEmpty();
      case "HelmChart", "HelmRelease" -> true;
      default -> false;
    };
    if (isOperators) {
      unknowns.add(new UnresolvedConstruct(
          object.location(),
          "what is generated from " + object.displayName() + " (" + object.group() + ")"));
    }
  }

  /** Returns whether there is at least one Kafka cluster and every cluster has a single node. */
  public boolean hasOnlySingleNodeClusters() {
    return !clusters.isEmpty() && clusters.stream().allMatch(KafkaCluster::isSingleNode);
  }

  /** Returns the workloads that run Kafka, in order. */
  public List<Workload> kafkaWorkloads() {
    return nodes.stream().map(KafkaNode::workload).distinct().toList();
  }

  /** Returns the first Kafka node of each workload that runs Kafka, in order. */
  public List<KafkaNode> firstNodePerWorkload() {
    return nodes.stream().filter(node -> node.index() == 0).toList();
  }

  public List<KafkaNode> nodesOf(Workload workload) {
    return nodes.stream().filter(node -> node.workload().equals(workload)).toList();
  }

  public Optional<KafkaCluster> clusterOf(KafkaNode node) {
    for (KafkaCluster cluster : clusters) {
      if (cluster.nodes().contains(node)) {
        return Optional.of(cluster);
      }
    }
    return Optional.empty();
  }

  /**
   * Returns the storage class with the name that a PVC specifies, or the default class if the PVC
   * specifies none.
   */
  public StorageClass storageClass(Optional<String> storageClassName) {
    return StorageClass.of(set.objects(), storageClassName);
  }

  /** Returns the Services that select the pods of a workload. */
  public List<Service> servicesOf(Workload workload) {
    return services.stream().filter(service -> service.selects(workload)).toList();
  }

  public Optional<Service> service(String namespace, String name) {
    return dns.service(namespace, name);
  }

  /**
   * Resolves a host name as the pods of a Kafka cluster would. If the cluster has a single node,
   * that pod's own host names also resolve.
   */
  public ResolvedHost resolve(String host, KafkaCluster cluster) {
    KafkaNode first = cluster.nodes().get(0);
    boolean isAlone = cluster.isSingleNode()
        && (cluster.voters().isEmpty() || cluster.voters().get().voters().size() == 1);
    return isAlone ? dns.resolve(host, first.pod()) : dns.resolve(host, first.workload());
  }

  /** Returns the Kafka node that a host resolves to, or empty if the host is not a Kafka pod. */
  public Optional<KafkaNode> nodeOf(ResolvedHost host) {
    for (KafkaNode node : host.pod().isPresent() ? nodes : List.<KafkaNode>of()) {
      if (node.pod().equals(host.pod().get())) {
        return Optional.of(node);
      }
    }
    return Optional.empty();
  }

  /** Returns the PodDisruptionBudgets that select the pods of a workload. */
  public List<DisruptionBudget> budgetsOf(Workload workload) {
    return budgets.stream().filter(budget -> budget.covers(workload)).toList();
  }

  /** Returns the NetworkPolicies that select the pods of a workload. */
  public List<NetworkPolicy> policiesOf(Workload workload) {
    return policies.stream().filter(policy -> policy.covers(workload)).toList();
  }

  /**
   * Returns the location for findings about the whole bundle: the first line of the first Kafka
   * workload. Returns empty if no workload runs Kafka.
   */
  public Optional<SourceLocation> bundleLocation() {
    return nodes.isEmpty()
        ? Optional.empty()
        : Optional.of(nodes.get(0).workload().object().location());
  }

  /**
   * Returns whether the bundle appears to be deployed with GitOps: it was compiled from kafka.yaml,
   * or it contains Argo CD or Flux objects or annotations.
   */
  public boolean isGitOps() {
    return context.isGenerated()
        || set.objects().stream().anyMatch(object -> object.usesArgoCd() || object.usesFlux());
  }

  /**
   * Returns whether any command or script in the bundle contains all the given strings. Used to
   * detect changes that a Job or hook may make to the cluster after startup.
   */
  public boolean hasCommandContaining(String... substrings) {
    return scripts().stream().anyMatch(script -> ContainerScript.containsAll(script, substrings));
  }

  /** Returns the command lines and the ConfigMap values, any of which may be a script. */
  public List<String> scripts() {
    List<String> scripts = new ArrayList<>();
    for (Workload workload : workloads) {
      for (Container container : workload.allContainers()) {
        List<String> line = new ArrayList<>(container.node().textsAt("command"));
        line.addAll(container.node().textsAt("args"));
        line.addAll(container.node().textsAt("lifecycle", "postStart", "exec", "command"));
        scripts.add(String.join(" ", line));
      }
    }
    for (K8sObject object : set.ofKind("ConfigMap")) {
      scripts.addAll(K8sObject.toStringMap(object.node().at("data")).values());
    }
    return scripts;
  }

  /** Returns the topics that scripts create. */
  public List<DeclaredTopic> scriptedTopics() {
    return topicCalls.stream().map(TopicCreateCommand::topic).toList();
  }

  /** Returns the topics that the provisioner creates. */
  public List<DeclaredTopic> provisionedTopics() {
    return ProvisionedTopics.findIn(set.ofKind("ConfigMap"));
  }

  /** Returns Strimzi's pools and topics whose {@code Kafka} resource was not found. */
  public List<K8sObject> strimziResourcesWithoutCluster() {
    return set.objects().stream()
        .filter(StrimziCluster::isPoolOrTopic)
        .filter(object ->
            strimziClusters.stream().noneMatch(cluster -> cluster.resources().manages(object)))
        .toList();
  }

  /**
   * Returns whether any topic uses {@code default.replication.factor}. Auto-created topics use it,
   * and so do topics that kafka.yaml or a script declares without a replication factor.
   */
  public boolean usesDefaultReplicationFactor(KafkaNode broker) {
    return context.isGenerated()
        || broker.declaredConfig().booleanValue("auto.create.topics.enable").orElse(true)
        || Stream.concat(scriptedTopics().stream(), provisionedTopics().stream())
            .anyMatch(topic -> topic.replicationFactor().isEmpty());
  }

  /**
   * Returns whether the bundle creates topics, either through Kubernetes resources or with a
   * script.
   */
  public boolean createsTopics() {
    return !set.ofKind("KafkaTopic").isEmpty()
        || hasCommandContaining("kafka-topics", "--create")
        || !provisionedTopics().isEmpty();
  }

  /** Returns the desired state of a cluster's provisioner, which is empty if it has none. */
  public StateFile provisionerStateOf(KafkaCluster cluster) {
    return StateFile.of(set.ofKind("ConfigMap").stream()
        .filter(map -> map.namespace().equals(cluster.namespace()))
        .toList());
  }

  /**
   * Returns whether this plugin has generated the Kafka workloads, even if they were read without
   * their kafka.yaml.
   */
  public boolean hasGeneratedKafka() {
    return context().isGenerated()
        || (!kafkaWorkloads().isEmpty()
            && kafkaWorkloads().stream().allMatch(workload -> workload.object().isGenerated()));
  }
}
