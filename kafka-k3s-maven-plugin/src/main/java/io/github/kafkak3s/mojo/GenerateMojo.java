package io.github.kafkak3s.mojo;

import io.github.kafkak3s.tasks.TaskExecutionException;
import io.github.kafkak3s.tasks.TaskFailureException;
import io.github.kafkak3s.tasks.generate.GenerateTask;
import java.io.File;
import java.util.Set;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;

/**
 * Compiles kafka.yaml into Kubernetes manifests, prints the plan of the change, and writes the
 * files that have changed. If compilation fails, no manifests are written. Run this goal manually
 * and commit its output. Do not bind it to a build phase; bind the {@code check} goal instead. This
 * goal does not require a Maven project.
 */
@Mojo(name = "generate", requiresProject = false, threadSafe = true)
public final class GenerateMojo extends AbstractClusterMojo {
  /**
   * The directory to write the manifests to, relative to the project directory. Defaults to
   * {@code deploy}. Each cluster or environment gets its own subdirectory. The goal overwrites or
   * deletes a manifest only if it has the header comment that marks it as generated.
   */
  @Parameter(property = "kafka-k3s.outputDirectory")
  private File outputDirectory;

  /**
   * The breaking changes to allow, as a comma-separated list of rule IDs, for example
   * {@code KK9502}. By default, the goal refuses to write a change that would break the running
   * cluster. Set this parameter on the command line for one specific change, rather than in the
   * POM. The accepted changes are recorded in the manifests, so that reviewers can see them and the
   * {@code check} goal accepts them too.
   */
  @Parameter(property = "kafka-k3s.accept")
  private Set<String> accept;

  /**
   * Confirms that held topics may delete records, as a comma-separated list of topics with their
   * live limits, for example {@code ledger:time=30d}. The {@code status} goal prints the value.
   * Once you commit the manifests, the provisioner lowers each limit to its declared value, one
   * time. Set this parameter on the command line, never in the POM.
   */
  @Parameter(property = "kafka-k3s.deleteRecords")
  private Set<String> deleteRecords;

  /** Skips this goal. */
  @Parameter(property = "kafka-k3s.generate.skip", defaultValue = "false")
  private boolean skipGenerate;

  /**
   * Skips linting, so that the manifests are written even if they contain lint errors. The same
   * command-line property also skips the {@code lint} goal.
   */
  @Parameter(property = "kafka-k3s.lint.skip", defaultValue = "false")
  private boolean skipLint;

  @Override
  void run() throws TaskExecutionException, TaskFailureException {
    // Only the command line counts, because a POM sets failOn for the reports of the lint goal.
    boolean neverFails =
        module().commandLine().find("failOn").filter("never"::equals).isPresent();
    forEachKafkaYaml(
        "generate",
        skipGenerate,
        outputDirectory,
        new GenerateTask(accept, deleteRecords, skipLint, neverFails)::run);
  }
}
