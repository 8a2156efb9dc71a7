package io.github.kafkak3s.compiler.spec;

import static io.github.kafkak3s.core.diagnostics.InputRules.MISSING_FIELD;

import io.github.kafkak3s.compiler.spec.SpecSection.ParsedEntries;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.yaml.Json;
import io.github.kafkak3s.core.yaml.JsonPointer;
import io.github.kafkak3s.core.yaml.MalformedEntry;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlScalar;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The declaration of a kafka.yaml section. Fields appear on the reference page in declaration
 * order.
 *
 * @param <M> the class that the section is parsed into
 */
final class SectionType<M extends SpecSection<M>> implements ValueType<M> {
  private final String title;
  private final Function<ParsedEntries, M> build;
  private final List<Field<M, ?>> fields = new ArrayList<>();

  /**
   * Creates a declaration without fields.
   *
   * @param title a short description, which editors show from the JSON Schema
   * @param build creates the section from validated values
   */
  SectionType(String title, Function<ParsedEntries, M> build) {
    this.title = title;
    this.build = build;
  }

  /** Declares a required field. */
  <T> Field<M, T> required(String name, ValueType<T> type, String doc) {
    return addField(new Field<>(name, type, true, Optional.empty(), "", doc));
  }

  /** Declares an optional field with a constant default. */
  <T> Field<M, T> optional(
      String name, ValueType<T> type, T fallback, String defaultDescription, String doc) {
    return addField(new Field<>(name, type, false, Optional.of(fallback), defaultDescription, doc));
  }

  /** Declares an optional field whose default is computed or absent. */
  <T> Field<M, T> optional(String name, ValueType<T> type, String defaultDescription, String doc) {
    return addField(new Field<>(name, type, false, Optional.empty(), defaultDescription, doc));
  }

  private <T> Field<M, T> addField(Field<M, T> field) {
    fields.add(field);
    return field;
  }

  List<Field<M, ?>> fields() {
    return Collections.unmodifiableList(fields);
  }

  @Override
  public Optional<M> read(YamlNode node, Findings findings) {
    if (!(node instanceof YamlMap map)) {
      return ValueTypes.reportWrongType(node, "a map", helpForNonMapValue(node), findings);
    }
    int before = findings.errorCount();
    // Use an IdentityHashMap, because the first call to a record's hashCode method takes the JVM
    // longer than parsing the whole file.
    Map<Field<?, ?>, Located<?>> values = new IdentityHashMap<>();
    Set<String> meant = UnknownFieldReporter.report(this, map, findings);
    for (Field<M, ?> field : fields) {
      YamlNode value = map.get(field.name()).orElse(null);
      boolean absent = value == null || value instanceof YamlScalar scalar && scalar.isNull();
      if (!absent) {
        Optional<?> read = field.type().read(value, findings);
        if (read.isPresent()) {
          values.put(field, Located.at(value.location(), read.get()));
        }
      } else if (field.required() && !meant.contains(field.name())) {
        findings.add(
            MISSING_FIELD,
            value == null ? map.location() : value.location(),
            "%s is missing the required field \"%s\"".formatted(dottedPathOf(map), field.name()),
            "add \"%s\" and set it to %s".formatted(field.name(), field.type().description()));
      }
    }
    if (findings.errorCount() > before) {
      return Optional.empty();
    }
    M read = build.apply(new ParsedEntries(map.location(), map.byName(), values));
    read.checkFieldConflicts(findings);
    return Optional.of(read);
  }

  @Override
  public YamlNode expandNameLists(YamlNode node) {
    if (!(node instanceof YamlMap map)) {
      return node;
    }
    YamlMap expanded = map;
    for (Field<M, ?> field : fields) {
      YamlMap.Entry entry = map.byName().get(field.name());
      if (entry != null) {
        expanded = expanded.withEntry(entry.key(), field.type().expandNameLists(entry.value()));
      }
    }
    return expanded;
  }

  /** Returns a node's path for messages, such as {@code spec.patches[0].target}. */
  static String dottedPathOf(YamlNode node) {
    StringBuilder path = new StringBuilder();
    for (String token : JsonPointer.tokens(node.pointer())) {
      path.append(
          token.matches("[0-9]{1,6}") ? "[" + token + "]" : "." + Texts.shortenForDisplay(token));
    }
    return path.isEmpty() ? "kafka.yaml" : path.toString().replaceFirst("^\\.", "");
  }

  private String helpForNonMapValue(YamlNode node) {
    String help = requiredFieldNames().isEmpty()
        ? "write {} for the defaults, or set some of these fields: "
            + String.join(", ", fieldNames())
        : "replace the value with " + description();
    return node instanceof YamlScalar scalar
        ? MalformedEntry.suggestCorrection(scalar.text())
            .map(MalformedEntry::helpFor)
            .orElse(help)
        : help;
  }

  List<String> requiredFieldNames() {
    return fields.stream().filter(Field::required).map(Field::name).toList();
  }

  List<String> fieldNames() {
    List<String> names = new ArrayList<>(fields.size());
    for (Field<M, ?> field : fields) {
      names.add(field.name());
    }
    return names;
  }

  @Override
  public Map<String, Object> schema(boolean partial) {
    Map<String, Object> properties = new LinkedHashMap<>();
    for (Field<M, ?> field : fields) {
      Map<String, Object> value = Json.object("description", field.doc());
      Map<String, Object> type = field.type().schema(partial);
      if (partial || !field.required()) {
        value.put("anyOf", List.of(type, Map.of("type", "null")));
      } else {
        value.putAll(Json.inStableOrder(type));
      }
      properties.put(field.name(), value);
    }
    Map<String, Object> schema =
        Json.object("title", title, "type", "object", "additionalProperties", false);
    List<String> required = requiredFieldNames();
    if (!partial && !required.isEmpty()) {
      schema.put("required", required);
    }
    schema.put("properties", properties);
    return schema;
  }

  /** Returns an empty section, so that an omitted section yields the defaults of its fields. */
  @Override
  public Optional<M> valueWhenOmitted(SourceLocation location) {
    return Optional.of(build.apply(new ParsedEntries(location, Map.of(), Map.of())));
  }

  @Override
  public String description() {
    List<String> required = requiredFieldNames();
    return switch (required.size()) {
      case 0 -> "a map";
      case 1 -> "a map with the field " + Texts.quote(required.get(0));
      default -> "a map with the fields " + Texts.quoteAll(required);
    };
  }

  @Override
  public String describeForReferencePage(Map<String, String> types) {
    return "a map";
  }

  @Override
  public Map<String, SectionType<?>> nestedSections() {
    return Map.of("", this);
  }
}
