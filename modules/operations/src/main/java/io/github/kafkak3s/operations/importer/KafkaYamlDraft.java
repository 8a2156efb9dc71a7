package io.github.kafkak3s.operations.importer;

import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.yaml.CommentedYamlWriter;
import io.github.kafkak3s.core.yaml.YamlTrees;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** A mutable kafka.yaml under construction. Values and comments are addressed by key path. */
final class KafkaYamlDraft {
  private static final int MAX_TOPIC_OR_USER_COMMENTS = 5;

  /** The kafka.yaml fields that can have hundreds of entries. */
  static final Set<String> BULK_FIELDS = Set.of("topics", "users");

  private final Map<String, Object> tree = new LinkedHashMap<>();
  private final Map<List<String>, List<String>> remarks = new LinkedHashMap<>();
  private final Set<List<String>> declared = new HashSet<>();

  /** Sets a value, creating parent maps as needed. Empty values are ignored. */
  void put(Object value, String... path) {
    put(value, List.of(path));
  }

  void put(Object value, List<String> path) {
    boolean isEmpty =
        value == null || value.equals("") || value.equals(Map.of()) || value.equals(List.of());
    if (!isEmpty) {
      getOrCreateMap(tree, path.subList(0, path.size() - 1))
          .put(path.get(path.size() - 1), deepCopy(value));
    }
  }

  /** Adds a map that is kept even when empty, such as a topic declaration. */
  void putMapEvenIfEmpty(Map<String, Object> value, List<String> path) {
    declared.add(path);
    Map<String, Object> map = getOrCreateMap(tree, path);
    value.forEach((key, inner) -> map.put(key, deepCopy(inner)));
  }

  private static Object deepCopy(Object value) {
    if (value instanceof Map<?, ?> map) {
      Map<String, Object> copy = new LinkedHashMap<>();
      map.forEach((key, inner) -> copy.put((String) key, deepCopy(inner)));
      return copy;
    }
    return value;
  }

  /** Removes a value and any parent maps that become empty, but keeps their comments. */
  void remove(List<String> path) {
    Object above = valueAt(path.subList(0, path.size() - 1));
    if (above instanceof Map<?, ?> map) {
      map.remove(path.get(path.size() - 1));
      if (map.isEmpty() && !declared.contains(path.subList(0, path.size() - 1))) {
        remove(path.subList(0, path.size() - 1));
      }
    }
  }

  /** Returns a copy without the value at the given path. */
  KafkaYamlDraft without(List<String> path) {
    KafkaYamlDraft other = new KafkaYamlDraft();
    tree.forEach((key, value) -> other.tree.put(key, deepCopy(value)));
    remarks.forEach((about, texts) -> other.remarks.put(about, new ArrayList<>(texts)));
    other.declared.addAll(declared);
    other.remove(path);
    return other;
  }

  /** Returns the value at a path, or null if there is none. */
  Object valueAt(List<String> path) {
    return YamlTrees.valueAt(tree, path.toArray(String[]::new));
  }

  void addComment(String text, List<String> path) {
    if (!text.isEmpty()) {
      remarks.computeIfAbsent(path, about -> new ArrayList<>()).add(Texts.escapeInvisible(text));
    }
  }

  /** Returns the paths of all non-map values, in order. */
  List<List<String>> leafPaths() {
    List<List<String>> leaves = new ArrayList<>();
    addLeaves(tree, List.of(), leaves);
    return leaves;
  }

  private static void addLeaves(Object value, List<String> path, List<List<String>> leaves) {
    if (value instanceof Map<?, ?> map) {
      for (Map.Entry<?, ?> entry : map.entrySet()) {
        List<String> below = new ArrayList<>(path);
        below.add((String) entry.getKey());
        addLeaves(entry.getValue(), List.copyOf(below), leaves);
      }
    } else {
      leaves.add(path);
    }
  }

  String toYaml() {
    return CommentedYamlWriter.write(tree, shortenedComments());
  }

  /**
   * Returns the comments, but only those of the first few topics and users, to keep the file
   * readable.
   */
  private Map<List<String>, List<String>> shortenedComments() {
    Map<List<String>, List<String>> shown = new LinkedHashMap<>(remarks);
    for (String field : new TreeSet<>(BULK_FIELDS)) {
      List<List<String>> hidden = remarks.keySet().stream()
          .filter(path -> path.size() > 2 && path.get(1).equals(field))
          .skip(MAX_TOPIC_OR_USER_COMMENTS)
          .toList();
      hidden.forEach(shown::remove);
      if (!hidden.isEmpty()) {
        shown.put(
            List.of(KafkaYamlComposer.SPEC, field, ""),
            List.of("The output of init lists further differences in these %s (%s more)."
                .formatted(field, hidden.size())));
      }
    }
    return shown;
  }

  @SuppressWarnings("unchecked")
  private static Map<String, Object> getOrCreateMap(Map<String, Object> tree, List<String> path) {
    Map<String, Object> map = tree;
    for (String key : path) {
      map = (Map<String, Object>) map.computeIfAbsent(key, name -> new LinkedHashMap<>());
    }
    return map;
  }
}
