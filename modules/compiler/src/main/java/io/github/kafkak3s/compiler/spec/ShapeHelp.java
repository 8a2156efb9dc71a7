package io.github.kafkak3s.compiler.spec;

import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.yaml.YamlList;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlScalar;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/** Writes help that shows the user's own entry in the shape that kafka.yaml expects. */
final class ShapeHelp {
  private static final String NAME = "name";
  private static final String OMITTED = "…";

  private ShapeHelp() {}

  /** Returns the help for a list such as {@code [{name: orders, partitions: 3}]}. */
  static String forListInsteadOfMap(YamlList list) {
    String help = "write each entry as \"name: value\", without '-'";
    if (list.items().isEmpty()
        || !(list.items().get(0) instanceof YamlMap item)
        || item.textAt(NAME).isEmpty()) {
      return help;
    }
    List<YamlMap.Entry> others =
        item.entries().stream().filter(entry -> !entry.name().equals(NAME)).toList();
    // Kubernetes writes environment variables as a list of names and values.
    boolean isVariable = others.size() == 1 && others.get(0).name().equals("value");
    String name = item.textAt(NAME);
    return "use each name as a key, without '-' and \"name:\", as in \"%s\""
        .formatted(isVariable ? entry(name, others.get(0).value()) : name + ": " + flowMap(others));
  }

  /** Returns the help for a config property whose name is split over nested maps. */
  static String forNestedProperty(String name, YamlMap nested) {
    if (nested.entries().isEmpty()) {
      return "";
    }
    YamlMap.Entry first = nested.entries().iterator().next();
    String joined = name + "." + first.name();
    return first.value() instanceof YamlMap deeper
        ? forNestedProperty(joined, deeper)
        : "write the whole property name on one line, as in \"%s\""
            .formatted(entry(joined, first.value()));
  }

  /** Omits a value that may be confidential, or that is too long for a message. */
  private static String entry(String name, YamlNode value) {
    String text = flow(value);
    boolean isShown =
        !PlaintextSecrets.isSecretName(name) && Texts.shortenForDisplay(text).equals(text);
    return name + ": " + (isShown ? text : OMITTED);
  }

  private static String flowMap(Collection<YamlMap.Entry> entries) {
    return entries.stream()
        .map(entry -> entry(entry.name(), entry.value()))
        .collect(Collectors.joining(", ", "{", "}"));
  }

  private static String flow(YamlNode node) {
    if (node instanceof YamlMap map) {
      return flowMap(map.entries());
    }
    if (node instanceof YamlList list) {
      return list.items().stream().map(ShapeHelp::flow).collect(Collectors.joining(", ", "[", "]"));
    }
    YamlScalar scalar = (YamlScalar) node;
    boolean needsNoQuotes = scalar.isPlain() && !scalar.text().matches(".*[,\\[\\]{}].*");
    return needsNoQuotes ? scalar.text() : "'" + scalar.text().replace("'", "''") + "'";
  }
}
