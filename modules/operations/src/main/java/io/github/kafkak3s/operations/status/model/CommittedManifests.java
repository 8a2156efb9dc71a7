package io.github.kafkak3s.operations.status.model;

import io.github.kafkak3s.compiler.cluster.User;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.manifests.LintContext;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.ReservedVolume;
import io.github.kafkak3s.manifests.ToolCommands;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.manifests.files.ManifestSource;
import io.github.kafkak3s.manifests.nodes.Agent;
import io.github.kafkak3s.manifests.nodes.AgentPart;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.RenewalRestarts;
import io.github.kafkak3s.manifests.nodes.StaleDnsAnswers;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.Workload;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The committed manifests of one bundle. */
public record CommittedManifests(ManifestModel bundle) {
  /**
   * The second half of a help message that names a kafka.yaml field to edit. It tells the user to
   * regenerate, commit and deploy the manifests.
   */
  public static final String APPLY_EDIT_ADVICE = applyEditAdvice("");

  private static final String PROVISIONER_LABEL = "kafka-k3s/provision";

  /**
   * Returns the bundles in a directory that run Kafka.
   *
   * @param name the directory name to use in messages
   */
  public static List<CommittedManifests> find(Path directory, String name, Findings findings) {
    return ManifestSource.findBundles(directory, name, findings).stream()
        .map(source -> of(source.readManifests(findings)))
        .filter(each -> !each.nodes().isEmpty())
        .toList();
  }

  public static CommittedManifests of(ManifestSet set) {
    return new CommittedManifests(ManifestModel.of(set, LintContext.NONE, new OptionCatalogues()));
  }

  /** Returns the bundle's directory name, which {@code kafka-k3s.environment} matches. */
  public String environment() {
    return Path.of(directory()).getFileName().toString();
  }

  /** Returns the directory as the user wrote it. */
  public String directory() {
    return bundle.set().directory().isEmpty() ? "." : bundle.set().directory();
  }

  /** Returns Kafka's namespace, or an empty string if the manifests do not set it. */
  public String namespace() {
    return kafkaWorkloads().isEmpty() ? "" : kafkaWorkloads().get(0).object().namespace();
  }

  public List<KafkaNode> nodes() {
    return bundle.nodes();
  }

  public List<KafkaNode> controllers() {
    return nodes().stream().filter(KafkaNode::isController).toList();
  }

  public List<KafkaNode> brokers() {
    return nodes().stream().filter(KafkaNode::isBroker).toList();
  }

  public Optional<K8sObject> findObject(String kind, String name) {
    return bundle.set().find(kind, "", name);
  }

  /**
   * Returns the cluster's namespace and name, for example {@code kafka/kafka}. Uses the first
   * workload's name if there is no cluster label.
   */
  public String name() {
    if (bundle.clusters().isEmpty()) {
      return directory();
    }
    K8sObject first = kafkaWorkloads().get(0).object();
    String label = first.labels().getOrDefault(KafkaCluster.CLUSTER_NAME_LABEL, "");
    return label.isEmpty() || first.namespace().isEmpty()
        ? bundle.clusters().get(0).name()
        : first.namespace() + "/" + label;
  }

  /** Returns the part of a user's Secret name that precedes the user name. */
  public String userSecretPrefix() {
    return name().replaceFirst(".*/", "") + "-user-";
  }

  /** Returns the workloads that run Kafka, or all workloads if none is recognized as Kafka. */
  public List<Workload> kafkaWorkloads() {
    return bundle.nodes().isEmpty() ? bundle.workloads() : bundle.kafkaWorkloads();
  }

  /** Returns the pods that run Kafka. */
  public List<PodState> selectKafkaPods(List<PodState> pods) {
    return pods.stream()
        .filter(pod -> kafkaWorkloads().stream().anyMatch(each -> pod.isOwnedBy(each.object())))
        .toList();
  }

  /** Returns the Deployments that do not run Kafka, such as an exporter, except the restarter. */
  public List<Workload> nonKafkaDeployments() {
    return bundle.workloads().stream()
        .filter(each -> each.object().hasKind("Deployment") && !kafkaWorkloads().contains(each))
        .filter(each -> !Restarter.isRestarter(each))
        .toList();
  }

  /**
   * Returns the provisioner workloads, which create topics and users: a Deployment, or a Job in
   * older bundles.
   */
  public List<K8sObject> provisioners() {
    String[] label = {"spec", "template", "metadata", "labels", PROVISIONER_LABEL};
    return bundle.workloads().stream()
        .filter(each -> !each.podLabels(0).containsKey(BackupJob.LABEL))
        .map(Workload::object)
        .filter(each -> each.hasKind("Job") || !each.node().textAt(label).isEmpty())
        .toList();
  }

  /** Returns the volumes whose Kubernetes node and directory the manifests declare. */
  public List<ReservedVolume> declaredVolumes() {
    return ReservedVolume.findAllIn(bundle);
  }

  /** Returns the declared volumes of a pod. */
  public List<ReservedVolume> declaredVolumesOf(String pod) {
    return declaredVolumes().stream().filter(each -> each.podName().equals(pod)).toList();
  }

