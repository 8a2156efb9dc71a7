package io.github.kafkak3s.compiler.spec;

import static io.github.kafkak3s.core.diagnostics.InputRules.UNKNOWN_FIELD;
import static io.github.kafkak3s.core.diagnostics.InputRules.WRONG_TYPE;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.NearestName;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.kubernetes.ApiFields;
import io.github.kafkak3s.core.yaml.Json;
import io.github.kafkak3s.core.yaml.YamlList;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.core.yaml.YamlTrees;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The value type of a pod spec field. Values are validated against the Kubernetes schema and parsed
 * into maps, lists and scalars.
 *
 * @param name the field name
 * @param strictType an optional type with stricter checks than the Kubernetes schema
 */
record PodFieldType(String name, Optional<ValueType<?>> strictType) implements ValueType<Object> {
  /** Returns the Kubernetes schema of a pod spec. */
  static ApiFields.Type podSpecSchema() {
    return ApiFields.instance()
        .findSchema("apps/v1", "StatefulSet")
        .map(type -> type.fieldType("spec").fieldType("template").fieldType("spec"))
        .orElseThrow();
  }

  @Override
  public Optional<Object> read(YamlNode node, Findings findings) {
    int before = findings.errorCount();
    strictType.ifPresent(type -> type.read(node, findings));
    Object tree = findings.errorCount() > before
        ? null
        : parseValue(node, podSpecSchema().fieldType(name), findings);
    return findings.errorCount() > before ? Optional.empty() : Optional.ofNullable(tree);
  }

  private static Object parseValue(YamlNode node, ApiFields.Type type, Findings findings) {
    ApiFields.Shape shape = type.shape();
    if (shape == ApiFields.Shape.ANY) {
      return YamlTrees.toSortedTree(node);
    }
    boolean isMap = shape == ApiFields.Shape.OBJECT || shape == ApiFields.Shape.MAP;
    if (isMap && node instanceof YamlMap map) {
      return parseFields(map, type, findings);
    }
    boolean isList = shape == ApiFields.Shape.LIST;
    if (isList && node instanceof YamlList list) {
      return parseItems(list, type, findings);
    }
    return !isMap && !isList && node instanceof YamlScalar scalar && !scalar.isNull()
        ? parseScalar(scalar, shape, findings)
        : ValueTypes.reportWrongType(node, describeShape(shape), findings).orElse(null);
  }

  private static Map<String, Object> parseFields(
      YamlMap map, ApiFields.Type type, Findings findings) {
    Map<String, Object> fields = new TreeMap<>();
    for (YamlMap.Entry entry : map.entries()) {
      ApiFields.Type field = type.fieldType(entry.name());
      if (field == null) {
        findings.add(
            UNKNOWN_FIELD,
            entry.keyLocation(),
            "%s has no field \"%s\""
                .formatted(SectionType.dottedPathOf(map), Texts.shortenForDisplay(entry.name())),
            NearestName.didYouMeanHint(entry.name(), type.fields().keySet()));
      } else if (entry.name().endsWith("Seconds")
          && DurationText.parse(entry.value().textAt()).isPresent()) {
        TimeTypes.seconds(0, Integer.MAX_VALUE)
            .read(entry.value(), findings)
            .ifPresent(seconds -> fields.put(entry.name(), seconds.longValue()));
      } else if (!(entry.value() instanceof YamlScalar scalar && scalar.isNull())) {
        fields.put(entry.name(), parseValue(entry.value(), field, findings));
      }
    }
    return fields;
  }

  private static List<Object> parseItems(YamlList list, ApiFields.Type type, Findings findings) {
    List<Object> items = new ArrayList<>();
    for (YamlNode item : list.items()) {
      items.add(parseValue(item, type.item().orElseThrow(), findings));
    }
    return items;
  }

  private static Object parseScalar(YamlScalar scalar, ApiFields.Shape shape, Findings findings) {
    Object typed = YamlTrees.toSortedTree(scalar);
    Object value = switch (shape) {
      case INTEGER -> typed instanceof Long ? typed : null;
      case NUMBER -> typed instanceof Number ? typed : null;
      case BOOLEAN -> typed instanceof Boolean ? typed : null;
      case PORT -> typed instanceof Long ? typed : scalar.text();
      default -> scalar.text();
    };
    if (value == null) {
      ValueTypes.reportInvalid(scalar, describeShape(shape), "", WRONG_TYPE, findings);
    }
    return value;
  }

  private static String describeShape(ApiFields.Shape shape) {
    return switch (shape) {
      case OBJECT, MAP -> "a map";
      case LIST -> "a list";
      case INTEGER -> "an integer";
      case NUMBER -> "a number";
      case BOOLEAN -> "true or false";
      default -> "text";
    };
  }

  @Override
  public Map<String, Object> schema(boolean partial) {
    return strictType.isPresent()
        ? strictType.get().schema(partial)
        : toJsonSchema(podSpecSchema().fieldType(name));
  }

  private static Map<String, Object> toJsonSchema(ApiFields.Type type) {
    return switch (type.shape()) {
      case OBJECT -> {
        Map<String, Object> properties = new LinkedHashMap<>();
        type.fields().forEach((name, field) -> properties.put(name, toJsonSchema(field)));
        yield Json.object(
            "type", "object", "additionalProperties", false, "properties", properties);
      }
      case MAP ->
        Json.object(
            "type", "object", "additionalProperties", toJsonSchema(type.item().orElseThrow()));
      case LIST ->
        Json.object("type", "array", "items", toJsonSchema(type.item().orElseThrow()));
      case INTEGER -> Map.of("type", "integer");
      case NUMBER -> Map.of("type", "number");
      case BOOLEAN -> Map.of("type", "boolean");
      case ANY -> Map.of();
      default -> Map.of("type", List.of("string", "number", "boolean"));
    };
  }

  @Override
  public String description() {
    return strictType
        .map(ValueType::description)
        .orElseGet(
            () -> describeShape(podSpecSchema().fieldType(name).shape()) + ", as in a pod spec");
  }

  @Override
  public String describeForReferencePage(Map<String, String> types) {
    return strictType
        .map(type -> type.describeForReferencePage(types))
        .orElseGet(this::description);
  }

  @Override
  public Map<String, SectionType<?>> nestedSections() {
    return strictType.map(ValueType::nestedSections).orElse(Map.of());
  }
}
