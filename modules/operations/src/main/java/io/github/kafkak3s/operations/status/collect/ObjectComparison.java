package io.github.kafkak3s.operations.status.collect;

import io.github.kafkak3s.core.kafka.OptionCatalogue;
import io.github.kafkak3s.core.kafka.PropertiesText;
import io.github.kafkak3s.core.kubernetes.Quantity;
import io.github.kafkak3s.core.yaml.YamlList;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.operations.status.model.FieldDifference;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Compares a committed object with its live counterpart. Additional live fields are mostly defaults
 * of the API server, so they are reported only in ConfigMaps, selectors, NetworkPolicies, Roles and
 * RoleBindings.
 */
final class ObjectComparison {
  private static final List<String> COMPARED_FIELDS =
      List.of("spec", "data", "binaryData", "rules", "subjects", "roleRef");

  private static final Set<String> DATA_FIELDS = Set.of("data", "binaryData");

  /** The kinds in which any additional field changes who has access. */
  private static final Set<String> ACCESS_KINDS = Set.of("NetworkPolicy", "Role", "RoleBinding");

  private static final Set<String> SELECTORS = Set.of("selector", "nodeSelector", "labelSelector");

  /** In a peer of a NetworkPolicy, an empty selector differs from a missing selector. */
  private static final Set<String> PEER_SELECTORS = Set.of("podSelector", "namespaceSelector");

  /** The merge keys that identify list items. */
  private static final List<String> MERGE_KEYS =
      List.of("name", "mountPath", "containerPort", "port");

  /** The fields whose values may be shown, because they are short and never secret. */
  private static final Set<String> SHOWN_FIELDS =
      Set.of("image", "replicas", "cpu", "memory", "storage", "type", "storageClassName");

  private final K8sObject committed;
  private final Optional<OptionCatalogue> catalogue;
  private final Set<FieldDifference> found = new LinkedHashSet<>();

  private ObjectComparison(K8sObject committed, Optional<OptionCatalogue> catalogue) {
    this.committed = committed;
    this.catalogue = catalogue;
  }

  /**
   * Returns the differences between a committed object and another version of it.
   *
   * @param catalogue the catalogue of Kafka settings, used to hide password values
   */
  static List<FieldDifference> findDifferences(
      K8sObject committed, YamlNode otherVersion, Optional<OptionCatalogue> catalogue) {
    ObjectComparison comparison = new ObjectComparison(committed, catalogue);
    for (String field : COMPARED_FIELDS) {
      comparison.compare(List.of(field), committed.node().at(field), otherVersion.at(field));
    }
    return List.copyOf(comparison.found);
  }

  private void compare(List<String> path, YamlNode expected, YamlNode live) {
    if (expected == null) {
      compareAddedField(path, live);
    } else if (live == null && isPeerSelector(path)) {
      addDifference(path, "", FieldDifference.SET);
    } else if (expected instanceof YamlMap map) {
      compareMaps(path, map, live == null ? map.emptyMap() : live);
    } else if (expected instanceof YamlList list) {
      compareLists(path, list.items(), live == null ? List.of() : live.itemsAt());
    } else if (expected instanceof YamlScalar scalar && !scalar.isNull()) {
      String value = live == null ? "" : live.textAt();
      if (!areValuesEqual(scalar.text(), value)) {
        compareTexts(path, scalar.text(), value);
      }
    }
  }

  private void compareMaps(List<String> path, YamlMap expected, YamlNode live) {
    Set<String> keys = new LinkedHashSet<>(expected.byName().keySet());
    live.entriesAt().forEach(entry -> keys.add(entry.name()));
    keys.forEach(key -> compare(appendToPath(path, key), expected.at(key), live.at(key)));
  }

  private void compareAddedField(List<String> path, YamlNode live) {
    boolean isExact = ACCESS_KINDS.contains(committed.kind())
        || DATA_FIELDS.contains(path.get(0))
        || !Collections.disjoint(path, SELECTORS);
    if (!isExact || live == null || isDefault(path, live)) {
      return;
    }
    if (live instanceof YamlMap map && !isPeerSelector(path)) {
      compareMaps(path, map.emptyMap(), map);
    } else {
      addDifference(path, FieldDifference.SET, "");
    }
  }

  private boolean isPeerSelector(List<String> path) {
    return committed.hasKind("NetworkPolicy")
        && path.size() > 2
        && PEER_SELECTORS.contains(path.get(path.size() - 1));
  }

