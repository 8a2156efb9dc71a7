package io.github.kafkak3s.tasks;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlSource;
import io.github.kafkak3s.lint.report.FindingFormatter;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Prints findings to the build log. */
public record Console(BuildModule module, FindingFormatter text) {
  public Console(BuildModule module) {
    this(
        module,
        new FindingFormatter(
            module.paths().modulePrefix(),
            name -> readSourceFile(module.paths(), name, YamlLimits.KAFKA_YAML)));
  }

  /** Reads a source file, given the file name used in source locations. */
  public static Optional<String> readSourceFile(
      ProjectPaths paths, String name, YamlLimits limits) {
    return YamlSource.read(paths.base().resolve(name), name, limits, new Findings());
  }

  public static void logAtSeverity(TaskLog log, Severity severity, String line) {
    switch (severity) {
      case ERROR -> log.error(line);
      case WARNING -> log.warn(line);
      case INFO -> log.info(line);
    }
  }

  /**
   * Returns the raw standard output of the process, which must not be closed. Loggers add a prefix
   * to each line, and Maven 4 also adds one to {@code System.out}.
   */
  public static PrintStream stdout() {
    return new PrintStream(new FileOutputStream(FileDescriptor.out), true, StandardCharsets.UTF_8);
  }

  /** Returns a hint with the {@code explain} command for the most severe error or warning. */
  public static Optional<String> explainCommandHint(Stream<Finding> findings, BuildModule module) {
    return findings
        .filter(finding -> finding.severity() != Severity.INFO)
        .min(Comparator.comparing(Finding::severity))
        .map(finding -> "For an explanation, run: "
            + module.explainRuleCommand(finding.rule().id()));
  }

  /**
   * Prints all findings, sorted by source location, and fails the goal if any is an error.
   *
   * @param subject the file that the findings are about, relative to the project
   */
  public void failOnErrors(String subject, Findings findings) throws TaskFailureException {
    List<Finding> sorted = findings.sorted();
    for (Finding finding : sorted) {
      text.formatLines(module.qualifyCommands(finding), false)
          .forEach(line -> logAtSeverity(module.log(), finding.severity(), line));
    }
    if (findings.hasErrors()) {
      throw new TaskFailureException(module.paths().modulePrefix() + subject + ": "
          + FindingFormatter.formatCounts(sorted) + "\n"
          + explainCommandHint(sorted.stream(), module).orElseThrow());
    }
  }
}
