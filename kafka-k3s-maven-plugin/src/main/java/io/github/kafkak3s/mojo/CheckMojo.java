package io.github.kafkak3s.mojo;

import io.github.kafkak3s.tasks.TaskExecutionException;
import io.github.kafkak3s.tasks.TaskFailureException;
import io.github.kafkak3s.tasks.build.CheckTask;
import java.io.File;
import java.util.Map;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;

/**
 * Verifies that the committed manifests are up to date with kafka.yaml. The build fails if a
 * generated file was edited, is missing or is no longer needed, or if the manifests include an
 * unexpected file. In a pull request, the build also fails if the change would break the running
 * cluster, which can happen when a commit is reverted. The goal prints the plan of the pull
 * request, and writes it to {@code plan.md} and {@code plan.json} in {@code target/kafka-k3s}. It
 * does not require a Maven project.
 */
@Mojo(
    name = "check",
    defaultPhase = LifecyclePhase.VERIFY,
    requiresProject = false,
    threadSafe = true)
public final class CheckMojo extends AbstractClusterMojo {
  /**
   * The directory that contains the generated manifests, relative to the project directory.
   * Defaults to {@code deploy}.
   */
  @Parameter(property = "kafka-k3s.outputDirectory")
  private File outputDirectory;

  /**
   * The Git commit or branch that is currently deployed, for example {@code origin/main}. The goal
   * compares the manifests with this revision and fails if the changes would break the running
   * cluster. By default, the revision is read from the CI environment variables; in a pull request,
   * it is the target branch. If you set this parameter and the comparison is not possible, the
   * build fails. With the default revision, the goal only logs a warning in that case.
   */
  @Parameter(property = "kafka-k3s.base")
  private String base;

  /** Skips this goal. */
  @Parameter(property = "kafka-k3s.check.skip", defaultValue = "false")
  private boolean skipCheck;

  private Map<String, String> variables = System.getenv();

  @Override
  void run() throws TaskExecutionException, TaskFailureException {
    forEachKafkaYaml("check", skipCheck, outputDirectory, new CheckTask(base, variables)::run);
  }
}
