package io.github.kafkak3s.operations.survey;

import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.Selector;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * A Prometheus that will load Kafka's PodMonitor and alerts.
 *
 * @param namespace the namespace of Prometheus
 * @param labels the labels that it requires on those objects and on their namespace
 */
public record PrometheusSelection(String namespace, Map<String, String> labels) {
  private static final List<String> OBJECT_SELECTORS =
      List.of("podMonitorSelector", "ruleSelector");
  private static final List<String> NAMESPACE_SELECTORS =
      List.of("podMonitorNamespaceSelector", "ruleNamespaceSelector");

  private static final String NAMESPACE_NAME_LABEL = "kubernetes.io/metadata.name";

  /** The labels whose values kafka.yaml cannot choose. */
  private static final Set<String> FIXED_LABELS = Set.of(
      NAMESPACE_NAME_LABEL,
      "app.kubernetes.io/name",
      "app.kubernetes.io/instance",
      "app.kubernetes.io/managed-by");

  /** Returns empty if no labels make a Prometheus select the objects in Kafka's namespace. */
  static Optional<PrometheusSelection> of(K8sObject prometheus, String kafkaNamespace) {
    Map<String, String> labels = new TreeMap<>();
    for (List<String> fields : List.of(OBJECT_SELECTORS, NAMESPACE_SELECTORS)) {
      fields.forEach(field -> addRequiredLabels(prometheus.node().at("spec", field), labels));
    }
    labels.keySet().removeAll(FIXED_LABELS);
    Map<String, String> namespaceLabels = new TreeMap<>(labels);
    namespaceLabels.put(NAMESPACE_NAME_LABEL, kafkaNamespace);

    // A missing selector selects no objects, and only the namespace of Prometheus itself.
    boolean selectsObjects = OBJECT_SELECTORS.stream()
        .allMatch(field -> matches(prometheus, field, labels).orElse(false));
    boolean selectsNamespace = NAMESPACE_SELECTORS.stream()
        .allMatch(field -> matches(prometheus, field, namespaceLabels)
            .orElse(prometheus.namespace().equals(kafkaNamespace)));
    return selectsObjects && selectsNamespace
        ? Optional.of(new PrometheusSelection(prometheus.namespace(), labels))
        : Optional.empty();
  }

  private static void addRequiredLabels(YamlNode selector, Map<String, String> labels) {
    if (selector == null) {
      return;
    }
    labels.putAll(Selector.of(selector).labels());
    for (YamlNode expression : selector.itemsAt("matchExpressions")) {
      if (Set.of("In", "Exists").contains(expression.textAt("operator"))) {
        String value = expression.textsAt("values").stream().findFirst().orElse("true");
        labels.putIfAbsent(expression.textAt("key"), value);
      }
    }
  }

  private static Optional<Boolean> matches(
      K8sObject prometheus, String field, Map<String, String> labels) {
    return Optional.ofNullable(prometheus.node().at("spec", field))
        .map(selector -> Selector.of(selector).matches(labels));
  }
}
