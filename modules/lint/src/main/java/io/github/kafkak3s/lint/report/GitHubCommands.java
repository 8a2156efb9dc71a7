package io.github.kafkak3s.lint.report;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.lint.LintReport;
import java.util.ArrayList;
import java.util.List;

/**
 * Formats findings as GitHub Actions workflow commands, which become annotations when printed to
 * standard output. GitHub shows only ten annotations per severity and step (see problem-matchers.md
 * in actions/toolkit), so only the ten most important findings of each severity are written.
 */
public final class GitHubCommands {
  private static final int MAX_PER_SEVERITY = 10;

  private GitHubCommands() {}

  public static List<String> formatCommands(LintReport report, ReportContext tool) {
    List<String> lines = new ArrayList<>();
    List<Finding> findings = new FindingRanking(report.findings()).findings();
    for (Severity severity : Severity.values()) {
      findings.stream()
          .filter(finding -> finding.severity() == severity)
          .filter(finding -> finding.impact() != Impact.NONE)
          .limit(MAX_PER_SEVERITY)
          .forEach(finding -> lines.add(formatCommand(finding, tool)));
    }
    return lines;
  }

  private static String formatCommand(Finding finding, ReportContext tool) {
    String command =
        finding.severity() == Severity.INFO ? "notice" : finding.severity().label();
    String title = finding.rule().id() + " " + finding.rule().slug();
    return "::" + command
        + " file=" + escapeProperty(tool.repositoryPathOf(finding))
        + ",line=" + ReportContext.line(finding)
        + ",col=" + ReportContext.column(finding)
        + ",title=" + escapeProperty(title)
        + "::" + escapeData(ReportContext.fullMessage(finding));
  }

  private static String escapeData(String text) {
    // Escape the remaining control characters so that they cannot affect the terminal.
    return Texts.escapeInvisible(
        text.replace("%", "%25").replace("\r", "%0D").replace("\n", "%0A"));
  }

  private static String escapeProperty(String text) {
    return escapeData(text).replace(":", "%3A").replace(",", "%2C");
  }
}
