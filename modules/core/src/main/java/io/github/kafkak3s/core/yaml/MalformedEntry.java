package io.github.kafkak3s.core.yaml;

import static io.github.kafkak3s.core.diagnostics.InputRules.SYNTAX;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.diagnostics.Texts;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Detects malformed map entries that YAML parses as strings, such as {@code replicas:3},
 * {@code replicas = 3} or {@code spec} without a colon.
 */
public final class MalformedEntry {
  private static final Pattern BAD_SEPARATOR_ENTRY =
      Pattern.compile("([A-Za-z][\\w.-]*)(?::(?!//)| *= *)([^\\s:=]\\S*)(?s:.*)");
  private static final Pattern BARE_KEY = Pattern.compile("[A-Za-z][\\w.-]*");

  private MalformedEntry() {}

  /** Returns the intended entry, such as {@code replicas: 3}. */
  public static Optional<String> suggestCorrection(String text) {
    Matcher matcher = BAD_SEPARATOR_ENTRY.matcher(text);
    return matcher.matches()
        ? Optional.of(matcher.group(1) + ": " + Texts.shortenForDisplay(matcher.group(2)))
        : Optional.empty();
  }

  /** Returns the help text that suggests a corrected entry. */
  public static String helpFor(String correctedEntry) {
    return "write " + Texts.quote(correctedEntry);
  }

  /**
   * Explains a syntax error that is caused by a malformed entry on the previous line.
   *
   * @param errorLocation the location of the parser error
   */
  static Optional<Finding> explainSyntaxError(String text, SourceLocation errorLocation) {
    List<String> lines = text.lines().limit(errorLocation.line() - 1L).toList();
    int line = lines.size();
    while (line > 0 && lines.get(line - 1).matches("\\s*(?:#.*)?")) {
      line--;
    }
    if (line == 0) {
      return Optional.empty();
    }
    String content = lines.get(line - 1);
    String entry = content.replaceFirst("\\s#.*", "").strip();
    int column = 1 + content.indexOf(entry);
    SourceLocation location = new SourceLocation(errorLocation.file(), line, column, "");
    return suggestCorrection(entry)
        .or(() -> BARE_KEY.matcher(entry).matches() ? Optional.of(entry + ":") : Optional.empty())
        .map(meant -> new Finding(
            SYNTAX,
            location,
            "YAML reads \"%s\" as plain text, not as a field"
                .formatted(Texts.shortenForDisplay(entry)),
            helpFor(meant)));
  }
}
