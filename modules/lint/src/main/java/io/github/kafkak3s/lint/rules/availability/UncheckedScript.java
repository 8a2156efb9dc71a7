package io.github.kafkak3s.lint.rules.availability;

import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.TemplateRule;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.shell.Command;
import io.github.kafkak3s.manifests.shell.LocatedText;
import io.github.kafkak3s.manifests.shell.ShellText;
import io.github.kafkak3s.manifests.start.ContainerRun;
import java.util.List;
import java.util.Set;

/** KK7023: reports a script that ignores the failure of a command that Kafka depends on. */
public final class UncheckedScript implements TemplateRule {
  private static final Set<String> REQUIRED_STEP_PROGRAMS =
      Set.of("cp", "mv", "install", "chown", "chmod", "chgrp", "kafka-storage", "kafka-storage.sh");

  @Override
  public void check(KafkaNode node, Reporter reporter) {
    for (ContainerRun run : node.runs()) {
      for (int i = 0; i < run.runs().size(); i++) {
        LocatedText script = run.scripts().get(i);
        run.runs().get(i).commands().stream()
            .filter(command -> command.failureHandling() == Command.FailureHandling.IGNORED)
            .filter(UncheckedScript::isRequiredStep)
            .filter(command -> !handlesFailureExplicitly(script, command))
            .forEach(command -> report(reporter, run, command));
      }
    }
  }

  /** Returns whether the script handles the failure explicitly, as in {@code step || true}. */
  private static boolean handlesFailureExplicitly(LocatedText script, Command command) {
    List<ShellText> lines = script.text().lines();
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i).renderWithPlaceholder("");
      boolean isFromCommand =
          script.locationOfLine(i + 1).line() >= command.location().line();
      if (isFromCommand && line.contains("||")) {
        return true;
      }
      if (isFromCommand && !line.endsWith("\\")) {
        return false;
      }
    }
    return false;
  }

  private static boolean isRequiredStep(Command command) {
    return REQUIRED_STEP_PROGRAMS.contains(command.name())
        && (!command.name().startsWith("kafka-storage")
            || command.arguments().indexOf(ShellText.of("format")) == 0);
  }

  private static void report(Reporter reporter, ContainerRun run, Command command) {
    boolean isFormat = command.name().startsWith("kafka-storage");
    reporter
        .at(
            command.location(),
            "the script of container \"%s\" continues even if \"%s\" fails"
                .formatted(run.container().name(), Texts.shortenForDisplay(command.text())))
        .consequence(
            isFormat
                ? "Kafka then fails because the disk is not formatted. The error of the format command is easy to miss, because it appears earlier in the log"
                : "Kafka then fails with a misleading error. The error of this command is easy to miss, because it appears earlier in the log")
        .help(
            isFormat
                ? "add set -e at the top of the script. Also add --ignore-formatted to the format command"
                : "add set -e at the top of the script");
  }
}
