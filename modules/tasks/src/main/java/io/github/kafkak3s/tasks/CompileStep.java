package io.github.kafkak3s.tasks;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.CompileOptions;
import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.compiler.previous.CommittedBundles;
import io.github.kafkak3s.compiler.spec.SourceFiles;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.InputRules;
import io.github.kafkak3s.core.diagnostics.NearestName;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import java.util.Map;
import java.util.Optional;

/**
 * Compiles kafka.yaml to in-memory bundles. This is the first step of every goal that reads
 * kafka.yaml.
 *
 * @param committed the bundles whose versions and state are carried forward
 */
public record CompileStep(Project project, CommittedBundles committed, CompileOptions options) {
  /** Creates a step that keeps the versions of the bundles in the output directory. */
  public CompileStep(Project project) {
    this(project, new OutputDirectory(project).bundles(), CompileOptions.NONE);
  }

  /** Recompiles so that the manifests record the breaking changes that the user accepted. */
  public Compilation recompileWithAcceptedChanges(
      Map<String, String> accepted, Compilation compilation) {
    return accepted.isEmpty()
        ? compilation
        : compile(options.accepting(accepted), new Findings()).orElseThrow();
  }

  /**
   * Compiles kafka.yaml and prints the findings.
   *
   * @param verb the goal's action, used in the message "nothing to ..."
   * @return the selected bundles, or empty if the project has no kafka.yaml and does not need one
   * @throws TaskFailureException if kafka.yaml has errors, or is required but missing
   */
  public Optional<Compilation> compileAndPrintFindings(String verb) throws TaskFailureException {
    Findings findings = new Findings();
    Optional<Compilation> compilation = compile(verb, findings);
    new Console(project.module()).failOnErrors(project.fileName(), findings);
    return compilation;
  }

  /**
   * Compiles kafka.yaml without printing the findings.
   *
   * @param verb the goal's action, used in the message "nothing to ..."
   * @param findings receives the findings about kafka.yaml
   * @return the selected bundles, or empty if there are errors or the project has no kafka.yaml
   */
  public Optional<Compilation> compile(String verb, Findings findings) {
    if (!project.isFileConfigured() && !KafkaYaml.exists(project.file())) {
      KafkaYaml.reportMissing(
          project.module(),
          project.relativeOutputPath(),
          new OutputDirectory(project).hasBundles(findings),
          findings);
      if (!findings.hasErrors()) {
        logMissingFile(verb);
      }
      return Optional.empty();
    }
    Optional<Compilation> compilation = compile(options, findings);
    compilation.ifPresent(new SelectionNotices(project)::print);
    return compilation;
  }

  public Optional<Compilation> compile(CompileOptions chosen, Findings findings) {
    return compileAll(chosen, findings).flatMap(all -> selectEnvironment(all, findings));
  }

  /** Compiles every environment, whichever is selected, and logs nothing. */
  public Optional<Compilation> compileAll(CompileOptions chosen, Findings findings) {
    return KafkaCompiler.compile(
        new SourceFiles(project.paths().base(), project.file()), committed, chosen, findings);
  }

  /** A goal on the command line visits every module, and most of them have no kafka.yaml. */
  private void logMissingFile(String verb) {
    String message = "No kafka.yaml in %s: nothing to %s"
        .formatted(project.paths().displayPath(project.paths().base()), verb);
    if (project.module().isCommandLineInvocation() && !project.module().isOnlyModule()) {
      project.log().debug(message);
    } else {
      project.log().info(message);
    }
  }

  private Optional<Compilation> selectEnvironment(Compilation fullCompilation, Findings findings) {
    String environment = project.environment();
    if (environment == null) {
      return Optional.of(fullCompilation);
    }
    if (!fullCompilation.environments().contains(environment)) {
      String declared = fullCompilation.environments().isEmpty()
          ? "The file declares no environments"
          : "The environments are " + String.join(", ", fullCompilation.environments());
      findings.add(
          InputRules.UNKNOWN_ENVIRONMENT,
          SourceLocation.ofFile(project.fileName()),
          "there is no environment \"" + environment + "\". " + declared,
          NearestName.didYouMeanHint(environment, fullCompilation.environments()));
      return Optional.empty();
    }
    return Optional.of(fullCompilation.withOnlyEnvironment(environment));
  }
}
