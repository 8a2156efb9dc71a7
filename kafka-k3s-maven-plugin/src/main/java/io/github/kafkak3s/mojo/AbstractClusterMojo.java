package io.github.kafkak3s.mojo;

import java.io.File;
import java.util.Optional;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.Parameter;

/** Base class with the parameters of the goals that compile kafka.yaml. */
abstract class AbstractClusterMojo extends AbstractGoalMojo {
  /**
   * The file that describes the cluster, relative to the project. Default: {@code kafka.yaml}. A
   * project without the default file is skipped, but a file that is set explicitly must exist.
   */
  @Parameter(property = "kafka-k3s.file")
  File file;

  /**
   * The environment of kafka.yaml to use. Default: all environments. Required for {@code start} and
   * {@code run} if kafka.yaml has several environments.
   */
  @Parameter(property = "kafka-k3s.environment")
  String environment;

  /**
   * Runs an action for each kafka.yaml that this goal applies to, using the parameters of its
   * module.
   *
   * @param isSkipped whether the goal's own skip flag is set
   * @param outputDirectory the {@code outputDirectory} parameter, or null for the default
   */
  final void forEachKafkaYaml(
      String goal, boolean isSkipped, File outputDirectory, Work<CompileStep> work)
      throws MojoExecutionException, MojoFailureException {
    forEachModule(goal, isSkipped, module -> {
      CompileStep step = createCompileStep(module, outputDirectory);
      if (!belongsToOtherModule(step)) {
        work.runOn(step);
      }
    });
  }

  /**
   * Returns whether the kafka.yaml belongs to another module, and logs a message if so. If a parent
   * POM configures one file for the tests of all modules, only the module that contains the file
   * has manifests.
   */
  final boolean belongsToOtherModule(CompileStep step) {
    Optional<String> owner = step.findOwningModule();
    if (owner.isPresent()) {
      String goal = step.module().execution().getGoal();
      getLog()
          .info("Skipping %s: %s belongs to %s".formatted(goal, step.displayFile(), owner.get()));
    }
    return owner.isPresent();
  }

  /**
   * Creates the compile step for a module.
   *
   * @param outputDirectory the {@code outputDirectory} parameter, or null for the default
   */
  final CompileStep createCompileStep(BuildModule module, File outputDirectory) {
    return new CompileStep(module, file, outputDirectory, environment);
  }
}
