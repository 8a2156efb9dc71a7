package io.github.kafkak3s.core.yaml;

import io.github.kafkak3s.core.diagnostics.NearestName;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Applies JSON Patch operations (RFC 6902) to YAML nodes. Untouched nodes keep their source
 * locations. The result has the same size limits as a file, so repeated self-copies cannot exhaust
 * memory.
 */
public final class JsonPatch {
  private static final String END_OF_LIST_TOKEN = "-";

  /** Thrown if an operation cannot be applied. */
  public static final class Failure extends Exception {
    private static final long serialVersionUID = 1L;

    public Failure(String message) {
      super(message, null, false, false);
    }
  }

  /** An edit of the map or list that contains the target value. */
  private interface Edit {
    YamlNode applyTo(YamlNode parent) throws Failure;
  }

  private JsonPatch() {}

  /**
   * Returns the patched document, or null if the operation removes the whole document.
   *
   * @param operation the operation, such as {@code {op: remove, path: /spec/replicas}}
   * @throws Failure if the operation cannot be applied
   */
  public static YamlNode apply(YamlNode document, YamlNode operation) throws Failure {
    JsonPointer path = parsePointer(operation, "path");
    YamlNode value = operation.at("value");
    YamlScalar key = operation.at("path") instanceof YamlScalar written ? written : null;
    String kind = operation.textAt("op");
    if (value == null && List.of("add", "replace", "test").contains(kind)) {
      throw new Failure("the operation " + kind + " has no value");
    }
    return switch (kind) {
      case "add" -> add(document, path, key, value);
      case "remove" -> remove(document, path);
      case "replace" -> {
        requireValueAt(document, path);
        yield path.isRoot()
            ? value
            : editParent(
                document,
                path,
                parent -> replaceChild(parent, path, key.withText(path.lastToken()), value));
      }
      case "move" -> {
        JsonPointer from = parsePointer(operation, "from");
        YamlNode moved = requireValueAt(document, from);
        if (from.isAncestorOf(path)) {
          throw new Failure(from + " cannot be moved into itself");
        }
        yield from.equals(path)
            ? document
            : requireWithinLimits(add(remove(document, from), path, key, moved));
      }
      case "copy" -> {
        YamlNode copied = requireValueAt(document, parsePointer(operation, "from"));
        yield requireWithinLimits(add(document, path, key, copied));
      }
      case "test" -> {
        requireEqualValues(requireValueAt(document, path), value, path);
        yield document;
      }
      default -> throw new Failure("there is no operation \"%s\"".formatted(truncate(kind)));
    };
  }

  private static JsonPointer parsePointer(YamlNode operation, String member) throws Failure {
    String text = operation.textAt(member);
    JsonPointer pointer = JsonPointer.parse(text)
        .orElseThrow(() -> new Failure(
            ("the %s \"%s\" is not a JSON pointer. Start each step with /, and within a name write ~0 for ~ and ~1 for /")
                .formatted(member, truncate(text))));
    if (pointer.tokens().size() > YamlLimits.KAFKA_YAML.depth()) {
      throw new Failure("nested deeper than " + YamlLimits.KAFKA_YAML.depth() + " levels");
    }
    return pointer;
  }

  private static YamlNode add(YamlNode document, JsonPointer path, YamlScalar key, YamlNode value)
      throws Failure {
    return path.isRoot()
        ? value
        : editParent(document, path, parent -> {
          if (parent instanceof YamlList list) {
            List<YamlNode> items = new ArrayList<>(list.items());
            boolean isAtEnd = path.lastToken().equals(END_OF_LIST_TOKEN);
            items.add(isAtEnd ? items.size() : parseIndex(path, items.size() + 1), value);
            return list.withItems(items);
          }
          return requireMap(path.parent(), parent).withEntry(key.withText(path.lastToken()), value);
        });
  }

  private static YamlNode remove(YamlNode document, JsonPointer path) throws Failure {
    requireValueAt(document, path);
    return path.isRoot()
        ? null
        : editParent(document, path, parent -> {
          if (parent instanceof YamlList list) {
            List<YamlNode> items = new ArrayList<>(list.items());
            items.remove(parseIndex(path, items.size()));
            return list.withItems(items);
          }
          return requireMap(path.parent(), parent).without(path.lastToken());
        });
  }

  /** Returns a copy of the document with the edit applied to the parent of {@code path}. */
  private static YamlNode editParent(YamlNode document, JsonPointer path, Edit edit)
      throws Failure {
    JsonPointer parent = path.parent();
    YamlNode changed = edit.applyTo(requireValueAt(document, parent));
    while (!parent.isRoot()) {
      YamlNode holder = requireValueAt(document, parent.parent());
      YamlScalar key =
          holder instanceof YamlMap map ? map.byName().get(parent.lastToken()).key() : null;
      changed = replaceChild(holder, parent, key, changed);
      parent = parent.parent();
    }
    return changed;
  }

