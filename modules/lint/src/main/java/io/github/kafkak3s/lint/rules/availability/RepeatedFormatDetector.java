package io.github.kafkak3s.lint.rules.availability;

import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.LogDirectory;
import io.github.kafkak3s.manifests.shell.Command;
import io.github.kafkak3s.manifests.shell.ScriptRun;
import io.github.kafkak3s.manifests.shell.ShellText;
import io.github.kafkak3s.manifests.start.ContainerRun;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Detects a call to {@code kafka-storage format} without {@code --ignore-formatted}, which fails on
 * every start after the first (see Kafka's {@code Formatter}).
 */
final class RepeatedFormatDetector {
  private static final Set<String> IGNORE_FORMATTED_FLAGS = Set.of("--ignore-formatted", "-g");

  /** Programs that a script may use to empty the disk before formatting it. */
  private static final Set<String> CLEANUP_PROGRAMS = Set.of("rm", "find", "mv", "rsync", "unlink");

  private static final Pattern FORMAT_THEN_START = Pattern.compile(
      "kafka-storage(?:\\.sh)?\\s+format(?:\\\\\\n|[^\\n|;&])*&&\\s*(?:\\\\\\n\\s*)?(?:exec\\s+)?\\S*kafka-server-start");

  private static final Pattern META_PROPERTIES_TEST =
      Pattern.compile("-[aefs]\\s+[\"']?(/[^\\s\"'$]*)/meta\\.properties\\b");

  private RepeatedFormatDetector() {}

  /**
   * Returns the {@code kafka-storage format} command that fails when the container starts for the
   * second time.
   */
  static Optional<Command> findFailingCommand(KafkaNode node, ContainerRun container) {
    boolean isKept = !node.logDirectories().isEmpty()
        && node.logDirectories().stream().allMatch(LogDirectory::isOnPersistentVolume);
    if (isKept && container.runs().isEmpty()) {
      return container.commands().stream()
          .filter(RepeatedFormatDetector::isFormatCommand)
          .findFirst();
    }
    for (int i = 0; isKept && i < container.runs().size(); i++) {
      ScriptRun run = container.runs().get(i);
      String text = container.scripts().get(i).text().renderWithPlaceholder("");
      boolean mayClear =
          run.commands().stream().anyMatch(command -> CLEANUP_PROGRAMS.contains(command.name()));
      for (Command command : run.commands()) {
        boolean ends = command.failureHandling() == Command.FailureHandling.STOPS
            || command.failureHandling() == Command.FailureHandling.TESTED
                && FORMAT_THEN_START.matcher(text).find();
        boolean isCalled = command.alwaysRuns() || testsMetaPropertiesInWrongDirectory(node, text);
        if (!mayClear && ends && isCalled && isFormatCommand(command)) {
          return Optional.of(command);
        }
      }
    }
    return Optional.empty();
  }

  /**
   * Returns whether a script tests for the existence of meta.properties, but only in directories
   * other than Kafka's log directories.
   */
  private static boolean testsMetaPropertiesInWrongDirectory(KafkaNode node, String script) {
    Matcher asked = META_PROPERTIES_TEST.matcher(script);
    boolean isAsked = false;
    while (asked.find()) {
      isAsked = true;
      for (LogDirectory directory : node.logDirectories()) {
        if (directory.path().equals(asked.group(1))) {
          return false;
        }
      }
    }
    return isAsked;
  }

  private static boolean isFormatCommand(Command command) {
    List<ShellText> arguments = command.arguments();
    if (!command.name().startsWith("kafka-storage")
        || arguments.isEmpty()
        || !arguments.get(0).equals(ShellText.of("format"))) {
      return false;
    }
    for (int i = 1; i < arguments.size(); i++) {
      boolean isOfOption = arguments.get(i - 1).renderWithPlaceholder("").startsWith("-");
      if (IGNORE_FORMATTED_FLAGS.contains(arguments.get(i).renderWithPlaceholder(""))
          || !arguments.get(i).isKnown() && !isOfOption) {
        return false;
      }
    }
    return true;
  }
}
