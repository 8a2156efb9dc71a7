package io.github.kafkak3s.lint.rules.references;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.kafka.KafkaImage;
import io.github.kafkak3s.core.kafka.KafkaTool;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.shell.Command;
import io.github.kafkak3s.manifests.shell.ScriptRun;
import io.github.kafkak3s.manifests.start.ContainerRun;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reports misspelled Kafka tools, and paths that exist only in a different Kafka image. */
record ImagePathCheck(Container container, Reporter reporter) {
  /** Maps a path prefix to the image that contains it. */
  private static final Map<String, KafkaImage> IMAGE_BY_PATH_PREFIX = new LinkedHashMap<>();

  static {
    for (KafkaImage image : KafkaImage.all()) {
      image.imageSpecificPaths().forEach(path -> IMAGE_BY_PATH_PREFIX.putIfAbsent(path, image));
    }
  }

  /**
   * Checks the literal text of the container's command, arguments, probes and lifecycle hooks for
   * unknown tools and paths.
   */
  void checkCommandText() {
    UnknownToolCall.findFirstCall(container).ifPresent(this::reportUnknownTool);
    for (YamlScalar word : container.commandLine()) {
      for (Map.Entry<String, KafkaImage> each : IMAGE_BY_PATH_PREFIX.entrySet()) {
        int at = indexOfPathPrefix(word.text(), each.getKey());
        if (at >= 0) {
          reportIfPathOfOtherImage(each, extractPathAt(word.text(), at), word.location());
        }
      }
    }
  }

  /**
   * Checks the programs that a mounted script always calls. Inline scripts are skipped, because
   * they were already checked as text.
   */
  void checkMountedScripts(ContainerRun run) {
    List<String> inline = container.commandLine().stream().map(YamlScalar::text).toList();
    for (int i = 0; i < run.runs().size(); i++) {
      String script = run.scripts().get(i).text().renderWithPlaceholder("");
      if (!inline.contains(script)) {
        List<Command> commands = new ArrayList<>(run.runs().get(i).commands());
        for (ScriptRun.MainProcess start : run.runs().get(i).mainProcesses()) {
          commands.add(start.command());
        }
        UnknownToolCall.findFirstCall(container, script, commands)
            .ifPresent(this::reportUnknownTool);
        for (Command command : commands) {
          String path = command.words().get(0).text().valueIfKnown().orElse("");
          for (Map.Entry<String, KafkaImage> each : IMAGE_BY_PATH_PREFIX.entrySet()) {
            if (command.alwaysRuns() && path.startsWith(each.getKey())) {
              reportIfPathOfOtherImage(each, path, command.location());
            }
          }
        }
      }
    }
  }

  private void reportUnknownTool(UnknownToolCall tool) {
    reporter
        .at(
            tool.location(),
            "%s does not exist in the image %s"
                .formatted(
                    Texts.shortenForDisplay(tool.name()), container.image().text()))
        .consequence("the command fails with \"command not found\"")
        .help(
            tool.nameInImage().isEmpty()
                ? UnknownToolCall.NO_KAFKA_TOOLS_HELP
                : "write " + tool.nameInImage());
  }

  private void reportIfPathOfOtherImage(
      Map.Entry<String, KafkaImage> owner, String path, SourceLocation location) {
    KafkaImage image = container.image().kafkaImageFamily();
    if (image.hasKnownEntrypoint()
        && !image.imageSpecificPaths().contains(owner.getKey())
        && container.mountOf(owner.getKey() + "x").isEmpty()) {
      reporter
          .at(
              location,
              "%s does not exist in the image %s"
                  .formatted(path, container.image().text()))
          .consequence(
              "the container exits (no such file or directory), and the pod is in CrashLoopBackOff")
          .help(helpText(path, owner.getValue(), image));
    }
  }

  /** Names the counterpart in the container's image of a path in another image. */
  private static String helpText(String path, KafkaImage owner, KafkaImage image) {
    String reason = ". The configured path exists only in " + owner.displayName();
    boolean isEntrypoint = owner.startCommand().contains(path);
    if (isEntrypoint) {
      return "start Kafka with %s, without further arguments"
              .formatted(String.join(" ", image.startCommand()))
          + reason;
    }
    if (!image.hasJava()) {
      return UnknownToolCall.NO_KAFKA_TOOLS_HELP;
    }
    Optional<KafkaTool> tool = KafkaTool.of(path.substring(path.lastIndexOf('/') + 1));
    if (tool.isPresent()) {
      return "write " + image.toolPath(tool.get().name()) + reason;
    }
    return "use the paths of this image, which starts with %s and has Kafka's tools in %s and its configuration in %s"
            .formatted(
                String.join(" ", image.startCommand()),
                image.toolDirectory(),
                image.configDirectory().orElseThrow())
        + reason;
  }

  /**
   * Returns the index of the first occurrence of a path prefix, or -1 if it is missing or does not
   * start a shell word.
   */
  private static int indexOfPathPrefix(String text, String prefix) {
    int at = text.indexOf(prefix);
    boolean isWord = at == 0 || at > 0 && " \t\n\"'=;&|(".indexOf(text.charAt(at - 1)) >= 0;
    return isWord ? at : -1;
  }

  private static String extractPathAt(String text, int at) {
    int end = at;
    while (end < text.length() && " \t\n\"';&|)".indexOf(text.charAt(end)) < 0) {
      end++;
    }
    return text.substring(at, end);
  }
}
