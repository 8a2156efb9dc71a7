package io.github.kafkak3s.manifests.objects;

import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The node labels that a pod or volume requires. A Kubernetes node must match the whole
 * {@code nodeSelector} and at least one required node affinity term. See "Assigning Pods to Nodes"
 * in the Kubernetes documentation.
 */
public final class NodeRequirements {
  public static final String HOSTNAME_LABEL = "kubernetes.io/hostname";
  public static final String ZONE_LABEL = "topology.kubernetes.io/zone";
  public static final String ARCHITECTURE_LABEL = "kubernetes.io/arch";
  public static final String OPERATING_SYSTEM_LABEL = "kubernetes.io/os";

  /** Maps deprecated labels and equivalent fields to the standard label. */
  private static final Map<String, String> LABEL_ALIASES = Map.of(
      "beta.kubernetes.io/arch",
      ARCHITECTURE_LABEL,
      "beta.kubernetes.io/os",
      OPERATING_SYSTEM_LABEL,
      "failure-domain.beta.kubernetes.io/zone",
      ZONE_LABEL,
      "k3s.io/hostname",
      HOSTNAME_LABEL,
      "nodeName",
      HOSTNAME_LABEL,
      "metadata.name",
      HOSTNAME_LABEL);

  private final List<Requirement> selected;
  private final List<List<Requirement>> terms;

  private NodeRequirements(List<Requirement> selectorRequirements, List<YamlNode> terms) {
    this.selected = selectorRequirements;
    this.terms = new ArrayList<>();
    for (YamlNode term : terms) {
      List<Requirement> all = new ArrayList<>();
      for (String field : List.of("matchExpressions", "matchFields")) {
        for (YamlNode each : term.itemsAt(field)) {
          List<YamlNode> values = each.itemsAt("values");
          all.add(new Requirement(
              values.isEmpty() ? each : values.get(0),
              each.textAt("key"),
              each.textAt("operator"),
              each.textsAt("values")));
        }
      }
      this.terms.add(all);
    }
  }

  /**
   * A requirement on one node label.
   *
   * @param node the YAML that defines the requirement
   * @param key the label as written
   * @param operator an operator such as {@code In}, or an empty string for a {@code nodeSelector}
   *     entry
   */
  public record Requirement(YamlNode node, String key, String operator, List<String> values) {
    /** Returns the standard name of the label, resolving aliases. */
    public String label() {
      return LABEL_ALIASES.getOrDefault(key, key);
    }

    private boolean listsAllowedValues() {
      return operator.isEmpty() || operator.equals("In");
    }

    private boolean isViolatedBy(String value) {
      return switch (operator) {
        case "", "In" -> !values.contains(value);
        case "NotIn" -> values.contains(value);
        case "DoesNotExist" -> true;
        default -> false;
      };
    }

    @Override
    public String toString() {
      return operator.isEmpty()
          ? key + "=" + values.get(0)
          : "%s %s %s".formatted(key, operator, values);
    }
  }

  /** Reads the node requirements of a workload's pod template. */
  public static NodeRequirements of(Workload workload) {
    YamlMap spec = workload.podSpec();
    List<Requirement> selected = new ArrayList<>();
    for (YamlMap.Entry label : spec.entriesAt("nodeSelector")) {
      YamlNode value = label.value();
      selected.add(new Requirement(value, label.name(), "", List.of(value.textAt())));
    }
    if (!spec.textAt("nodeName").isEmpty()) {
      selected.add(
          new Requirement(spec.at("nodeName"), "nodeName", "", List.of(spec.textAt("nodeName"))));
    }
    return new NodeRequirements(
        selected,
        spec.itemsAt(
            "affinity",
            "nodeAffinity",
            "requiredDuringSchedulingIgnoredDuringExecution",
            "nodeSelectorTerms"));
  }

  /** Reads the node affinity of a PersistentVolume. */
  static NodeRequirements ofVolume(K8sObject volume) {
    return new NodeRequirements(
        List.of(), volume.node().itemsAt("spec", "nodeAffinity", "required", "nodeSelectorTerms"));
  }

  /** Returns the standard names of all labels that the requirements use. */
  public Set<String> labels() {
    Set<String> labels = new LinkedHashSet<>();
    selected.forEach(each -> labels.add(each.label()));
    terms.forEach(term -> term.forEach(each -> labels.add(each.label())));
    return labels;
  }

  /** Returns the allowed values of a label, or empty if any value is allowed. */
  public Optional<Set<String>> allowedValues(String label) {
    Optional<Set<String>> values = allowedValues(selected, label);
    Set<String> ofTerms = new LinkedHashSet<>();
    for (List<Requirement> term : terms) {
      Optional<Set<String>> ofTerm = allowedValues(term, label);
      if (ofTerm.isEmpty()) {
        return values;
      }
      ofTerms.addAll(ofTerm.get());
    }
    if (terms.isEmpty()) {
      return values;
    }
    values.ifPresent(ofTerms::retainAll);
    return Optional.of(ofTerms);
  }

  private static Optional<Set<String>> allowedValues(List<Requirement> requirements, String label) {
    Optional<Set<String>> values = Optional.empty();
    for (Requirement each : requirements) {
      if (each.listsAllowedValues() && each.label().equals(label)) {
        Set<String> listed = new LinkedHashSet<>(each.values());
        values.ifPresent(listed::retainAll);
        values = Optional.of(listed);
      }
    }
    return values;
  }

  /**
   * Returns the first requirement that a Kubernetes node violates, or empty if the node may satisfy
   * all requirements.
   *
   * @param labels returns the value of one of the node's labels, or empty if it is unknown
   */
  public Optional<Requirement> firstUnmet(Function<String, Optional<String>> labels) {
    Optional<Requirement> missed = firstUnmet(selected, labels);
    if (missed.isPresent() || terms.isEmpty()) {
      return missed;
    }
    boolean meetsOne = terms.stream().anyMatch(term -> firstUnmet(term, labels).isEmpty());
    return meetsOne ? Optional.empty() : firstUnmet(terms.get(0), labels);
  }

  private static Optional<Requirement> firstUnmet(
      List<Requirement> requirements, Function<String, Optional<String>> labels) {
    for (Requirement each : requirements) {
      if (labels.apply(each.label()).filter(each::isViolatedBy).isPresent()) {
        return Optional.of(each);
      }
    }
    return Optional.empty();
  }
}
