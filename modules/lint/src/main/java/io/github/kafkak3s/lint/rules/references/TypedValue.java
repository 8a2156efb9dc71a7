package io.github.kafkak3s.lint.rules.references;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kubernetes.ApiFields;
import io.github.kafkak3s.core.kubernetes.ApiFields.Shape;
import io.github.kafkak3s.core.kubernetes.ApiFields.Type;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A YAML value together with its type in the Kubernetes OpenAPI schema.
 *
 * @param name the name of the field or enclosing list, or an empty string for the object itself
 * @param node the YAML value
 * @param type the type that the schema declares
 * @param location the source location of the value's key, or of the leading dash if the value is a
 *     list item
 */
record TypedValue(String name, YamlNode node, Type type, SourceLocation location) {
  private static final String METADATA = "metadata";

  /**
   * Returns all values of an object, parents first. For an unknown kind, returns only the metadata
   * values.
   */
  static List<TypedValue> allValuesOf(K8sObject object) {
    Optional<Type> type =
        ApiFields.instance().findSchema(object.node().textAt("apiVersion"), object.kind());
    List<TypedValue> values = new ArrayList<>();
    if (type.isPresent()) {
      addRecursively(new TypedValue("", object.node(), type.get(), object.location()), values);
    } else if (object.node().at(METADATA) instanceof YamlMap metadata) {
      Type any = ApiFields.instance().findSchema("v1", "ConfigMap").orElseThrow();
      SourceLocation location = object.keyLocationOf(METADATA);
      addRecursively(new TypedValue(METADATA, metadata, any.fieldType(METADATA), location), values);
    }
    return values;
  }

  private static void addRecursively(TypedValue value, List<TypedValue> values) {
    values.add(value);
    Type type = value.type;
    for (YamlMap.Entry entry : value.node.entriesAt()) {
      Type field = type.fieldType(entry.name());
      if (field != null) {
        addRecursively(
            new TypedValue(entry.name(), entry.value(), field, entry.keyLocation()), values);
      }
    }
    if (type.shape() == Shape.LIST) {
      for (YamlNode item : value.node.itemsAt()) {
        addRecursively(
            new TypedValue(value.name, item, type.item().orElseThrow(), item.location()), values);
      }
    }
  }

  /** Returns whether this value is an empty list item where the schema expects an object. */
  boolean isEmptyItem() {
    return type.shape() == Shape.OBJECT
        && node instanceof YamlScalar scalar
        && scalar.isNull()
        && location.equals(node.location());
  }

  /** Returns the dotted field path, such as {@code spec.template.spec.containers.0.image}. */
  String path() {
    return path(node);
  }

  /** Returns the dotted field path of a YAML node. */
  static String path(YamlNode node) {
    return node.pointer().isEmpty() ? "" : node.pointer().substring(1).replace('/', '.');
  }
}
