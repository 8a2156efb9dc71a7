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
 * Tests a cluster on real Kafka brokers before you push it. Starts the brokers locally from the
 * manifests compiled from kafka.yaml, or from any directory of manifests. Then runs a rolling
 * update and injects failures while clients produce and consume, and compares the results with the
 * availability proof. Fails if a guarantee does not hold. Does not require Docker, Kubernetes or
 * root. Takes minutes, so it has no default phase. Does not require a Maven project if
 * {@code manifests} is set.
 */
@Mojo(name = "rehearse", requiresProject = false, threadSafe = true)
public final class RehearseMojo extends AbstractLintMojo {
  @Inject
  private RepositorySystem repositorySystem;

  /**
   * Comma-separated rehearsal steps: {@code form}, {@code topics}, {@code roll}, {@code kill},
   * {@code limits}, {@code verify}, {@code disks}. {@code form} always runs, and {@code topics}
   * runs if any later step does. Default: all steps except {@code disks}.
   */
  @Parameter(property = "kafka-k3s.rehearse.drill")
  private String rehearseDrill;

  /**
   * The heap size of each broker and controller, for example {@code 256m}. Default: a small profile
   * that uses about 160 MB of memory per process.
   */
  @Parameter(property = "kafka-k3s.rehearse.heap")
  private String rehearseHeap;

  /** The timeout for the rehearsal of one cluster, in seconds. */
  @Parameter(property = "kafka-k3s.rehearse.timeout", defaultValue = "600")
  private String rehearseTimeout;

  /**
   * The directory for the report and the brokers' files. If there are several clusters, each gets a
   * subdirectory. In a multi-module build, each module gets a subdirectory unless the directory is
   * inside that module. Default: {@code kafka-k3s/rehearsal} in the project's build directory, or
   * in {@code target} if there is no project.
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
        parseSteps(), Parameters.parseSeconds("rehearse.timeout", rehearseTimeout));
    Optional<String> heap = Parameters.parseHeapSize("rehearse.heap", rehearseHeap);
    List<RunnableCluster> clusters = manifests == null
        ? clustersFromKafkaYaml(module, buildLintOptions(module))
        : clustersFromManifests(buildLintOptions(module));
    KafkaJarsResolver jars = KafkaJarsResolver.of(repositorySystem, module, file, manifests);
    Path directory = rehearseDirectory == null
        ? module.executionDirectory().resolve("rehearsal")
        : module.reportDirectory(rehearseDirectory, "rehearse.directory", manifests != null);
    new RehearseTask(module, jars, heap, settings).run(clusters, directory);
  }

  private LintOptions buildLintOptions(BuildModule module) throws MojoFailureException {
    return LintOptions.withoutReports(
        Parameters.parseNodes(nodes), Parameters.parseFailOn(failOn), baseline(module));
  }

  private List<RunnableCluster> clustersFromManifests(LintOptions options)
      throws MojoExecutionException, MojoFailureException {
    Path directory = module().resolveManifestsPath(manifests);
    lintFirst(module(), options, lint -> lint.lintManifests(directory));
    ManifestClusters found = ManifestClusters.findOrFail(module(), directory, options.hosts());
    found.skippedDirectoriesMessage().ifPresent(getLog()::info);
    return found.clusters();
  }

  private List<RunnableCluster> clustersFromKafkaYaml(BuildModule module, LintOptions options)
      throws MojoExecutionException, MojoFailureException {
    CompileStep step = createCompileStep(module, outputDirectory);
    Optional<Compilation> compilation = step.run("rehearse");
    if (compilation.isEmpty()) {
      return List.of();
    }
    lintFirst(module, options, lint -> lint.lintUncommitted(step, compilation.get()));
    return RunnableCluster.fromCompilation(step, compilation.get(), options.hosts());
  }

  private static void lintFirst(BuildModule module, LintOptions options, Work<LintTask> lint)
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
    List<String> known = Arrays.stream(Step.values()).map(Step::word).toList();
    List<String> wanted =
        Arrays.stream(rehearseDrill.split(",")).map(String::strip).toList();
    // Splitting a lone comma gives an empty list, so validate the raw value.
    Parameters.checkNames(
        "rehearse.drill", wanted.isEmpty() ? List.of(rehearseDrill) : wanted, known);
    return Arrays.stream(Step.values())
        .filter(step -> wanted.contains(step.word()))
        .collect(Collectors.toSet());
  }
}
