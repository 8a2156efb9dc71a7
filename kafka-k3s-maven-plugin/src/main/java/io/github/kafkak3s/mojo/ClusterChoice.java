package io.github.kafkak3s.mojo;

import io.github.kafkak3s.tasks.KafkaYaml;
import io.github.kafkak3s.tasks.TaskFailureException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Chooses the cluster for a goal that works on only one, among those that {@code generate} finds.
 *
 * @param caller the module in which Maven invoked the goal
 */
record ClusterChoice(MavenModule caller) {
  /**
   * Returns the only invocation that has a cluster, or empty if none has. Among several, a cluster
   * that Maven itself has configured is chosen, and the others are logged.
   *
   * @throws TaskFailureException if the choice is ambiguous
   */
  Optional<ModuleInvocation> choose(List<ModuleInvocation> invocations)
      throws TaskFailureException {
    List<ModuleInvocation> clusters = invocations.stream()
        .filter(call -> KafkaYaml.exists(call.kafkaYaml(caller)))
        .toList();
    clusters = prefer(clusters, this::ownsFile);
    clusters = prefer(clusters, this::setsRequestedEnvironment);
    List<ModuleInvocation> chosen = prefer(clusters, call -> call.isCurrentInvocation(caller));
    if (chosen.size() > 1) {
      throw new TaskFailureException("The build has several clusters. Choose one:\n  "
          + chosen.stream().map(this::describe).collect(Collectors.joining("\n  ")));
    }
    for (ModuleInvocation other : clusters) {
      if (!chosen.contains(other)) {
        caller.log().info("Leaving out " + describe(other));
      }
    }
    return chosen.stream().findFirst();
  }

  /** Returns the invocations that meet a condition, or all if none does. */
  private static List<ModuleInvocation> prefer(
      List<ModuleInvocation> calls, Predicate<ModuleInvocation> condition) {
    List<ModuleInvocation> preferred = calls.stream().filter(condition).toList();
    return preferred.isEmpty() ? calls : preferred;
  }

  private boolean ownsFile(ModuleInvocation call) {
    return caller
        .findModuleThatCompiles(call.kafkaYaml(caller))
        .map(call.project().getArtifactId()::equals)
        .orElse(true);
  }

  private boolean setsRequestedEnvironment(ModuleInvocation call) {
    Optional<String> requested = caller.commandLine().find("environment");
    return requested.isPresent()
        && requested.equals(caller
            .forProject(call.project())
            .pom()
            .parameterValue(call.executionId(), "environment"));
  }

  /** Returns the kafka.yaml of an invocation, and the command that selects it. */
  private String describe(ModuleInvocation call) {
    String suffix = call.executionId().equals(PomConfiguration.CLI_EXECUTION_ID)
        ? ""
        : "@" + call.executionId();
    return "%s (%s)"
        .formatted(
            caller.paths().displayPath(call.kafkaYaml(caller)),
            caller.forProject(call.project()).goalCommand(caller.goalName() + suffix, Map.of()));
  }
}
