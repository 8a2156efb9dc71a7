package io.github.kafkak3s.operations.runbook;

import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.ToolCommands;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.Workload;
import io.github.kafkak3s.operations.status.model.CommittedManifests;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Maps the example names in runbooks to the names in a real cluster. In runbooks, {@code kafka-2}
 * is the affected pod and {@code kafka-0} is a healthy broker.
 */
final class RunbookNameMapping {

  /** The number of pods in the runbooks' example cluster. */
  private static final int EXAMPLE_POD_COUNT = 3;

  private final CommittedManifests cluster;
  private final Workload first;
  private final List<String> pods;
  private final ToolCommands tools;

  /**
   * Collects the names of a cluster.
   *
   * @param manifests the cluster's manifests, with at least one broker
   * @param affectedPod the name of the affected pod; if empty, a controller pod is used
   */
  RunbookNameMapping(ManifestModel manifests, Optional<String> affectedPod) {
    this.cluster = new CommittedManifests(manifests);
    List<KafkaNode> brokers = cluster.brokers();
    this.first = brokers.get(0).workload();
    List<String> controllers = new ArrayList<>();
    cluster.controllers().forEach(node -> controllers.add(node.podName()));
    // If the cluster has fewer pods than the example cluster, add the names that its pods would
    // have after a scale-up.
    for (int i = controllers.size(); i < EXAMPLE_POD_COUNT; i++) {
      controllers.add(first.podName(i));
    }
    String problem = affectedPod.orElse(controllers.get(EXAMPLE_POD_COUNT - 1));
    KafkaNode healthy = brokers.stream()
        .filter(node -> !node.podName().equals(problem))
        .findFirst()
        .orElse(brokers.get(0));
    String other = controllers.stream()
        .filter(pod -> !pod.equals(problem) && !pod.equals(healthy.podName()))
        .findFirst()
        .orElseThrow();
    this.pods = List.of(healthy.podName(), other, problem);
    this.tools = ToolCommands.of(manifests, healthy);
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
    return number < pods.size() ? pods.get(number) : first.podName(number);
  }

  private Workload workload(int number) {
    return cluster.node(pod(number)).map(KafkaNode::workload).orElse(first);
  }

  String nodeId(int number) {
    return cluster.nodeId(pod(number)).map(String::valueOf).orElse("NODE_ID");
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
