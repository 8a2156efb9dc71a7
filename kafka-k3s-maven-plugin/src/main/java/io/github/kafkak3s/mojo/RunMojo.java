package io.github.kafkak3s.mojo;

import io.github.kafkak3s.tasks.KafkaYaml;
import io.github.kafkak3s.tasks.RunTask;
import io.github.kafkak3s.tasks.TaskExecutionException;
import io.github.kafkak3s.tasks.TaskFailureException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.maven.plugins.annotations.Mojo;

/**
 * Runs the cluster defined in kafka.yaml on your machine until you press Enter or Ctrl-C. To
 * connect a client, use the settings in {@code target/kafka-k3s/run/client.properties}. All records
 * are deleted when the cluster stops. In a multi-module build, the goal runs in the one module that
 * has a kafka.yaml. It does not require a Maven project if kafka.yaml is in the current directory.
 */
@Mojo(name = "run", requiresProject = false, threadSafe = true)
public final class RunMojo extends AbstractLocalMojo {
  @Override
  void run() throws TaskExecutionException, TaskFailureException {
    Optional<ModuleInvocation> other = findModuleToDelegateTo();
    if (other.isPresent()) {
      executeInModule(other.get());
      return;
    }
    if (isSkipped("run")) {
      return;
    }
    rejectManifestsProperty(module());
    new RunTask(createStartTask(module())).run(createCompileStep(module(), null));
  }

  /**
   * Returns the invocation for the one module that has a kafka.yaml and does not skip this goal.
   * Maven runs this goal only once per build, so the goal may have to delegate to that module.
   * Returns empty if no delegation is needed.
   */
  private Optional<ModuleInvocation> findModuleToDelegateTo()
      throws TaskExecutionException, TaskFailureException {
    MavenModule called = module();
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
      throw new TaskFailureException(multipleClustersMessage(called, calls));
    }
    return calls.stream().filter(each -> !each.isCurrentInvocation(called)).findFirst();
  }

  private static String multipleClustersMessage(
      MavenModule invokingModule, List<ModuleInvocation> calls) {
    List<String> files = calls.stream()
        .map(each -> invokingModule
            .paths()
            .displayPath(
                invokingModule.forProject(each.project()).pom().kafkaYamlPath(each.executionId())))
        .toList();
    ModuleInvocation first = calls.get(0);
    boolean isModule =
        calls.stream().filter(each -> each.project() == first.project()).count() == 1;
    return "The build has several clusters: " + String.join(", ", files) + ". Choose one with "
        + (isModule
            ? "-pl :" + first.project().getArtifactId()
            : "-Dkafka-k3s.file=" + files.get(0));
  }
}
