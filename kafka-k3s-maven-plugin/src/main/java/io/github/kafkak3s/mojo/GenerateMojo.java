package io.github.kafkak3s.mojo;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.transition.BundleChanges;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.TransitionRules;
import io.github.kafkak3s.lint.Baseline;
import io.github.kafkak3s.lint.LintReport;
import io.github.kafkak3s.lint.LintSettings;
import io.github.kafkak3s.lint.RegisteredRule;
import io.github.kafkak3s.manifests.bundle.OutputComparison;
import io.github.kafkak3s.manifests.bundle.WriteResult;
import java.io.File;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;

/**
 * Compiles kafka.yaml into Kubernetes manifests and writes the files that have changed. If
 * compilation fails, no files are written. Run this goal manually and commit its output. Do not
 * bind it to a build phase; bind the {@code check} goal instead. This goal does not require a Maven
 * project.
 */
@Mojo(name = "generate", requiresProject = false, threadSafe = true)
public final class GenerateMojo extends AbstractClusterMojo {
  /**
   * The directory to write the manifests to, relative to the project directory. Defaults to
   * {@code deploy}. Each cluster or environment gets its own subdirectory. The goal overwrites or
   * deletes a manifest only if it starts with the header comment that marks it as generated.
   */
  @Parameter(property = "kafka-k3s.outputDirectory")
  private File outputDirectory;

  /**
   * The breaking changes to allow, as a comma-separated list of rule IDs, for example
   * {@code KK9502}. By default, the goal refuses to write a change that would break the running
   * cluster. Set this parameter on the command line for one specific change, rather than in the
   * POM. The accepted changes are recorded in the manifests, so that reviewers can see them and the
   * {@code check} goal accepts them too.
   */
  @Parameter(property = "kafka-k3s.accept")
  private Set<String> accept;

  /** Skips this goal. */
  @Parameter(property = "kafka-k3s.generate.skip", defaultValue = "false")
  private boolean skipGenerate;

  /**
   * Skips linting, so that the manifests are written even if they contain lint errors. The same
   * command-line property also skips the {@code lint} goal.
   */
  @Parameter(property = "kafka-k3s.lint.skip", defaultValue = "false")
  private boolean skipLint;

  @Override
  public void execute() throws MojoExecutionException, MojoFailureException {
    forEachKafkaYaml("generate", skipGenerate, outputDirectory, step -> {
      Set<String> accepted = accept == null ? Set.of() : accept;
      GoalParameters.checkAllowedValues("accept", accepted, TransitionRules.ids());
      CompileStep renewing = step.withCurrentPluginDefaults();
      Optional<Compilation> compilation = renewing.compileAndPrintFindings("generate");
      if (compilation.isPresent()) {
        writeManifests(renewing, compilation.get(), accepted);
      }
    });
  }

  /**
   * Fails if the manifests have lint errors, such as pods that cannot start or possible data loss.
   */
  private void failOnLintErrors(CompileStep step, Compilation compilation)
      throws MojoFailureException {
    // Run only the lint rules that can report errors, unless kafka.yaml raises other rules to
    // errors. The check for unused suppressions can be skipped, because it reports only warnings.
    boolean raises = compilation.files().values().stream()
        .anyMatch(file -> LintContexts.toLintSettings(file.spec()).raisesAnyRuleToError());
    BundleLinter lint = new BundleLinter(
        LintOptions.FOR_GENERATE,
        raises ? RegisteredRule.all() : RegisteredRule.errorRules(),
        Baseline.empty(),
        false);
    LintSettings settings = lint.lintCompiledManifests(
        step.fileName(), step.relativeOutputPath(), compilation, Map.of());
    LintReport errors = (raises
            ? lint.lintRun().finish(settings)
            : lint.lintRun().finishPartialRun())
        .withErrorsOnly();
    if (errors.totalFindings() > 0) {
      new LintOutput(step.module(), LintOptions.FOR_GENERATE, lint.texts())
          .printFindingsOrFail(
              errors, errors, step.kafkaYamlDisplayPath() + ": nothing was written", true);
    }
  }

  private void writeManifests(
      CompileStep step, Compilation initialCompilation, Set<String> accepted)
      throws MojoFailureException {
    Findings transitions = new Findings();
    BundleChanges changes =
        step.reportBreakingChanges(step.committed(), initialCompilation, accepted, transitions);
    GenerateResultPrinter output = new GenerateResultPrinter(step, initialCompilation, changes);
    try {
      step.failOnErrors(transitions);
    } catch (MojoFailureException e) {
      // Print the manual steps even though the goal fails, because the user needs them to decide
      // whether to accept a breaking change.
      output.printManualSteps(false);
      throw new MojoFailureException(e.getMessage() + output.undeployedClusterHint(transitions), e);
    }
    if (changes.acceptedRuleIds().isEmpty()) {
      output.unusedAcceptWarning(accepted).ifPresent(getLog()::warn);
    }
    Compilation compilation =
        step.recompileWithAcceptedChanges(changes.acceptedRuleIds(), initialCompilation);
    if (!skipLint) {
      failOnLintErrors(step, compilation);
    }
    Findings findings = new Findings();
    Optional<OutputComparison> comparison = step.compareWithOutputDirectory(compilation, findings);
    Optional<WriteResult> done = comparison.flatMap(each -> step.store().write(each, findings));
    step.failOnErrors(findings);
    done.ifPresent(result -> new GenerateResultPrinter(step, compilation, changes)
        .printWriteSummary(comparison.orElseThrow(), result));
  }
}
