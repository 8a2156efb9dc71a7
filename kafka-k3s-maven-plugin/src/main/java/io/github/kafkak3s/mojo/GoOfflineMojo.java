package io.github.kafkak3s.mojo;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.core.kafka.KafkaRelease;
import java.io.File;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.inject.Inject;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.eclipse.aether.RepositorySystem;

/**
 * Downloads the Kafka releases that {@code start}, {@code run} and {@code rehearse} need into the
 * local repository, so that these goals work with {@code mvn -o}. Covers every environment of
 * kafka.yaml in every module, or a directory of manifests. Use {@code dependency:go-offline} for
 * the dependencies of other plugins.
 */
@Mojo(name = "go-offline", requiresProject = false, threadSafe = true)
public final class GoOfflineMojo extends AbstractGoalMojo {
  @Inject
  private RepositorySystem repositorySystem;

  /** A manifest file or a directory of manifests to use instead of kafka.yaml. */
  @Parameter(property = "kafka-k3s.manifests")
  private File manifests;

  /**
   * The file that describes the clusters, relative to the project. Default: {@code kafka.yaml}. A
   * project without the default file is skipped, but a file that is set explicitly must exist.
   */
  @Parameter(property = "kafka-k3s.file")
  private File file;

  @Override
  public void execute() throws MojoExecutionException, MojoFailureException {
    forManifestsOrEachModule(
        "go-offline",
        manifests,
        GoOfflineMojo.class,
        goal -> false,
        module -> fetch(module, findClusters(module)));
  }

  private List<RunnableCluster> findClusters(BuildModule module) throws MojoFailureException {
    if (manifests != null) {
      return ManifestClusters.findOrFail(
              module, module.resolveManifestsPath(manifests), Optional.empty())
          .clusters();
    }
    CompileStep step = new CompileStep(module, file, null, null);
    Optional<Compilation> compilation = step.run("fetch");
    return compilation.isEmpty()
        ? List.of()
        : RunnableCluster.fromCompilation(step, compilation.get(), Optional.empty());
  }

  private void fetch(BuildModule module, List<RunnableCluster> clusters)
      throws MojoExecutionException {
    Set<KafkaRelease> releases = new LinkedHashSet<>();
    clusters.forEach(cluster -> releases.add(cluster.release(getLog())));
    KafkaJarsResolver resolver = KafkaJarsResolver.of(repositorySystem, module, file, manifests);
    for (KafkaRelease release : releases) {
      KafkaRelease fetched = resolver.resolve(release, getLog()).release();
      getLog().info("Kafka " + fetched.version() + " is in the local repository");
    }
  }
}
