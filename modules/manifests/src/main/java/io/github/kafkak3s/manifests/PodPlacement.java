package io.github.kafkak3s.manifests;

import io.github.kafkak3s.core.kubernetes.NodeLabels;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.core.yaml.YamlTrees;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.KafkaNodeConfig;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.NodeRequirements;
import io.github.kafkak3s.manifests.objects.Ports;
import io.github.kafkak3s.manifests.objects.Selector;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Determines from pod templates which pods may share a Kubernetes node. */
public final class PodPlacement {
  private static final String REQUIRED_AFFINITY_FIELD =
      "requiredDuringSchedulingIgnoredDuringExecution";
  private static final String PREFERRED_AFFINITY_FIELD =
      "preferredDuringSchedulingIgnoredDuringExecution";

  /**
   * Labels that many Kubernetes nodes have in common. A selector that uses only these labels does
   * not pin a pod to a node.
   */
  private static final Set<String> COMMON_NODE_LABELS = Set.of(
      NodeRequirements.OPERATING_SYSTEM_LABEL,
      NodeRequirements.ARCHITECTURE_LABEL,
      NodeRequirements.ZONE_LABEL,
      "topology.kubernetes.io/region");

  private PodPlacement() {}

  /**
   * A pod anti-affinity term or a topology spread constraint.
   *
   * @param node the YAML of the term or constraint
   * @param isRequired whether a pod stays Pending if the rule cannot be satisfied
   */
  public record SeparationRule(Selector selector, YamlNode node, boolean isRequired) {}

  /**
   * Returns the required and preferred anti-affinity terms and topology spread constraints of a pod
   * template, for any topology key.
   *
   * <p>A constraint with {@code maxSkew} above 1 counts as preferred. Anti-affinity terms with a
   * misspelt topology key have no effect and are skipped. A {@code DoNotSchedule} spread constraint
   * with such a key is kept, because it prevents all pods from being scheduled.
   */
  public static List<SeparationRule> separationRulesOf(Workload workload) {
    List<SeparationRule> separations = new ArrayList<>();
    YamlNode spec = workload.podSpec();
    for (YamlNode term : spec.itemsAt("affinity", "podAntiAffinity", REQUIRED_AFFINITY_FIELD)) {
      if (intendedTopologyKey(term).isEmpty()) {
        separations.add(new SeparationRule(Selector.of(term.at("labelSelector")), term, true));
      }
    }
    for (YamlNode weighted :
        spec.itemsAt("affinity", "podAntiAffinity", PREFERRED_AFFINITY_FIELD)) {
      YamlNode term = weighted.at("podAffinityTerm");
      if (term != null && intendedTopologyKey(term).isEmpty()) {
        separations.add(new SeparationRule(Selector.of(term.at("labelSelector")), term, false));
      }
    }
    for (YamlNode each : spec.itemsAt("topologySpreadConstraints")) {
      long skew = KafkaNodeConfig.parseLong(each.textAt("maxSkew")).orElse(1L);
      boolean isAnyway = each.textAt("whenUnsatisfiable").equals("ScheduleAnyway");
      boolean isRequired = skew <= 1 && !isAnyway;
      // Ignore a spread constraint whose maxSkew is at least the replica count, because it allows
      // all pods to run on one node.
      boolean isFelt = skew <= 1 || skew < workload.replicas();
      if (isFelt && !(isAnyway && intendedTopologyKey(each).isPresent())) {
        separations.add(
            new SeparationRule(Selector.of(each.at("labelSelector")), each, isRequired));
      }
    }
    return List.copyOf(separations);
  }

  /**
   * Returns the correct node label if the {@code topologyKey} of a term or constraint is misspelt.
   */
  public static Optional<String> intendedTopologyKey(YamlNode term) {
    return NodeLabels.correctionFor(term.textAt("topologyKey"));
  }

  /** Returns the terms and constraints whose topology key is misspelt and so matches no node. */
  public static List<YamlNode> termsWithMisspeltKey(Workload workload) {
    YamlNode spec = workload.podSpec();
    List<YamlNode> terms =
        new ArrayList<>(spec.itemsAt("affinity", "podAntiAffinity", REQUIRED_AFFINITY_FIELD));
    for (YamlNode weighted :
        spec.itemsAt("affinity", "podAntiAffinity", PREFERRED_AFFINITY_FIELD)) {
      if (weighted.at("podAffinityTerm") != null) {
        terms.add(weighted.at("podAffinityTerm"));
      }
    }
    terms.addAll(spec.itemsAt("topologySpreadConstraints"));
    terms.removeIf(term -> intendedTopologyKey(term).isEmpty());
    return List.copyOf(terms);
  }

