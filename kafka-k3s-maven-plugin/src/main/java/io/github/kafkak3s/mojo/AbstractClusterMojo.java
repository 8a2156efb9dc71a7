package io.github.kafkak3s.mojo;

import io.github.kafkak3s.tasks.Project;
import io.github.kafkak3s.tasks.TaskExecutionException;
import io.github.kafkak3s.tasks.TaskFailureException;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.project.MavenProject;

/** Base class with the parameters of the goals that compile kafka.yaml. */
abstract class AbstractClusterMojo extends AbstractGoalMojo {
  /**
   * The cluster file, relative to the project directory. Defaults to {@code kafka.yaml}. A project
   * without the default file is skipped.
   */
  @Parameter(property = "kafka-k3s.file")
  File file;

  /**
   * The environment of kafka.yaml to use. Defaults to all, but {@code start}, {@code run} and
   * {@code forward} need exactly one.
   */
  @Parameter(property = "kafka-k3s.environment")
  private String environment;

  /** Returns the selected environment, or null for all. */
  final String environment() {
    return module().commandLine().selectEnvironment(environment);
  }

  /**
   * Runs an action for each kafka.yaml that this goal applies to, using the parameters of its
   * module.
   *
   * @param isSkipped whether the goal's own skip flag is set
   * @param outputDirectory the {@code outputDirectory} parameter, or null for the default
   */
  final void forEachKafkaYaml(
      String goal, boolean isSkipped, File outputDirectory, GoalAction<Project> work)
      throws TaskExecutionException, TaskFailureException {
    forEachModule(goal, isSkipped, module -> {
      Project project = createProject(module, outputDirectory);
      if (!project.belongsToOtherModule()) {
        work.runOn(project);
      }
    });
  }

  /**
   * Locates a module's kafka.yaml and output directory.
   *
   * @param outputDirectory the {@code outputDirectory} parameter, or null for the default
   */
  final Project createProject(MavenModule module, File outputDirectory) {
    warnAboutMissingRootMarker(module);
    return new Project(module, file, outputDirectory, environment());
  }

  /**
   * Explains why a kafka.yaml that the modules share is not found when Maven starts in a module.
   */
  private void warnAboutMissingRootMarker(MavenModule module) {
    if (file == null
        || file.exists()
        || !file.toPath().startsWith(module.paths().base())) {
      return;
    }
    Path relative = module.paths().base().relativize(file.toPath());
    for (MavenProject parent = module.project().getParent();
        parent != null && parent.getBasedir() != null;
        parent = parent.getParent()) {
      Path root = parent.getBasedir().toPath();
      if (Files.exists(root.resolve(relative)) && !Files.isDirectory(root.resolve(".mvn"))) {
        getLog()
            .warn(
                "%s is in the parent project. For ${maven.multiModuleProjectDirectory} to point there, create the directory %s"
                    .formatted(relative, root.resolve(".mvn")));
        return;
      }
    }
  }
}
