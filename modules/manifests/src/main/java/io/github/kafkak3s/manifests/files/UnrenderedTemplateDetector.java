package io.github.kafkak3s.manifests.files;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Improves YAML syntax errors for files that are unrendered templates, such as Helm templates. */
final class UnrenderedTemplateDetector {
  private static final Pattern HELM_TEMPLATE_SYNTAX = Pattern.compile(
      "\\{\\{[^}]*"
          + "(?:\\.(?:Capabilities|Chart|Files|Release|Values)\\b|\\b(?:define|include|toYaml|tpl)\\b)");

  /** Matches a template marker at the start of an unquoted YAML value or line. */
  private static final Pattern UNQUOTED_TEMPLATE_MARKER =
      Pattern.compile("^\\s*(?:- +)?(?:[^\"'#]+: +)?\\{[{%]");

  private static final Pattern TEMPLATE_MARKER = Pattern.compile("\\{[{%]");

  private UnrenderedTemplateDetector() {}

  /**
   * Returns a finding about the template if the text looks like one, or else the original parse
   * error.
   */
  static Finding explainIfTemplate(Finding parseError, String text) {
    if (parseError.rule().equals(ManifestRules.DUPLICATE_OBJECT) || text.indexOf('{') < 0) {
      return parseError;
    }
    int number = 0;
    for (String line : text.lines().toList()) {
      number++;
      Matcher start = TEMPLATE_MARKER.matcher(line);
      boolean isHelm = HELM_TEMPLATE_SYNTAX.matcher(line).find();
      boolean isOther = number == parseError.location().line()
          && UNQUOTED_TEMPLATE_MARKER.matcher(line).find();
      if (start.find() && (isHelm || isOther)) {
        return new Finding(
            parseError.rule(),
            parseError.severity(),
            new SourceLocation(parseError.location().file(), number, start.start() + 1, ""),
            "the file is a %s (it has %s in line %s), and kubectl does not render templates"
                .formatted(isHelm ? "Helm template" : "template", start.group(), number),
            isHelm
                ? "move the file into its chart, and run the lint goal on the output of helm template"
                : "run the lint goal on the rendered files");
      }
    }
    return parseError;
  }
}
