package io.github.kafkak3s.compiler.spec;

import static io.github.kafkak3s.core.diagnostics.InputRules.WRONG_TYPE;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.yaml.Json;
import io.github.kafkak3s.core.yaml.YamlList;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlScalar;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The type behind {@link ValueTypes#mapOf}. */
record MapType<T>(ValueType<String> key, ValueType<T> value)
    implements ValueType<Map<String, Located<T>>> {
  @Override
  public Optional<Map<String, Located<T>>> read(YamlNode written, Findings findings) {
    YamlNode node = expandNameLists(written);
    if (node instanceof YamlList list) {
      return ValueTypes.reportWrongType(
          node, description(), ShapeHelp.forListInsteadOfMap(list), findings);
    }
    if (!(node instanceof YamlMap map)) {
      return ValueTypes.reportWrongType(node, description(), findings);
    }
    if (reportIfIndentationMissing(map, findings)) {
      return Optional.empty();
    }
    Map<String, Located<T>> values = new LinkedHashMap<>();
    for (YamlMap.Entry entry : map.entries()) {
      key.read(entry.key(), findings);
      boolean isNameOnly = value instanceof SectionType<?> && isNull(entry.value());
      Optional<T> read = value.read(isNameOnly ? entry.key().emptyMap() : entry.value(), findings);
      if (read.isPresent()) {
        values.put(entry.name(), Located.at(entry.keyLocation(), read.get()));
      }
    }
    return Optional.of(values);
  }

  @Override
  public YamlNode expandNameLists(YamlNode node) {
    if (!(node instanceof YamlList list) || !acceptsNamesOnly()) {
      return node;
    }
    Map<String, YamlMap.Entry> entries = new LinkedHashMap<>();
    for (YamlNode item : list.items()) {
      if (!(item instanceof YamlScalar name) || name.isNull()) {
        return node;
      }
      entries.put(name.text(), new YamlMap.Entry(name, name.emptyMap()));
    }
    return list.emptyMap().withEntries(entries);
  }

  /** Returns whether a name alone is a complete entry. */
  private boolean acceptsNamesOnly() {
    return value instanceof SectionType<?> section
        && section.requiredFieldNames().isEmpty();
  }

  @Override
  public Map<String, Object> schema(boolean partial) {
    Map<String, Object> schema = acceptsNamesOnly()
        ? Json.object("type", List.of("object", "array"), "items", key.schema(partial))
        : Json.object("type", "object");
    Map<String, Object> type = value.schema(partial);
    Object pattern = key.schema(partial).get("pattern");
    if (pattern != null) {
      schema.put("propertyNames", Map.of("pattern", pattern));
    }
    schema.put(
        "additionalProperties",
        partial || acceptsNamesOnly()
            ? Map.of("anyOf", List.of(type, Map.of("type", "null")))
            : type);
    return schema;
  }

  /**
   * Reports a field that is not indented below the name of a map entry, such as {@code replicas}
   * directly under {@code nodePools}. Returns whether such a field was found.
   */
  private boolean reportIfIndentationMissing(YamlMap map, Findings findings) {
    YamlMap.Entry named = null;
    for (YamlMap.Entry entry : map.entries()) {
      if (!isEntryFieldName(entry.name()) || looksLikeEntry(entry.value())) {
        named = entry;
      } else if (named == null) {
        findings.add(
            WRONG_TYPE,
            entry.keyLocation(),
            ("the field \"%s\" is directly under %s, but it belongs one level deeper, under a name that you choose")
                .formatted(entry.name(), SectionType.dottedPathOf(map)),
            "add a line such as \"my-name:\" above this field, and indent the fields under that line");
        return true;
      } else {
        String name = Texts.shortenForDisplay(named.name());
        findings.add(
            WRONG_TYPE,
            entry.keyLocation(),
            "the field \"%s\" is not indented under \"%s\"".formatted(entry.name(), name),
            "indent all fields of \"%s\" one level deeper than that name".formatted(name));
        return true;
      }
    }
    return false;
  }

  /**
   * Returns whether a node looks like an entry: it is empty or has one of the entry type's fields.
   */
  private boolean looksLikeEntry(YamlNode node) {
    return isNull(node)
        || (node instanceof YamlMap map
            && (map.entries().isEmpty()
                || map.entries().stream().anyMatch(entry -> isEntryFieldName(entry.name()))));
  }

  private static boolean isNull(YamlNode node) {
    return node instanceof YamlScalar scalar && scalar.isNull();
  }

  private boolean isEntryFieldName(String name) {
    SectionType<?> shape = value.nestedSections().get("");
    return shape != null && shape.fieldNames().contains(name);
  }

  @Override
  public String description() {
    return value instanceof SectionType<?> ? "a map of names and their settings" : "a map";
  }

  @Override
  public String describeForReferencePage(Map<String, String> types) {
    return "a map from %s to %s"
        .formatted(key.describeForReferencePage(types), value.describeForReferencePage(types));
  }

  @Override
  public Map<String, SectionType<?>> nestedSections() {
    return ValueTypes.prefixPaths(".<name>", value.nestedSections());
  }
}
