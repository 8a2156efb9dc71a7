package io.github.kafkak3s.tasks.local;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.core.kafka.KafkaRelease;
import io.github.kafkak3s.tasks.BuildModule;
import io.github.kafkak3s.tasks.CompileStep;
import io.github.kafkak3s.tasks.KafkaJarsProvider;
import io.github.kafkak3s.tasks.Project;
import io.github.kafkak3s.tasks.TaskExecutionException;
import io.github.kafkak3s.tasks.TaskFailureException;
import java.io.File;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Downloads the Kafka releases that local brokers need.
 *
 * @param file the kafka.yaml, or null for the default
 * @param manifests the manifests to read instead of kafka.yaml, or null
 */
public record GoOfflineTask(KafkaJarsProvider jars, File file, File manifests) {
  public void run(BuildModule module) throws TaskExecutionException, TaskFailureException {
    downloadReleases(module, findClusters(module));
  }

  private List<RunnableCluster> findClusters(BuildModule module) throws TaskFailureException {
    if (manifests != null) {
      return ClusterSearchResult.findOrFail(
              module, module.resolveManifestsPath(manifests), Optional.empty())
          .clusters();
    }
    Project project = new Project(module, file, null, null);
    Optional<Compilation> compilation = new CompileStep(project).compileAndPrintFindings("fetch");
    return compilation.isEmpty()
        ? List.of()
        : RunnableCluster.fromCompilation(project, compilation.get(), Optional.empty());
  }

  private void downloadReleases(BuildModule module, List<RunnableCluster> clusters)
      throws TaskExecutionException {
    Set<KafkaRelease> releases = new LinkedHashSet<>();
    clusters.forEach(cluster -> releases.add(cluster.release(module.log())));
    for (KafkaRelease release : releases) {
      KafkaRelease fetched = jars.resolve(release, module.log()).release();
      module
          .log()
          .info("Kafka " + fetched.version()
              + " is in the local repository, so it can be started offline");
    }
  }
}
