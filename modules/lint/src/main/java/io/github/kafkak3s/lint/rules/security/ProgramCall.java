package io.github.kafkak3s.lint.rules.security;

import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.shell.Command;
import io.github.kafkak3s.manifests.shell.ScriptRun;
import io.github.kafkak3s.manifests.shell.ShellText;
import io.github.kafkak3s.manifests.start.ContainerRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A program invocation in a container, either in a script or as the container's command. */
record ProgramCall(Container container, Command command) {
  /** Returns the programs that a node's init containers and Kafka container run, in order. */
  static List<ProgramCall> findAllIn(KafkaNode node) {
    List<ProgramCall> calls = new ArrayList<>();
    for (ContainerRun run : node.runs()) {
      if (run.scripts().isEmpty() && !run.container().commandWords("command").isEmpty()) {
        List<YamlScalar> line = run.container().commandLine();
        List<ShellText> words =
            line.stream().map(word -> ShellText.of(word.text())).toList();
        calls.add(new ProgramCall(
            run.container(), Command.ofContainer(words, line.get(0).location())));
      }
      for (ScriptRun script : run.runs()) {
        for (Command command : script.commands()) {
          calls.add(new ProgramCall(run.container(), command));
        }
      }
    }
    return List.copyOf(calls);
  }

  /**
   * Returns the volume mount that contains the path in an argument, if it is a known absolute path.
   */
  Optional<Container.Mount> mountOf(Command.Word word) {
    String path = word.text().valueIfKnown().orElse("");
    return path.startsWith("/") ? container.mountOf(path) : Optional.empty();
  }
}