  /** Returns whether the API server returns this value for an omitted field. */
  private boolean isDefault(List<String> path, YamlNode live) {
    if (live instanceof YamlScalar scalar && scalar.isNull()) {
      return true;
    }
    boolean hasEgress = !committed.node().itemsAt("spec", "egress").isEmpty();
    return switch (committed.kind() + " " + path.get(path.size() - 1)) {
      case "NetworkPolicy protocol" -> live.textAt().equals("TCP");
      case "NetworkPolicy policyTypes" ->
        live.textsAt().equals(hasEgress ? List.of("Ingress", "Egress") : List.of("Ingress"));
      case "RoleBinding apiGroup" -> true;
      case "RoleBinding namespace" ->
        committed.namespace().isEmpty() || live.textAt().equals(committed.namespace());
      default -> false;
    };
  }

  private void compareLists(List<String> path, List<YamlNode> expected, List<YamlNode> live) {
    for (String key : MERGE_KEYS) {
      Map<String, YamlNode> expectedItems = indexBy(key, expected);
      Map<String, YamlNode> liveItems = indexBy(key, live);
      if (expectedItems.size() == expected.size() && liveItems.size() == live.size()) {
        expectedItems.forEach((name, value) -> {
          if (liveItems.containsKey(name)) {
            compare(appendToPath(path, name), value, liveItems.get(name));
          } else {
            addDifference(appendToPath(path, name), "", FieldDifference.SET);
          }
        });
        liveItems.keySet().stream()
            .filter(name -> !expectedItems.containsKey(name))
            .forEach(name -> addDifference(appendToPath(path, name), FieldDifference.SET, ""));
        return;
      }
    }
    if (expected.size() != live.size()) {
      addDifference(path, "", "");
      return;
    }
    for (int i = 0; i < expected.size(); i++) {
      compare(appendToPath(path, Integer.toString(i)), expected.get(i), live.get(i));
    }
  }

  private static Map<String, YamlNode> indexBy(String key, List<YamlNode> items) {
    Map<String, YamlNode> by = new LinkedHashMap<>();
    for (YamlNode item : items) {
      String name = item.textAt(key).isEmpty() ? item.textAt("metadata", key) : item.textAt(key);
      if (!name.isEmpty()) {
        by.put(name, item);
      }
    }
    return by;
  }

  /**
   * Compares two values. The API server normalizes quantities, so {@code 1000m} equals {@code 1}.
   */
  private static boolean areValuesEqual(String expected, String live) {
    if (expected.equals(live)) {
      return true;
    }
    Optional<Quantity> one = Quantity.parse(expected);
    Optional<Quantity> other = Quantity.parse(live);
    return one.isPresent() && other.isPresent() && one.get().compareTo(other.get()) == 0;
  }

  private void compareTexts(List<String> path, String expected, String live) {
    String key = path.get(path.size() - 1);
    if (path.get(0).equals("data") && key.endsWith(".properties")) {
      compareKafkaSettings(
          PropertiesText.parse(expected).toMap(), PropertiesText.parse(live).toMap());
      return;
    }
    boolean isShown = SHOWN_FIELDS.contains(key) || expected.matches("true|false|[0-9]{1,9}");
    addDifference(path, isShown ? live : "", isShown ? expected : "");
  }

  /**
   * Compares two sets of Kafka settings. A difference is identified by the setting name alone,
   * without the file name, because the files of several Kafka nodes usually differ in the same way.
   */
  private void compareKafkaSettings(Map<String, String> expected, Map<String, String> live) {
    Set<String> options = new LinkedHashSet<>(expected.keySet());
    options.addAll(live.keySet());
    for (String option : options) {
      String expectedValue = expected.getOrDefault(option, "");
      String liveValue = live.getOrDefault(option, "");
      if (!expectedValue.equals(liveValue)) {
        boolean isShown = catalogue
            .flatMap(all -> all.findBrokerProperty(option))
            .map(known -> !known.isPassword())
            .orElse(false);
        addDifference(List.of(option), isShown ? liveValue : "", isShown ? expectedValue : "");
      }
    }
  }

  private void addDifference(List<String> path, String live, String expected) {
    List<String> steps = new ArrayList<>(path);
    steps.removeIf(step -> step.equals("spec") || step.equals("template"));
    if (DATA_FIELDS.contains(path.get(0))) {
      steps.remove(0);
    }
    found.add(new FieldDifference(
        committed.kind(), committed.name(), String.join(".", steps), live, expected));
  }

  private static List<String> appendToPath(List<String> path, String step) {
    return Stream.concat(path.stream(), Stream.of(step)).toList();
  }
}
