package io.github.kafkak3s.lint.rules.topics;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kafka.KafkaTool;
import io.github.kafkak3s.manifests.objects.Workload;
import io.github.kafkak3s.manifests.shell.Command;
import io.github.kafkak3s.manifests.shell.ScriptRun;
import io.github.kafkak3s.manifests.start.ContainerScript;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A shell script in the command of a Job.
 *
 * @param text the script's source code
 * @param run the result of simulating the script
 */
record JobScript(String text, ScriptRun run) {
  private static final Pattern CLUSTER_MODIFYING_TOOL =
      Pattern.compile("kafka-(topics|configs|acls|storage|reassign-partitions)(\\.sh)?");
  private static final Pattern BARE_WAIT = Pattern.compile("(?m)^\\s*wait\\s*(;|#|$)");
  private static final Pattern WAIT_WITH_ARGUMENT = Pattern.compile("\\bwait\\s+(-n|[\"$%0-9])");
  private static final Pattern TOPIC_OPTION =
      Pattern.compile("--topic[= ]([A-Za-z0-9._-]{1,249})(?: |$)");
  private static final Pattern PIPE_TO_GREP = Pattern.compile("\\|\\s*grep\\b[^|;&]*$");
  private static final Pattern READ_ONLY_OPTION =
      Pattern.compile(" --(?:describe|list|help|version)\\b");
  private static final Pattern LOOP = Pattern.compile("\\b(until|while|for)\\b");

  /**
   * A command whose failure the script ignores.
   *
   * @param program the program's name
   * @param location the source location of the call
   * @param reason the reason that the failure is ignored, as shown in messages
   */
  record IgnoredFailure(String program, SourceLocation location, String reason) {}

  /** Returns the {@code sh -c} scripts of a workload's containers. */
  static List<JobScript> findAllIn(Workload workload) {
    return workload.containers().stream()
        .flatMap(container -> ContainerScript.of(container).stream())
        .map(script -> new JobScript(script.text(), script.run()))
        .toList();
  }

  /** Returns whether the script calls a Kafka tool that can modify the cluster. */
  boolean callsKafkaAdminTool() {
    return run.commands().stream().anyMatch(JobScript::mayModifyCluster);
  }

  boolean mayWaitInLoop() {
    return LOOP.matcher(text).find() || !run.isFullyAnalyzed();
  }

  /**
   * Returns whether the script fails when no broker is reachable, because it runs a Kafka tool
   * whose failure ends the script.
   */
  boolean failsWithoutKafka() {
    return run.commands().stream()
        .filter(command -> command.failureHandling() == Command.FailureHandling.STOPS)
        .filter(command -> command.launchMode() != Command.LaunchMode.BACKGROUND)
        .anyMatch(
            command -> command.program().valueIfKnown().flatMap(KafkaTool::of).isPresent());
  }

  /** Returns the first call to a Kafka tool whose failure the script ignores. */
  Optional<IgnoredFailure> findIgnoredFailure() {
    boolean isBare =
        BARE_WAIT.matcher(text).find() && !WAIT_WITH_ARGUMENT.matcher(text).find();
    for (Command command : run.commands()) {
      if (mayModifyCluster(command) && !READ_ONLY_OPTION.matcher(command.text()).find()) {
        String program = command.name();
        if (command.launchMode() == Command.LaunchMode.BACKGROUND) {
          if (isBare) {
            return Optional.of(
                new IgnoredFailure(
                    program,
                    command.location(),
                    "the shell command \"wait\" always succeeds when it is called without a process id"));
          }
        } else if (command.failureHandling() == Command.FailureHandling.IGNORED
            && !isTopicVerifiedLater(command)) {
          return Optional.of(
              new IgnoredFailure(program, command.location(), "it does not use set -e"));
        }
      }
    }
    return Optional.empty();
  }

  /**
   * Returns whether the script later fails if the topic does not exist, by running
   * {@code kafka-topics --describe} or by searching the topic list for its name.
   */
  private boolean isTopicVerifiedLater(Command modifyingCommand) {
    Optional<String> topic = parseTopicName(modifyingCommand);
    if (topic.isEmpty()) {
      return false;
    }
    for (Command command : run.commands()) {
      if (command.failureHandling() == Command.FailureHandling.STOPS
          && command.name().startsWith("kafka-topics")
          && command.text().contains("--describe")
          && parseTopicName(command).equals(topic)) {
        return true;
      }
    }
    String last = text.strip().substring(text.strip().lastIndexOf('\n') + 1);
    return last.contains("kafka-topics")
        && PIPE_TO_GREP.matcher(last).find()
        && last.substring(last.lastIndexOf('|')).contains(topic.get());
  }

  private static Optional<String> parseTopicName(Command command) {
    Matcher matcher = TOPIC_OPTION.matcher(command.text());
    return matcher.find() ? Optional.of(matcher.group(1)) : Optional.empty();
  }

  private static boolean mayModifyCluster(Command command) {
    return CLUSTER_MODIFYING_TOOL.matcher(command.name()).matches();
  }
}
