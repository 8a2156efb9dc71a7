package io.github.kafkak3s.compiler.render;

import io.fabric8.kubernetes.api.model.AnyType;
import io.fabric8.kubernetes.api.model.KubernetesResource;
import io.fabric8.kubernetes.api.model.Quantity;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Converts a Kubernetes model object to a tree of maps, lists and scalars by reflection. The
 * model's field names match the Kubernetes API, so no JSON mapper is needed. Loading a mapper would
 * take longer than the rest of the {@code generate} goal.
 *
 * <p>Nulls, empty lists and empty maps are omitted. Empty objects are kept, because
 * {@code emptyDir: {}} and {@code namespaceSelector: {}} are meaningful.
 */
final class ObjectTree {
  private static final String ADDITIONAL_PROPERTIES = "additionalProperties";

  private ObjectTree() {}

  /** Returns a new, mutable tree for the object. */
  static Map<String, Object> of(KubernetesResource object) {
    Map<String, Object> tree = new LinkedHashMap<>();
    for (Field field : object.getClass().getDeclaredFields()) {
      if (Modifier.isStatic(field.getModifiers())) {
        continue;
      }
      if (field.getName().equals(ADDITIONAL_PROPERTIES)) {
        copyNonEmptyEntries((Map<?, ?>) readFieldValue(field, object), tree);
      } else {
        putUnlessEmpty(tree, jsonName(field), readFieldValue(field, object));
      }
    }
    return tree;
  }

  /**
   * Returns a field's API name, without the leading underscore that the model uses to avoid Java
   * keywords.
   */
  static String jsonName(Field field) {
    String name = field.getName();
    return name.startsWith("_") ? name.substring(1) : name;
  }

  private static Object readFieldValue(Field field, Object object) {
    try {
      field.setAccessible(true);
      return field.get(object);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(field.toString(), e);
    }
  }

  private static void copyNonEmptyEntries(Map<?, ?> source, Map<String, Object> target) {
    for (Map.Entry<?, ?> entry : source.entrySet()) {
      putUnlessEmpty(target, (String) entry.getKey(), entry.getValue());
    }
  }

  private static void putUnlessEmpty(Map<String, Object> target, String key, Object value) {
    boolean absent = value == null
        || value instanceof Map<?, ?> map && map.isEmpty()
        || value instanceof Collection<?> list && list.isEmpty();
    if (!absent) {
      target.put(key, toTreeValue(value));
    }
  }

  private static Object toTreeValue(Object value) {
    if (value instanceof String || value instanceof Number || value instanceof Boolean) {
      return value;
    }
    if (value instanceof Quantity quantity) {
      return quantity.getAmount() + (quantity.getFormat() == null ? "" : quantity.getFormat());
    }
    if (value instanceof AnyType any) {
      return any.getValue();
    }
    if (value instanceof Map<?, ?> map) {
      Map<String, Object> tree = new LinkedHashMap<>();
      copyNonEmptyEntries(map, tree);
      return tree;
    }
    if (value instanceof Collection<?> items) {
      List<Object> tree = new ArrayList<>(items.size());
      for (Object item : items) {
        tree.add(toTreeValue(item));
      }
      return tree;
    }
    if (value instanceof KubernetesResource object) {
      return of(object);
    }
    throw new IllegalStateException("no tree for " + value.getClass().getName());
  }
}
