package io.github.kafkak3s.lint;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kubernetes.ApiFields;
import io.github.kafkak3s.core.yaml.JsonPointer;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlReader;
import io.github.kafkak3s.core.yaml.YamlTrees;
import io.github.kafkak3s.core.yaml.YamlWriter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A mutable copy of the Kubernetes object that contains a finding, together with the finding's path
 * in that object.
 */
final class EditableObject {
  private final List<Object> documents = new ArrayList<>();
  private final Map<String, Object> object;
  private final List<String> path;

  private record TypedMap(Map<String, Object> map, Optional<ApiFields.Type> type) {}

  /**
   * Parses a file and selects the object at a source location. The last token of the location's
   * JSON pointer may refer to a value that does not exist yet.
   */
  @SuppressWarnings("unchecked")
  EditableObject(String text, SourceLocation location) {
    Object found = Map.of();
    for (YamlNode node :
        YamlReader.readAll(location.file(), text, YamlLimits.MANIFESTS, new Findings())) {
      Object tree = mutableCopy(YamlTrees.toOrderedTree(node));
      documents.add(tree);
      found = node.line() <= location.line() ? tree : found;
    }
    object = found instanceof Map ? (Map<String, Object>) found : new LinkedHashMap<>();
    path = JsonPointer.tokens(location.pointer());
  }

  private static Object mutableCopy(Object tree) {
    if (tree instanceof Map<?, ?> map) {
      Map<String, Object> copy = new LinkedHashMap<>();
      map.forEach((key, value) -> copy.put((String) key, mutableCopy(value)));
      copy.values().removeIf(value -> value == null); // As the API server does.
      return copy;
    }
    return tree instanceof List<?> list
        ? list.stream()
            .map(EditableObject::mutableCopy)
            .collect(Collectors.toCollection(ArrayList::new))
        : tree;
  }

  /** Parses a YAML value from a help text. */
  static Object parseValue(String text) {
    return mutableCopy(YamlTrees.toOrderedTree(
        YamlReader.readSingleDocument("help", text, YamlLimits.MANIFESTS, new Findings())
            .orElseThrow()));
  }

  /** Returns the text of the file, including the edits. */
  String text() {
    return documents.stream().map(YamlWriter::write).collect(Collectors.joining("---\n"));
  }

  void addDocument(Object document) {
    documents.add(mutableCopy(document));
  }

  /** Returns the object of the given kind and name in the same file. */
  Map<String, Object> findObject(String kind, String name) {
    return documents.stream()
        .map(EditableObject::asMap)
        .filter(each -> kind.equals(each.get("kind"))
            && name.equals(getOrCreateNestedMap(each, "metadata").get("name")))
        .findFirst()
        .orElseThrow();
  }

  /**
   * Adds a copy of an object, with the suffix {@code -clients} in its name, and returns the copy's
   * spec.
   */
  Map<String, Object> addClientsCopy(String kind, String name) {
    Map<String, Object> copy = asMap(mutableCopy(findObject(kind, name)));
    getOrCreateNestedMap(copy, "metadata").put("name", name + "-clients");
    documents.add(copy);
    return getOrCreateNestedMap(copy, "spec");
  }

  long countWorkloads() {
    return documents.stream()
        .filter(each -> String.valueOf(asMap(each).get("kind")).matches("StatefulSet|Deployment"))
        .count();
  }

  Map<String, Object> object() {
    return object;
  }

  /** Returns the value at the given JSON pointer tokens, or null if there is none. */
  private Object valueAt(List<String> tokens) {
    Object value = object;
    for (String token : tokens) {
      value = value instanceof Map<?, ?> map
          ? map.get(token)
          : value instanceof List<?> list ? list.get(Integer.parseInt(token)) : null;
    }
    return value;
  }

  /** Replaces the value at the finding's location. */
  @SuppressWarnings("unchecked")
  boolean replaceValue(Object value) {
    if (path.isEmpty()) {
      return false;
    }
    Object parent = valueAt(path.subList(0, path.size() - 1));
    String last = path.get(path.size() - 1);
    if (parent instanceof Map) {
      ((Map<String, Object>) parent).put(last, value);
    } else if (parent instanceof List) {
      ((List<Object>) parent).set(Integer.parseInt(last), value);
    }
    return parent != null;
  }

