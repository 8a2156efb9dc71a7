package io.github.kafkak3s.tasks.lint;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.lint.LintReport;
import io.github.kafkak3s.lint.proof.Proof;
import io.github.kafkak3s.lint.report.GitHubCommands;
import io.github.kafkak3s.lint.report.LintConsole;
import io.github.kafkak3s.lint.report.ProofText;
import io.github.kafkak3s.lint.report.ReportContext;
import io.github.kafkak3s.lint.report.ReportFormat;
import io.github.kafkak3s.lint.report.SuppressionHint;
import io.github.kafkak3s.manifests.bundle.ManifestFile;
import io.github.kafkak3s.manifests.kustomize.FileNames;
import io.github.kafkak3s.tasks.BuildModule;
import io.github.kafkak3s.tasks.Console;
import io.github.kafkak3s.tasks.ProjectPaths;
import io.github.kafkak3s.tasks.TaskExecutionException;
import io.github.kafkak3s.tasks.TaskFailureException;
import io.github.kafkak3s.tasks.TaskLog;
import io.github.kafkak3s.tasks.TextFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Outputs lint results to the console, to report files and as GitHub Actions annotations.
 *
 * @param files the linted files, keyed by file name
 */
record LintOutput(BuildModule module, LintOptions options, Map<String, ManifestFile> files) {
  private static final int MAX_PROOFS = 4;

  private ReportContext createToolInfo() {
    ProjectPaths paths = module.paths();
    return new ReportContext(
        module.pluginVersion(), paths.modulePrefix(), paths.checkoutPrefix(), options.subject());
  }

  void writeReports(LintReport report) throws TaskExecutionException {
    ReportContext tool = createToolInfo();
    List<ReportFormat> formats = options.formats();
    List<String> written =
        formats.parallelStream().map(format -> format.write(report, tool)).toList();
    for (int i = 0; i < written.size(); i++) {
      TextFiles.write(
          options.reports().resolve(formats.get(i).fileName()),
          written.get(i),
          ". Set kafka-k3s.reportDirectory to another directory, or turn reports off with"
              + " kafka-k3s.formats=none");
    }
  }

  /**
   * Prints findings to the console, and fails the build if the lint run has failed.
   *
   * @param report all findings
   * @param findingsToPrint the findings to print
   * @param subject the name of the linted input
   * @param isSuppressible whether the findings can be suppressed; false for compile errors in
   *     kafka.yaml
   */
  void printFindingsOrFail(
      LintReport report, LintReport findingsToPrint, String subject, boolean isSuppressible)
      throws TaskFailureException {
    TaskLog log = module.log();
    ProjectPaths paths = module.paths();
    LintConsole console = new LintConsole(
        findingsToPrint.mapFindings(module::qualifyCommands),
        paths.modulePrefix(),
        this::readSourceText,
        options.details(),
        module.rerunCommand("lint", "details"));
    console.lines().forEach(line -> Console.logAtSeverity(log, line.severity(), line.text()));
    if ("true".equals(System.getenv("GITHUB_ACTIONS"))) {
      // Bypass Maven's logger, because GitHub recognizes workflow commands only on lines without a
      // log prefix.
      GitHubCommands.formatCommands(findingsToPrint, createToolInfo())
          .forEach(Console.stdout()::println);
    }
    Optional<String> explanation =
        Console.explainCommandHint(console.firstShownFinding().stream(), module);
    if (!report.isFailure() && module.isCommandLineInvocation()) {
      explanation.ifPresent(log::info);
    }
    if (report.proofs().size() <= MAX_PROOFS) {
      printProofs(report.proofs(), paths.modulePrefix(), log);
    } else if (options.formats().contains(ReportFormat.JSON)) {
      Path json = options.reports().resolve(ReportFormat.JSON.fileName());
      log.info("The failures that each cluster tolerates are listed in " + paths.displayPath(json));
    }
    String summary = subject + ": " + report.summary()
        + (options.formats().isEmpty()
            ? ""
            : ". The reports are in " + paths.displayPath(options.reports()));
    if (!report.isFailure()) {
      log.info(summary);
      return;
    }
    List<String> lines = new ArrayList<>(List.of("\n" + summary));
    explanation.ifPresent(lines::add);
    if (isSuppressible && !console.isBrief()) {
      lines.addAll(SuppressionHint.formatSuggestions(findingsToPrint, paths.modulePrefix()));
    }
    throw new TaskFailureException(String.join("\n", lines));
  }

  private Optional<String> readSourceText(String name) {
    return files.containsKey(name)
        ? Optional.of(files.get(name).text())
        : Console.readSourceFile(module.paths(), name, YamlLimits.MANIFESTS);
  }

  private void printProofs(List<Proof> proofs, String prefix, TaskLog log) {
    Set<String> printed = new HashSet<>();
    for (Proof proof : proofs) {
      // Prefix each availability summary with its directory, because clusters in different
      // environments can have the same name.
      boolean isAlone = proofs.size() == 1 && !FileNames.isKustomization(proof.file());
      int end = isAlone ? -1 : proof.file().lastIndexOf('/');
      String where = end < 0 ? "" : prefix + proof.file().substring(0, end) + ": ";
      String condition = ProofText.headlineCaveat(proof);
      List<String> lines = ProofText.lines(proof, prefix);
      String first = Texts.escapeInvisible(where) + lines.get(0);
      // A Kustomize overlay and its base can produce the same availability proof, so print each
      // proof only once.
      if (printed.add(first)) {
        Severity severity = proof.findUnmetPremise().isPresent() ? Severity.WARNING : Severity.INFO;
        Console.logAtSeverity(log, severity, first + (printed.add(condition) ? condition : ""));
        lines.subList(1, options.details() ? lines.size() : 1).forEach(log::info);
      }
    }
  }
}
