package io.github.kafkak3s.lint.report;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.InputRules;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.lint.LintReport;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Suggests suppression comments for findings. The user only has to fill in the reason. */
public final class SuppressionHint {
  private static final int MAX_LINES = 3;

  private SuppressionHint() {}

  /**
   * Returns suggested suppressions for the most severe findings. Findings about whole files get no
   * suggestion.
   *
   * @param prefix the path from the working directory to the project, which is prepended to file
   *     names. It is either empty or ends with {@code /}
   */
  public static List<String> formatSuggestions(LintReport report, String prefix) {
    List<Finding> findings = new FindingRanking(report.findings()).findings();
    // Suggest suppressions only for the highest severity, because those findings fail the build.
    Severity worst =
        findings.stream().map(Finding::severity).min(Comparator.naturalOrder()).orElse(null);
    List<String> lines = new ArrayList<>();
    findings.stream()
        .filter(finding -> finding.severity() == worst)
        .filter(finding -> finding.location().line() > 0)
        // An unused suppression should be removed, not suppressed.
        .filter(finding -> !finding.rule().equals(InputRules.UNUSED_SUPPRESSION))
        // Skip lines that all environments share, because a comment there would also suppress the
        // finding in the other environments.
        .filter(finding -> !finding.isInSharedLine())
        .map(finding -> formatSuggestion(finding, prefix))
        .distinct()
        .limit(MAX_LINES)
        .forEach(lines::add);
    if (!lines.isEmpty()) {
      lines.add(
          0, "To suppress a finding, add this comment above its line, and fill in your reason:");
    }
    return lines;
  }

  private static String formatSuggestion(Finding finding, String prefix) {
    SourceLocation location = finding.location();
    String rule = finding.rule().id();
    // JSON has no comments, so suggest an annotation for JSON files.
    String text = location.file().endsWith(".json")
        ? "\"annotations\": {\"kafka-k3s/ignore\": \"" + rule + " <reason>\"}"
        : "# kafka-k3s:ignore " + rule + " <reason>";
    return "  " + prefix + location.file() + ":" + location.line() + "  " + text;
  }
}
