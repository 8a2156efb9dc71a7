package io.github.kafkak3s.lint.fix;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.yaml.JsonPointer;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlReader;
import io.github.kafkak3s.core.yaml.YamlScalar;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The text of kafka.yaml together with its parsed YAML tree, from which edits are computed. */
final class SourceText {
  private final String text;
  private final YamlNode root;

  private SourceText(String text, YamlNode root) {
    this.text = text;
    this.root = root;
  }

  /** Parses a text. Returns empty if it is not valid YAML. */
  static Optional<SourceText> parse(String file, String text) {
    return YamlReader.readSingleDocument(file, text, YamlLimits.KAFKA_YAML, new Findings())
        .map(root -> new SourceText(text, root));
  }

  /** Returns an edit that replaces an unquoted scalar, or empty if the scalar is quoted. */
  Optional<Edit> replaceScalarEdit(YamlScalar scalar, String replacement) {
    int start = offset(scalar.line(), scalar.column());
    boolean isThere = scalar.isPlain() && start >= 0 && text.startsWith(scalar.text(), start);
    return isThere
        ? Optional.of(new Edit(start, start + scalar.text().length(), replacement))
        : Optional.empty();
  }

  Optional<YamlScalar> scalarAt(String pointer) {
    return root.at(JsonPointer.tokens(pointer).toArray(String[]::new)) instanceof YamlScalar scalar
        ? Optional.of(scalar)
        : Optional.empty();
  }

  /** Returns the last token of a JSON pointer, or an empty string for the root. */
  static String lastToken(String pointer) {
    List<String> steps = JsonPointer.tokens(pointer);
    return steps.isEmpty() ? "" : steps.get(steps.size() - 1);
  }

  /** Returns an edit that removes a comment, including its line if the comment is alone on it. */
  Optional<Edit> removeCommentEdit(int line, int column) {
    int hash = offset(line, column);
    if (hash < 0 || hash >= text.length() || text.charAt(hash) != '#') {
      return Optional.empty();
    }
    int start = lineStart(line);
    if (text.substring(start, hash).isBlank()) {
      return Optional.of(new Edit(start, lineStart(line + 1), ""));
    }
    int from = hash;
    while (from > start && isBlank(text.charAt(from - 1))) {
      from--;
    }
    return Optional.of(new Edit(from, lineEnd(line), ""));
  }

  /**
   * Returns an edit that removes a single-line map entry and any parent maps that would become
   * empty. Returns empty if the entry shares its line with other content or spans several lines.
   */
  Optional<Edit> removeEntryEdit(String pointer) {
    List<YamlMap.Entry> path = entriesAlong(pointer);
    if (path.isEmpty()) {
      return Optional.empty();
    }
    int last = path.size() - 1;
    int line = path.get(last).key().line();
    if (!isFirstOnLine(path.get(last))
        || continuesOnNextLine(line, path.get(last).key().column())) {
      return Optional.empty();
    }
    int first = last;
    while (first > 1 && isOnlyChildOnNextLine(path.get(first - 1), path.get(first))) {
      first--;
    }
    return Optional.of(new Edit(lineStart(path.get(first).key().line()), lineStart(line + 1), ""));
  }

  private boolean isOnlyChildOnNextLine(YamlMap.Entry parent, YamlMap.Entry child) {
    return parent.value() instanceof YamlMap map
        && map.entries().size() == 1
        && parent.key().line() == child.key().line() - 1
        && isFirstOnLine(parent);
  }

  /**
   * Returns the map entries on the path of a JSON pointer. Returns an empty list if the path leads
   * through a YAML list or does not exist.
   */
  private List<YamlMap.Entry> entriesAlong(String pointer) {
    List<YamlMap.Entry> path = new ArrayList<>();
    YamlNode here = root;
    for (String step : JsonPointer.tokens(pointer)) {
      YamlMap.Entry entry = here instanceof YamlMap map ? map.byName().get(step) : null;
      if (entry == null) {
        return List.of();
      }
      path.add(entry);
      here = entry.value();
    }
    return path;
  }

  private boolean isFirstOnLine(YamlMap.Entry entry) {
    int start = lineStart(entry.key().line());
    int key = offset(entry.key().line(), entry.key().column());
    return key >= start && text.substring(start, key).isBlank();
  }

  /**
   * Returns whether the next non-blank line continues the entry that starts at the given position.
   */
  private boolean continuesOnNextLine(int line, int column) {
    for (int next = line + 1; lineStart(next) < text.length(); next++) {
      String shown = text.substring(lineStart(next), lineEnd(next));
      if (!shown.isBlank()) {
        return shown.length() - shown.stripLeading().length() >= column;
      }
    }
    return false;
  }

  /** Converts a line and column to an offset. Returns -1 if the position does not exist. */
  private int offset(int line, int column) {
    int start = lineStart(line);
    int end = lineEnd(line);
    boolean isThere = text.codePointCount(start, end) >= column - 1;
    return isThere ? text.offsetByCodePoints(start, column - 1) : -1;
  }

  /**
   * Returns the offset of a line's first character, or the text length if the line does not exist.
   */
  private int lineStart(int line) {
    int start = 0;
    for (int i = 1; i < line; i++) {
      start = text.indexOf('\n', start) + 1;
      if (start == 0) {
        return text.length();
      }
    }
    return start;
  }

  private int lineEnd(int line) {
    int end = text.indexOf('\n', lineStart(line));
    end = end < 0 ? text.length() : end;
    return end > 0 && text.charAt(end - 1) == '\r' ? end - 1 : end;
  }

  private static boolean isBlank(char c) {
    return c == ' ' || c == '\t';
  }
}
