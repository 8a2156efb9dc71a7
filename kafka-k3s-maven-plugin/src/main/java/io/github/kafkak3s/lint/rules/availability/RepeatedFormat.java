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
final class RepeatedFormat {
  private static final Set<String> FLAGS = Set.of("--ignore-formatted", "-g");

  /** Programs that a script may use to empty the disk before formatting it. */
  private static final Set<String> CLEANUP_PROGRAMS = Set.of("rm", "find", "mv", "rsync", "unlink");

  private static final Pattern AND_START = Pattern.compile(
      "kafka-storage(?:\\.sh)?\\s+format(?:\\\\\\n|[^\\n|;&])*&&\\s*(?:\\\\\\n\\s*)?(?:exec\\s+)?\\S*kafka-server-start");

  private static final Pattern GUARD =
      Pattern.compile("-[aefs]\\s+[\"']?(/[^\\s\"'$]*)/meta\\.properties\\b");

  private RepeatedFormat() {}

  /**
   * Returns the {@code kafka-storage format} command that fails when the container starts for the
   * second time.
   */
  static Optional<Command> of(KafkaNode node, ContainerRun container) {
    boolean isKept = !node.logDirectories().isEmpty()
        && node.logDirectories().stream().allMatch(LogDirectory::isOnPersistentVolume);
    if (isKept && container.runs().isEmpty()) {
      return container.commands().stream().filter(RepeatedFormat::isFormat).findFirst();
    }
    for (int i = 0; isKept && i < container.runs().size(); i++) {
      ScriptRun run = container.runs().get(i);
      String text = container.scripts().get(i).text().renderWithPlaceholder("");
      boolean mayClear =
          run.commands().stream().anyMatch(command -> CLEANUP_PROGRAMS.contains(command.name()));
      for (Command command : run.commands()) {
        boolean ends = command.failure() == Command.Failure.STOPS
            || command.failure() == Command.Failure.TESTED
                && AND_START.matcher(text).find();
        boolean isCalled = command.alwaysRuns() || checksOtherDirectory(node, text);
        if (!mayClear && ends && isCalled && isFormat(command)) {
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
  private static boolean checksOtherDirectory(KafkaNode node, String script) {
    Matcher asked = GUARD.matcher(script);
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

  private static boolean isFormat(Command command) {
    List<ShellText> arguments = command.arguments();
    if (!command.name().startsWith("kafka-storage")
        || arguments.isEmpty()
        || !arguments.get(0).equals(ShellText.of("format"))) {
      return false;
    }
    for (int i = 1; i < arguments.size(); i++) {
      boolean isOfOption = arguments.get(i - 1).renderWithPlaceholder("").startsWith("-");
      if (FLAGS.contains(arguments.get(i).renderWithPlaceholder(""))
          || !arguments.get(i).isKnown() && !isOfOption) {
        return false;
      }
    }
    return true;
  }
}
