package io.github.kafkak3s.tasks.init;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.CompileOptions;
import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.compiler.previous.CommittedBundles;
import io.github.kafkak3s.compiler.spec.KafkaYamlSchema;
import io.github.kafkak3s.compiler.spec.SourceFiles;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.lint.fix.LintOutcome;
import io.github.kafkak3s.lint.proof.FailureType;
import io.github.kafkak3s.lint.proof.Proof;
import io.github.kafkak3s.manifests.AvailabilityGuarantee.Capability;
import io.github.kafkak3s.manifests.LintContext;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.bundle.Bundle;
import io.github.kafkak3s.manifests.files.ManifestReader;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.operations.importer.ClusterImport;
import io.github.kafkak3s.operations.importer.ImportResult;
import io.github.kafkak3s.operations.importer.ImportedCluster;
import io.github.kafkak3s.operations.importer.Note;
import io.github.kafkak3s.operations.importer.SourceTree;
import io.github.kafkak3s.operations.importer.comparison.DifferenceSummary;
import io.github.kafkak3s.tasks.Project;
import io.github.kafkak3s.tasks.ProjectPaths;
import io.github.kafkak3s.tasks.TaskFailureException;
import io.github.kafkak3s.tasks.TaskLog;
import io.github.kafkak3s.tasks.lint.FixTask;
import io.github.kafkak3s.tasks.lint.LintContexts;
import io.github.kafkak3s.tasks.lint.LintOptions;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Creates a kafka.yaml from existing manifests. */
public final class ImportTask {
  private final TaskLog log;
  private final ProjectPaths paths;
  private final Path file;
  private final Optional<Boolean> agent;
  private final OptionCatalogues catalogues = new OptionCatalogues();

  /** Creates a task that imports manifests into a new kafka.yaml at the given path. */
  public ImportTask(TaskLog log, ProjectPaths paths, Path file) {
    this(log, paths, file, Optional.empty());
  }

  /** Creates a task that sets {@code spec.agent} to the given value, if there is one. */
  public ImportTask(TaskLog log, ProjectPaths paths, Path file, Optional<Boolean> agent) {
    this.log = log;
    this.paths = paths;
    this.file = file;
    this.agent = agent;
  }

  /**
   * Returns the kafka.yaml content for a cluster in the manifests, and logs its differences from
   * that cluster.
   *
   * @param name the cluster name, or null if there is only one cluster
   */
  public String generateKafkaYaml(Path manifests, String name) throws TaskFailureException {
    ReadResult found = readClusters(manifests);
    ImportedCluster cluster = chooseCluster(found, manifests, name);
    return generateAndReport(cluster, manifests);
  }

  /**
   * Imports a cluster and logs the summary. Fails if the result would give a client more access.
   */
  public String generateAndReport(ImportedCluster cluster, Path manifests)
      throws TaskFailureException {
    ImportResult result = importCluster(cluster, manifests);
    if (!result.addedAccess().isEmpty()) {
      throw new TaskFailureException(
          "No file was written, because kafka.yaml would give clients more access than the old cluster. Remove the affected users or listeners from the input, and add them to kafka.yaml manually.\n"
              + String.join("\n", DifferenceSummary.format(result.addedAccess())));
    }
    if (result.isCompared()) {
      log.info(
          "Compared kafka.yaml with the manifests: topics (%s), users (%s), permissions, settings, listeners and storage."
              .formatted(
                  cluster.source().topics().size(),
                  cluster.source().access().users().size()));
    } else {
      log.warn(
          "kafka.yaml does not compile, so it was not compared with the manifests, and this list is incomplete.");
    }
    DifferenceSummary.format(result.differences()).forEach(log::warn);
    linter().apply(result.kafkaYaml()).stream()
        .filter(finding -> finding.severity() == Severity.ERROR)
        .forEach(finding -> log.warn(
            "The imported kafka.yaml has an error that you must fix manually: " + finding));
    if (!paths.relativeToProject(manifests).isEmpty()) {
      log.info(
          "Only \"%s\" was read. If topics or users are in other directories, pass their common parent as kafka-k3s.manifests."
              .formatted(paths.displayPath(manifests)));
    }
    return result.kafkaYaml();
  }

