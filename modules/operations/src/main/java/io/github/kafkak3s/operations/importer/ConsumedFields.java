package io.github.kafkak3s.operations.importer;

import io.github.kafkak3s.core.yaml.CommentedYamlWriter;
import io.github.kafkak3s.core.yaml.YamlList;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.core.yaml.YamlTrees;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Tracks which source fields were read, so that the import can list the fields it did not carry
 * over.
 */
final class ConsumedFields {
  /**
   * Matches the paths of maps and lists whose entries are independent of each other, such as
   * labels. Each unread entry of such a collection is listed separately.
   */
  private static final Pattern COLLECTION_PATHS = Pattern.compile(
      "data|.*\\.(affinity|annotations|initContainers|labels|volumeClaimTemplates|volumes)");

  private final Set<YamlNode> read = Collections.newSetFromMap(new IdentityHashMap<>());

  /**
   * Returns the scalar at a path and marks it as read. Returns an empty string if there is none.
   */
  String consumeText(YamlNode root, String... path) {
    YamlNode value = root == null ? null : root.at(path);
    if (value instanceof YamlScalar) {
      read.add(value);
    }
    return value == null ? "" : value.textAt();
  }

  /**
   * Returns the value at a path and marks its whole subtree as read. Returns null if there is none.
   */
  YamlNode consume(YamlNode root, String... path) {
    YamlNode value = root == null ? null : root.at(path);
    if (value != null) {
      read.add(value);
    }
    return value;
  }

  /**
   * Marks the fields that match any of the given patterns as read.
   *
   * @param patterns a space-separated list of patterns. Each pattern is a {@code /}-separated path
   *     of regular expressions that match keys; use {@code .*} for list items. A suffix such as
   *     {@code =Always} restricts the pattern to that value, written in YAML flow style.
   */
  void consumeMatching(YamlNode root, String patterns) {
    for (String pattern : patterns.split(" ", -1)) {
      String[] pathAndValue = pattern.split("=", 2);
      List<YamlNode> matches = root == null ? List.of() : List.of(root);
      for (String key : pathAndValue[0].split("/", -1)) {
        matches =
            matches.stream().flatMap(parent -> matchingChildren(parent, key)).toList();
      }
      matches.stream()
          .filter(value -> pathAndValue.length == 1
              || CommentedYamlWriter.toFlowStyle(YamlTrees.toSortedTree(value))
                  .equals(pathAndValue[1]))
          .forEach(read::add);
    }
  }

  private static Stream<YamlNode> matchingChildren(YamlNode parent, String key) {
    Pattern pattern = Pattern.compile(key);
    return Stream.concat(
        parent.itemsAt().stream(),
        parent.entriesAt().stream()
            .filter(entry -> pattern.matcher(entry.name()).matches())
            .map(YamlMap.Entry::value));
  }

  /** Returns the map at a path as strings and marks it as read. */
  Map<String, String> consumeStringMap(YamlNode root, String... path) {
    return K8sObject.toStringMap(consume(root, path));
  }

  /**
   * Returns the shortest paths that cover all unread fields, for example
   * {@code listeners[external].configuration}.
   */
  List<String> unreadPaths(YamlNode root) {
    List<String> paths = new ArrayList<>();
    if (root != null) {
      collectUnreadPaths(root, "", paths);
    }
    return paths;
  }

  /** Collects the unread paths under a value. Returns whether any part of the value was read. */
  private boolean collectUnreadPaths(YamlNode value, String path, List<String> paths) {
    if (read.contains(value)) {
      return true;
    }
    if (value instanceof YamlScalar scalar && scalar.isNull()) {
      return false;
    }
    List<String> below = new ArrayList<>();
    boolean isRead = path.isEmpty();
    if (value instanceof YamlMap map) {
      for (YamlMap.Entry entry : map.entries()) {
        String key = entry.key().text();
        isRead |= collectUnreadPaths(entry.value(), path.isEmpty() ? key : path + "." + key, below);
      }
    } else if (value instanceof YamlList list) {
      for (int i = 0; i < list.items().size(); i++) {
        YamlNode item = list.items().get(i);
        String name = item.textAt("name") + item.textAt("metadata", "name");
        isRead |= collectUnreadPaths(item, path + "[" + (name.isEmpty() ? i : name) + "]", below);
      }
    }
    paths.addAll(isRead || COLLECTION_PATHS.matcher(path).matches() ? below : List.of(path));
    return isRead;
  }
}
