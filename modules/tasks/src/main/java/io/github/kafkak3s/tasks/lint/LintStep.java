package io.github.kafkak3s.tasks.lint;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.transition.Transitions;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.InputRules;
import io.github.kafkak3s.core.diagnostics.RelatedLocation;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.diagnostics.TransitionRules;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlSource;
import io.github.kafkak3s.lint.Baseline;
import io.github.kafkak3s.lint.LintReport;
import io.github.kafkak3s.lint.LintSettings;
import io.github.kafkak3s.lint.RegisteredRule;
import io.github.kafkak3s.manifests.files.ManifestSource;
import io.github.kafkak3s.tasks.BuildModule;
import io.github.kafkak3s.tasks.CompileStep;
import io.github.kafkak3s.tasks.Console;
import io.github.kafkak3s.tasks.OutputDirectory;
import io.github.kafkak3s.tasks.Project;
import io.github.kafkak3s.tasks.ProjectPaths;
import io.github.kafkak3s.tasks.TaskExecutionException;
import io.github.kafkak3s.tasks.TaskFailureException;
import io.github.kafkak3s.tasks.TextFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A single lint run over a kafka.yaml or a directory of manifests, including its output. */
public final class LintStep {
  private final BuildModule module;
  private final LintOptions options;
  private final LintMode mode;
  private final BundleLinter lint;

  /**
   * Creates a lint run that uses all rules.
   *
   * @throws TaskFailureException if the baseline cannot be read
   */
  public LintStep(BuildModule module, LintOptions options, LintMode mode)
      throws TaskFailureException {
    this.module = module;
    this.options = options;
    this.mode = mode;
    this.lint = new BundleLinter(options, RegisteredRule.all(), loadBaseline(), mode);
  }

  private Baseline loadBaseline() throws TaskFailureException {
    if (options.baseline().isEmpty() || options.updateBaseline()) {
      return Baseline.empty();
    }
    ProjectPaths paths = module.paths();
    Path file = options.baseline().get();
    if (!Files.exists(file)) {
      throw new TaskFailureException("kafka-k3s.baseline: " + paths.displayPath(file)
          + " does not exist. Create it with -Dkafka-k3s.updateBaseline");
    }
    return Baseline.parse(paths.relativeToProject(file), readBaselineFile(file), baselineKey(file));
  }

  /**
   * Returns the key that identifies this lint run in a shared baseline file: the module's path
   * relative to that file, followed by the label of the linted input.
   */
  private String baselineKey(Path file) {
    Path directory = file.toAbsolutePath().normalize().getParent();
    String module = ProjectPaths.relativePath(directory, this.module.paths().base());
    String name = (module.isEmpty() ? "." : module) + "/";
    return Texts.escapeInvisible(
        options.subject().isEmpty() ? name : name + options.subject() + "/");
  }

  private String readBaselineFile(Path file) throws TaskFailureException {
    String name = module.paths().relativeToProject(file);
    Findings faults = new Findings();
    Optional<String> text = YamlSource.read(file, name, YamlLimits.MANIFESTS, faults);
    new Console(module).failOnErrors(name, faults);
    return text.orElseThrow();
  }

  /** Lints every bundle at or below a directory. */
  public void lintManifests(Path directory) throws TaskExecutionException, TaskFailureException {
    ProjectPaths paths = module.paths();
    Findings unreadable = new Findings();
    List<ManifestSource> sources =
        ManifestSource.findBundles(directory, paths.relativeToProject(directory), unreadable);
    if (sources.isEmpty() && unreadable.sorted().isEmpty()) {
      throw new TaskFailureException(
          "kafka-k3s.manifests: there are no manifests in " + paths.displayPath(directory));
    }
    LintSettings settings = lint.lintExistingManifests(sources);
    lint.addNonBundleFindings(unreadable.sorted(), settings);
    int leftOut = lint.lintRun().objectsLeftOut();
    if (leftOut > 0) {
      module
          .log()
          .info(
              leftOut == 1
                  ? "Left out 1 object that does not concern Kafka"
                  : "Left out " + leftOut + " objects that do not concern Kafka");
    }
    reportOrUpdateBaseline(settings, paths.displayPath(directory), true);
  }

