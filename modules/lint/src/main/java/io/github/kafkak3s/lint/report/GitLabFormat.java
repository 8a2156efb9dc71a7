package io.github.kafkak3s.lint.report;

import io.github.kafkak3s.core.diagnostics.Checksum;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.yaml.Json;
import io.github.kafkak3s.core.yaml.JsonWriter;
import io.github.kafkak3s.lint.LintReport;
import java.util.Map;

/**
 * Writes a GitLab code quality report, a subset of the Code Climate format. See "Code Quality
 * report format" in the GitLab documentation.
 */
final class GitLabFormat {
  private GitLabFormat() {}

  static String write(LintReport report, ReportContext tool) {
    return JsonWriter.write(
        report.findings().stream().map(finding -> toIssueJson(finding, tool)).toList());
  }

  private static Map<String, Object> toIssueJson(Finding finding, ReportContext tool) {
    return Json.object(
        "description", ReportContext.fullMessage(finding),
        "check_name", finding.rule().id(),
        "fingerprint", fingerprint(finding, tool),
        "severity", toGitLabSeverity(finding.severity()),
        "location",
            Json.object(
                "path",
                tool.repositoryPathOf(finding),
                "lines",
                Json.object("begin", ReportContext.line(finding))));
  }

  /**
   * Makes the fingerprint unique per module, because GitLab merges all reports and drops
   * duplicates.
   */
  private static String fingerprint(Finding finding, ReportContext tool) {
    return tool.repositoryPrefix().isEmpty()
        ? finding.identity().fingerprint()
        : new Checksum()
            .add(tool.repositoryPrefix())
            .add(finding.identity().fingerprint())
            .toHexAndReset()
            .substring(0, 32);
  }

  private static String toGitLabSeverity(Severity severity) {
    return switch (severity) {
      case ERROR -> "critical";
      case WARNING -> "minor";
      case INFO -> "info";
    };
  }
}
