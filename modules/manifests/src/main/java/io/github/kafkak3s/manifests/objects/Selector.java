package io.github.kafkak3s.manifests.objects;

import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlScalar;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A label selector: either the plain map of a Service, or a {@code LabelSelector} with
 * {@code matchLabels} and {@code matchExpressions}. See "Labels and Selectors" in the Kubernetes
 * documentation.
 */
public final class Selector {
  private static final Set<String> PER_POD_LABELS =
      Set.of(PodIdentity.NAME_LABEL, PodIdentity.INDEX_LABEL);

  private final Map<String, String> labels;
  private final List<YamlNode> expressions;
  private final boolean selectsSinglePods;

  private Selector(Map<String, String> labels, List<YamlNode> expressions) {
    this.labels = labels;
    this.expressions = expressions;
    boolean isOfOnePod = !Collections.disjoint(labels.keySet(), PER_POD_LABELS);
    for (YamlNode expression : expressions) {
      isOfOnePod |= PER_POD_LABELS.contains(expression.textAt("key"));
    }
    this.selectsSinglePods = isOfOnePod;
  }

  /** Reads the selector of a Service, which is a plain map of labels. */
  public static Selector ofLabels(YamlNode node) {
    return new Selector(K8sObject.toStringMap(node), List.of());
  }

  /** Reads a LabelSelector. A missing selector matches everything. */
  public static Selector of(YamlNode node) {
    return node instanceof YamlMap map
        ? new Selector(
            K8sObject.toStringMap(map.at("matchLabels")), map.itemsAt("matchExpressions"))
        : new Selector(Map.of(), List.of());
  }

  /** Returns whether the selector has no requirements and so matches everything. */
  public boolean isEmpty() {
    return labels.isEmpty() && expressions.isEmpty();
  }

  /** Returns the labels that must match exactly, in order. */
  public Map<String, String> labels() {
    return labels;
  }

  /** Returns whether the selector uses a per-pod label of a StatefulSet: the pod name or index. */
  public boolean usesPerPodLabel() {
    return selectsSinglePods;
  }

  /** Returns whether the given labels satisfy this selector. */
  public boolean matches(Map<String, String> podLabels) {
    for (YamlNode expression : expressions) {
      if (!matchesExpression(expression, podLabels)) {
        return false;
      }
    }
    return podLabels.entrySet().containsAll(labels.entrySet());
  }

  private static boolean matchesExpression(YamlNode expression, Map<String, String> podLabels) {
    String value = podLabels.get(expression.textAt("key"));
    boolean isListed = value != null
        && expression.itemsAt("values").stream()
            .anyMatch(item -> item instanceof YamlScalar scalar && scalar.text().equals(value));
    return switch (expression.textAt("operator")) {
      case "In" -> isListed;
      case "NotIn" -> !isListed;
      case "Exists" -> value != null;
      case "DoesNotExist" -> value == null;
      default -> false;
    };
  }
}