  /** Returns a copy of a map or list with an existing value replaced. */
  private static YamlNode replaceChild(
      YamlNode parent, JsonPointer path, YamlScalar key, YamlNode value) throws Failure {
    if (parent instanceof YamlList list) {
      List<YamlNode> items = new ArrayList<>(list.items());
      items.set(parseIndex(path, items.size()), value);
      return list.withItems(items);
    }
    return requireMap(path.parent(), parent).withEntry(key, value);
  }

  private static YamlNode requireValueAt(YamlNode document, JsonPointer path) throws Failure {
    YamlNode value = document;
    for (int depth = 0; depth < path.tokens().size(); depth++) {
      String token = path.tokens().get(depth);
      JsonPointer here = path.prefix(depth + 1);
      if (value instanceof YamlList list) {
        value = list.items().get(parseIndex(here, list.items().size()));
      } else {
        YamlMap map = requireMap(here.parent(), value);
        if (!map.byName().containsKey(token)) {
          String hint = NearestName.didYouMeanHint(token, map.byName().keySet());
          throw new Failure(
              "the path " + here + " does not exist" + (hint.isEmpty() ? "" : "; " + hint));
        }
        value = map.byName().get(token).value();
      }
    }
    return value;
  }

  /**
   * Parses the last token of a pointer as a list index. The index must be less than {@code bound}
   * and have no leading zeros (RFC 6901 §4).
   */
  private static int parseIndex(JsonPointer path, int bound) throws Failure {
    String token = path.lastToken();
    if (token.equals(END_OF_LIST_TOKEN)) {
      throw new Failure(path + " is the position after the last item, where nothing exists yet");
    }
    if (!token.matches("0|[1-9][0-9]{0,8}")) {
      throw new Failure(
          "%s is a list, and \"%s\" is not an index".formatted(path.parent(), truncate(token)));
    }
    int index = Integer.parseInt(token);
    if (index >= bound) {
      throw new Failure("the path " + path + " does not exist, because the list is too short");
    }
    return index;
  }

  private static YamlMap requireMap(JsonPointer path, YamlNode value) throws Failure {
    if (value instanceof YamlMap map) {
      return map;
    }
    throw new Failure("%s is %s, neither a map nor a list".formatted(path, describeValue(value)));
  }

  /**
   * Returns the number of values in a document.
   *
   * @throws Failure if the document exceeds the size or depth limit for files
   */
  public static int sizeWithinLimits(YamlNode document) throws Failure {
    return countValues(document, 0, 0);
  }

  private static YamlNode requireWithinLimits(YamlNode document) throws Failure {
    countValues(document, 0, 0);
    return document;
  }

  private static int countValues(YamlNode node, int depth, int before) throws Failure {
    if (depth > YamlLimits.MANIFESTS.depth()) {
      throw new Failure("nested deeper than " + YamlLimits.MANIFESTS.depth() + " levels");
    }
    int counted = before + 1;
    if (counted > YamlLimits.KAFKA_YAML.nodes()) {
      throw new Failure("more than " + YamlLimits.KAFKA_YAML.nodes() + " values");
    }
    if (node instanceof YamlMap map) {
      for (YamlMap.Entry entry : map.entries()) {
        counted = countValues(entry.value(), depth + 1, counted);
      }
    } else if (node instanceof YamlList list) {
      for (YamlNode item : list.items()) {
        counted = countValues(item, depth + 1, counted);
      }
    }
    return counted;
  }

  private static void requireEqualValues(YamlNode actual, YamlNode expected, JsonPointer path)
      throws Failure {
    if (!areEqual(YamlTrees.toSortedTree(actual), YamlTrees.toSortedTree(expected))) {
      throw new Failure("the test fails: %s is %s, not %s"
          .formatted(path, describeValue(actual), describeValue(expected)));
    }
  }

  /** Compares per RFC 6902 §4.6: numbers by value, and maps regardless of order. */
  private static boolean areEqual(Object a, Object b) {
    if (a instanceof Number x && b instanceof Number y) {
      return new BigDecimal(x.toString()).compareTo(new BigDecimal(y.toString())) == 0;
    }
    if (a instanceof Map<?, ?> x && b instanceof Map<?, ?> y) {
      return x.keySet().equals(y.keySet())
          && x.keySet().stream().allMatch(key -> areEqual(x.get(key), y.get(key)));
    }
    if (a instanceof List<?> x && b instanceof List<?> y) {
      boolean same = x.size() == y.size();
      for (int i = 0; same && i < x.size(); i++) {
        same = areEqual(x.get(i), y.get(i));
      }
      return same;
    }
    return Objects.equals(a, b);
  }

  private static String describeValue(YamlNode node) {
    if (node instanceof YamlMap) {
      return "a map";
    }
    if (node instanceof YamlList list) {
      return "a list of " + list.items().size();
    }
    Object value = node == null ? null : YamlTrees.toSortedTree(node);
    return value instanceof String text ? '"' + truncate(text) + '"' : String.valueOf(value);
  }

  private static String truncate(String text) {
    return text.length() <= 60 ? text : text.substring(0, 60) + "…";
  }
}
