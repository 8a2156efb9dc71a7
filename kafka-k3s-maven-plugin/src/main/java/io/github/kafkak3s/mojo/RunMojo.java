package io.github.kafkak3s.mojo;

import io.github.kafkak3s.compiler.Compilation;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.Mojo;

/**
 * Runs the cluster defined in kafka.yaml on your machine until you press Enter or Ctrl-C. To
 * connect a client, use the settings in {@code target/kafka-k3s/run/client.properties}. All records
 * are deleted when the cluster stops. In a multi-module build, the goal runs in the one module that
 * has a kafka.yaml. It does not require a Maven project if kafka.yaml is in the current directory.
 */
@Mojo(name = "run", requiresProject = false, threadSafe = true)
public final class RunMojo extends AbstractLocalMojo {
  private static final long RESTART_DELAY_MILLIS = 3_000;

  @Override
  public void execute() throws MojoExecutionException, MojoFailureException {
    Optional<ModuleInvocation> other = findModuleToDelegateTo();
    if (other.isPresent()) {
      executeInModule(other.get());
      return;
    }
    if (isSkipped("run")) {
      return;
    }
    rejectManifestsProperty(module());
    CompileStep step = createCompileStep(module(), null);
    Optional<Compilation> compilation = step.compileAndPrintFindings("run");
    if (compilation.isEmpty()) {
      return;
    }
    try {
      while (!runUntilStopped(step, compilation.get())) {
        // Wait before restarting the brokers, because mvn clean may still be deleting their files.
        Thread.sleep(RESTART_DELAY_MILLIS);
        getLog().info("Restarting the brokers");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    getLog().info("Stopped the brokers");
  }

  /**
   * Runs the brokers. Returns true if the user stopped them, or false if {@code mvn clean} deleted
   * their files.
   */
  private boolean runUntilStopped(CompileStep step, Compilation compilation)
      throws MojoExecutionException, MojoFailureException, InterruptedException {
    try (LocalBrokers brokers = startLocalBrokers(step, compilation, "run")) {
      Path client = step.module().executionDirectory().resolve("run/client.properties");
      getLog().info("For clients: " + step.paths().displayPath(client));
      Optional<String> users =
          brokers.cluster().userConfigDirectory().map(step.paths()::displayPath);
      users.ifPresent(
          each -> getLog().info("As a user of kafka.yaml: " + each + "/<name>.properties"));
      return ForegroundWaiter.awaitUserStop(module(), () -> !brokers.cluster().isClosed());
    }
  }

  /**
   * Returns the invocation for the one module that has a kafka.yaml and does not skip this goal.
   * Maven runs this goal only once per build, so the goal may have to delegate to that module.
   * Returns empty if no delegation is needed.
   */
  private Optional<ModuleInvocation> findModuleToDelegateTo()
      throws MojoExecutionException, MojoFailureException {
    BuildModule called = module();
    if (file != null) {
      return Optional.empty();
    }
    List<ModuleInvocation> calls = new ArrayList<>();
    for (ModuleInvocation call : moduleCalls()) {
      if (KafkaYaml.exists(
              called.forProject(call.project()).pom().kafkaYamlPath(call.executionId()))
          && !isSkippedIn(call, RunMojo.class, goal -> goal.skipLocal)) {
        calls.add(call);
      }
    }
    if (calls.size() > 1) {
      throw new MojoFailureException(multipleClustersMessage(called, calls));
    }
    return calls.stream().filter(each -> !each.isCurrentInvocation(called)).findFirst();
  }

  private static String multipleClustersMessage(
      BuildModule invokingModule, List<ModuleInvocation> calls) {
    List<String> files = calls.stream()
        .map(each -> invokingModule
            .paths()
            .displayPath(
                invokingModule.forProject(each.project()).pom().kafkaYamlPath(each.executionId())))
        .toList();
    ModuleInvocation first = calls.get(0);
    boolean isModule =
        calls.stream().filter(each -> each.project() == first.project()).count() == 1;
    return "there are several clusters: " + String.join(", ", files) + "; choose one with "
        + (isModule
            ? "-pl :" + first.project().getArtifactId()
            : "-Dkafka-k3s.file=" + files.get(0));
  }
}
