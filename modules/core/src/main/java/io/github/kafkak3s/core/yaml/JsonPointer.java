package io.github.kafkak3s.core.yaml;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A JSON pointer (RFC 6901).
 *
 * @param tokens the unescaped reference tokens; none for the whole document
 */
public record JsonPointer(List<String> tokens) {
  /** Parses a pointer; empty if the text is not a valid pointer. */
  public static Optional<JsonPointer> parse(String text) {
    boolean isPointer = text.isEmpty()
        || text.charAt(0) == '/' && !text.replace("~0", "").replace("~1", "").contains("~");
    return isPointer ? Optional.of(new JsonPointer(tokens(text))) : Optional.empty();
  }

  /** Returns the unescaped reference tokens of a valid pointer. */
  public static List<String> tokens(String pointer) {
    List<String> tokens = new ArrayList<>();
    for (int from = 1; from <= pointer.length(); ) {
      int slash = pointer.indexOf('/', from);
      int end = slash < 0 ? pointer.length() : slash;
      // Unescape ~1 before ~0, so that the token ~01 becomes ~1 and not a slash.
      tokens.add(pointer.substring(from, end).replace("~1", "/").replace("~0", "~"));
      from = end + 1;
    }
    return List.copyOf(tokens);
  }

  /** Escapes a token for use in a pointer. */
  public static String escape(String token) {
    boolean isPlain = token.indexOf('~') < 0 && token.indexOf('/') < 0;
    return isPlain ? token : token.replace("~", "~0").replace("/", "~1");
  }

  /** Returns whether this pointer refers to the whole document. */
  public boolean isRoot() {
    return tokens.isEmpty();
  }

  /** Returns the pointer to the map or list that holds the value. */
  public JsonPointer parent() {
    return prefix(tokens.size() - 1);
  }

  /** Returns the key or index of the value in its parent. */
  public String lastToken() {
    return tokens.get(tokens.size() - 1);
  }

  /** Returns the pointer made of the first {@code count} tokens. */
  public JsonPointer prefix(int count) {
    return new JsonPointer(tokens.subList(0, count));
  }

  /** Returns whether this pointer is a proper ancestor of the other. */
  public boolean isAncestorOf(JsonPointer other) {
    return other.tokens.size() > tokens.size() && other.prefix(tokens.size()).equals(this);
  }

  /** Returns the pointer as text, or "the document" for the root. */
  @Override
  public String toString() {
    StringBuilder text = new StringBuilder();
    tokens.forEach(token -> text.append('/').append(escape(token)));
    return text.isEmpty() ? "the document" : text.toString();
  }
}
