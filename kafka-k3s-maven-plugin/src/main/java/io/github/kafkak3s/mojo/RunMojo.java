package io.github.kafkak3s.mojo;

import io.github.kafkak3s.tasks.TaskExecutionException;
import io.github.kafkak3s.tasks.TaskFailureException;
import io.github.kafkak3s.tasks.local.RunTask;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;

/**
 * Runs the cluster defined in kafka.yaml on your machine until you press Enter or Ctrl-C. Saved
 * changes to topics and users are applied at once, and denied requests are reported. To connect a
 * client, use the files in {@code target/kafka-k3s/run}. Credentials, ports and records are kept
 * for the next run. In a multi-module build, the goal runs in the one module that has a kafka.yaml.
 * It does not require a Maven project if kafka.yaml is in the current directory.
 */
@Mojo(name = "run", requiresProject = false, threadSafe = true)
public final class RunMojo extends AbstractLocalMojo {
  /** Whether to delete the records and offsets of earlier runs. Credentials and ports are kept. */
  @Parameter(property = "kafka-k3s.local.reset", defaultValue = "false")
  private boolean localReset;

  @Override
  void run() throws TaskExecutionException, TaskFailureException {
    forSingleCluster(RunMojo.class, goal -> goal.skipLocal, RunMojo::runBrokers);
  }

  private void runBrokers() throws TaskExecutionException, TaskFailureException {
    if (isSkipped("run")) {
      return;
    }
    rejectManifestsProperty(module());
    new RunTask(createStartTask(module()), createProject(module(), null)).run(localReset);
  }
}
