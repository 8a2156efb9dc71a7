package io.github.kafkak3s.operations.importer;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.manifests.LintContext;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.strimzi.StrimziCluster;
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
   * Returns the Kafka clusters. If only one directory contains Kafka, the objects of all other
   * directories are merged into that directory's manifests, so that topics and users are found
   * wherever they are kept.
   *
   * @param directories the manifests of each directory or Kustomize overlay
   */
  public static List<ImportedCluster> findClusters(
      List<ManifestSet> directories, OptionCatalogues catalogues) {
    List<ManifestModel> withKafka = directories.stream()
        .map(set -> ManifestModel.of(set, LintContext.NONE, catalogues))
        .filter(model -> !model.clusters().isEmpty()
            || model.set().objects().stream().anyMatch(StrimziCluster::isKafka))
        .toList();
    if (withKafka.size() == 1 && directories.size() > 1) {
      ManifestSet merged = merge(withKafka.get(0).set(), directories);
      withKafka = List.of(ManifestModel.of(merged, LintContext.NONE, catalogues));
    }
    List<ImportedCluster> clusters = new ArrayList<>();
    for (ManifestModel model : withKafka) {
      ManifestSet set = model.set();
      List<String> remarks = describeUnreadInput(set, directories);
      Stream.concat(
              WorkloadClusters.readClusters(model).stream(),
              StrimziClusters.readClusters(set).stream())
          .map(cluster -> cluster.withClosingComments(remarks))
          // Kustomize overlays share the source location of their base, so identify each cluster by
          // its overlay directory.
          .map(cluster ->
              set.kustomizations().isEmpty() ? cluster : cluster.withLocation(set.directory()))
          .forEach(clusters::add);
    }
    return clusters;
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
  private static List<String> describeUnreadInput(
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
    List<String> remarks = new ArrayList<>();
    if (!files.isEmpty()) {
      remarks.add("Files with content that was not imported: " + String.join(", ", files) + ".");
    }
    imported
        .kustomizeOutcome()
        .unresolved()
        .forEach(gap -> remarks.add(WorkloadClusters.describeUnresolvedConstruct(gap)));
    return remarks;
  }
}
