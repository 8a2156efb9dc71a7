package io.github.kafkak3s.core.yaml;

import io.github.kafkak3s.core.diagnostics.Digits;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/**
 * A YAML value with its source location. Immutable once parsed. An alias resolves to the anchored
 * node, so it has the anchor's location.
 */
public abstract sealed class YamlNode permits YamlMap, YamlList, YamlScalar {
  /** The initial buffer size for JSON pointers. */
  private static final int POINTER_BUFFER_SIZE = 80;

  private final String file;
  private final int line;
  private final int column;
  private YamlNode parent;
  private SourceLocation location;
  private String step = "";

  YamlNode(String file, int line, int column) {
    this.file = file;
    this.line = line;
    this.column = column;
  }

  /**
   * Records this node's parent and does the same for its children, so that JSON pointers can be
   * computed. A node keeps the first parent it is given. Nodes are bound in document order, so an
   * aliased value gets the pointer of its anchor.
   */
  final void bindTo(YamlNode newParent, String newStep) {
    if (parent == null) {
      parent = newParent;
      step = JsonPointer.escape(newStep);
      bindChildren();
    }
  }

  abstract void bindChildren();

  /** Returns an empty string node at this node's location. */
  public final YamlScalar emptyText() {
    return withSamePointer(new YamlScalar(file, line, column, "", false, 0));
  }

  public final YamlMap emptyMap() {
    return withSamePointer(new YamlMap(file, line, column, Map.of()));
  }

  /** Returns an empty list at this node's location. */
  public final YamlList emptyList() {
    return withSamePointer(new YamlList(file, line, column, List.of()));
  }

  /** Gives a replacement node the same JSON pointer as this node. */
  final <T extends YamlNode> T withSamePointer(T other) {
    ((YamlNode) other).parent = parent;
    ((YamlNode) other).step = step;
    return other;
  }

  /** Returns this value's source location. */
  public final SourceLocation location() {
    // Cache the location, because many rules request the same locations.
    if (location == null) {
      location = new SourceLocation(file, line, column, pointer());
    }
    return location;
  }

  /** Returns the JSON pointer (RFC 6901) of this value in its document. */
  public final String pointer() {
    StringBuilder pointer = new StringBuilder(POINTER_BUFFER_SIZE);
    appendPointer(pointer);
    return pointer.toString();
  }

  private void appendPointer(StringBuilder out) {
    if (parent != null) {
      parent.appendPointer(out);
      out.append('/').append(step);
    }
  }

  /** Returns the file's display name. */
  public final String file() {
    return file;
  }

  /** Returns the line of the value's first character, counted from 1. */
  public final int line() {
    return line;
  }

  /** Returns the column of the value's first character, counted from 1. */
  public final int column() {
    return column;
  }

  /** Returns the value at a path of keys and list indices, or null if there is none. */
  public final YamlNode at(String... path) {
    YamlNode here = this;
    for (String next : path) {
      if (here instanceof YamlMap map) {
        YamlMap.Entry entry = map.byName().get(next);
        here = entry == null ? null : entry.value();
      } else if (here instanceof YamlList list) {
        int index = Digits.parseOrMinusOne(next, 6);
        here = index >= 0 && index < list.items().size() ? list.items().get(index) : null;
      } else {
        return null;
      }
    }
    return here;
  }

  /** Returns whether a path has a value other than null. Kubernetes drops a field that is null. */
  public final boolean has(String... path) {
    YamlNode value = at(path);
    return value != null && !(value instanceof YamlScalar scalar && scalar.isNull());
  }

  /** Returns the location of the value at a path, or of its nearest existing ancestor. */
  public final SourceLocation locationOf(String... path) {
    YamlNode nearest = this;
    for (String next : path) {
      YamlNode value = nearest.at(next);
      if (value == null) {
        break;
      }
      nearest = value;
    }
    return nearest.location();
  }

  /**
   * Returns the location of the key at a path. Falls back to the nearest existing ancestor key,
   * then to this node.
   */
  public final SourceLocation keyLocationOf(String... path) {
    YamlNode nearest = this;
    YamlNode here = this;
    for (String next : path) {
      if (here instanceof YamlMap map && map.byName().containsKey(next)) {
        nearest = map.byName().get(next).key();
      }
      here = here == null ? null : here.at(next);
    }
    return nearest.location();
  }

  /** Returns the scalar text at a path, or an empty string if it is missing or null. */
  public final String textAt(String... path) {
    return at(path) instanceof YamlScalar scalar && !scalar.isNull() ? scalar.text() : "";
  }

  /** Returns the entries of the map at a path; empty if there is no map. */
  public final Collection<YamlMap.Entry> entriesAt(String... path) {
    return at(path) instanceof YamlMap map ? map.entries() : List.of();
  }

  /** Returns the items of the list at a path; empty if there is no list. */
  public final List<YamlNode> itemsAt(String... path) {
    return at(path) instanceof YamlList list ? list.items() : List.of();
  }

  /** Returns the text of each item in the list at a path, as {@link #textAt} does. */
  public final List<String> textsAt(String... path) {
    List<String> texts = new ArrayList<>();
    for (YamlNode item : itemsAt(path)) {
      texts.add(item.textAt());
    }
    return texts;
  }

  /** Returns the items of the list at a path that are maps. */
  public final List<YamlMap> mapsAt(String... path) {
    List<YamlMap> maps = new ArrayList<>();
    for (YamlNode item : itemsAt(path)) {
      if (item instanceof YamlMap map) {
        maps.add(map);
      }
    }
    return maps;
  }

  /** Returns all scalars under a path in document order. Aliased values appear once per use. */
  public final List<YamlScalar> scalarsAt(String... path) {
    YamlNode value = at(path);
    if (value == null) {
      return List.of();
    }
    List<YamlScalar> scalars = new ArrayList<>();
    value.addScalars(scalars);
    return scalars;
  }

  /** Appends all scalars in this node, including the node itself if it is a scalar. */
  abstract void addScalars(List<YamlScalar> scalars);

  /** Describes the node type for messages: {@code a map}, {@code a list} or {@code text}. */
  public abstract String describeKind();
}
