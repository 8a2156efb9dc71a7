package io.github.kafkak3s.compiler.spec;

import static io.github.kafkak3s.core.diagnostics.InputRules.MISSING_FIELD;

import io.github.kafkak3s.compiler.spec.SpecSection.ParsedEntries;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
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
   * @param title a short description for the reference page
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
      return ValueTypes.reportWrongType(
          node, "a map of fields", helpForNonMapValue(node), findings);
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
            "the field \"%s\" is missing in %s".formatted(field.name(), dottedPathOf(map)),
            "add \"%s\": %s".formatted(field.name(), field.type().description()));
      }
    }
    if (findings.errorCount() > before) {
      return Optional.empty();
    }
    M read = build.apply(new ParsedEntries(map.location(), map.byName(), values));
    read.checkFieldConflicts(findings);
    return Optional.of(read);
  }

  /** Returns a map's path for messages, such as {@code spec.nodePools.kafka}. */
  static String dottedPathOf(YamlNode map) {
    String path = String.join(".", JsonPointer.tokens(map.pointer()));
    return path.isEmpty() ? "kafka.yaml" : path;
  }

  private String helpForNonMapValue(YamlNode node) {
    String list = String.join(", ", fieldNames());
    if (!(node instanceof YamlScalar scalar)) {
      return "its fields are " + list;
    }
    if (scalar.isNull() && fields.stream().noneMatch(Field::required)) {
      return "write {} for the defaults, or any of its fields: " + list;
    }
    return MalformedEntry.suggestCorrection(scalar.text())
        .map(e -> "write " + e)
        .orElse("its fields are " + list);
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
        value.putAll(type);
      }
      properties.put(field.name(), value);
    }
    Map<String, Object> schema = Json.object("type", "object", "additionalProperties", false);
    List<String> required =
        fields.stream().filter(Field::required).map(Field::name).toList();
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
    return "a map: " + title;
  }

  @Override
  public Map<String, SectionType<?>> nestedSections() {
    return Map.of("", this);
  }
}
