package io.github.kafkak3s.mojo;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.tasks.CompileStep;
import io.github.kafkak3s.tasks.KafkaYaml;
import io.github.kafkak3s.tasks.Project;
import io.github.kafkak3s.tasks.TaskExecutionException;
import io.github.kafkak3s.tasks.TaskFailureException;
import io.github.kafkak3s.tasks.local.StartedCluster;
import java.io.File;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;

/**
 * Starts the cluster defined in kafka.yaml on your machine, for the module's tests. The brokers
 * have the same node IDs, settings and listeners as in production, but use small heaps and listen
 * on free ports. Tests can read the broker addresses from the system property
 * {@code kafka-k3s.bootstrapServers} or from the file
 * {@code target/kafka-k3s/local/client.properties}. The brokers are shut down by the {@code stop}
 * goal, or when the module fails or the build ends.
 */
@Mojo(name = "start", defaultPhase = LifecyclePhase.PRE_INTEGRATION_TEST, threadSafe = true)
public final class StartMojo extends AbstractLocalMojo {
  /**
   * The directory that contains the committed manifests, relative to the project directory. The
   * brokers are always started from the current kafka.yaml, even if these manifests are out of
   * date.
   */
  @Parameter(
      property = "kafka-k3s.outputDirectory",
      defaultValue = Project.DEFAULT_OUTPUT_DIRECTORY)
  private File outputDirectory;

  /**
   * Skips this goal when you skip the tests with {@code -DskipTests}. This parameter is ignored if
   * the module uses Failsafe 3.6.0 or later, because those versions still run the integration
   * tests.
   */
  @Parameter(property = "skipTests", defaultValue = "false")
  private boolean skipTests;

  /**
   * Skips this goal when you skip the integration tests with {@code -DskipITs}, unless the goal is
   * bound to a phase before {@code test}.
   */
  @Parameter(property = "skipITs", defaultValue = "false")
  private boolean skipITs;

  /**
   * Skips this goal when you skip compiling and running the tests with {@code -Dmaven.test.skip}.
   */
  @Parameter(property = "maven.test.skip", defaultValue = "false")
  private boolean mavenTestSkip;

  /**
   * Whether to skip this goal in a module without tests, such as a parent POM. Set it to
   * {@code false} if another plugin uses the brokers. It has no effect on {@code mvn
   * kafka-k3s:start}.
   */
  @Parameter(property = "kafka-k3s.requireTests", defaultValue = "true")
  private boolean requireTests;

  @Override
  void run() throws TaskExecutionException, TaskFailureException {
    MavenModule module = module();
    TestProperties properties =
        new TestProperties(module.project().getProperties(), module.executionSubdirectoryName());
    properties.setArgLineIfAbsent();
    if (isSkipped("start")) {
      return;
    }
    TestRunners runners = new TestRunners(module.project(), module.execution().getLifecyclePhase());
    if (mavenTestSkip || runners.areSkipped(skipTests, skipITs)) {
      getLog().info("Skipping start: tests are skipped");
      return;
    }
    if (requireTests
        && !module.isCommandLineInvocation()
        && !ModuleTests.mayExist(module.project())) {
      getLog()
          .info(
              "Skipping start: this module has no tests. To start the brokers anyway, set requireTests to false");
      return;
    }
    rejectManifestsProperty(module);
    module.commandLine().warnAboutPomOverrides();
    Project project = createProject(module, outputDirectory);
    String subject = project.kafkaYamlDisplayPath()
        + (environment() == null ? "" : ", environment " + environment())
        + (localNodes == null ? "" : ", as a single node")
        + (localPort == null ? "" : ", at port " + localPort);
    @SuppressWarnings("unchecked")
    LocalBrokerRegistry kept =
        new LocalBrokerRegistry(getPluginContext(), module.executionSubdirectoryName());
    if (kept.areRunning(subject)) {
      getLog().info("The brokers of " + subject + " are already running");
      return;
    }
    CompileStep step = new CompileStep(project);
    Optional<Compilation> compilation = step.compileAndPrintFindings("start");
    if (compilation.isEmpty()) {
      reportClusterOfOtherExecution(module);
      return;
    }
    StartedCluster brokers = createStartTask(module).start(step, compilation.get());
    kept.register(brokers, subject, module);
    Optional<Path> users = brokers.cluster().userConfigDirectory();
    properties.publishConnectionProperties(brokers.cluster().bootstrapServers(), users);
    warnAboutLostArgLine(module, properties, runners);
    getLog()
        .info("Tests can read the bootstrap servers from the system property "
            + properties.bootstrapServersPropertyName()
            + (users.isPresent()
                ? ", and the directory of the users' files from " + properties.usersPropertyName()
                : ""));
  }

  private void warnAboutLostArgLine(
      MavenModule module, TestProperties properties, TestRunners runners) {
    String consequence =
        ", so tests do not get the system property " + properties.bootstrapServersPropertyName()
            + ". Read the address from client.properties instead";
    if (module.session().getUserProperties().containsKey(TestProperties.ARG_LINE)) {
      getLog()
          .warn(
              "The argLine on the command line overrides the argLine of this module" + consequence);
    } else {
      runners
          .withOverriddenArgLine()
          .forEach(runner -> getLog()
              .warn("The argLine of " + runner + " in the POM does not contain @{argLine}"
                  + consequence));
    }
  }

  /**
   * Reports a cluster that this goal misses, because only another execution names its file. A goal
   * that is bound to a phase only warns, because a parent POM may bind it in every module.
   */
  private void reportClusterOfOtherExecution(MavenModule module) throws TaskFailureException {
    for (String id : module.pom().executionIdsPerCluster()) {
      Path other = module.pom().kafkaYamlPath(id);
      if (KafkaYaml.exists(other)) {
        String message =
            "%s was not started, because only the execution \"%s\" names it. Add the start and stop goals to that execution, or run: %s"
                .formatted(
                    module.paths().displayPath(other),
                    id,
                    module.goalCommand("start@" + id, Map.of()));
        if (module.isCommandLineInvocation()) {
          throw new TaskFailureException(message);
        }
        getLog().warn(message);
      }
    }
  }
}
