package io.github.kafkak3s.operations.survey;

import io.github.kafkak3s.manifests.KubernetesNode;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.NodeRequirements;
import io.github.kafkak3s.operations.kubectl.QueryResult;
import io.github.kafkak3s.operations.kubectl.SurveyQueries;
import io.github.kafkak3s.operations.status.collect.ClusterUnreachableException;
import io.github.kafkak3s.operations.status.collect.KubectlOutput;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The facts about a Kubernetes cluster that a new kafka.yaml needs.
 *
 * @param nodes all nodes, sorted by name
 * @param minorVersion the minor version of the oldest kubelet, which no API server is older than
 * @param prometheus empty if no Prometheus is known to load Kafka's alerts
 */
public record ClusterSurvey(
    List<KubernetesNode> nodes,
    Placement placement,
    Optional<Integer> minorVersion,
    Optional<PrometheusSelection> prometheus) {
  private static final Pattern KUBELET_VERSION = Pattern.compile("v1\\.([0-9]{1,3})\\..*");

  /**
   * Queries a cluster.
   *
   * @param namespace the namespace that Kafka will have
   * @param warnings receives the warnings that do not prevent a cluster
   * @throws SurveyException if the nodes cannot be listed, or too few of them can run Kafka
   */
  public static ClusterSurvey read(
      SurveyQueries queries, String namespace, Consumer<String> warnings) throws SurveyException {
    List<K8sObject> objects = listNodes(queries.nodes());
    List<SurveyedNode> nodes = objects.stream()
        .map(SurveyedNode::of)
        .sorted(Comparator.comparing(node -> node.target().name()))
        .toList();
    Optional<Integer> minorVersion = objects.stream()
        .map(node -> node.node().textAt("status", "nodeInfo", "kubeletVersion"))
        .map(KUBELET_VERSION::matcher)
        .filter(Matcher::matches)
        .map(version -> Integer.valueOf(version.group(1)))
        .min(Comparator.naturalOrder());
    Placement placement = Placement.choose(nodes);
    if (!placement.nodeSelector().containsKey(NodeRequirements.ARCHITECTURE_LABEL)) {
      nodes.stream()
          .filter(node -> !node.hasSupportedArchitecture() && node.taints().isEmpty())
          .forEach(
              node -> warnings.accept(
                  "The node " + node.target().name()
                      + " cannot run Kafka's image. Taint it, or the provisioner and the restarter can be scheduled there"));
    }
    return new ClusterSurvey(
        nodes.stream().map(SurveyedNode::target).toList(),
        placement,
        minorVersion,
        findPrometheus(queries.prometheuses(), namespace, warnings));
  }

  private static List<K8sObject> listNodes(QueryResult answer) throws SurveyException {
    if (answer.isForbidden()) {
      throw new SurveyException(
          "You may not list the cluster's nodes. Ask its administrator for that permission.");
    }
    try {
      return parse(answer, "Node");
    } catch (ClusterUnreachableException e) {
      throw new SurveyException(e.getMessage(), e);
    }
  }

  private static Optional<PrometheusSelection> findPrometheus(
      QueryResult answer, String namespace, Consumer<String> warnings) {
    if (answer.isUnknownKind()) {
      return Optional.empty();
    }
    List<K8sObject> servers;
    try {
      servers = parse(answer, "Prometheus");
    } catch (ClusterUnreachableException e) {
      warnings.accept("The Prometheus objects could not be read. " + e.getMessage());
      return Optional.empty();
    }
    Optional<PrometheusSelection> selection = servers.stream()
        .flatMap(server -> PrometheusSelection.of(server, namespace).stream())
        .findFirst();
    if (selection.isEmpty() && !servers.isEmpty()) {
      warnings.accept("No Prometheus selects both PodMonitors and PrometheusRules in the namespace "
          + namespace + ". Change the selectors of " + servers.get(0).qualifiedName());
    }
    return selection;
  }

  private static List<K8sObject> parse(QueryResult answer, String kind)
      throws ClusterUnreachableException {
    List<K8sObject> objects = KubectlOutput.parseObjects(
            "The list of " + kind + " objects", answer.text())
        .ofKind(kind);
    // kubectl prints an empty list along with some errors.
    if (answer.isEmpty() || (objects.isEmpty() && !answer.error().isEmpty())) {
      throw ClusterUnreachableException.of(answer);
    }
    return objects;
  }
}
