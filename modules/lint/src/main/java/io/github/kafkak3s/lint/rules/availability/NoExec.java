package io.github.kafkak3s.lint.rules.availability;

import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.TemplateRule;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.shell.Command;
import io.github.kafkak3s.manifests.shell.Invocation;
import io.github.kafkak3s.manifests.shell.LocatedText;
import io.github.kafkak3s.manifests.shell.ScriptRun;
import io.github.kafkak3s.manifests.start.ContainerRun;
import io.github.kafkak3s.manifests.start.ContainerScript;
import java.util.List;
import java.util.Optional;

/**
 * KK7022: reports a start script that runs Kafka without {@code exec}. Only the first process of a
 * container receives SIGTERM.
 */
public final class NoExec implements TemplateRule {
  @Override
  public void check(KafkaNode node, Reporter reporter) {
    if (forwardsSignals(node.container())) {
      return;
    }
    for (ContainerRun run : node.runs()) {
      if (!run.isInit() && run.container().equals(node.container())) {
        for (int i = 0; i < run.runs().size(); i++) {
          checkScript(node, run.scripts().get(i), run.runs().get(i), reporter);
        }
      }
    }
  }

  private static void checkScript(
      KafkaNode node, LocatedText script, ScriptRun run, Reporter reporter) {
    boolean isReplaced = execsLastCommand(node.container(), script);
    for (ScriptRun.MainProcess start : run.mainProcesses()) {
      Command command = start.command();
      boolean isPiped = command.launchMode() == Command.LaunchMode.PIPED;
      if (command.launchMode() != Command.LaunchMode.EXEC
          && !DaemonStartDetector.hasDaemonFlag(command)
          && !script.text().renderWithPlaceholder("").contains("trap ")
          && !(isReplaced
              && !isPiped
              && command.isLastInScript()
              && isLastCommand(script, command))) {
        reporter
            .at(
                command.location(),
                "the start script runs %s %s"
                    .formatted(
                        Texts.shortenForDisplay(command.words().get(0).text().toString()),
                        isPiped ? "in a pipeline" : "without exec"))
            .consequence(
                "the shell does not forward SIGTERM to Kafka, so the kubelet kills Kafka after the grace period"
                    + (node.hasPersistentLogDirectory()
                        ? ". The next start then has to recover every log"
                        : ""))
            .help(
                isPiped
                    ? "remove the pipe, and start the command with exec. You can read its output with kubectl logs"
                    : "put exec before the command that starts Kafka");
      }
    }
  }

  /**
   * Returns whether a shell started with {@code -c} may implicitly exec the last command of its
   * script. In tests, bash 5.2 did so, BusyBox 1.35 did so only if no further line followed (not
   * even an empty line), and dash 0.5.12 never did.
   */
  private static boolean execsLastCommand(Container container, LocatedText script) {
    List<YamlScalar> words = container.commandLine();
    Optional<Invocation> call =
        ContainerScript.parseInvocation(words).filter(Invocation::hasInlineScript);
    if (call.isEmpty() || call.get().scriptIndex() >= words.size()) {
      return false;
    }
    YamlScalar word = words.get(call.get().scriptIndex());
    if (!word.location().equals(script.location())
        && !word.locationOfLine(1).equals(script.location())) {
      return false;
    }
    String path = words.get(call.get().programIndex()).text();
    String shell = path.substring(path.lastIndexOf('/') + 1);
    String text = script.text().renderWithPlaceholder("");
    String end = text.substring(text.lastIndexOf('\n') + 1).strip();
    return switch (shell.equals("sh") ? container.image().defaultShell() : shell) {
      case "ash" -> !end.isEmpty() && !end.startsWith("#");
      case "dash" -> false;
      default -> true;
    };
  }

  static boolean isLastCommand(LocatedText script, Command command) {
    List<String> lines = script.text().lines().stream()
        .map(line -> line.renderWithPlaceholder("").strip())
        .toList();
    for (int i = lines.size() - 1; i >= 0; i--) {
      if (!lines.get(i).isEmpty() && !lines.get(i).startsWith("#")) {
        int from = i;
        while (from > 0 && lines.get(from - 1).endsWith("\\")) {
          from--;
        }
        int line = command.location().line();
        return line >= script.locationOfLine(from + 1).line()
            && line <= script.locationOfLine(i + 1).line();
      }
    }
    return true;
  }

  /** Returns whether an init program or a preStop hook stops Kafka. */
  private static boolean forwardsSignals(Container container) {
    return ContainerScript.parseInvocation(container.commandLine())
            .filter(Invocation::signalsProcessGroup)
            .isPresent()
        || container.node().textsAt("lifecycle", "preStop", "exec", "command").stream()
            .anyMatch(word -> word.contains("kafka-server-stop") || word.contains("kill"));
  }
}
