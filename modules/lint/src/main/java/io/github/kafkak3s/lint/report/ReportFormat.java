package io.github.kafkak3s.lint.report;

import io.github.kafkak3s.lint.LintReport;
import java.util.Locale;
import java.util.function.BiFunction;

/** The machine-readable formats of a lint report. Output is deterministic. */
public enum ReportFormat {
  /** Checkstyle XML, for the Jenkins Warnings plugin, reviewdog and SonarQube. */
  CHECKSTYLE("lint-checkstyle.xml", CheckstyleFormat::write),
  /** A GitLab code quality report. */
  GITLAB("gl-code-quality-report.json", GitLabFormat::write),
  /** The plugin's own JSON format, which contains all details. */
  JSON("lint.json", JsonFormat::write),
  /** JUnit XML, for any tool that displays test results. */
  JUNIT("lint-junit.xml", JUnitFormat::write),
  /** SARIF, for GitHub code scanning. */
  SARIF("lint.sarif", SarifFormat::write);

  private final String fileName;
  private final BiFunction<LintReport, ReportContext, String> writer;

  ReportFormat(String fileName, BiFunction<LintReport, ReportContext, String> writer) {
    this.fileName = fileName;
    this.writer = writer;
  }

  /** Returns the name that selects this format, such as {@code sarif}. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  public String fileName() {
    return fileName;
  }

  /**
   * Returns the content of the report file. {@code tool} supplies the plugin version and path
   * prefixes.
   */
  public String write(LintReport report, ReportContext tool) {
    return writer.apply(report, tool);
  }
}
