package io.github.kafkak3s.mojo;

import io.github.kafkak3s.compiler.Compilation;
import java.io.File;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;

/**
 * Starts the kafka.yaml cluster locally for this module's integration tests. The brokers have the
 * same node ids, settings and listeners as in production, but use small heaps and free ports. Tests
 * get the addresses from the system property {@code kafka-k3s.bootstrapServers} or from
 * {@code target/kafka-k3s/local/client.properties}. The brokers run until {@code stop}, until the
 * module fails, or until the build ends.
 */
@Mojo(name = "start", defaultPhase = LifecyclePhase.PRE_INTEGRATION_TEST, threadSafe = true)
public final class StartMojo extends AbstractLocalMojo {
  /**
   * The directory of the committed manifests, relative to the project. The brokers are started from
   * kafka.yaml, not from these files.
   */
  @Parameter(property = "kafka-k3s.outputDirectory", defaultValue = CompileStep.OUTPUT_DIRECTORY)
  private File outputDirectory;

  /**
   * Skips starting the brokers when tests are skipped. Has no effect if the module uses Failsafe
   * 3.6.0 or later, which runs integration tests despite this flag.
   */
  @Parameter(property = "skipTests", defaultValue = "false")
  private boolean skipTests;

  /** Skips starting the brokers when Failsafe's integration tests are skipped. */
  @Parameter(property = "skipITs", defaultValue = "false")
  private boolean skipITs;

  /** Skips starting the brokers when compiling and running tests is skipped. */
  @Parameter(property = "maven.test.skip", defaultValue = "false")
  private boolean mavenTestSkip;

  @Override
  public void execute() throws MojoExecutionException, MojoFailureException {
    BuildModule module = module();
    TestProperties properties =
        new TestProperties(module.project().getProperties(), module.executionName());
    properties.setDefaults();
    if (isSkipped("start")) {
      return;
    }
    if (skipITs
        || mavenTestSkip
        || skipTests && !FailsafeFlags.ignoresSkipTests(module.project())) {
      getLog().info("Skipping start: tests are skipped");
      return;
    }
    rejectManifestsProperty(module);
    CompileStep step = createCompileStep(module, outputDirectory);
    String subject = step.displayFile()
        + (environment == null ? "" : ", environment " + environment)
        + (localNodes == null ? "" : ", as a single node")
        + (localPort == null ? "" : ", at port " + localPort);
    @SuppressWarnings("unchecked")
    BuildBrokers kept = new BuildBrokers(getPluginContext(), module.executionName());
    if (kept.areRunning(subject)) {
      getLog().info("The brokers of " + subject + " are already running");
      return;
    }
    Optional<Compilation> compilation = step.run("start");
    if (compilation.isEmpty()) {
      return;
    }
    LocalBrokers brokers = start(step, compilation.get(), "local");
    kept.register(brokers, subject, module);
    Optional<Path> users = brokers.cluster().users();
    properties.set(brokers.cluster().bootstrapServers(), users);
    String lost = module.session().getUserProperties().containsKey(TestProperties.ARG_LINE)
        ? "argLine is given on the command line and overrides this module's"
        : FailsafeFlags.overridesArgLine(module.project())
            ? "the argLine of maven-failsafe-plugin in the POM has no @{argLine} in it"
            : "";
    if (!lost.isEmpty()) {
      getLog()
          .warn(lost + ": tests do not get the system property "
              + properties.bootstrapServersPropertyName() + " and must read the file");
    }
    getLog()
        .info("For tests: system property " + properties.bootstrapServersPropertyName() + ", and "
            + step.paths()
                .displayPath(module.executionDirectory().resolve("local/client.properties")));
    users.ifPresent(each -> getLog()
        .info("As a user of kafka.yaml: system property " + properties.usersPropertyName() + ", "
            + step.paths().displayPath(each) + "/<name>.properties"));
  }
}
