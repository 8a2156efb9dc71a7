package io.github.kafkak3s.lint.proof;

import io.github.kafkak3s.core.diagnostics.Digits;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.manifests.PodPlacement;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.Selector;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads the hard scheduling rules that keep pods apart: required pod anti-affinity and topology
 * spread constraints. Anti-affinity is symmetric, because the scheduler also honours the rules of
 * pods that are already on a node.
 */
final class AntiAffinity {
  private static final String REQUIRED_TERMS_FIELD =
      "requiredDuringSchedulingIgnoredDuringExecution";
  private static final int MAX_SKEW = 1_000;

  /**
   * A hard topology spread constraint.
   *
   * @param key the topology key
   * @param pods the selector for the pods that are counted
   * @param skew the {@code maxSkew}
   */
  record SpreadConstraint(String key, Selector pods, int skew) {}

  private AntiAffinity() {}

  /**
   * Returns whether {@code workload} has required anti-affinity against the pods of {@code other}.
   */
  static boolean hasAntiAffinityAgainst(Workload workload, Workload other, String topologyKey) {
    for (YamlNode term :
        workload.podSpec().itemsAt("affinity", "podAntiAffinity", REQUIRED_TERMS_FIELD)) {
      boolean isOfKey = term.textAt("topologyKey").equals(topologyKey);
      // Skip terms that select pods in other namespaces or use matchLabelKeys or mismatchLabelKeys,
      // because this analysis does not support them.
      boolean isPlain = term.at("labelSelector") != null
          && term.at("namespaceSelector") == null
          && term.itemsAt("namespaces").isEmpty()
          && term.itemsAt("matchLabelKeys").isEmpty()
          && term.itemsAt("mismatchLabelKeys").isEmpty();
      if (isOfKey && isPlain && Selector.of(term.at("labelSelector")).matches(other.podLabels())) {
        return K8sObject.mayBeSameNamespace(
            workload.object().namespace(), other.object().namespace());
      }
    }
    return false;
  }

  /**
   * Returns whether {@code workload} has a hard rule against the pods of {@code other} whose
   * topology key may stand for zones.
   */
  static boolean maySeparateZones(Workload workload, Workload other) {
    return PodPlacement.separationRulesOf(workload).stream()
        .filter(PodPlacement.SeparationRule::isRequired)
        .filter(rule -> !rule.node().textAt("topologyKey").equals(NodeAffinity.HOSTNAME_LABEL))
        .anyMatch(rule -> rule.selector().matches(other.podLabels()));
  }

  /** Returns the hard spread constraints of a workload. */
  static List<SpreadConstraint> hardSpreadConstraints(Workload workload) {
    List<SpreadConstraint> spreads = new ArrayList<>();
    for (YamlNode each : workload.podSpec().itemsAt("topologySpreadConstraints")) {
      String skew = each.textAt("maxSkew");
      boolean isHard = !each.textAt("whenUnsatisfiable").equals("ScheduleAnyway")
          && each.at("labelSelector") != null
          && each.itemsAt("matchLabelKeys").isEmpty()
          && skew.length() < 4
          && Digits.containsOnlyDigits(skew);
      if (isHard) {
        spreads.add(new SpreadConstraint(
            each.textAt("topologyKey"),
            Selector.of(each.at("labelSelector")),
            skew.isEmpty() ? MAX_SKEW : Integer.parseInt(skew)));
      }
    }
    return spreads;
  }
}
