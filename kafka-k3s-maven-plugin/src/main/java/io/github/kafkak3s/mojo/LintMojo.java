package io.github.kafkak3s.mojo;

import io.github.kafkak3s.tasks.TaskExecutionException;
import io.github.kafkak3s.tasks.TaskFailureException;
import io.github.kafkak3s.tasks.lint.LintTask;
import java.io.File;
import java.util.Set;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;

/**
 * Checks Kafka manifests for problems. By default, the goal checks the manifests compiled from
 * kafka.yaml; set the {@code manifests} parameter to check any directory of Kubernetes manifests,
 * even without a Maven project. The build fails if there are errors or if the committed manifests
 * are out of date. By default, the only files that the goal writes are its reports.
 */
@Mojo(
    name = "lint",
    defaultPhase = LifecyclePhase.VERIFY,
    requiresProject = false,
    threadSafe = true)
public final class LintMojo extends AbstractLintMojo {
  /**
   * Saves all current findings to the baseline file, so that they no longer fail the build.
   * Requires the {@code baseline} parameter.
   */
  @Parameter(property = "kafka-k3s.updateBaseline", defaultValue = "false")
  private boolean updateBaseline;

  /**
   * Fixes simple problems in kafka.yaml before linting. The goal removes suppressions and settings
   * that have no effect, and corrects settings that have only one valid value. It prints each edit
   * and leaves the rest of the file unchanged.
   */
  @Parameter(property = "kafka-k3s.fix", defaultValue = "false")
  private boolean fix;

  /**
   * Prints every finding in full, including info-level findings, and lists the smallest
   * combinations of failures that would cause an outage in each cluster. By default, info-level
   * findings are only counted, and if there are many findings, most are shortened to one line.
   */
  @Parameter(property = "kafka-k3s.details", defaultValue = "false")
  private boolean details;

  /**
   * A comma-separated list of the report formats to write: {@code checkstyle}, {@code gitlab},
   * {@code json}, {@code junit} or {@code sarif}. Set this to {@code none} to turn off reports.
   * Defaults to all formats.
   */
  @Parameter(property = "kafka-k3s.formats")
  private Set<String> formats;

  /**
   * The directory to write the reports to. In a multi-module build, each module writes to its own
   * subdirectory, unless the directory is already inside that module. Defaults to {@code kafka-k3s}
   * in the build directory, usually {@code target/kafka-k3s}.
   */
  @Parameter(property = "kafka-k3s.reportDirectory")
  private File reportDirectory;

  /** Skips this goal. */
  @Parameter(property = "kafka-k3s.lint.skip", defaultValue = "false")
  private boolean skipLint;

  @Override
  void run() throws TaskExecutionException, TaskFailureException {
    LintTask task =
        new LintTask(lintInput(), updateBaseline, fix, details, formats, reportDirectory);
    forManifestsOrEachModule("lint", manifests, LintMojo.class, goal -> goal.skipLint, module -> {
      new BuildCacheCheck(module).warnIfGoalCanBeSkipped();
      task.run(module);
    });
  }
}
