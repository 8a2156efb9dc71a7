package io.github.kafkak3s.operations.runbook;

import io.github.kafkak3s.compiler.render.Labels;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.ToolCommands;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.Workload;
import io.github.kafkak3s.operations.status.model.CommittedManifests;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Maps the example names in runbooks to the names in a real cluster. A name that the manifests do
 * not determine becomes a placeholder in angle brackets.
 *
 * <p>In runbooks, {@code kafka-0} is a healthy broker, {@code kafka-1} is a pod that the reader has
 * to choose, and {@code kafka-2} is the affected pod, whose Kubernetes node is {@code worker-3}.
 */
final class RunbookNameMapping {
  private static final int HEALTHY_POD = 0;
  static final int AFFECTED_POD = 2;

  private final CommittedManifests cluster;
  private final Optional<KafkaNode> affected;
  private final boolean isByOrdinal;
  private final KafkaNode healthy;
  private final Workload first;
  private final ToolCommands tools;

  /**
   * Collects the names of a cluster.
   *
   * @param manifests the cluster's manifests, with at least one broker
   * @param affectedPod the name of the affected pod, if the user has chosen one
   * @param isByOrdinal whether the example pods have no roles, but are the pods of the first pool
   */
  RunbookNameMapping(ManifestModel manifests, Optional<String> affectedPod, boolean isByOrdinal) {
    this.cluster = new CommittedManifests(manifests);
    this.isByOrdinal = isByOrdinal;
    List<KafkaNode> brokers = cluster.brokers();
    this.affected = cluster.nodes().size() == 1
        ? Optional.of(brokers.get(0))
        : affectedPod.flatMap(cluster::node);
    this.healthy = brokers.stream()
        .filter(node -> !affectedPod.equals(Optional.of(node.podName())))
        .findFirst()
        .orElse(brokers.get(0));
    this.first = (isByOrdinal ? firstController() : affected.orElse(brokers.get(0))).workload();
    this.tools = ToolCommands.of(manifests, healthy);
  }

  KafkaNode firstController() {
    return cluster.controllers().stream().findFirst().orElse(healthy);
  }

  boolean knowsAffectedPod() {
    return affected.isPresent();
  }

  /** Returns the Kubernetes node of the affected pod, if its volume is declared. */
  Optional<String> affectedKubernetesNode() {
    return affected.stream()
        .flatMap(node -> cluster.declaredVolumesOf(node.podName()).stream())
        .map(volume -> volume.directory().node())
        .findFirst();
  }

  boolean omitsAgent() {
    return cluster.omitsAgent();
  }

  String pool() {
    return first.podLabels(0).getOrDefault(Labels.POOL_LABEL, "<pool>");
  }

  ToolCommands toolCommands() {
    return tools;
  }

  boolean hasOneBroker() {
    return cluster.brokers().size() == 1;
  }

  String namespace() {
    return first.object().namespace();
  }

  String clusterName() {
    return first
        .object()
        .labels()
        .getOrDefault(KafkaCluster.CLUSTER_NAME_LABEL, first.object().name());
  }

  String statefulSet() {
    return first.object().name();
  }

  /** Returns the name of the cluster's manifest directory. */
  String directory() {
    String directory = cluster.bundle().set().directory();
    return directory.substring(directory.lastIndexOf('/') + 1);
  }

  /** Returns the name of the Secret that holds the broker and controller certificate. */
  String certificateSecretName() {
    String secret =
        first.volume("tls").map(volume -> volume.textAt("secret", "secretName")).orElse("");
    return secret.isEmpty() ? clusterName() + "-tls" : secret;
  }

  /** Returns the real name of the example pod with the given ordinal. */
  String pod(int number) {
    if (isByOrdinal) {
      return first.podName(number);
    }
    return switch (number) {
      case HEALTHY_POD -> healthy.podName();
      case AFFECTED_POD -> affected.map(KafkaNode::podName).orElse("<pod>");
      default -> "<chosen-pod>";
    };
  }

  private Workload workload(int number) {
    return cluster.node(pod(number)).map(KafkaNode::workload).orElse(first);
  }

  String nodeId(int number) {
    return cluster.nodeId(pod(number)).map(String::valueOf).orElse("<node-id>");
  }

  /** Returns a pod's PVC names, separated by spaces. */
  String pvcNames(int number) {
    return workload(number).claimTemplates().stream()
        .map(claim -> claim.textAt("metadata", "name") + "-" + pod(number))
        .collect(Collectors.joining(" "));
  }

  /** Returns a pod's fully qualified host name. */
  String host(int number) {
    String service = workload(number).subdomain();
    return String.join(
        ".", pod(number), service, namespace(), "svc", cluster.bundle().dns().domain());
  }
}
