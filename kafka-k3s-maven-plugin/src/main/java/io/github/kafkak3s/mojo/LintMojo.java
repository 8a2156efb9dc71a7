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
 * Checks the manifests compiled from kafka.yaml, or any directory of Kubernetes manifests. Fails if
 * it finds errors or if the committed manifests are out of date. Writes only reports. Does not
 * require a Maven project if {@code manifests} is set.
 */
@Mojo(
    name = "lint",
    defaultPhase = LifecyclePhase.VERIFY,
    requiresProject = false,
    threadSafe = true)
public final class LintMojo extends AbstractLintMojo {
  /** Rewrites the baseline with all current findings. */
  @Parameter(property = "kafka-k3s.updateBaseline", defaultValue = "false")
  private boolean updateBaseline;

  /**
   * Before linting, fixes the findings in kafka.yaml that a single edit resolves. Removes
   * suppressions and settings that have no effect, and corrects settings that have only one valid
   * value. Prints each edit and leaves the rest of the file unchanged.
   */
  @Parameter(property = "kafka-k3s.fix", defaultValue = "false")
  private boolean fix;

  /**
   * Prints every finding in full, including infos, and the smallest sets of failures that stop each
   * cluster. Otherwise infos are only counted, and most findings are shortened to one line if there
   * are many.
   */
  @Parameter(property = "kafka-k3s.details", defaultValue = "false")
  private boolean details;

  /**
   * Comma-separated report formats to write: {@code checkstyle}, {@code gitlab}, {@code json},
   * {@code junit}, {@code sarif}, or {@code none}. Default: all formats.
   */
  @Parameter(property = "kafka-k3s.formats")
  private Set<String> formats;

  /**
   * The directory for reports. In a multi-module build, each module gets a subdirectory unless the
   * directory is inside that module. Default: {@code kafka-k3s} in the project's build directory,
   * or in {@code target} if there is no project.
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
      new LintTask(step.module(), options, false).lintCommitted(step, compilation.get(), findings);
    } else if (findings.hasErrors()) {
      new LintTask(step.module(), options, false).reportCompileErrors(step, findings);
    }
  }

  private LintOptions buildLintOptions(BuildModule module) throws MojoFailureException {
    return new LintOptions(
        Parameters.parseNodes(nodes),
        Parameters.parseFailOn(failOn),
        updateBaseline ? Optional.of(baseline.toPath()) : baseline(module),
        updateBaseline,
        formats(),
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
    if (file != null && !paths.relativeToProject(file.toPath()).equals(KafkaYaml.NAME)) {
      subject.add("file=" + paths.relativeToProject(file.toPath()));
    }
    if (environment != null) {
      subject.add("environment=" + environment);
    }
    return String.join("/", subject);
  }

  private List<ReportFormat> formats() throws MojoFailureException {
    List<ReportFormat> all = List.of(ReportFormat.values());
    if (formats == null || formats.isEmpty()) {
      return all;
    }
    List<String> known =
        Stream.concat(all.stream().map(ReportFormat::label), Stream.of("none")).toList();
    Parameters.checkNames("formats", formats, known);
    return all.stream().filter(format -> formats.contains(format.label())).toList();
  }
}
