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
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Compares a committed object with its live counterpart. Ignores fields that the API server adds,
 * but reports extra ConfigMap keys.
 */
final class ObjectComparison {
  private static final Set<String> COMPARED_FIELDS = Set.of("spec", "data", "binaryData");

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
    for (YamlMap.Entry part : committed.node().entries()) {
      if (COMPARED_FIELDS.contains(part.name())) {
        comparison.compare(List.of(part.name()), part.value(), otherVersion.at(part.name()));
      }
    }
    if (committed.hasKind("ConfigMap") && otherVersion.at("data") instanceof YamlMap data) {
      data.byName().keySet().stream()
          .filter(key -> committed.node().at("data", key) == null)
          .forEach(key -> comparison.addDifference(List.of(key), "set", ""));
    }
    return List.copyOf(comparison.found);
  }

  private void compare(List<String> path, YamlNode expected, YamlNode live) {
    if (expected instanceof YamlMap map) {
      for (YamlMap.Entry entry : map.entries()) {
        compare(
            appendToPath(path, entry.name()),
            entry.value(),
            live == null ? null : live.at(entry.name()));
      }
    } else if (expected instanceof YamlList list) {
      compareLists(path, list.items(), live == null ? List.of() : live.itemsAt());
    } else if (expected instanceof YamlScalar scalar && !scalar.isNull()) {
      String value = live == null ? "" : live.textAt();
      if (!areValuesEqual(scalar.text(), value)) {
        compareTexts(path, scalar.text(), value);
      }
    }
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
            addDifference(appendToPath(path, name), "", "set");
          }
        });
        liveItems.keySet().stream()
            .filter(name -> !expectedItems.containsKey(name))
            .forEach(name -> addDifference(appendToPath(path, name), "set", ""));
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
    if (COMPARED_FIELDS.contains(path.get(0)) && !path.get(0).equals("spec")) {
      steps.remove(0);
    }
    found.add(new FieldDifference(
        committed.kind(), committed.name(), String.join(".", steps), live, expected));
  }

  private static List<String> appendToPath(List<String> path, String step) {
    return Stream.concat(path.stream(), Stream.of(step)).toList();
  }
}
