package io.github.kafkak3s.mojo;

import io.github.kafkak3s.tasks.TaskExecutionException;
import io.github.kafkak3s.tasks.TaskFailureException;
import io.github.kafkak3s.tasks.local.RehearseTask;
import java.io.File;
import javax.inject.Inject;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.eclipse.aether.RepositorySystem;

/**
 * Tests your cluster configuration on real Kafka brokers before you deploy it. The goal starts the
 * brokers on your machine, then performs a rolling update and injects failures while clients
 * produce and consume records. It compares the results with the availability that the {@code lint}
 * goal predicts, and fails the build if a guarantee is violated. By default, it tests the manifests
 * compiled from kafka.yaml; set the {@code manifests} parameter to test any directory of manifests,
 * even without a Maven project. You do not need Docker, Kubernetes or root access. A rehearsal
 * takes several minutes, so the goal is not bound to a lifecycle phase by default.
 */
@Mojo(name = "rehearse", requiresProject = false, threadSafe = true)
public final class RehearseMojo extends AbstractLintMojo {
  @Inject
  private RepositorySystem repositorySystem;

  /**
   * A comma-separated list of the steps to run: {@code form} (start the cluster), {@code topics}
   * (create the topics), {@code roll} (perform a rolling update), {@code kill} (kill and restart
   * pods), {@code limits} (stop as many pods as each guarantee allows, then one more),
   * {@code verify} (read back all acknowledged records) and {@code disks} (wipe more disks than the
   * cluster can tolerate losing). The {@code form} step always runs, and the {@code topics} step
   * runs whenever a later step is selected. Defaults to all steps except {@code disks}.
   */
  @Parameter(property = "kafka-k3s.rehearse.drill")
  private String rehearseDrill;

  /**
   * The JVM heap size of each broker and controller, for example {@code 256m}. By default, the heap
   * is kept small, so that each process uses about 160 MB of memory.
   */
  @Parameter(property = "kafka-k3s.rehearse.heap")
  private String rehearseHeap;

  /** The maximum time, in seconds, that the rehearsal of one cluster may take. */
  @Parameter(property = "kafka-k3s.rehearse.timeout", defaultValue = "600")
  private String rehearseTimeout;

  /**
   * The directory to write the rehearsal report and the brokers' files to. If there are several
   * clusters, each has its own subdirectory. In a multi-module build, each module has a
   * subdirectory too, unless the directory is already inside that module. Defaults to
   * {@code kafka-k3s/rehearsal} in the build directory, usually {@code target/kafka-k3s/rehearsal}.
   */
  @Parameter(property = "kafka-k3s.rehearse.directory")
  private File rehearseDirectory;

  /** Skips this goal. */
  @Parameter(property = "kafka-k3s.rehearse.skip", defaultValue = "false")
  private boolean skipRehearse;

  @Override
  void run() throws TaskExecutionException, TaskFailureException {
    forManifestsOrEachModule(
        "rehearse",
        manifests,
        RehearseMojo.class,
        goal -> goal.skipRehearse,
        module -> new RehearseTask(
                lintInput(),
                KafkaJarsResolver.provider(repositorySystem, module, file, manifests),
                rehearseDrill,
                rehearseHeap,
                rehearseTimeout,
                rehearseDirectory)
            .run(module));
  }
}
