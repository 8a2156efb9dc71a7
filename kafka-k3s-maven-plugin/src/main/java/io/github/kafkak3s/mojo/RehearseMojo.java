package io.github.kafkak3s.mojo;

import io.github.kafkak3s.brokers.rehearse.RehearsalSettings;
import io.github.kafkak3s.brokers.rehearse.Step;
import io.github.kafkak3s.compiler.Compilation;
import java.io.File;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import javax.inject.Inject;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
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
  public void execute() throws MojoExecutionException, MojoFailureException {
    forManifestsOrEachModule(
        "rehearse", manifests, RehearseMojo.class, goal -> goal.skipRehearse, this::rehearse);
  }

  private void rehearse(BuildModule module) throws MojoExecutionException, MojoFailureException {
    RehearsalSettings settings = new RehearsalSettings(
        parseSteps(), GoalParameters.parseSeconds("rehearse.timeout", rehearseTimeout));
    Optional<String> heap = GoalParameters.parseHeapSize("rehearse.heap", rehearseHeap);
    List<RunnableCluster> clusters = manifests == null
        ? clustersFromKafkaYaml(module, buildLintOptions(module))
        : clustersFromManifests(buildLintOptions(module));
    KafkaJarsResolver jars = KafkaJarsResolver.of(repositorySystem, module, file, manifests);
    Path directory = rehearseDirectory == null
        ? module.executionDirectory().resolve("rehearsal")
        : module.reportDirectory(rehearseDirectory, "rehearse.directory", manifests != null);
    new RehearseTask(module, jars, heap, settings).rehearseAll(clusters, directory);
  }

  private LintOptions buildLintOptions(BuildModule module) throws MojoFailureException {
    return LintOptions.withoutReports(
        GoalParameters.parseNodes(nodes),
        GoalParameters.parseFailOn(failOn),
        findBaselineFile(module));
  }

  private List<RunnableCluster> clustersFromManifests(LintOptions options)
      throws MojoExecutionException, MojoFailureException {
    Path directory = module().resolveManifestsPath(manifests);
    lintBeforeRehearsal(module(), options, lint -> lint.lintManifests(directory));
    ClusterSearchResult found =
        ClusterSearchResult.findOrFail(module(), directory, options.hosts());
    found.skippedDirectoriesMessage().ifPresent(getLog()::info);
    return found.clusters();
  }

  private List<RunnableCluster> clustersFromKafkaYaml(BuildModule module, LintOptions options)
      throws MojoExecutionException, MojoFailureException {
    CompileStep step = createCompileStep(module, outputDirectory);
    Optional<Compilation> compilation = step.compileAndPrintFindings("rehearse");
    if (compilation.isEmpty()) {
      return List.of();
    }
    lintBeforeRehearsal(
        module, options, lint -> lint.lintCompiledManifests(step, compilation.get()));
    return RunnableCluster.fromCompilation(step, compilation.get(), options.hosts());
  }

  private static void lintBeforeRehearsal(
      BuildModule module, LintOptions options, GoalAction<LintTask> lint)
      throws MojoExecutionException, MojoFailureException {
    LintTask task = new LintTask(module, options, true);
    try {
      lint.runOn(task);
    } catch (MojoFailureException e) {
      throw new MojoFailureException(
          e.getMessage() + "\nNothing was started. To rehearse it anyway, add"
              + " -Dkafka-k3s.failOn=never",
          e);
    }
  }

  private Set<Step> parseSteps() throws MojoFailureException {
    if (rehearseDrill == null) {
      return RehearsalSettings.DEFAULT_STEPS;
    }
    List<String> known = Arrays.stream(Step.values()).map(Step::label).toList();
    List<String> wanted =
        Arrays.stream(rehearseDrill.split(",")).map(String::strip).toList();
    // A value of only commas splits into an empty list, so validate the raw value in that case.
    GoalParameters.checkAllowedValues(
        "rehearse.drill", wanted.isEmpty() ? List.of(rehearseDrill) : wanted, known);
    return Arrays.stream(Step.values())
        .filter(step -> wanted.contains(step.label()))
        .collect(Collectors.toSet());
  }
}
