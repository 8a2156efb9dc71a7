package io.github.kafkak3s.tasks;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.CompileOptions;
import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.compiler.previous.CommittedBundles;
import io.github.kafkak3s.compiler.previous.ParentCommit;
import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.spec.Located;
import io.github.kafkak3s.compiler.spec.SourceFiles;
import io.github.kafkak3s.compiler.transition.BundleChanges;
import io.github.kafkak3s.compiler.transition.ComparisonListener;
import io.github.kafkak3s.compiler.transition.Transitions;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.InputRules;
import io.github.kafkak3s.core.diagnostics.NearestName;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.diagnostics.TransitionRules;
import io.github.kafkak3s.manifests.bundle.Bundle;
import io.github.kafkak3s.manifests.bundle.BundleStore;
import io.github.kafkak3s.manifests.bundle.FileState;
import io.github.kafkak3s.manifests.bundle.GeneratedOutput;
import io.github.kafkak3s.manifests.bundle.OutputComparison;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.operations.git.ChangedFiles;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Compiles kafka.yaml to in-memory bundles. This is the first step of every goal that reads
 * kafka.yaml.
 *
 * @param file the absolute path of kafka.yaml
 * @param isFileConfigured whether the user set the file explicitly
 * @param environment the environment to compile, or null for all
 * @param committed the committed bundles in the output directory
 */
