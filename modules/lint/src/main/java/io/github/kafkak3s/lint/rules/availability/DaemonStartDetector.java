package io.github.kafkak3s.lint.rules.availability;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.shell.Command;
import io.github.kafkak3s.manifests.shell.ScriptRun;
import io.github.kafkak3s.manifests.shell.ShellText;
import io.github.kafkak3s.manifests.start.ContainerRun;
import io.github.kafkak3s.manifests.start.ContainerScript;
import io.github.kafkak3s.manifests.start.KafkaStartMethod;
import java.util.List;
import java.util.Optional;

/**
 * Detects a container whose last command is {@code kafka-server-start -daemon}. That command
 * returns immediately, so the container exits.
 */
final class DaemonStartDetector {
  private static final String DAEMON = "-daemon";

  private DaemonStartDetector() {}

  /** Returns the source location of the {@code -daemon} call, or empty if there is no such call. */
  static Optional<SourceLocation> findDaemonCall(KafkaNode node) {
    for (ContainerRun container : node.runs()) {
      for (int i = 0; !container.isInit() && i < container.runs().size(); i++) {
        for (ScriptRun.MainProcess start : container.runs().get(i).mainProcesses()) {
          if (hasDaemonFlag(start.command())
              && NoExec.isLastCommand(container.scripts().get(i), start.command())) {
            return Optional.of(start.command().location());
          }
        }
      }
    }
    List<YamlScalar> words = node.container().commandLine();
    boolean isDirect = node.startMethod().mechanism() == KafkaStartMethod.Mechanism.COMMAND
        && ContainerScript.findProgram(words)
            .filter(word -> word.text().contains("kafka-server-start"))
            .isPresent();
    return isDirect
        ? words.stream()
            .filter(word -> word.text().equals(DAEMON))
            .map(YamlScalar::location)
            .findFirst()
        : Optional.empty();
  }

  /** Returns whether a call to Kafka's start script has the {@code -daemon} flag. */
  static boolean hasDaemonFlag(Command command) {
    return command.arguments().contains(ShellText.of(DAEMON));
  }
}
