package io.github.kafkak3s.tasks.local;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.compiler.spec.KafkaFile;
import io.github.kafkak3s.compiler.spec.SourceFiles;
import io.github.kafkak3s.compiler.spec.TestFile;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.tasks.CompileStep;
import io.github.kafkak3s.tasks.Console;
import io.github.kafkak3s.tasks.Project;
import io.github.kafkak3s.tasks.TaskFailureException;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The single cluster that local brokers run: kafka.yaml with the additions for tests.
 *
 * @param compilation the compiled cluster, which must never be written to the output directory
 */
record LocalCompilation(Compilation compilation, TestFile tests, RunnableCluster cluster) {
  /**
   * Adds the file for tests to a compiled kafka.yaml, and prints the findings about that file.
   *
   * @param testFile the configured file, or null for the default file, which need not exist
   * @param hasProductionAccess whether to add only the users of that file
   */
  static LocalCompilation of(
      CompileStep step, Compilation production, File testFile, boolean hasProductionAccess)
      throws TaskFailureException {
    Project project = step.project();
    project.requireSingleEnvironment(production);
    SourceFiles sources = new SourceFiles(project.paths().base(), project.file());
    Path path = locateTestFile(project, testFile);
    String name = sources.nameOf(path);
    Findings findings = new Findings();
    Optional<String> text =
        testFile != null || Files.exists(path) ? sources.read(path, findings) : Optional.of("");
    KafkaFile declared = production.files().values().iterator().next();
    Optional<TestFile> tests = text.flatMap(
            content -> TestFile.parse(name, content, declared, findings))
        .map(file -> hasProductionAccess ? file.withOnlyTestUsers() : file);
    Optional<Compilation> extended =
        tests.filter(file -> !file.isEmpty()).flatMap(file -> compileWith(file, step, findings));
    new Console(project.module()).failOnErrors(name, findings);
    Compilation compilation = extended.orElse(production);
    return new LocalCompilation(
        compilation, tests.orElseThrow(), requireSingleCluster(project, compilation));
  }

  static Path locateTestFile(Project project, File configured) {
    return configured == null
        ? project.file().resolveSibling(TestFile.DEFAULT_NAME)
        : project.paths().resolve(configured, TestFile.DEFAULT_NAME);
  }

  private static Optional<Compilation> compileWith(
      TestFile tests, CompileStep step, Findings findings) {
    Project project = step.project();
    Findings all = new Findings();
    SourceFiles sources =
        new SourceFiles(project.paths().base(), project.file(), Map.of(), Optional.of(tests));
    Optional<Compilation> compilation =
        KafkaCompiler.compile(sources, step.committed(), step.options(), all);
    // The warnings about kafka.yaml have already been printed.
    all.sorted().stream()
        .filter(finding ->
            finding.severity() == Severity.ERROR || finding.location().file().equals(tests.name()))
        .forEach(findings::add);
    return compilation;
  }

  private static RunnableCluster requireSingleCluster(Project project, Compilation compilation)
      throws TaskFailureException {
    List<RunnableCluster> clusters =
        RunnableCluster.fromCompilation(project, compilation, Optional.empty());
    if (clusters.size() != 1) {
      throw new TaskFailureException(project.kafkaYamlDisplayPath() + " has " + clusters.size()
          + " clusters, but only one can be started: "
          + String.join(", ", clusters.stream().map(RunnableCluster::name).toList()));
    }
    return clusters.get(0);
  }
}
