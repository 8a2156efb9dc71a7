package io.github.kafkak3s.manifests.kustomize;

import io.github.kafkak3s.core.yaml.ScalarTypes;
import io.github.kafkak3s.core.yaml.YamlList;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlScalar;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Utilities that create modified copies of immutable YAML nodes. Unchanged nodes keep their
 * identity and source location, and inserted nodes keep the location where they were defined.
 */
final class YamlEdits {
  private YamlEdits() {}

  static boolean isNull(YamlNode node) {
    return node == null || node instanceof YamlScalar scalar && scalar.isNull();
  }

  /**
   * Applies an edit to the value at a path. Returns the node unchanged if the path does not exist.
   */
  static YamlNode editAtPath(YamlNode node, UnaryOperator<YamlNode> edit, String... path) {
    if (path.length == 0) {
      return edit.apply(node);
    }
    YamlMap.Entry entry = node instanceof YamlMap map ? map.byName().get(path[0]) : null;
    return entry == null
        ? node
        : ((YamlMap) node)
            .withEntry(entry.key(), editAtPath(entry.value(), edit, withoutFirstSegment(path)));
  }

  /** Applies an edit to each item of a list, to each value of a map, or to a scalar itself. */
  static YamlNode editEach(YamlNode node, UnaryOperator<YamlNode> edit) {
    if (node instanceof YamlList list) {
      List<YamlNode> items = list.items().stream().map(edit).toList();
      return items.equals(list.items()) ? list : list.withItems(items);
    }
    if (node instanceof YamlMap map) {
      Map<String, YamlMap.Entry> entries = new LinkedHashMap<>();
      boolean isChanged = false;
      for (YamlMap.Entry old : map.entries()) {
        YamlNode value = edit.apply(old.value());
        isChanged |= value != old.value();
        entries.put(old.name(), new YamlMap.Entry(old.key(), value, old.originalKey()));
      }
      return isChanged ? map.withEntries(entries) : map;
    }
    return edit.apply(node);
  }

  /**
   * Applies an edit to every scalar that only YAML 1.1 treats as a boolean, such as {@code yes}.
   */
  static YamlNode editLegacyBooleans(YamlNode node, UnaryOperator<YamlNode> edit) {
    if (node instanceof YamlScalar word) {
      return word.text().length() < 4
              && ScalarTypes.implicitType(word).equals(Optional.of(ScalarTypes.Type.BOOLEAN))
          ? edit.apply(word)
          : word;
    }
    return editEach(node, value -> editLegacyBooleans(value, edit));
  }

  /** Returns an edit that changes only the text of a scalar. */
  static UnaryOperator<YamlNode> textEdit(UnaryOperator<String> edit) {
    return node -> {
      String text = edit.apply(node.textAt());
      return node instanceof YamlScalar old && !text.equals(old.textAt())
          ? old.withText(text)
          : node;
    };
  }

  /**
   * Merges the entries of {@code additions} into {@code node}. A value that is not a map counts as
   * empty.
   */
  static YamlNode mergeMaps(YamlNode node, YamlNode additions) {
    if (!(node instanceof YamlMap map) || !(additions instanceof YamlMap other)) {
      return node instanceof YamlMap ? node : additions;
    }
    Map<String, YamlMap.Entry> entries = new LinkedHashMap<>(map.byName());
    other
        .byName()
        .forEach((name, entry) -> entries.put(name, entry.asReplacementFor(entries.get(name))));
    return map.withEntries(entries);
  }

  /**
   * Sets the value at a path, creating intermediate maps as needed. A null value leaves the map
   * unchanged.
   *
   * @param key the YAML node whose source location is given to newly created keys
   */
  static YamlMap setAtPath(YamlMap map, YamlScalar key, YamlNode value, String... path) {
    if (isNull(value)) {
      return map;
    }
    if (path.length == 1) {
      return map.withEntry(key.withText(path[0]), value);
    }
    return map.at(path[0]) instanceof YamlMap there
        ? map.withEntry(
            map.byName().get(path[0]).key(),
            setAtPath(there, key, value, withoutFirstSegment(path)))
        : map.withEntry(
            key.withText(path[0]),
            setAtPath(map.withEntries(Map.of()), key, value, withoutFirstSegment(path)));
  }

  private static String[] withoutFirstSegment(String[] path) {
    return Arrays.copyOfRange(path, 1, path.length);
  }
}
