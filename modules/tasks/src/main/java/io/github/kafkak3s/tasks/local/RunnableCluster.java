package io.github.kafkak3s.tasks.local;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.core.kafka.KafkaRelease;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.manifests.KubernetesNode;
import io.github.kafkak3s.manifests.LintContext;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.bundle.Bundle;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.tasks.OutputDirectory;
import io.github.kafkak3s.tasks.Project;
import io.github.kafkak3s.tasks.TaskLog;
import io.github.kafkak3s.tasks.lint.LintContexts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A cluster to run locally.
 *
 * @param directory the bundle directory, as shown to the user
 * @param bundle the manifests that contain the cluster
 */
record RunnableCluster(String directory, ManifestModel bundle, KafkaCluster cluster) {
  /** Returns the clusters compiled from a kafka.yaml. */
  static List<RunnableCluster> fromCompilation(
      Project project, Compilation compilation, Optional<List<KubernetesNode>> hosts) {
    OptionCatalogues catalogues = new OptionCatalogues();
    List<RunnableCluster> clusters = new ArrayList<>();
    for (Bundle bundle : compilation.bundles()) {
      LintContext said = LintContexts.of(compilation.files().get(bundle.directory()));
      ManifestSet set = new OutputDirectory(project).readManifests(bundle);
      ManifestModel model =
          ManifestModel.of(set, hosts.map(said::withNodes).orElse(said), catalogues);
      for (KafkaCluster cluster : model.clusters()) {
        clusters.add(new RunnableCluster(set.directory(), model, cluster));
      }
    }
    return clusters;
  }

  /** Returns the display name: the namespace and name of the cluster's first workload. */
  String name() {
    return cluster.name();
  }

  /**
   * Returns the Kafka release to run. Logs a warning if the release is unknown or the bundle uses
   * several releases.
   */
  KafkaRelease release(TaskLog log) {
    KafkaRelease release = cluster.oldestRelease();
    List<String> unknown = cluster.nodes().stream()
        .filter(node -> !node.isReleaseKnown() && node.release().hasExactCatalogue())
        .map(KafkaNode::podName)
        .toList();
    if (!unknown.isEmpty()) {
      log.warn("The image of " + String.join(", ", unknown)
          + " has no Kafka version in its tag. Using Kafka " + release.version());
    }
    List<String> releases = cluster.nodes().stream()
        .map(node -> node.release().version())
        .distinct()
        .toList();
    if (releases.size() > 1) {
      log.warn("The nodes of " + name() + " have Kafka " + String.join(" and ", releases)
          + ". Using " + release.version() + " for all of them");
    }
    return release;
  }
}
