package io.github.kafkak3s.compiler.plan;

import io.github.kafkak3s.core.yaml.YamlList;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.core.yaml.YamlTrees;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Compares two versions of a Kubernetes object field by field. Patches and extra manifests can put
 * a secret into almost any field, so values are shown only for fields that are known to be
 * harmless.
 */
final class FieldDifferences {
  private static final Pattern PUBLIC_FIELD = Pattern.compile(
      "(?!data\\.|stringData\\.)(.*\\.)?(image|replicas|schedule|suspend|type|port|nodePort|maxUnavailable"
          + "|storageClassName|priorityClassName|(requests|limits)\\.(cpu|memory|storage))");

  /** The plugin's own annotations, which only mirror other fields. */
  private static final Pattern DERIVED_ANNOTATION =
      Pattern.compile("kafka-k3s/(?!restart$|jar-sha256$).*");

  private final List<Detail> details = new ArrayList<>();

  private FieldDifferences() {}

  /** Returns the differing fields below a path, with names such as {@code ports[tcp].port}. */
  static List<Detail> between(K8sObject before, K8sObject after, String... path) {
    FieldDifferences differences = new FieldDifferences();
    differences.compare("", before.node().at(path), after.node().at(path));
    return differences.details;
  }

  /** Compares two nodes. A null node is a field that is not set. */
  private void compare(String path, YamlNode before, YamlNode after) {
    if (path.endsWith("metadata.annotations")) {
      compareChildren(path, userAnnotations(before), userAnnotations(after));
    } else if (before instanceof YamlMap && after instanceof YamlMap) {
      compareChildren(path, fields(before), fields(after));
    } else if (!Objects.equals(treeOf(before), treeOf(after))) {
      addDifference(path, before, after);
    }
  }

  private void addDifference(String path, YamlNode before, YamlNode after) {
    int count = details.size();
    if (hasNamedItems(before) && hasNamedItems(after)) {
      compareChildren(path, itemsByName(before), itemsByName(after));
    }
    if (details.size() > count) {
      return;
    }
    String field = path.startsWith(".") ? path.substring(1) : path;
    Detail detail = Detail.changed(field, textOf(before), textOf(after));
    details.add(PUBLIC_FIELD.matcher(field).matches() ? detail : detail.withoutValues());
  }

  private void compareChildren(
      String path, Map<String, YamlNode> before, Map<String, YamlNode> after) {
    for (String key : Keys.union(before, after)) {
      compare(path + key, before.get(key), after.get(key));
    }
  }

  private static Map<String, YamlNode> fields(YamlNode node) {
    Map<String, YamlNode> fields = new HashMap<>();
    if (node instanceof YamlMap map) {
      map.entries().forEach(entry -> fields.put("." + entry.name(), entry.value()));
    }
    return fields;
  }

  private static Map<String, YamlNode> userAnnotations(YamlNode node) {
    Map<String, YamlNode> annotations = fields(node);
    annotations
        .keySet()
        .removeIf(key -> DERIVED_ANNOTATION.matcher(key.substring(1)).matches());
    return annotations;
  }

  private static boolean hasNamedItems(YamlNode node) {
    return node instanceof YamlList list
        && itemsByName(list).size() == list.items().size();
  }

  private static Map<String, YamlNode> itemsByName(YamlNode list) {
    Map<String, YamlNode> items = new HashMap<>();
    for (YamlMap item : list.mapsAt()) {
      String name = item.get("metadata").orElse(item).textAt("name");
      if (!name.isEmpty()) {
        items.put("[" + name + "]", item);
      }
    }
    return items;
  }

  private static Object treeOf(YamlNode node) {
    return node == null ? null : YamlTrees.toSortedTree(node);
  }

  private static Optional<String> textOf(YamlNode node) {
    return Optional.ofNullable(node)
        .map(each -> each instanceof YamlScalar scalar ? scalar.text() : each.describeKind());
  }
}
