package io.github.kafkak3s.compiler.render;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlList;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlReader;
import io.github.kafkak3s.core.yaml.YamlScalar;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Test helpers for parsing YAML into trees and looking up nested values. */
final class Trees {
  private Trees() {}

  /** Parses YAML, typing plain scalars as JSON does. */
  static Object parseYaml(String yaml) {
    Findings findings = new Findings();
    YamlNode node = YamlReader.readSingleDocument("test.yaml", yaml, YamlLimits.MANIFESTS, findings)
        .orElseThrow(() -> new IllegalArgumentException(findings.sorted().toString()));
    return toTree(node);
  }

  /** Returns the value at a path of keys and indexes, or null. */
  static Object valueAt(Object tree, Object... steps) {
    Object value = tree;
    for (Object step : steps) {
      if (value instanceof Map<?, ?> map) {
        value = map.get(step);
      } else if (value instanceof List<?> list && step instanceof Integer index) {
        value = index < list.size() ? list.get(index) : null;
      } else {
        return null;
      }
    }
    return value;
  }

  /** Returns the list at a path, or an empty list. */
  static List<?> listAt(Object tree, Object... steps) {
    return valueAt(tree, steps) instanceof List<?> list ? list : List.of();
  }

  /** Returns the map of strings at a path, such as an object's labels. */
  static Map<String, String> stringMapAt(Object tree, Object... steps) {
    Map<String, String> texts = new LinkedHashMap<>();
    if (valueAt(tree, steps) instanceof Map<?, ?> map) {
      map.forEach((key, value) -> texts.put((String) key, (String) value));
    }
    return texts;
  }

  private static Object toTree(YamlNode node) {
    if (node instanceof YamlMap map) {
      Map<String, Object> tree = new LinkedHashMap<>();
      map.entries().forEach(entry -> tree.put(entry.name(), toTree(entry.value())));
      return tree;
    }
    if (node instanceof YamlList list) {
      List<Object> tree = new ArrayList<>();
      list.items().forEach(item -> tree.add(toTree(item)));
      return tree;
    }
    YamlScalar scalar = (YamlScalar) node;
    String text = scalar.text();
    if (!scalar.isPlain()) {
      return text;
    }
    if (scalar.isNull()) {
      return null;
    }
    if (text.equals("true") || text.equals("false")) {
      return Boolean.valueOf(text);
    }
    if (text.matches("-?[0-9]{1,9}")) {
      return Integer.valueOf(text);
    }
    return text.matches("-?[0-9]+(\\.[0-9]+)?([eE][-+]?[0-9]+)?") ? new BigDecimal(text) : text;
  }
}
