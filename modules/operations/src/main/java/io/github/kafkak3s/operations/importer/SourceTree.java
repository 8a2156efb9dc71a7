package io.github.kafkak3s.operations.importer;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.manifests.LintContext;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.manifests.objects.GitOpsDeployer;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.strimzi.StrimziCluster;
import io.github.kafkak3s.operations.importer.comparison.Harm;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the Kafka clusters in a directory tree of manifests. */
public final class SourceTree {
  private SourceTree() {}

  /**
   * Returns the Kafka clusters. If only one directory contains Kafka workloads, the objects of all
   * other directories are merged into that directory's manifests, so that topics and users are
   * found wherever they are kept.
   *
   * @param directories the manifests of each directory or Kustomize overlay
   */
  public static List<ImportedCluster> findClusters(
      List<ManifestSet> directories, OptionCatalogues catalogues) {
    List<ManifestModel> models = directories.stream()
        .map(set -> ManifestModel.of(set, LintContext.NONE, catalogues))
        .toList();
    List<ManifestModel> withKafka =
        models.stream().filter(SourceTree::definesKafka).toList();
    StrimziTree strimzi = new StrimziTree(directories, catalogues);
    List<ImportedCluster> clusters = new ArrayList<>();
    for (ManifestModel own : withKafka) {
      boolean isMerged =
          withKafka.size() == 1 && directories.size() > 1 && !own.clusters().isEmpty();
      ManifestModel model = isMerged
          ? ManifestModel.of(merge(own.set(), directories), LintContext.NONE, catalogues)
          : own;
      ManifestSet set = model.set();
      List<Note> unread = describeUnreadInput(set, directories);
      Stream.concat(
              WorkloadClusters.readClusters(model).stream(),
              strimzi.readClusters(own.set()).stream())
          .map(cluster ->
              cluster.withNotes(reportOtherTopicScripts(cluster, models)).withNotes(unread))
          // Kustomize overlays share the source location of their base, so identify each cluster by
          // its overlay directory.
          .map(cluster ->
              set.kustomizations().isEmpty() ? cluster : cluster.withLocation(set.directory()))
          .forEach(clusters::add);
    }
    return clusters;
  }

  private static boolean definesKafka(ManifestModel model) {
    return !model.clusters().isEmpty()
        || model.set().objects().stream().anyMatch(StrimziCluster::isKafka);
  }

  /**
   * Reports the topics that scripts create in directories without Kafka workloads, unless they were
   * imported.
   */
  private static List<Note> reportOtherTopicScripts(
      ImportedCluster cluster, List<ManifestModel> models) {
    Notes notes = new Notes();
    models.stream()
        .filter(model -> model.clusters().isEmpty())
        .flatMap(model -> model.scriptedTopics().stream())
        .filter(topic -> topic.name().filter(cluster.topics()::containsKey).isEmpty())
        .forEach(topic -> notes.reportItem(
            Harm.MISSING,
            "Topics that scripts create, possibly in another cluster",
            topic.name().orElse("unknown name") + " (" + topic.object().file() + ")"));
    return notes.toList();
  }

  /**
   * Returns a directory's manifests plus the objects from the other directories. Skips objects that
   * the directory already has with the same kind, namespace and name.
   */
  private static ManifestSet merge(ManifestSet clusterManifests, List<ManifestSet> directories) {
    List<K8sObject> objects = new ArrayList<>(clusterManifests.objects());
    directories.stream()
        .flatMap(set -> set.objects().stream())
        .filter(object -> clusterManifests
            .find(object.kind(), object.namespace(), object.name())
            .isEmpty())
        .distinct()
        .forEach(objects::add);
    return clusterManifests.withObjects(objects);
  }

  /** Returns comments that list the files and Kustomize constructs that were not imported. */
  private static List<Note> describeUnreadInput(
      ManifestSet imported, List<ManifestSet> directories) {
    Set<SourceLocation> read = Stream.concat(
            imported.objects().stream(), imported.strimziSiblings().members().stream())
        .map(K8sObject::location)
        .collect(Collectors.toSet());
    Set<String> files = new TreeSet<>();
    for (ManifestSet set : directories) {
      set.objectsIncludingUnlisted().stream()
          .filter(object -> !read.contains(object.location()))
          .forEach(object -> files.add(object.file()));
      set.otherDocuments().stream()
          .filter(document -> !(document instanceof YamlScalar scalar && scalar.isNull()))
          .map(YamlNode::file)
          .forEach(files::add);
    }
    Notes notes = new Notes();
    files.forEach(file -> notes.listItem("Files with content that was not imported", file));
    imported
        .kustomizeOutcome()
        .unresolved()
        .forEach(gap -> notes.report(
            Harm.NOT_COMPARED,
            WorkloadClusters.describeUnresolvedConstruct(gap),
            Note.END_OF_FILE));
    for (GitOpsDeployer deployer : imported.deployers()) {
      deployer
          .changes()
          .forEach(change -> notes.reportItem(
              Harm.NOT_COMPARED,
              "Changes that Flux or Argo CD makes, which were not imported",
              change.name() + " of " + deployer.object().displayName()));
    }
    return notes.toList();
  }
}
