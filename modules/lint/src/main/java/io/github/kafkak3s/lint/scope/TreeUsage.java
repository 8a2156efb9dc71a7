package io.github.kafkak3s.lint.scope;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.manifests.LintContext;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.manifests.files.SiblingBundles;
import io.github.kafkak3s.manifests.objects.GitOpsDeployer;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The objects that the bundles of a directory tree use from each other, and Kafka's syncs. */
public final class TreeUsage {
  private final Map<SourceLocation, Relation> imported = new HashMap<>();
  private final Map<String, List<Link>> neededByKafka = new HashMap<>();
  private final Set<SourceLocation> deployersOfKafka = new HashSet<>();

  /** Reads every bundle of a tree. The instance does not change afterwards. */
  public TreeUsage(SiblingBundles tree, OptionCatalogues catalogues) {
    tree.bundles()
        .filter(TreeUsage::mayUseOtherDirectories)
        .forEach(
            set -> add(set, new ObjectGraph(ManifestModel.of(set, LintContext.NONE, catalogues))));
  }

  private static boolean mayUseOtherDirectories(ManifestSet set) {
    return !set.importedFiles().isEmpty()
        || !set.deployers().isEmpty()
        || set.objects().stream().anyMatch(ObjectGraph::isKafkaResource);
  }

  private void add(ManifestSet set, ObjectGraph graph) {
    for (K8sObject object : set.objects()) {
      if (set.isImported(object)) {
        graph
            .relationOf(object)
            .ifPresent(relation -> imported.merge(object.location(), relation, Relation::closer));
      }
    }
    for (Link link : graph.unresolvedLinksOfKafka()) {
      neededByKafka.computeIfAbsent(link.name(), name -> new ArrayList<>()).add(link);
    }
    if (graph.hasKafka()) {
      set.deployers().stream()
          .map(GitOpsDeployer::object)
          // An ApplicationSet syncs each directory separately.
          .filter(deployer -> !deployer.hasKind("ApplicationSet"))
          .forEach(deployer -> deployersOfKafka.add(deployer.location()));
    }
  }

  /** Returns the relation that other bundles give an object, or empty if none uses the object. */
  Optional<Relation> relationOf(K8sObject object) {
    boolean isNeeded = Link.namesOf(object).stream()
        .flatMap(name -> neededByKafka.getOrDefault(name, List.of()).stream())
        .anyMatch(link -> !link.kind().isEmpty() && link.pointsTo(object));
    return isNeeded
        ? Optional.of(Relation.KAFKA)
        : Optional.ofNullable(imported.get(object.location()));
  }

  boolean syncsKafka(GitOpsDeployer deployer) {
    return deployersOfKafka.contains(deployer.object().location());
  }
}
