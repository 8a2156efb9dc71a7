package io.github.kafkak3s.manifests.files;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Place;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Improves YAML syntax errors for files that are unrendered templates, such as Helm templates. */
final class TemplateText {
  private static final Pattern HELM = Pattern.compile(
      "\\{\\{[^}]*"
          + "(?:\\.(?:Capabilities|Chart|Files|Release|Values)\\b|\\b(?:define|include|toYaml|tpl)\\b)");

  /** Matches a template marker at the start of an unquoted YAML value or line. */
  private static final Pattern OTHER = Pattern.compile("^\\s*(?:- +)?(?:[^\"'#]+: +)?\\{[{%]");

  private static final Pattern START = Pattern.compile("\\{[{%]");

  private TemplateText() {}

  /**
   * Returns a finding about the template if the text looks like one, or else the original parse
   * error.
   */
  static Finding explainIfTemplate(Finding fault, String text) {
    if (fault.rule().equals(ManifestRules.DUPLICATE_OBJECT) || text.indexOf('{') < 0) {
      return fault;
    }
    int number = 0;
    for (String line : text.lines().toList()) {
      number++;
      Matcher start = START.matcher(line);
      boolean isHelm = HELM.matcher(line).find();
      boolean isOther = number == fault.place().line() && OTHER.matcher(line).find();
      if (start.find() && (isHelm || isOther)) {
        return new Finding(
            fault.rule(),
            fault.severity(),
            new Place(fault.place().file(), number, start.start() + 1, ""),
            "a %s (%s in line %s); kubectl does not render it"
                .formatted(isHelm ? "Helm template" : "template", start.group(), number),
            isHelm
                ? "move it into its chart, and run lint on the output of helm template"
                : "run lint on the rendered files");
      }
    }
    return fault;
  }
}