  public boolean hasKind(String kind) {
    return !bundle.set().ofKind(kind).isEmpty();
  }

  /**
   * Returns a workload's committed replica count. Returns the live count instead if a kustomization
   * that the plugin cannot evaluate may change it.
   */
  public int replicas(Workload workload, K8sObject live) {
    if (Workload.isStopped(workload.object())) {
      return 0;
    }
    boolean isChanged = bundle.set().hasUnknownChanges(workload.object());
    return isChanged ? LiveObjects.desiredReplicas(live) : workload.replicas();
  }

  /** Returns the workload that owns a pod. */
  public Optional<Workload> owner(PodState pod) {
    return bundle.workloads().stream()
        .filter(workload -> pod.isOwnedBy(workload.object()))
        .findFirst();
  }

  public boolean isKafkaPod(String pod) {
    return node(pod).isPresent();
  }

  /** Returns whether a container runs Kafka itself, rather than a sidecar or another program. */
  public boolean runsKafka(PodState pod, ContainerState container) {
    return node(pod.name())
        .filter(node -> node.container().name().equals(container.name()))
        .isPresent();
  }

  public boolean isBrokerPod(String pod) {
    return node(pod).filter(KafkaNode::isBroker).isPresent();
  }

  public Optional<KafkaNode> node(String pod) {
    return nodes().stream().filter(each -> each.podName().equals(pod)).findFirst();
  }

  public Optional<KafkaNode> node(int id) {
    return nodes().stream()
        .filter(each -> each.nodeId().equals(Optional.of(id)))
        .findFirst();
  }

  public Optional<Integer> nodeId(String pod) {
    return node(pod).flatMap(KafkaNode::nodeId);
  }

  /** Returns the pod name of a Kafka node id, or {@code node <id>} if the id is unknown. */
  public String podNameOf(int id) {
    return node(id).map(KafkaNode::podName).orElse("node " + id);
  }

  /** Returns the distinct names of Kafka nodes, ordered by id. */
  public List<String> podNamesOf(Stream<Integer> ids) {
    return ids.distinct().sorted().map(this::podNameOf).toList();
  }

  public List<Integer> brokerIds() {
    return brokers().stream().flatMap(each -> each.nodeId().stream()).toList();
  }

  /** Returns whether the manifests are known to have no Kafka node with the given id. */
  public boolean isNodeRemoved(int id) {
    return !brokers().isEmpty()
        && nodes().stream()
            .allMatch(each -> each.nodeId().filter(other -> other != id).isPresent());
  }

  /** Returns the commands that run Kafka's CLI tools against the broker of a committed pod. */
  public ToolCommands toolsFor(String pod) {
    return ToolCommands.of(bundle, node(pod).orElseThrow());
  }

  /** Returns whether the manifests hold a broker with an empty disk, to protect other replicas. */
  public boolean protectsNewDisks() {
    return Agent.runsOnAll(brokers(), AgentPart.LOG_GUARD);
  }

  /** Returns whether the manifests are generated, and start no Kafka node with the agent. */
  public boolean omitsAgent() {
    return isGenerated() && nodes().stream().allMatch(node -> node.agent().isAbsent());
  }

  /** Returns whether the manifests were generated from kafka.yaml. */
  public boolean isGenerated() {
    return bundle.set().objects().stream().anyMatch(K8sObject::isGenerated);
  }

  /**
   * Returns the text of {@link #APPLY_EDIT_ADVICE} with additional options for the {@code generate}
   * goal. Each option must start with a space.
   */
  public static String applyEditAdvice(String options) {
    return " in kafka.yaml. Then run mvn kafka-k3s:generate" + options
        + ", commit the result and deploy it";
  }

  /**
   * Returns the kubectl command that applies the manifests. See {@link StatusContext#applyCommand}.
   */
  public String applyCommand() {
    return "kubectl apply " + (bundle.set().kustomizations().isEmpty() ? "-f " : "-k ")
        + directory();
  }

  /** Returns whether the provisioner keeps running and writes a report after each pass. */
  public boolean hasContinuousProvisioner() {
    return provisioners().stream().anyMatch(CommittedManifests::isContinuousProvisioner);
  }

  static boolean isContinuousProvisioner(K8sObject workload) {
    return workload.node().scalarsAt("spec", "template", "spec", "containers").stream()
        .anyMatch(argument -> argument.text().startsWith("--watch="));
  }

  public String userSecretName(String user) {
    return User.secretName(name().replaceFirst(".*/", ""), user);
  }

  /** Returns whether running Kafka nodes need DNS to reach each other. */
  public boolean replicationNeedsDns() {
    return !Agent.runsOnAll(nodes(), AgentPart.PEER_ADDRESSES)
        && !nodes().stream().allMatch(StaleDnsAnswers::keepPeersOf);
  }

  /** Returns whether the restarter restarts the Kafka pods after their certificate is renewed. */
  public boolean restartsAfterRenewal() {
    return kafkaWorkloads().stream()
        .anyMatch(each -> RenewalRestarts.cover(each, bundle.workloads()));
  }
}