  /** Reports the compile errors in a kafka.yaml and fails the build. */
  void reportCompileErrors(Project project, Findings compilerFindings)
      throws TaskExecutionException, TaskFailureException {
    lint.addNonBundleFindings(compilerFindings.sorted(), LintSettings.DEFAULT);
    LintReport report = lint.lintRun().finishPartialRun();
    LintOutput output = new LintOutput(module, options, lint.files());
    output.writeReports(report);
    output.printFindingsOrFail(report, report, project.kafkaYamlDisplayPath(), false);
  }

  /**
   * Lints the manifests compiled from a kafka.yaml, and checks that the committed manifests match.
   */
  void lintAndCompareWithCommitted(
      CompileStep step, Compilation compilation, Findings compilerFindings)
      throws TaskExecutionException, TaskFailureException {
    Project project = step.project();
    Findings changes = new Findings();
    Map<String, Integer> minIsr = Transitions.compareBundles(
            step.committed(), compilation.bundles(), Set.of(), changes)
        .retainedMinIsr();
    LintSettings settings = lint.lintCompiledManifests(
        project.fileName(), project.relativeOutputPath(), compilation, minIsr);
    lint.addNonBundleFindings(compilerFindings.sorted(), settings);
    lint.addNonBundleFindings(DeployerNotices.find(project, compilation), settings);
    SourceLocation file = SourceLocation.ofFile(project.fileName());
    for (Finding change : changes.sorted()) {
      if (change.rule().equals(TransitionRules.MIN_ISR_CHANGE_IGNORED)) {
        // Report the finding in kafka.yaml, where the user made the change.
        RelatedLocation committed = new RelatedLocation(change.location(), "the committed value");
        lint.addNonBundleFindings(
            List.of(change.withLocations(file, List.of(committed))), settings);
      }
    }
    List<RelatedLocation> files = new OutputDirectory(project)
        .compareWith(compilation).driftedFiles().stream()
            .map(item -> new RelatedLocation(
                SourceLocation.ofFile(item.name()), "this " + item.state().description()))
            .toList();
    if (!files.isEmpty()) {
      Finding stale = new Finding(
              InputRules.STALE_OUTPUT,
              InputRules.STALE_OUTPUT.severity(),
              file,
              project.relativeOutputPath() + " is out of date with " + project.fileName() + ": "
                  + files.size() + (files.size() == 1 ? " file differs" : " files differ"),
              "run " + project.generateCommandLine())
          .withConsequence(
              "Argo CD and Flux deploy the committed manifests, so the cluster does not match kafka.yaml")
          .withLocations(file, files);
      lint.addNonBundleFindings(List.of(stale), settings);
    }
    reportOrUpdateBaseline(
        settings, project.kafkaYamlDisplayPath(), project.compilesAllEnvironments());
  }

  /** Lints the manifests compiled from a kafka.yaml, ignoring the committed manifests. */
  public void lintCompiledManifests(Project project, Compilation compilation)
      throws TaskExecutionException, TaskFailureException {
    LintSettings settings = lint.lintCompiledManifests(
        project.fileName(), project.relativeOutputPath(), compilation, Map.of());
    reportOrUpdateBaseline(
        settings, project.kafkaYamlDisplayPath(), project.compilesAllEnvironments());
  }

  private void reportOrUpdateBaseline(LintSettings settings, String subject, boolean isCompleteRun)
      throws TaskExecutionException, TaskFailureException {
    if (options.updateBaseline() && options.baseline().isPresent()) {
      Path file = options.baseline().get();
      // Synchronize the update, because several modules of a parallel build may share the baseline
      // file.
      synchronized (module.buildLock()) {
        String before = Files.exists(file) ? readBaselineFile(file) : "";
        TextFiles.write(file, lint.lintRun().baselineText(before, baselineKey(file)), "");
      }
      module.log().info("Wrote " + module.paths().displayPath(file));
      return;
    }
    LintReport report =
        isCompleteRun ? lint.lintRun().finish(settings) : lint.lintRun().finishPartialRun();
    LintOutput output = new LintOutput(module, options, lint.files());
    output.writeReports(report);
    LintReport errors = report.withErrorsOnly();
    boolean showsErrorsOnly =
        mode == LintMode.GATE && (errors.totalFindings() > 0 || !report.isFailure());
    output.printFindingsOrFail(report, showsErrorsOnly ? errors : report, subject, true);
  }
}
