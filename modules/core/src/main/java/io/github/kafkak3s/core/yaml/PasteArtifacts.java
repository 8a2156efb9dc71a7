package io.github.kafkak3s.core.yaml;

import static io.github.kafkak3s.core.diagnostics.InputRules.SYNTAX;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Detects non-YAML content pasted from a web page, chat or Helm chart. */
final class PasteArtifacts {
  private static final String FENCE = "```";

  /** Matches a non-ASCII space where YAML requires a regular space. */
  private static final Pattern NON_ASCII_SPACE = Pattern.compile("(?:^ *|[:-])([\\p{Zs}&&[^ ]])");

  /** Matches a Helm template expression used as a value or a line. */
  private static final Pattern HELM_TEMPLATE = Pattern.compile("(?:^|[:-]) *(\\{\\{)");

  /** Matches a placeholder for a shell, Maven resource filtering or Flux. */
  private static final Pattern VARIABLE = Pattern.compile("\\$\\{[^}]*}|@[A-Za-z][\\w.-]*@");

  private PasteArtifacts() {}

  /**
   * Returns a finding if a paste artifact explains the syntax error.
   *
   * @param errorLocation the location of the parser error, at or after the cause
   */
  static Optional<Finding> explainSyntaxError(String text, SourceLocation errorLocation) {
    List<String> lines = text.lines().limit(errorLocation.line()).toList();
    for (int line = lines.size(); line > 0; line--) {
      String content = lines.get(line - 1);
      if (content.startsWith(FENCE)) {
        return syntaxFinding(
            new SourceLocation(errorLocation.file(), line, 1, ""),
            FENCE + " is Markdown, not YAML",
            "remove the lines that start with " + FENCE);
      }
      Matcher template = HELM_TEMPLATE.matcher(content);
      if (line == errorLocation.line() && template.find()) {
        return syntaxFinding(
            new SourceLocation(
                errorLocation.file(), line, 1 + content.codePointCount(0, template.start(1)), ""),
            "{{ … }} is Helm template syntax, but templates are not rendered in this file",
            "write the value itself, or render the chart first with helm template");
      }
      Matcher variable = VARIABLE.matcher(content);
      while (line == errorLocation.line() && variable.find()) {
        int column = 1 + content.codePointCount(0, variable.start());
        if (column == errorLocation.column() || column + 1 == errorLocation.column()) {
          return syntaxFinding(
              new SourceLocation(errorLocation.file(), line, column, ""),
              variable.group() + " is a variable, but variables are not expanded in this file",
              "write the value itself. To keep the text literally, put it in quotes");
        }
      }
      Matcher odd = NON_ASCII_SPACE.matcher(content);
      // Ignore unusual spaces in comments.
      if (odd.find() && content.lastIndexOf('#', odd.start(1)) < 0) {
        int column = 1 + content.codePointCount(0, odd.start(1));
        return syntaxFinding(
            new SourceLocation(errorLocation.file(), line, column, ""),
            "the space here is U+%04X, which YAML reads as a letter"
                .formatted(odd.group(1).codePointAt(0)),
            "write a plain space instead");
      }
    }
    return Optional.empty();
  }

  private static Optional<Finding> syntaxFinding(
      SourceLocation location, String message, String help) {
    return Optional.of(new Finding(SYNTAX, location, message, help));
  }
}
