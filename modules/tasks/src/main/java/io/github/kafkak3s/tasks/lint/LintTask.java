package io.github.kafkak3s.tasks.lint;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.lint.report.ReportFormat;
import io.github.kafkak3s.tasks.BuildModule;
import io.github.kafkak3s.tasks.CompileStep;
import io.github.kafkak3s.tasks.DiskSpaceNotices;
import io.github.kafkak3s.tasks.GoalParameters;
import io.github.kafkak3s.tasks.Project;
import io.github.kafkak3s.tasks.TaskExecutionException;
import io.github.kafkak3s.tasks.TaskFailureException;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Lints a kafka.yaml or a directory of manifests, and writes the reports.
 *
 * @param formats the names of the report formats, or null for all
 * @param reportDirectory the directory for the reports, or null for the default
 */
public record LintTask(
    LintInput input,
    boolean updateBaseline,
    boolean fix,
    boolean details,
    Set<String> formats,
    File reportDirectory) {
  public void run(BuildModule module) throws TaskExecutionException, TaskFailureException {
    if (updateBaseline && input.baseline() == null) {
      throw new TaskFailureException(
          "kafka-k3s.updateBaseline needs a file to write. Set kafka-k3s.baseline to its path");
    }
    if (input.manifests() == null) {
      lintKafkaYaml(module);
      return;
    }
    if (fix) {
      throw new TaskFailureException(
          "kafka-k3s.fix edits only kafka.yaml, so it cannot be combined with kafka-k3s.manifests");
    }
    Path directory = module.resolveManifestsPath(input.manifests());
    new LintStep(module, buildLintOptions(module), LintMode.REPORT).lintManifests(directory);
  }

  private void lintKafkaYaml(BuildModule module)
      throws TaskExecutionException, TaskFailureException {
    Project project = input.createProject(module);
    if (project.belongsToOtherModule()) {
      return;
    }
    LintOptions options = buildLintOptions(module);
    if (fix) {
      new FixTask(project, options).run();
    }
    Findings findings = new Findings();
    CompileStep step = new CompileStep(project);
    Optional<Compilation> compilation = step.compile("lint", findings);
    if (compilation.isPresent()) {
      new DiskSpaceNotices(project).print(compilation.get());
      DiskSpaceNotices.asFindings(compilation.get()).forEach(findings::add);
      new LintStep(project.module(), options, LintMode.REPORT)
          .lintAndCompareWithCommitted(step, compilation.get(), findings);
    } else if (findings.hasErrors()) {
      new LintStep(project.module(), options, LintMode.REPORT)
          .reportCompileErrors(project, findings);
    }
  }

  private LintOptions buildLintOptions(BuildModule module) throws TaskFailureException {
    return new LintOptions(
        GoalParameters.parseNodes(input.nodes()),
        GoalParameters.parseFailOn(input.failOn()),
        updateBaseline ? Optional.of(input.baseline().toPath()) : input.findBaselineFile(module),
        updateBaseline,
        parseReportFormats(),
        reportDirectory == null
            ? module.executionDirectory()
            : module.reportDirectory(reportDirectory, "reportDirectory", input.manifests() != null),
        input.reportLabel(module.paths()),
        details);
  }

  private List<ReportFormat> parseReportFormats() throws TaskFailureException {
    List<ReportFormat> all = List.of(ReportFormat.values());
    if (formats == null || formats.isEmpty()) {
      return all;
    }
    List<String> known =
        Stream.concat(all.stream().map(ReportFormat::label), Stream.of("none")).toList();
    GoalParameters.checkAllowedValues("formats", formats, known);
    return all.stream().filter(format -> formats.contains(format.label())).toList();
  }
}
