package io.github.kafkak3s.tasks.local;

import io.github.kafkak3s.compiler.spec.KafkaFileReader;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.manifests.KubernetesNode;
import io.github.kafkak3s.manifests.LintContext;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.manifests.files.ManifestSource;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.UnresolvedConstruct;
import io.github.kafkak3s.manifests.objects.Workload;
import io.github.kafkak3s.tasks.BuildModule;
import io.github.kafkak3s.tasks.ProjectPaths;
import io.github.kafkak3s.tasks.TaskFailureException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The result of searching a directory tree of manifests for Kafka clusters. It also records what
 * else was found, for the error message if there is no cluster.
 */
final class ClusterSearchResult {
  private static final int MAX_LISTED_ITEMS = 10;

  private final String subject;
  private final List<RunnableCluster> clusters = new ArrayList<>();
  private final List<String> others = new ArrayList<>();
  private final List<String> lines = new ArrayList<>();
  private int files;

  private ClusterSearchResult(String subject) {
    this.subject = subject;
  }

  /**
   * Searches a directory for clusters. Ignores unreadable files, which {@code lint} has already
   * reported.
   */
  static ClusterSearchResult search(
      ProjectPaths paths, Path directory, Optional<List<KubernetesNode>> hosts) {
    OptionCatalogues catalogues = new OptionCatalogues();
    LintContext context = hosts.map(LintContext.NONE::withNodes).orElse(LintContext.NONE);
    ClusterSearchResult found = new ClusterSearchResult(paths.displayPath(directory));
    Findings said = new Findings();
    for (ManifestSource source :
        ManifestSource.findBundles(directory, paths.relativeToProject(directory), said)) {
      found.files += source.files().size();
      found.addClustersFrom(ManifestModel.of(source.readManifests(said), context, catalogues));
    }
    return found;
  }

  /** Searches a directory for clusters, and fails if there are none. */
  static ClusterSearchResult findOrFail(
      BuildModule module, Path directory, Optional<List<KubernetesNode>> hosts)
      throws TaskFailureException {
    ClusterSearchResult found = search(module.paths(), directory, hosts);
    if (found.clusters().isEmpty()) {
      throw new TaskFailureException("kafka-k3s.manifests: " + found.noClusterMessage());
    }
    return found;
  }

  private void addClustersFrom(ManifestModel bundle) {
    ManifestSet set = bundle.set();
    for (KafkaCluster cluster : bundle.clusters()) {
      clusters.add(new RunnableCluster(set.directory(), bundle, cluster));
    }
    if (bundle.clusters().isEmpty()) {
      others.add(set.directory().isEmpty() ? "." : set.directory());
      for (Workload workload : bundle.workloads()) {
        for (Container container : workload.containers()) {
          lines.add(container.node().location() + ": container " + container.name() + " of "
              + workload.object().displayName() + ", image " + container.image().text()
              + container.commandWords("command").stream()
                  .findFirst()
                  .map(word -> ", command " + word.text())
                  .orElse(""));
        }
      }
      for (K8sObject object : set.ofKind(KafkaFileReader.KIND)) {
        if (object.node().textAt("apiVersion").equals(KafkaFileReader.API_VERSION)) {
          lines.add(object.location() + ": this is a kafka.yaml, not a manifest. Rehearse it with"
              + " -Dkafka-k3s.file instead of -Dkafka-k3s.manifests");
        }
      }
      for (UnresolvedConstruct unknown : bundle.unresolvedConstructs()) {
        lines.add(unknown.location() + ": cannot interpret " + unknown.description());
      }
    }
  }

  /** Returns the clusters, in the order of their directories. */
  List<RunnableCluster> clusters() {
    return clusters;
  }

  /** Returns a message that lists the directories without a Kafka cluster, if there are any. */
  Optional<String> skippedDirectoriesMessage() {
    return others.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "Skipped these directories, which have no Kafka pods: " + joinTruncated(others, ", "));
  }

  /**
   * Returns the error message to show if no cluster was found. The message lists the workloads that
   * were found and explains how Kafka pods are detected.
   */
  String noClusterMessage() {
    if (files == 0) {
      return subject + " has no manifests, because no file in it is named *.yaml, *.yml or *.json";
    }
    return subject + " has no pod that runs Kafka, in " + files
        + (files == 1 ? " file" : " files")
        + (lines.isEmpty() ? " without any workload" : ":\n  " + joinTruncated(lines, "\n  "))
        + "\nNothing was started. A pod counts as Kafka if its image is apache/kafka,"
        + " confluentinc/cp-kafka or bitnami/kafka, or if a command or script in the manifests calls"
        + " kafka-server-start.sh. Render Helm charts first with helm template. Pods that"
        + " an operator creates cannot be rehearsed, because they are not in the"
        + " manifests.";
  }

  private static String joinTruncated(List<String> texts, String separator) {
    List<String> shown =
        texts.stream().limit(MAX_LISTED_ITEMS).map(Texts::escapeInvisible).toList();
    int more = texts.size() - shown.size();
    return String.join(separator, shown) + (more > 0 ? separator + "and " + more + " more" : "");
  }
}
