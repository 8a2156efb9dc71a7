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
 * Downloads the Kafka releases that the {@code start}, {@code run} and {@code rehearse} goals need
 * into the local Maven repository, so that those goals work offline ({@code mvn -o}). By default,
 * the goal downloads the release for every environment in every module's kafka.yaml. To download
 * the dependencies of other plugins, use {@code dependency:go-offline}.
 */
@Mojo(name = "go-offline", requiresProject = false, threadSafe = true)
public final class GoOfflineMojo extends AbstractGoalMojo {
  @Inject
  private RepositorySystem repositorySystem;

  /**
   * A manifest file or a directory of manifests. If this is set, the goal downloads the Kafka
   * releases that these manifests use, and does not read kafka.yaml.
   */
  @Parameter(property = "kafka-k3s.manifests")
  private File manifests;

  /**
   * The path of the cluster definition file, relative to the project directory. If you set this
   * parameter, the file must exist. Defaults to {@code kafka.yaml}; modules that have no kafka.yaml
   * are skipped.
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
        module -> downloadReleases(module, findClusters(module)));
  }

  private List<RunnableCluster> findClusters(BuildModule module) throws MojoFailureException {
    if (manifests != null) {
      return ClusterSearchResult.findOrFail(
              module, module.resolveManifestsPath(manifests), Optional.empty())
          .clusters();
    }
    CompileStep step = new CompileStep(module, file, null, null);
    Optional<Compilation> compilation = step.compileAndPrintFindings("fetch");
    return compilation.isEmpty()
        ? List.of()
        : RunnableCluster.fromCompilation(step, compilation.get(), Optional.empty());
  }

  private void downloadReleases(BuildModule module, List<RunnableCluster> clusters)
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