  /**
   * The result of reading manifests.
   *
   * @param clusters the Kafka clusters, in order
   * @param errors the findings about unreadable input
   */
  public record ReadResult(List<ImportedCluster> clusters, List<Finding> errors) {}

  public ReadResult readClusters(Path manifests) {
    Findings faults = new Findings();
    List<ManifestSet> directories =
        ManifestReader.readBundles(manifests, paths.relativeToProject(manifests), faults);
    List<Note> unreadable = Note.ofUnreadableInput(faults.sorted());
    List<ImportedCluster> clusters = SourceTree.findClusters(directories, catalogues).stream()
        .map(cluster -> cluster.withNotes(unreadable))
        .toList();
    return new ReadResult(clusters, faults.sorted());
  }

  /**
   * Selects the cluster to import.
   *
   * @param name {@code name}, {@code namespace/name}, or the file or overlay of the cluster, or
   *     null if there is only one cluster
   */
  private ImportedCluster chooseCluster(ReadResult readResult, Path manifests, String name)
      throws TaskFailureException {
    List<ImportedCluster> named = readResult.clusters().stream()
        .filter(cluster -> name == null
            || name.equals(cluster.name())
            || name.equals(cluster.qualifiedName())
            || name.equals(pathOf(cluster))
            || name.equals(pathOf(cluster) + ":" + cluster.qualifiedName()))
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
    boolean isByPath =
        readResult.clusters().stream().map(ImportTask::pathOf).distinct().count()
            == readResult.clusters().size();
    String separator = isByPath ? "  " : ":";
    String all = choice.stream()
        .map(cluster -> isByName
            ? cluster.qualifiedName() + "  " + cluster.location()
            : pathOf(cluster) + separator + cluster.qualifiedName())
        .map(line -> "\n  " + Texts.escapeInvisible(line))
        .collect(Collectors.joining());
    if (named.isEmpty() && name != null) {
      throw new TaskFailureException("kafka-k3s.name: \"" + Texts.shortenForDisplay(name)
          + "\" is not the name of a cluster in the manifests. Choose one of these:" + all);
    }
    throw new TaskFailureException(
        "The manifests have several clusters, but a kafka.yaml describes only one."
            + " Choose one of these with -Dkafka-k3s.name:" + all);
  }

  /** Returns the file or the Kustomize overlay that defines a cluster. */
  private static String pathOf(ImportedCluster cluster) {
    return cluster.location().replaceFirst(":[0-9]+:[0-9]+$", "");
  }

  public ImportResult importCluster(ImportedCluster cluster, Path manifests) {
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
    return new ClusterImport(linter(), this::compileToModel, ImportTask::survivingOneNode)
        .run(cluster, head, agent);
  }

  /** Returns the capabilities that a bundle is proved to keep when one Kubernetes node fails. */
  private static Set<Capability> survivingOneNode(ManifestModel bundle) {
    Proof proof = Proof.of(bundle, bundle.clusters().get(0));
    return Stream.of(Capability.values())
        .filter(capability -> proof.survives(capability, FailureType.NODE, 1))
        .collect(Collectors.toSet());
  }

  /**
   * Returns a function that compiles and lints the given text as if it were the target kafka.yaml.
   */
  public Function<String, List<Finding>> linter() {
    LintOptions options =
        LintOptions.withoutReports(Optional.empty(), Optional.empty(), Optional.empty());
    return FixTask.createLinter(paths, options, file, Project.DEFAULT_OUTPUT_DIRECTORY)
        .andThen(LintOutcome::findings);
  }

  private Optional<ManifestModel> compileToModel(String text) {
    Findings faults = new Findings();
    Optional<Compilation> compilation = KafkaCompiler.compile(
        new SourceFiles(paths.base(), file, text),
        CommittedBundles.NONE,
        CompileOptions.NONE,
        faults);
    if (compilation.isEmpty() || faults.hasErrors()) {
      return Optional.empty();
    }
    Bundle bundle = compilation.get().bundles().get(0);
    LintContext context = LintContexts.of(compilation.get().files().get(bundle.directory()));
    return Optional.of(ManifestModel.of(
        ManifestSet.of(bundle, Project.DEFAULT_OUTPUT_DIRECTORY, new Findings()),
        context,
        catalogues));
  }
}
