package io.github.kafkak3s.mojo;

import io.github.kafkak3s.tasks.TaskExecutionException;
import io.github.kafkak3s.tasks.TaskFailureException;
import io.github.kafkak3s.tasks.live.StatusTask;
import java.io.File;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;

/**
 * Reports the health of the running cluster, including its pods, controller quorum, topics, users
 * and partition reassignments, and any drift from the committed manifests. If there are problems,
 * the root cause is listed first, with advice on how to fix it. The goal queries the cluster with
 * {@code kubectl}, makes no changes and never reads the contents of Secrets. It does not require a
 * Maven project.
 */
@Mojo(name = "status", requiresProject = false, threadSafe = true)
public final class StatusMojo extends AbstractGoalMojo {
  /**
   * The directory that contains the committed manifests, relative to the project directory.
   * Defaults to {@code deploy}.
   */
  @Parameter(property = "kafka-k3s.outputDirectory")
  private File outputDirectory;

  /**
   * A directory of manifests to compare the cluster with, instead of the generated manifests. Use
   * this parameter if your manifests are hand-written, for example.
   */
  @Parameter(property = "kafka-k3s.manifests")
  private File manifests;

  /** The name of the environment to check. Required if kafka.yaml defines several environments. */
  @Parameter(property = "kafka-k3s.environment")
  private String environment;

  /** The kubectl context to use. Defaults to the current context. */
  @Parameter(property = "kafka-k3s.context")
  private String context;

  /**
   * A directory of saved kubectl output to analyze instead of a live cluster. See docs/status.md
   * for how to save the output. If the directory has a subdirectory named {@code committed}, the
   * goal reads the committed manifests from there.
   */
  @Parameter(property = "kafka-k3s.status")
  private File status;

  /**
   * The maximum time, in seconds, to wait for a rollout to finish before reporting the status. The
   * goal waits until the pods, topics and users are up to date and partition reassignments are
   * complete. By default, it does not wait.
   */
  @Parameter(property = "kafka-k3s.wait")
  private String wait;

  /**
   * The lowest problem severity that fails the build: {@code error}, {@code warning}, {@code info}
   * or {@code never}. An unreachable cluster counts as an error. Defaults to {@code never}.
   */
  @Parameter(property = "kafka-k3s.failOn")
  private String failOn;

  /**
   * A file to write a JSON report to, for scripts and CI. It is also written if the goal fails
   * because of the cluster's state. See docs/status.md.
   */
  @Parameter(property = "kafka-k3s.jsonReport")
  private File jsonReport;

  /**
   * Prints the cluster's undeclared topics and users as kafka.yaml entries, instead of its health.
   * Applying the entries changes no setting and no permission.
   */
  @Parameter(property = "kafka-k3s.adopt", defaultValue = "false")
  private boolean adopt;

  /**
   * Prints the Kubernetes node and the directory of each volume as kafka.yaml entries, instead of
   * the cluster's health. See docs/declared-volumes.md.
   */
  @Parameter(property = "kafka-k3s.volumes", defaultValue = "false")
  private boolean volumes;

  /**
   * The cluster file whose guarantees the topics are compared with. Defaults to {@code kafka.yaml}.
   */
  @Parameter(property = "kafka-k3s.file")
  private File file;

  /** Skips this goal. */
  @Parameter(property = "kafka-k3s.status.skip", defaultValue = "false")
  private boolean skipStatus;

  @Override
  void run() throws TaskExecutionException, TaskFailureException {
    if (hasExplicitManifests()) {
      runHere(module -> reportStatus(status, jsonReport));
      return;
    }
    // A path on the command line is relative to the project in which Maven was started.
    forSingleCluster(
        StatusMojo.class,
        goal -> goal.skipStatus,
        goal -> goal.reportStatus(
            status == null ? goal.status : status,
            jsonReport == null ? goal.jsonReport : jsonReport));
  }

  private boolean hasExplicitManifests() {
    return manifests != null
        || module().commandLine().find("outputDirectory").isPresent()
        || (status != null && StatusTask.hasSavedManifests(status));
  }

  private void reportStatus(File savedOutput, File reportFile)
      throws TaskExecutionException, TaskFailureException {
    if (!isSkipped("status", "status", skipStatus)) {
      new StatusTask(
              module(),
              file,
              outputDirectory,
              manifests,
              module().commandLine().selectEnvironment(environment),
              context,
              savedOutput,
              wait,
              failOn,
              reportFile,
              StatusTask.Output.of(adopt, volumes))
          .run();
    }
  }
}
