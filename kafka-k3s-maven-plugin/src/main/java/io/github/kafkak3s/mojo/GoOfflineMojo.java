package io.github.kafkak3s.mojo;

import io.github.kafkak3s.tasks.TaskExecutionException;
import io.github.kafkak3s.tasks.TaskFailureException;
import io.github.kafkak3s.tasks.local.GoOfflineTask;
import java.io.File;
import javax.inject.Inject;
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
  void run() throws TaskExecutionException, TaskFailureException {
    forManifestsOrEachModule(
        "go-offline",
        manifests,
        GoOfflineMojo.class,
        goal -> false,
        module -> new GoOfflineTask(
                KafkaJarsResolver.provider(repositorySystem, module, file, manifests),
                file,
                manifests)
            .run(module));
  }
}
