package io.github.kafkak3s.manifests.start;

import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.objects.Workload;
import io.github.kafkak3s.manifests.shell.Command;
import io.github.kafkak3s.manifests.shell.Invocation;
import io.github.kafkak3s.manifests.shell.LocatedText;
import io.github.kafkak3s.manifests.shell.ScriptInput;
import io.github.kafkak3s.manifests.shell.ScriptRun;
import io.github.kafkak3s.manifests.shell.ShellFlags;
import io.github.kafkak3s.manifests.shell.ShellSimulator;
import io.github.kafkak3s.manifests.shell.ShellText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A container script that does not start Kafka. It is either passed to {@code sh -c} or mounted as
 * a file.
 *
 * @param text the script text
 * @param run the result of simulating the script
 */
public record ContainerScript(String text, ScriptRun run) {
  /** Returns the {@code sh -c} script in a container's command, if any. */
  public static Optional<ContainerScript> of(Container container) {
    return of(container, container.commandLine());
  }

  /** Returns the {@code sh -c} script in a command line, which may belong to a probe or hook. */
  public static Optional<ContainerScript> of(Container container, List<YamlScalar> words) {
    return parseInvocation(words)
        .filter(call -> call.hasInlineScript() && call.scriptIndex() < words.size())
        .map(call ->
            simulate(container, words.get(call.scriptIndex()), call.shellFlags().orElseThrow()));
  }

  /** Parses a command line from a manifest. Returns empty if it has no words. */
  public static Optional<Invocation> parseInvocation(List<YamlScalar> words) {
    return words.isEmpty()
        ? Optional.empty()
        : Optional.of(Invocation.parse(words.stream().map(YamlScalar::text).toList()));
  }

  /**
   * Returns the program of a command line after any wrappers, or the script file if the program is
   * a shell.
   */
  public static Optional<YamlScalar> findProgram(List<YamlScalar> words) {
    return parseInvocation(words)
        .filter(call -> !call.hasInlineScript() && call.scriptIndex() < words.size())
        .map(call -> words.get(call.scriptIndex()));
  }

  /**
   * Returns the commands that contain all the given strings. Searches container commands, postStart
   * hooks, {@code sh -c} scripts and mounted scripts.
   */
  public static List<Command> findCommandsContaining(
      ManifestSet set, Workload workload, String... substrings) {
    List<Command> calls = new ArrayList<>();
    Set<String> mounted = new HashSet<>();
    for (Container container : workload.allContainers()) {
      for (List<YamlScalar> line : List.of(
          container.commandLine(),
          container.commandWords("lifecycle", "postStart", "exec", "command"))) {
        Command whole = Command.ofContainer(
            line.stream().map(word -> ShellText.of(word.text())).toList(),
            line.isEmpty() ? container.location() : line.get(0).location());
        if (containsAll(whole.text(), substrings)) {
          of(container, line)
              .ifPresentOrElse(
                  script -> addMatchingCommands(script, substrings, calls), () -> calls.add(whole));
        }
      }
      for (Container.Mount mount : container.mounts()) {
        workload
            .volume(mount.volume())
            .map(volume -> volume.textAt("configMap", "name"))
            .filter(name -> !name.isEmpty() && mounted.add(name))
            .flatMap(name -> set.find("ConfigMap", workload.object().namespace(), name))
            .map(object -> object.node().scalarsAt("data"))
            .ifPresent(texts -> texts.stream()
                .filter(text -> containsAll(text.text(), substrings))
                .forEach(text -> addMatchingCommands(ofFile(container, text), substrings, calls)));
      }
    }
    return calls;
  }

  private static void addMatchingCommands(
      ContainerScript script, String[] substrings, List<Command> calls) {
    script.run().commands().stream()
        .filter(command -> containsAll(command.text(), substrings))
        .forEach(calls::add);
  }

  /** Returns whether a text contains all the given strings. */
  public static boolean containsAll(String text, String... substrings) {
    return Stream.of(substrings).allMatch(text::contains);
  }

  /** Simulates a script file that a container mounts. */
  static ContainerScript ofFile(Container container, YamlScalar file) {
    return simulate(container, file, ShellFlags.parseShebang(file.text()));
  }

  private static ContainerScript simulate(
      Container container, YamlScalar script, ShellFlags flags) {
    Map<String, ShellText> environment = new HashMap<>();
    for (Container.EnvEntry entry : container.env()) {
      entry
          .literal()
          .filter(value -> !value.contains("$("))
          .ifPresent(value -> environment.put(entry.name(), ShellText.of(value)));
    }
    ShellText unknown = ShellText.unknown();
    ScriptInput input =
        new ScriptInput(unknown, unknown, environment, name -> true, Map.of(), path -> false);
    LocatedText text = LocatedText.of(ShellText.of(script.text()), script::locationOfLine);
    return new ContainerScript(
        script.text(), new ShellSimulator().run(text, flags, List.of(), input));
  }
}
