package io.github.kafkak3s.compiler.spec;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.yaml.Json;
import java.util.Locale;
import java.util.Map;

/**
 * A JSON Patch operation (RFC 6902). Values are trees of maps, lists, strings, numbers, booleans
 * and null.
 *
 * @param location the operation's source location
 * @param kind the operation type
 * @param path the JSON pointer (RFC 6901) of the target
 * @param from the JSON pointer of the source for move and copy; otherwise empty
 * @param value the operand of add, replace and test; otherwise null
 */
public record PatchOperation(
    SourceLocation location, Kind kind, String path, String from, Object value) {
  /** The operation type, the {@code op} member in RFC 6902. */
  public enum Kind {
    /** Inserts a list item or sets a map entry. */
    ADD,
    /** Removes an existing value. */
    REMOVE,
    /** Replaces an existing value. */
    REPLACE,
    /** Removes a value and adds it elsewhere. */
    MOVE,
    /** Copies a value to another path. */
    COPY,
    /** Fails the patch unless the target equals the value. */
    TEST;

    /** Returns the RFC 6902 name, such as {@code add}. */
    public String opName() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Returns the operation as an RFC 6902 object. */
  public Map<String, Object> toTree() {
    return Json.object("op", kind.opName(), "path", path, "from", from, "value", value);
  }
}
