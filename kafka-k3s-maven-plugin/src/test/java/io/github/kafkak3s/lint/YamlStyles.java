package io.github.kafkak3s.lint;

import io.github.kafkak3s.core.yaml.YamlList;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.core.yaml.YamlTrees;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Rewrites a YAML document in other common styles without changing its meaning. */
final class YamlStyles {
  private YamlStyles() {}

  /** Converts a document to a tree of maps and lists, preserving key order. */
  static Object tree(YamlNode node) {
    if (node instanceof YamlMap map) {
      Map<String, Object> tree = new LinkedHashMap<>();
      map.entries().forEach(entry -> tree.put(entry.name(), tree(entry.value())));
      return tree;
    }
    return node instanceof YamlList list
        ? list.items().stream().map(YamlStyles::tree).toList()
        : YamlTrees.of(node);
  }

  /** Writes a document on one line in flow style, with every string quoted. */
  static String flow(YamlNode node) {
    if (node instanceof YamlMap map) {
      return map.entries().stream()
          .map(entry -> quoted(entry.name()) + ": " + flow(entry.value()))
          .collect(Collectors.joining(", ", "{", "}"));
    }
    if (node instanceof YamlList list) {
      return list.items().stream()
          .map(YamlStyles::flow)
          .collect(Collectors.joining(", ", "[", "]"));
    }
    return scalar((YamlScalar) node);
  }

  /**
   * Writes a document in block style, with four-space indentation (also for lists) and quoted
   * strings.
   */
  static String wide(YamlNode node) {
    StringBuilder out = new StringBuilder();
    wide(node, "", out);
    return out.toString();
  }

  private static void wide(YamlNode node, String indent, StringBuilder out) {
    if (node instanceof YamlMap map) {
      for (YamlMap.Entry entry : map.entries()) {
        out.append(indent).append(entry.name()).append(":");
        value(entry.value(), indent, out);
      }
    } else if (node instanceof YamlList list) {
      for (YamlNode item : list.items()) {
        out.append(indent).append("-");
        value(item, indent, out);
      }
    }
  }

  private static void value(YamlNode node, String indent, StringBuilder out) {
    boolean isEmpty = node instanceof YamlMap map && map.entries().isEmpty()
        || node instanceof YamlList list && list.items().isEmpty();
    if (isEmpty) {
      out.append(" ").append(flow(node)).append("\n");
    } else if (node instanceof YamlScalar scalar) {
      out.append(" ").append(scalar(scalar)).append("\n");
    } else {
      out.append("\n");
      wide(node, indent + "    ", out);
    }
  }

  private static String scalar(YamlScalar scalar) {
    boolean isTyped = scalar.isPlain() && scalar.text().matches("true|false|null|[0-9.]+");
    return isTyped ? scalar.text() : quoted(scalar.text());
  }

  private static String quoted(String text) {
    return List.of("\n", "\t", "'").stream().anyMatch(text::contains)
        ? '"' + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + '"'
        : "'" + text + "'";
  }
}
