package io.github.kafkak3s.tasks;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.compiler.spec.KafkaYamlSchema;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.lint.fix.LintOutcome;
import io.github.kafkak3s.manifests.LintContext;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.bundle.Bundle;
import io.github.kafkak3s.manifests.files.ManifestReader;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.operations.importer.ClusterImport;
import io.github.kafkak3s.operations.importer.ImportedCluster;
import io.github.kafkak3s.operations.importer.SourceTree;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Creates a kafka.yaml from existing manifests. */
final class ImportTask {
  private final TaskLog log;
  private final ProjectPaths paths;
  private final Path file;
  private final OptionCatalogues catalogues = new OptionCatalogues();

  /** Creates a task that imports manifests into a new kafka.yaml at the given path. */
  ImportTask(TaskLog log, ProjectPaths paths, Path file) {
    this.log = log;
    this.paths = paths;
    this.file = file;
  }

  /**
   * Returns the kafka.yaml content for a cluster in the manifests, and logs the errors that need a
   * manual fix.
   *
   * @param name the cluster name, or null if there is only one cluster
   */
  String generateKafkaYaml(Path manifests, String name) throws TaskFailureException {
    ReadResult found = readClusters(manifests);
    ImportedCluster cluster = chooseCluster(found, manifests, name);
    found
        .errors()
        .forEach(fault -> log.warn("This input could not be read, and was not imported: " + fault));
    String text = generateKafkaYaml(cluster, manifests);
    linter().apply(text).stream()
        .filter(finding -> finding.severity() == Severity.ERROR)
        .forEach(finding -> log.warn(
            "The imported kafka.yaml has an error that you must fix manually: " + finding));
    return text;
  }

  /**
   * The result of reading manifests.
   *
   * @param clusters the Kafka clusters, in order
   * @param errors the findings about unreadable input
   */
  record ReadResult(List<ImportedCluster> clusters, List<Finding> errors) {}

  ReadResult readClusters(Path manifests) {
    Findings faults = new Findings();
    List<ManifestSet> directories =
        ManifestReader.readBundles(manifests, paths.relativeToProject(manifests), faults);
    List<String> unreadable = faults.sorted().stream()
        .map(fault ->
            "Could not be read: " + fault.location() + " (" + fault.rule().id() + ").")
        .toList();
    List<ImportedCluster> clusters = SourceTree.findClusters(directories, catalogues).stream()
        .map(cluster -> cluster.withClosingComments(unreadable))
        .toList();
    return new ReadResult(clusters, faults.sorted());
  }

  /**
   * Selects the cluster to import.
   *
   * @param name {@code name} or {@code namespace/name}, or null if there is only one cluster
   */
  private ImportedCluster chooseCluster(ReadResult readResult, Path manifests, String name)
      throws TaskFailureException {
    List<ImportedCluster> named = readResult.clusters().stream()
        .filter(cluster ->
            name == null || name.equals(cluster.name()) || name.equals(cluster.qualifiedName()))
        .toList();
    if (named.size() == 1) {
      return named.get(0);
    }
    if (readResult.clusters().isEmpty() && !readResult.errors().isEmpty()) {
      throw new TaskFailureException(readResult.errors().stream()
          .map(Finding::toString)
          .collect(Collectors.joining(
              "\n",
              "kafka-k3s.manifests: no Kafka cluster was found. These inputs could not be read:\n",
              "")));
    }
    if (readResult.clusters().isEmpty()) {
      throw new TaskFailureException("kafka-k3s.manifests: " + paths.displayPath(manifests)
          + " has neither a pod that runs Kafka nor a Strimzi Kafka resource with its node"
          + " pools. Render Helm charts with helm template first, and convert Compose files"
          + " with kompose convert. If a workload is scaled to replicas: 0, set it back to"
          + " its original value");
    }
    List<ImportedCluster> choice = named.isEmpty() ? readResult.clusters() : named;
    boolean isByName =
        choice.stream().map(ImportedCluster::qualifiedName).distinct().count() == choice.size();
    String all = choice.stream()
        .map(cluster -> "\n  "
            + Texts.escapeInvisible(
                isByName
                    ? cluster.qualifiedName() + "  " + cluster.location()
                    : cluster.location().replaceFirst(":[0-9]+:[0-9]+$", "") + "  "
                        + cluster.qualifiedName()))
        .collect(Collectors.joining());
    if (named.isEmpty() && name != null) {
      throw new TaskFailureException("kafka-k3s.name: \"" + Texts.shortenForDisplay(name)
          + "\" is not the name of a cluster in the manifests. Choose one of these:" + all);
    }
    throw new TaskFailureException(
        "The manifests have several clusters, but a kafka.yaml describes only one."
            + " Choose one of these with "
            + (isByName ? "-Dkafka-k3s.name:" : "-Dkafka-k3s.manifests:") + all);
  }

  String generateKafkaYaml(ImportedCluster cluster, Path manifests) {
    String how = cluster.canReuseDisks()
        ? ". This file reuses the disks of the old cluster, so follow"
            + " docs/taking-over-disks.md. For a new cluster, remove clusterId, bootstrap,"
            + " runAsUser and logDir."
        : ". This file describes a new cluster with empty disks. To run it next to the"
            + " old cluster, give it another name or namespace.";
    String source = paths.relativeToProject(manifests);
    List<String> head = List.of(
        "yaml-language-server: $schema=" + KafkaYamlSchema.FILE_NAME,
        "Imported from " + (source.isEmpty() ? "the project directory" : source) + how);
    return new ClusterImport(
            linter(), this::compileToModel, warning -> log.warn(Texts.escapeInvisible(warning)))
        .renderKafkaYaml(cluster, head);
  }

  /**
   * Returns a function that compiles and lints the given text as if it were the target kafka.yaml.
   */
  Function<String, List<Finding>> linter() {
    LintOptions options =
        LintOptions.withoutReports(Optional.empty(), Optional.empty(), Optional.empty());
    return FixTask.createLinter(paths, options, file, CompileStep.DEFAULT_OUTPUT_DIRECTORY)
        .andThen(LintOutcome::findings);
  }

  private Optional<ManifestModel> compileToModel(String text) {
    Findings faults = new Findings();
    Optional<Compilation> compilation =
        KafkaCompiler.compile(paths.base(), file, text, Optional.empty(), faults);
    if (compilation.isEmpty() || faults.hasErrors()) {
      return Optional.empty();
    }
    Bundle bundle = compilation.get().bundles().get(0);
    LintContext context = LintContexts.of(compilation.get().files().get(bundle.directory()));
    return Optional.of(ManifestModel.of(
        ManifestSet.of(bundle, CompileStep.DEFAULT_OUTPUT_DIRECTORY, new Findings()),
        context,
        catalogues));
  }
}
