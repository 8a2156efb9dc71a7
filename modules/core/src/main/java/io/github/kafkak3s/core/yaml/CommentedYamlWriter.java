package io.github.kafkak3s.core.yaml;

import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes YAML that looks hand-written, with short values inline and comments above their entries.
 * It is intended for files whose schema determines each value's type.
 */
public final class CommentedYamlWriter {
  private static final int WIDTH = 100;
  private static final int INDENT = 2;

  /** The deepest map nesting that is still readable on one line. */
  private static final int MAX_INLINE_DEPTH = 2;

  /** Matches a version such as 4.3.1, which no parser mistakes for a number. */
  private static final Pattern VERSION = Pattern.compile("[0-9]+(\\.[0-9]+){2,}");

  private final Map<List<String>, List<String>> comments;
  private final StringBuilder out = new StringBuilder();

  private CommentedYamlWriter(Map<List<String>, List<String>> comments) {
    this.comments = comments;
  }

  /**
   * Serializes a document.
   *
   * @param tree ordered maps, lists, strings, integers and booleans
   * @param comments comments by key path. A comment for a missing key goes at the end of the
   *     nearest existing map, and a comment for the empty path goes at the top
   */
  public static String write(Map<String, ?> tree, Map<List<String>, List<String>> comments) {
    CommentedYamlWriter writer = new CommentedYamlWriter(comments);
    writer.writeComments(comments.getOrDefault(List.of(), List.of()), 0);
    writer.writeMap(tree, List.of());
    return writer.out.toString();
  }

  private void writeMap(Map<?, ?> map, List<String> path) {
    int indent = path.size() * INDENT;
    for (Map.Entry<?, ?> entry : map.entrySet()) {
      List<String> below = childPath(path, (String) entry.getKey());
      writeComments(comments.getOrDefault(below, List.of()), indent);
      String key = " ".repeat(indent) + YamlText.formatOnOneLine((String) entry.getKey()) + ":";
      String line = key + " " + toFlowStyle(entry.getValue());
      boolean isBlock = entry.getValue() instanceof Map<?, ?> inner
          && !inner.isEmpty()
          && (nestingDepth(inner) > MAX_INLINE_DEPTH
              || line.length() > WIDTH
              || hasNestedComments(below));
      if (isBlock) {
        out.append(key).append('\n');
        writeMap((Map<?, ?>) entry.getValue(), below);
      } else {
        comments.forEach((about, texts) -> {
          if (isNestedUnder(about, below)) {
            writeComments(texts, indent);
          }
        });
        boolean isLong = line.length() > WIDTH && entry.getValue() instanceof List<?>;
        out.append(isLong ? key : line).append('\n');
        if (isLong) {
          for (Object item : (List<?>) entry.getValue()) {
            out.append(" ".repeat(indent + INDENT)).append("- " + toFlowStyle(item) + "\n");
          }
        }
      }
    }
    comments.forEach((about, texts) -> {
      if (isNestedUnder(about, path) && !map.containsKey(about.get(path.size()))) {
        writeComments(texts, indent);
      }
    });
  }

  private boolean hasNestedComments(List<String> path) {
    return comments.keySet().stream().anyMatch(about -> isNestedUnder(about, path));
  }

  private static boolean isNestedUnder(List<String> commentPath, List<String> path) {
    return commentPath.size() > path.size()
        && commentPath.subList(0, path.size()).equals(path);
  }

  private static int nestingDepth(Object value) {
    return value instanceof Map<?, ?> map
        ? 1
            + map.values().stream()
                .mapToInt(CommentedYamlWriter::nestingDepth)
                .max()
                .orElse(0)
        : 0;
  }

  private static List<String> childPath(List<String> path, String key) {
    return Stream.concat(path.stream(), Stream.of(key)).toList();
  }

  /** Serializes a value in flow style on one line. */
  public static String toFlowStyle(Object value) {
    if (value instanceof Map<?, ?> map) {
      StringJoiner text = new StringJoiner(", ", "{", "}");
      map.forEach((key, inner) -> text.add(formatScalar((String) key) + ": " + toFlowStyle(inner)));
      return text.toString();
    }
    if (value instanceof List<?> list) {
      return list.stream()
          .map(CommentedYamlWriter::toFlowStyle)
          .collect(Collectors.joining(", ", "[", "]"));
    }
    return value instanceof String string ? formatScalar(string) : String.valueOf(value);
  }

  /** Formats a scalar, always quoting it if it contains flow indicators. */
  private static String formatScalar(String text) {
    if (VERSION.matcher(text).matches()) {
      return text;
    }
    boolean isSafe = text.chars().noneMatch(c -> ",[]{}".indexOf(c) >= 0);
    return isSafe ? YamlText.formatOnOneLine(text) : YamlText.doubleQuote(text);
  }

  /** Writes comments, wrapping at spaces. Long words are never split. */
  private void writeComments(List<String> texts, int indent) {
    for (String text : texts) {
      StringBuilder line = new StringBuilder();
      for (String word : text.split(" ", -1)) {
        if (!line.isEmpty() && indent + 2 + line.length() + 1 + word.length() > WIDTH) {
          writeCommentLine(line, indent);
        }
        line.append(line.isEmpty() ? "" : " ").append(word);
      }
      writeCommentLine(line, indent);
    }
  }

  private void writeCommentLine(StringBuilder line, int indent) {
    out.append(" ".repeat(indent))
        .append(line.isEmpty() ? "#" : "# ")
        .append(line)
        .append('\n');
    line.setLength(0);
  }
}
