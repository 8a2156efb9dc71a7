package io.github.kafkak3s.lint.rules.references;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kafka.KafkaImage;
import io.github.kafkak3s.core.kafka.KafkaTool;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.objects.Probe;
import io.github.kafkak3s.manifests.shell.Command;
import io.github.kafkak3s.manifests.start.ContainerScript;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A call to a Kafka tool under a name that does not exist in the image.
 *
 * <p>According to their Dockerfiles, apache/kafka has {@code /opt/kafka/bin/kafka-topics.sh} (not
 * on the {@code PATH}), cp-kafka has {@code kafka-topics}, and bitnami/kafka has
 * {@code kafka-topics.sh}.
 *
 * @param name the name used in the call
 * @param nameInImage the tool's name in the image, or an empty string if the image has no Kafka
 *     tools
 * @param location the source location of the call
 */
record UnknownToolCall(String name, String nameInImage, SourceLocation location) {
  static final String NO_KAFKA_TOOLS_HELP =
      "run this command in the image apache/kafka. The current image has neither Java nor Kafka's scripts";

  /**
   * Matches a script that sets {@code PATH}, or that uses {@code ||} to fall back to another tool
   * name.
   */
  private static final Pattern PATH_OR_FALLBACK = Pattern.compile("PATH=|\\|\\|[^\n]*kafka-");

  /**
   * Returns the first call to an unknown tool in a container's command, probes or lifecycle hooks.
   */
  static Optional<UnknownToolCall> findFirstCall(Container container) {
    List<YamlScalar> main =
        container.commandWords("command").isEmpty() ? List.of() : container.commandLine();
    List<List<YamlScalar>> calls = new ArrayList<>(List.of(main));
    for (Probe probe : Probe.findAllIn(container)) {
      calls.add(probe.command());
    }
    for (String hook : List.of("postStart", "preStop")) {
      calls.add(container.commandWords("lifecycle", hook, "exec", "command"));
    }
    return calls.stream()
        .flatMap(words -> findFirstCall(container, words).stream())
        .findFirst();
  }

  private static Optional<UnknownToolCall> findFirstCall(
      Container container, List<YamlScalar> arguments) {
    Optional<ContainerScript> script = ContainerScript.of(container, arguments);
    if (script.isPresent()) {
      return findFirstCall(container, script.get().text(), script.get().run().commands());
    }
    return ContainerScript.findProgram(arguments)
        .filter(program -> hasKnownImageAndPath(container))
        .flatMap(program ->
            of(container.image().kafkaImageFamily(), program.text(), program.location()));
  }

  /** Returns the first call to an unknown tool in a script. */
  static Optional<UnknownToolCall> findFirstCall(
      Container container, String script, List<Command> commands) {
    if (!hasKnownImageAndPath(container) || PATH_OR_FALLBACK.matcher(script).find()) {
      return Optional.empty();
    }
    KafkaImage image = container.image().kafkaImageFamily();
    return commands.stream()
        .filter(Command::alwaysRuns)
        .flatMap(command -> command.words().get(0).text().valueIfKnown().stream()
            .flatMap(name -> of(image, name, command.location()).stream()))
        .findFirst();
  }

  private static boolean hasKnownImageAndPath(Container container) {
    return container.image().kafkaImageFamily().hasKnownEntrypoint()
        && container.env().stream().noneMatch(entry -> entry.name().equals("PATH"))
        && container.node().itemsAt("envFrom").isEmpty();
  }

  private static Optional<UnknownToolCall> of(
      KafkaImage image, String name, SourceLocation location) {
    String file = name;
    for (KafkaImage each : KafkaImage.all()) {
      if (!each.toolDirectory().isEmpty() && name.startsWith(each.toolDirectory())) {
        file = name.substring(each.toolDirectory().length());
      }
    }
    Optional<KafkaTool> tool = KafkaTool.of(file);
    if (!image.hasJava()) {
      boolean isOfJvm = tool.isPresent() || file.equals("java");
      return isOfJvm ? Optional.of(new UnknownToolCall(name, "", location)) : Optional.empty();
    }
    if (tool.isEmpty()) {
      return Optional.empty();
    }
    String path = image.toolPath(tool.get().name());
    String known = image.hasToolsOnPath() ? path.substring(image.toolDirectory().length()) : path;
    return name.equals(path) || name.equals(known)
        ? Optional.empty()
        : Optional.of(new UnknownToolCall(name, known, location));
  }
}
