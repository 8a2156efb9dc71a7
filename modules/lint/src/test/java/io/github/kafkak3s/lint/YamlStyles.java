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
  static Object toTree(YamlNode node) {
    if (node instanceof YamlMap map) {
      Map<String, Object> tree = new LinkedHashMap<>();
      map.entries().forEach(entry -> tree.put(entry.name(), toTree(entry.value())));
      return tree;
    }
    return node instanceof YamlList list
        ? list.items().stream().map(YamlStyles::toTree).toList()
        : YamlTrees.toSortedTree(node);
  }

  /** Writes a document on one line in flow style, with every string quoted. */
  static String toFlowStyle(YamlNode node) {
    if (node instanceof YamlMap map) {
      return map.entries().stream()
          .map(entry -> quote(entry.name()) + ": " + toFlowStyle(entry.value()))
          .collect(Collectors.joining(", ", "{", "}"));
    }
    if (node instanceof YamlList list) {
      return list.items().stream()
          .map(YamlStyles::toFlowStyle)
          .collect(Collectors.joining(", ", "[", "]"));
    }
    return formatScalar((YamlScalar) node);
  }

  /**
   * Writes a document in block style, with four-space indentation (also for lists) and quoted
   * strings.
   */
  static String writeWideBlockStyle(YamlNode node) {
    StringBuilder out = new StringBuilder();
    writeWideBlockStyle(node, "", out);
    return out.toString();
  }

  private static void writeWideBlockStyle(YamlNode node, String indent, StringBuilder out) {
    if (node instanceof YamlMap map) {
      for (YamlMap.Entry entry : map.entries()) {
        out.append(indent).append(entry.name()).append(":");
        appendValue(entry.value(), indent, out);
      }
    } else if (node instanceof YamlList list) {
      for (YamlNode item : list.items()) {
        out.append(indent).append("-");
        appendValue(item, indent, out);
      }
    }
  }

  private static void appendValue(YamlNode node, String indent, StringBuilder out) {
    boolean isEmpty = node instanceof YamlMap map && map.entries().isEmpty()
        || node instanceof YamlList list && list.items().isEmpty();
    if (isEmpty) {
      out.append(" ").append(toFlowStyle(node)).append("\n");
    } else if (node instanceof YamlScalar scalar) {
      out.append(" ").append(formatScalar(scalar)).append("\n");
    } else {
      out.append("\n");
      writeWideBlockStyle(node, indent + "    ", out);
    }
  }

  private static String formatScalar(YamlScalar scalar) {
    boolean isTyped = scalar.isPlain() && scalar.text().matches("true|false|null|[0-9.]+");
    return isTyped ? scalar.text() : quote(scalar.text());
  }

  private static String quote(String text) {
    return List.of("\n", "\t", "'").stream().anyMatch(text::contains)
        ? '"' + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + '"'
        : "'" + text + "'";
  }
}
