package io.github.kafkak3s.mojo;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.lint.report.ReportFormat;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;

/**
 * Checks Kafka manifests for problems. By default, the goal checks the manifests compiled from
 * kafka.yaml; set the {@code manifests} parameter to check any directory of Kubernetes manifests,
 * even without a Maven project. The build fails if there are errors or if the committed manifests
 * are out of date. By default, the only files that the goal writes are its reports.
 */
@Mojo(
    name = "lint",
    defaultPhase = LifecyclePhase.VERIFY,
    requiresProject = false,
    threadSafe = true)
public final class LintMojo extends AbstractLintMojo {
  /**
   * Saves all current findings to the baseline file, so that they no longer fail the build.
   * Requires the {@code baseline} parameter.
   */
  @Parameter(property = "kafka-k3s.updateBaseline", defaultValue = "false")
  private boolean updateBaseline;

  /**
   * Fixes simple problems in kafka.yaml before linting. The goal removes suppressions and settings
   * that have no effect, and corrects settings that have only one valid value. It prints each edit
   * and leaves the rest of the file unchanged.
   */
  @Parameter(property = "kafka-k3s.fix", defaultValue = "false")
  private boolean fix;

  /**
   * Prints every finding in full, including info-level findings, and lists the smallest
   * combinations of failures that would cause an outage in each cluster. By default, info-level
   * findings are only counted, and if there are many findings, most are shortened to one line.
   */
  @Parameter(property = "kafka-k3s.details", defaultValue = "false")
  private boolean details;

  /**
   * A comma-separated list of the report formats to write: {@code checkstyle}, {@code gitlab},
   * {@code json}, {@code junit} or {@code sarif}. Set this to {@code none} to turn off reports.
   * Defaults to all formats.
   */
  @Parameter(property = "kafka-k3s.formats")
  private Set<String> formats;

  /**
   * The directory to write the reports to. In a multi-module build, each module writes to its own
   * subdirectory, unless the directory is already inside that module. Defaults to {@code kafka-k3s}
   * in the build directory, usually {@code target/kafka-k3s}.
   */
  @Parameter(property = "kafka-k3s.reportDirectory")
  private File reportDirectory;

  /** Skips this goal. */
  @Parameter(property = "kafka-k3s.lint.skip", defaultValue = "false")
  private boolean skipLint;

  @Override
  public void execute() throws MojoExecutionException, MojoFailureException {
    forManifestsOrEachModule("lint", manifests, LintMojo.class, goal -> goal.skipLint, this::lint);
  }

  private void lint(BuildModule module) throws MojoExecutionException, MojoFailureException {
    if (updateBaseline && baseline == null) {
      throw new MojoFailureException(
          "kafka-k3s.updateBaseline: name the file to write with kafka-k3s.baseline");
    }
    if (manifests == null) {
      lintKafkaYaml(module);
      return;
    }
    if (fix) {
      throw new MojoFailureException(
          "kafka-k3s.fix edits kafka.yaml only; leave out kafka-k3s.manifests");
    }
    Path directory = module.resolveManifestsPath(manifests);
    new LintTask(module, buildLintOptions(module), false).lintManifests(directory);
  }

  private void lintKafkaYaml(BuildModule module)
      throws MojoExecutionException, MojoFailureException {
    CompileStep step = createCompileStep(module, outputDirectory);
    if (belongsToOtherModule(step)) {
      return;
    }
    LintOptions options = buildLintOptions(module);
    if (fix) {
      new FixTask(step, options).run();
    }
    Findings findings = new Findings();
    Optional<Compilation> compilation = step.compile("lint", findings);
    if (compilation.isPresent()) {
      new LintTask(step.module(), options, false)
          .lintAndCompareWithCommitted(step, compilation.get(), findings);
    } else if (findings.hasErrors()) {
      new LintTask(step.module(), options, false).reportCompileErrors(step, findings);
    }
  }

  private LintOptions buildLintOptions(BuildModule module) throws MojoFailureException {
    return new LintOptions(
        GoalParameters.parseNodes(nodes),
        GoalParameters.parseFailOn(failOn),
        updateBaseline ? Optional.of(baseline.toPath()) : findBaselineFile(module),
        updateBaseline,
        parseReportFormats(),
        reportDirectory == null
            ? module.executionDirectory()
            : module.reportDirectory(reportDirectory, "reportDirectory", manifests != null),
        reportLabel(module.paths()),
        details);
  }

  /** Returns a label that distinguishes this run's reports from other lint runs in the module. */
  private String reportLabel(ProjectPaths paths) {
    if (manifests != null) {
      return "manifests=" + paths.relativeToProject(manifests.toPath());
    }
    List<String> subject = new ArrayList<>();
    if (file != null
        && !paths.relativeToProject(file.toPath()).equals(KafkaYaml.DEFAULT_FILE_NAME)) {
      subject.add("file=" + paths.relativeToProject(file.toPath()));
    }
    if (environment != null) {
      subject.add("environment=" + environment);
    }
    return String.join("/", subject);
  }

  private List<ReportFormat> parseReportFormats() throws MojoFailureException {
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