  /** Removes the value at the finding's location. */
  boolean removeValue() {
    if (path.isEmpty()) {
      return documents.remove(object);
    }
    Object parent = valueAt(path.subList(0, path.size() - 1));
    String last = path.get(path.size() - 1);
    return parent instanceof Map<?, ?> map
        ? map.remove(last) != null
        : parent instanceof List<?> list && list.remove(Integer.parseInt(last)) != null;
  }

  /**
   * Returns the map that contains a field, or that may contain the field according to the
   * Kubernetes schema. Searches the ancestors of the finding's location from the inside out, and
   * then their descendants.
   */
  Optional<Map<String, Object>> mapWithField(String field) {
    List<TypedMap> above = ancestors();
    for (int i = above.size() - 1; i >= 0; i--) {
      if (mayHaveField(above.get(i), field)) {
        return Optional.of(above.get(i).map());
      }
    }
    Deque<TypedMap> below = new ArrayDeque<>(above);
    while (!below.isEmpty()) {
      TypedMap step = below.removeLast();
      if (mayHaveField(step, field)) {
        return Optional.of(step.map());
      }
      step.map().forEach((name, value) -> stepInto(step, name, value).ifPresent(below::addFirst));
    }
    return Optional.empty();
  }

  private static boolean mayHaveField(TypedMap step, String field) {
    return step.map().containsKey(field)
        || step.type()
            .filter(type -> type.shape() != ApiFields.Shape.MAP && type.fieldType(field) != null)
            .isPresent();
  }

  private List<TypedMap> ancestors() {
    Optional<ApiFields.Type> kind = ApiFields.instance()
        .findSchema(String.valueOf(object.get("apiVersion")), String.valueOf(object.get("kind")));
    List<TypedMap> steps = new ArrayList<>(List.of(new TypedMap(object, kind)));
    Object value = object;
    TypedMap last = steps.get(0);
    for (String token : path) {
      if (value instanceof Map<?, ?> map) {
        value = map.get(token);
        Optional<TypedMap> next = stepInto(last, token, value);
        if (next.isPresent()) {
          last = next.get();
          steps.add(last);
        } else if (value instanceof List) {
          last = new TypedMap(Map.of(), last.type().map(type -> type.fieldType(token)));
        }
      } else if (value instanceof List<?> list) {
        value = list.get(Integer.parseInt(token));
        if (value instanceof Map) {
          last = new TypedMap(asMap(value), last.type().flatMap(ApiFields.Type::item));
          steps.add(last);
        }
      }
    }
    return steps;
  }

  /**
   * Returns a field's map value together with its schema type, or empty if the value is not a map.
   */
  private static Optional<TypedMap> stepInto(TypedMap step, String name, Object value) {
    Optional<ApiFields.Type> type = step.type().map(each -> each.fieldType(name));
    return value instanceof Map ? Optional.of(new TypedMap(asMap(value), type)) : Optional.empty();
  }

  @SuppressWarnings("unchecked")
  static Map<String, Object> asMap(Object value) {
    return (Map<String, Object>) value;
  }

  /** Returns the nested map at the given keys, creating missing maps. */
  static Map<String, Object> getOrCreateNestedMap(Map<String, Object> map, String... keys) {
    Map<String, Object> last = map;
    for (String key : keys) {
      last = asMap(last.computeIfAbsent(key, any -> new LinkedHashMap<String, Object>()));
    }
    return last;
  }

  /** Returns the pod template of a workload, or the object itself if it is a Pod. */
  Map<String, Object> podTemplate() {
    return object.get("kind").equals("Pod")
        ? object
        : object.get("kind").equals("CronJob")
            ? getOrCreateNestedMap(object, "spec", "jobTemplate", "spec", "template")
            : getOrCreateNestedMap(object, "spec", "template");
  }

  /**
   * Returns the container that the finding is in, or all containers of the pod if the finding is
   * elsewhere.
   */
  List<Map<String, Object>> containers() {
    List<String> templated =
        object.get("kind").equals("Pod") ? List.of("spec") : List.of("spec", "template", "spec");
    int depth = templated.size() + 2;
    if (path.size() >= depth && path.get(templated.size()).endsWith("ontainers")) {
      return List.of(asMap(valueAt(path.subList(0, depth))));
    }
    List<Map<String, Object>> containers = new ArrayList<>();
    for (String field : List.of("containers", "initContainers")) {
      if (valueAt(templated) instanceof Map<?, ?> spec && spec.get(field) instanceof List<?> all) {
        all.forEach(each -> containers.add(asMap(each)));
      }
    }
    return containers;
  }
}
