package io.github.kafkak3s.operations.importer;

import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.core.yaml.YamlTrees;
import io.github.kafkak3s.manifests.LintContext;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.StrimziModel;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.strimzi.StrimziCluster;
import io.github.kafkak3s.operations.importer.comparison.Harm;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Imports the Strimzi clusters of a directory tree. Their members are the same as for {@code lint},
 * and the resources that no cluster applies are reported.
 */
final class StrimziTree {
  private final List<ManifestSet> directories;
  private final Map<String, List<StrimziModel>> clustersByDirectory = new LinkedHashMap<>();

  StrimziTree(List<ManifestSet> directories, OptionCatalogues catalogues) {
    this.directories = directories;
    for (ManifestSet set : directories) {
      clustersByDirectory.put(
          set.directory(),
          set.objects().stream()
              .filter(StrimziCluster::isKafka)
              .flatMap(kafka -> ManifestModel.of(
                      withoutAlternativesTo(kafka, set), LintContext.NONE, catalogues)
                  .strimziClusters()
                  .stream()
                  .filter(model -> model.kafka().equals(kafka)))
              .toList());
    }
  }

  /**
   * Returns a directory's manifests without the other files that define the same {@code Kafka}
   * resource.
   */
  private static ManifestSet withoutAlternativesTo(K8sObject kafka, ManifestSet set) {
    Set<String> files = set.objects().stream()
        .filter(object -> object.id().equals(kafka.id()))
        .map(K8sObject::file)
        .filter(file -> !file.equals(kafka.file()))
        .collect(Collectors.toSet());
    return set.withObjects(
        set.objects().stream().filter(object -> !files.contains(object.file())).toList());
  }

  /** Returns the clusters that a directory defines and that have Kafka nodes. */
  List<ImportedCluster> readClusters(ManifestSet set) {
    return clustersByDirectory.get(set.directory()).stream()
        .map(model ->
            StrimziClusters.read(set, model).withNotes(reportUnusedResources(model.resources())))
        .filter(cluster -> !cluster.nodes().isEmpty())
        .toList();
  }

  private List<Note> reportUnusedResources(StrimziCluster cluster) {
    Notes notes = new Notes();
    Set<K8sObject> applied = new HashSet<>(cluster.appliedUsers());
    cluster.appliedTopics().forEach(topic -> applied.add(topic.object()));
    for (K8sObject member : cluster.members()) {
      if (StrimziCluster.isMemberKind(member)
          && !StrimziCluster.isPool(member)
          && !applied.contains(member)) {
        notes.reportItem(
            Harm.MISSING,
            "Resources that were left out, because Strimzi does not apply them (unmanaged, paused, or a second resource for one topic)",
            member.displayName());
      }
    }
    List<K8sObject> allMembers = clustersByDirectory.values().stream()
        .flatMap(List::stream)
        .flatMap(model -> model.resources().members().stream())
        .toList();
    Set<String> ownNames =
        cluster.members().stream().map(K8sObject::displayName).collect(Collectors.toSet());
    allMembers.stream()
        .filter(member -> !ownNames.contains(member.displayName()) && cluster.manages(member))
        .forEach(member -> notes.reportItem(
            Harm.OTHER,
            "Files whose resources were left to a nearer cluster of the same name",
            member.file()));
    // Compare by content, because the directories can hold separate copies of one object.
    Set<Object> assigned = allMembers.stream()
        .map(member -> YamlTrees.toSortedTree(member.node()))
        .collect(Collectors.toSet());
    directories.stream()
        .flatMap(set -> set.objectsIncludingUnlisted().stream())
        .filter(StrimziCluster::isMemberKind)
        .filter(object -> !assigned.contains(YamlTrees.toSortedTree(object.node())))
        .forEach(object -> notes.reportItem(
            Harm.MISSING,
            cluster.manages(object)
                ? "Resources that were left out, because another definition is used or they are not deployed with the cluster"
                : "Resources that were left out, because their strimzi.io/cluster label or namespace matches no cluster",
            object.displayName() + " (" + object.file() + ")"));
    return notes.toList();
  }
}