  /** Returns whether a required or preferred rule places two pods on different Kubernetes nodes. */
  public static boolean prefersSeparateNodes(KafkaNode one, KafkaNode other) {
    return areKeptOnSeparateNodes(one, other, false);
  }

  /** Returns whether two pods must run on different Kubernetes nodes. Preferences are ignored. */
  public static boolean requiresSeparateNodes(KafkaNode one, KafkaNode other) {
    return areKeptOnSeparateNodes(one, other, true);
  }

  private static boolean areKeptOnSeparateNodes(
      KafkaNode one, KafkaNode other, boolean isRequired) {
    return hasRuleSeparating(one, other, isRequired)
        || hasRuleSeparating(other, one, isRequired)
        || !Collections.disjoint(hostPorts(one), hostPorts(other))
        || !mayTargetSameNode(one.workload(), other.workload());
  }

  private static boolean hasRuleSeparating(KafkaNode one, KafkaNode other, boolean isRequired) {
    for (SeparationRule each : separationRulesOf(one.workload())) {
      if ((each.isRequired() || !isRequired)
          && mayApplyToNamespace(each.node(), one.workload(), other.workload())
          && each.selector().matches(other.workload().podLabels(other.index()))) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns whether an affinity term of {@code one} may apply to the namespace of {@code other}. By
   * default a term applies only to its own namespace.
   */
  private static boolean mayApplyToNamespace(YamlNode term, Workload one, Workload other) {
    List<YamlNode> named = term.itemsAt("namespaces");
    String namespace = other.object().namespace();
    if (term.at("namespaceSelector") != null) {
      return true;
    }
    for (YamlNode each : named) {
      if (!(each instanceof YamlScalar text)
          || K8sObject.mayBeSameNamespace(text.text(), namespace)) {
        return true;
      }
    }
    return named.isEmpty() && K8sObject.mayBeSameNamespace(one.object().namespace(), namespace);
  }

  /** Returns the host ports of a pod. Two pods with the same host port cannot share a node. */
  private static Set<Integer> hostPorts(KafkaNode node) {
    Set<Integer> ports = new HashSet<>();
    for (Container container : node.workload().containers()) {
      for (YamlNode port : container.node().itemsAt("ports")) {
        boolean isOfHost = node.workload().isOnHostNetwork();
        int number = Ports.parsePort(port.textAt(isOfHost ? "containerPort" : "hostPort"));
        if (number > 0) {
          ports.add(number);
        }
      }
    }
    return ports;
  }

  /**
   * Returns whether the pods of two workloads may be scheduled on the same Kubernetes node. Returns
   * false if both pod templates have node constraints and those constraints differ.
   */
  private static boolean mayTargetSameNode(Workload one, Workload other) {
    String asked = nodeConstraints(one);
    String otherAsked = nodeConstraints(other);
    return asked.isEmpty() || otherAsked.isEmpty() || asked.equals(otherAsked);
  }

  /**
   * Returns a template's node name, node selector and required node affinity as comparable text.
   */
  private static String nodeConstraints(Workload workload) {
    YamlNode spec = workload.podSpec();
    StringBuilder asked = new StringBuilder(spec.textAt("nodeName"));
    for (YamlNode node : new YamlNode[] {
      spec.at("nodeSelector"), spec.at("affinity", "nodeAffinity", REQUIRED_AFFINITY_FIELD)
    }) {
      Object tree = node == null ? null : YamlTrees.toSortedTree(node);
      asked.append(tree == null ? "" : tree);
    }
    return asked.toString();
  }

  /**
   * Returns whether the pods are pinned to specific Kubernetes nodes, by node name, by a custom
   * label, or because the workload is a DaemonSet.
   */
  public static boolean isPinnedToNodes(Workload workload) {

    Set<String> labels = NodeRequirements.of(workload).labels();
    labels.removeAll(COMMON_NODE_LABELS);
    return workload.object().hasKind("DaemonSet") || !labels.isEmpty();
  }
}