public record CompileStep(
    BuildModule module,
    Path file,
    boolean isFileConfigured,
    Path outputDirectory,
    String environment,
    CommittedBundles committed,
    CompileOptions options) {
  /** The default output directory, relative to the project. */
  public static final String DEFAULT_OUTPUT_DIRECTORY = "deploy";

  /** Creates a step from a goal's parameters. A null argument selects that parameter's default. */
  public CompileStep(BuildModule module, File file, File outputDirectory, String environment) {
    this(
        module,
        file,
        module.paths().resolve(outputDirectory, DEFAULT_OUTPUT_DIRECTORY),
        environment);
  }

  private CompileStep(BuildModule module, File file, Path output, String environment) {
    this(
        module,
        module.paths().resolve(file, KafkaYaml.DEFAULT_FILE_NAME),
        file != null,
        output,
        environment,
        CommittedBundles.of(output, projectRelativeName(module.paths(), output)),
        CompileOptions.NONE);
  }

  /**
   * Returns a copy for goals that prepare the next commit, which compare edited topics with the
   * last commit.
   */
  CompileStep forNextCommit(CompileOptions chosen) {
    CommittedBundles withParents = committed.withParents(this::readParents);
    return new CompileStep(
        module, file, isFileConfigured, outputDirectory, environment, withParents, chosen);
  }

  private List<ParentCommit> readParents() {
    List<ParentCommit> parents = new ArrayList<>();
    boolean isReverting = ChangedFiles.isReverting(outputDirectory);
    ChangedFiles.sinceParents(outputDirectory)
        .forEach((id, changes) -> parents.add(new ParentCommit(
            id,
            committed.ofOtherCommit(id + ":" + relativeOutputPath(), changes.oldContents()),
            isReverting)));
    return parents;
  }

  TaskLog log() {
    return module.log();
  }

  public ProjectPaths paths() {
    return module.paths();
  }

  boolean compilesAllEnvironments() {
    return environment == null;
  }

  /** Returns the path of kafka.yaml, relative to the project. */
  String fileName() {
    return projectRelativeName(paths(), file);
  }

  /** Returns the path of kafka.yaml as printed on the console. */
  public String kafkaYamlDisplayPath() {
    return paths().displayPath(file);
  }

  /** Returns the path of the output directory, relative to the project. */
  String relativeOutputPath() {
    return projectRelativeName(paths(), outputDirectory);
  }

  private static String projectRelativeName(ProjectPaths paths, Path path) {
    String name = paths.relativeToProject(path);
    return name.isEmpty() ? "." : name;
  }

  /** Returns the path of the output directory as printed on the console. */
  String outputDisplayPath() {
    return paths().displayPath(outputDirectory);
  }

  /**
   * Returns whether the kafka.yaml belongs to another module, and logs a message if so. A parent
   * POM may configure the same kafka.yaml for the tests of all modules, but the manifests are
   * generated only in the module that contains the file.
   */
  public boolean belongsToOtherModule() {
    Optional<String> owner = findOwningModule();
    if (owner.isPresent()) {
      log()
          .info("Skipping %s: %s belongs to %s"
              .formatted(module.goalName(), kafkaYamlDisplayPath(), owner.get()));
    }
    return owner.isPresent();
  }

  /**
   * Returns the name of the module that owns this kafka.yaml, if that is another module. The owner
   * is the module that contains the file and configures it in its POM. Returns empty if this module
   * contains the file or already has manifests for it.
   */
  public Optional<String> findOwningModule() {
    if (!isFileConfigured || file.startsWith(paths().base())) {
      return Optional.empty();
    }
    return module
        .findModuleThatCompiles(file)
        .filter(each ->
            !outputDirectory.startsWith(paths().base()) || !hasBundlesOnDisk(new Findings()));
  }

  /** Parses a compiled bundle, using the file names that it would have in the output directory. */
  ManifestSet readManifests(Bundle bundle) {
    return ManifestSet.of(bundle, relativeOutputPath() + "/" + bundle.directory(), new Findings());
  }

  BundleStore store() {
    return new BundleStore(outputDirectory, relativeOutputPath());
  }

  /** Compares the compiled files with the files in the output directory. */
  Optional<OutputComparison> compareWithOutputDirectory(
      Compilation compilation, Findings findings) {
    GeneratedOutput files =
        new GeneratedOutput(compilation.bundles(), compilation.images(), compilesAllEnvironments());
    return store().compare(files, findings);
  }

  /**
   * Compares the compiled files with the output directory, and fails if the directory cannot be
   * read.
   */
  OutputComparison compareWithOutputDirectory(Compilation compilation) throws TaskFailureException {
    Findings findings = new Findings();
    Optional<OutputComparison> comparison = compareWithOutputDirectory(compilation, findings);
    failOnErrors(findings);
    return comparison.orElseThrow();
  }

  /** Prints findings about the output directory, and fails if any is an error. */
  void failOnErrors(Findings findings) throws TaskFailureException {
    new Console(module).failOnErrors(relativeOutputPath(), findings);
  }

  /**
   * Reports changes that would break a running cluster, and new clusters that could not bootstrap.
   *
   * @param deployedBundles the manifests that are currently deployed
   */
  BundleChanges reportBreakingChanges(
      CommittedBundles deployedBundles,
      Compilation compilation,
      Set<String> accepted,
      Findings findings) {
    return reportBreakingChanges(
        deployedBundles, compilation, accepted, findings, ComparisonListener.NONE);
  }

  /** Reports breaking changes, and passes the compared bundles to a listener. */
  BundleChanges reportBreakingChanges(
      CommittedBundles deployedBundles,
      Compilation compilation,
      Set<String> accepted,
      Findings findings,
      ComparisonListener listener) {
    BundleChanges changes = Transitions.compareBundles(
        deployedBundles, compilation.bundles(), accepted, findings, listener);
    for (String directory : changes.newClusterDirectories()) {
      KafkaSpec spec = compilation.files().get(directory).spec();
      Located<Boolean> bootstrap = spec.get(KafkaSpec.BOOTSTRAP);
      if (!bootstrap.value()
          && spec.existingLogDir().isEmpty()
          && !accepted.contains(TransitionRules.NEW_CLUSTER_WITHOUT_BOOTSTRAP.id())) {
        findings.add(
            TransitionRules.NEW_CLUSTER_WITHOUT_BOOTSTRAP,
            bootstrap.location(),
            "%s/%s is new, but bootstrap is false. Controllers with empty disks would wait forever for a running cluster"
                .formatted(relativeOutputPath(), directory),
            "if the cluster is already running, keep bootstrap: false, which protects its records. For a new cluster, set bootstrap: true");
      }
    }
    return changes;
  }

  /** Recompiles so that the manifests record the breaking changes that the user accepted. */
  Compilation recompileWithAcceptedChanges(Map<String, String> accepted, Compilation compilation) {
    return accepted.isEmpty()
        ? compilation
        : compile(options.accepting(accepted), new Findings()).orElseThrow();
  }

  /** Returns the {@code generate} command that writes the output of this step. */
  String generateCommandLine() {
    return commandLine("generate");
  }

  /** Returns the command that runs a goal on the files and the environment of this step. */
  String commandLine(String goal) {
    Map<String, String> options = new LinkedHashMap<>();
    if (isFileConfigured) {
      options.put("kafka-k3s.file", fileName());
    }
    if (!relativeOutputPath().equals(DEFAULT_OUTPUT_DIRECTORY)) {
      options.put("kafka-k3s.outputDirectory", relativeOutputPath());
    }
    if (environment != null) {
      options.put("kafka-k3s.environment", environment);
    }
    return module.goalCommand(goal, options);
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
    new Console(module).failOnErrors(fileName(), findings);
    return compilation;
  }

  /**
   * Compiles kafka.yaml without printing the findings.
   *
   * @param verb the goal's action, used in the message "nothing to ..."
   * @param findings receives the findings about kafka.yaml
   * @return the selected bundles, or empty if there are errors or the project has no kafka.yaml
   */
  Optional<Compilation> compile(String verb, Findings findings) {
    if (!isFileConfigured && !KafkaYaml.exists(file)) {
      KafkaYaml.reportMissing(module, relativeOutputPath(), hasBundlesOnDisk(findings), findings);
      if (!findings.hasErrors()) {
        log()
            .info(
                "No kafka.yaml in " + paths().displayPath(paths().base()) + ": nothing to " + verb);
      }
      return Optional.empty();
    }
    Optional<Compilation> compilation = compile(options, findings);
    compilation.ifPresent(new SelectionNotices(this)::print);
    return compilation;
  }

  Optional<Compilation> compile(CompileOptions chosen, Findings findings) {
    return KafkaCompiler.compile(new SourceFiles(paths().base(), file), committed, chosen, findings)
        .flatMap(all -> selectEnvironment(all, findings));
  }

  /** Fails if more than one environment is selected. */
  void requireSingleEnvironment(Compilation compilation) throws TaskFailureException {
    if (compilation.bundles().size() > 1) {
      throw new TaskFailureException(kafkaYamlDisplayPath() + " has the environments "
          + String.join(", ", compilation.environments())
          + ". Choose one with -Dkafka-k3s.environment");
    }
  }

  private boolean hasBundlesOnDisk(Findings findings) {
    // Compare the output directory with an empty output. Every generated bundle on disk is then
    // reported as obsolete (GONE), which shows whether there are any.
    return store().compare(new GeneratedOutput(List.of(), "", true), findings).stream()
        .flatMap(comparison -> comparison.driftedFiles().stream())
        .anyMatch(item -> item.state() == FileState.GONE);
  }

  private Optional<Compilation> selectEnvironment(Compilation fullCompilation, Findings findings) {
    if (environment == null) {
      return Optional.of(fullCompilation);
    }
    if (!fullCompilation.environments().contains(environment)) {
      String declared = fullCompilation.environments().isEmpty()
          ? "The file declares no environments"
          : "The environments are " + String.join(", ", fullCompilation.environments());
      findings.add(
          InputRules.UNKNOWN_ENVIRONMENT,
          SourceLocation.ofFile(fileName()),
          "there is no environment \"" + environment + "\". " + declared,
          NearestName.didYouMeanHint(environment, fullCompilation.environments()));
      return Optional.empty();
    }
    return Optional.of(fullCompilation.withOnlyEnvironment(environment));
  }
}
