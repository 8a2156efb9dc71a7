package io.github.kafkak3s.lint.report;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Rule;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.lint.LintReport;
import io.github.kafkak3s.lint.RulePages;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The metadata that report formats need, such as the plugin version and the prefixes for file
 * paths.
 *
 * @param version the version of this plugin
 * @param prefix the path from the build root to the project. It is either empty or ends with
 *     {@code /}
 * @param repositoryPrefix the path from the repository root to the project, in the same form. CI
 *     systems resolve file paths against the repository root
 * @param subject the linted directory or file, if it is not the project's kafka.yaml
 * @param pages a function that returns the Markdown documentation of a rule
 */
public record ReportContext(
    String version,
    String prefix,
    String repositoryPrefix,
    String subject,
    Function<Rule, Optional<String>> pages) {
  static final String TOOL_NAME = "kafka-k3s";
  public static final String PROJECT_URL = "https://github.com/kafkak3s/kafka-k3s-maven-plugin";

  /** Creates an instance that uses the bundled pages from docs/rules. */
  public ReportContext(String version, String prefix, String checkout, String subject) {
    this(version, prefix, checkout, subject, RulePages::readPage);
  }

  /** Returns the path of a finding's file, relative to the repository root. */
  String repositoryPathOf(Finding finding) {
    return repositoryPathOf(finding.location());
  }

  /**
   * Returns a file's path relative to the repository root. Any {@code ..} segments, which occur for
   * manifests outside the project, are resolved because CI systems do not accept them.
   */
  String repositoryPathOf(SourceLocation location) {
    return location.fileWithPrefix(repositoryPrefix);
  }

  /** Groups the findings by file path, relative to the repository root. */
  Map<String, List<Finding>> groupByFile(LintReport report) {
    return report.findings().stream()
        .collect(
            Collectors.groupingBy(this::repositoryPathOf, LinkedHashMap::new, Collectors.toList()));
  }

  /**
   * Returns the SARIF category, which distinguishes this analysis from others of the same commit.
   * GitHub keeps one analysis per category and closes the alerts of the previous analysis.
   */
  String sarifCategory() {
    return TOOL_NAME + "/" + repositoryPrefix + (subject.isEmpty() ? "" : subject + "/");
  }

  static String rulePageUrl(Rule rule) {
    return PROJECT_URL + "/blob/main/docs/rules/" + rule.pageFileName();
  }

  /** Returns a finding's message, consequence and help as a single text. */
  static String fullMessage(Finding finding) {
    StringBuilder text = new StringBuilder(finding.message());
    if (!finding.consequence().isEmpty()) {
      text.append(". What happens: ").append(finding.consequence());
    }
    if (!finding.help().isEmpty()) {
      text.append(". What to do: ").append(finding.help());
    }
    return text.append(text.charAt(text.length() - 1) == '?' ? "" : ".").toString();
  }

  /** Returns a finding's line, or 1 for a finding about a whole file. */
  static int line(Finding finding) {
    return Math.max(1, finding.location().line());
  }

  /** Returns a finding's column, or 1 if it has none. */
  static int column(Finding finding) {
    return Math.max(1, finding.location().column());
  }
}
