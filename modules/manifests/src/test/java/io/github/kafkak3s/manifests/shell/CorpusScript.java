package io.github.kafkak3s.manifests.shell;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.manifests.shell.Command.Word;
import io.github.kafkak3s.manifests.shell.ScriptRun.Issue;
import io.github.kafkak3s.manifests.shell.ScriptRun.MainProcess;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Collectors;

/**
 * A script of the test corpus. Comments at the top of the script describe its environment:
 *
 * <pre>
 * #pod kafka-1                    the pod name; in kafka-? the suffix is unknown
 * #env KAFKA_HEAP_OPTS=-Xmx1g     a variable
 * #unknown PASSWORD               a variable with an unknown value
 * #image KAFKA_HOME               a variable that may be set
 * #arg --flag                     a positional parameter
 * #file /config/a.properties      a file, followed by its lines
 * #|a=b
 * #command sh -c                  run the script as the last argument of this command
 * </pre>
 */
final class CorpusScript {
  private final Map<String, ShellText> environment = new LinkedHashMap<>();
  private final Map<String, LocatedText> files = new LinkedHashMap<>();
  private final List<String> maybe = new ArrayList<>();
  private final List<ShellText> arguments = new ArrayList<>();
  private final String text;
  private String pod = "kafka-1";
  private String command = "";

  CorpusScript(String text) {
    this.text = text;
    List<String> lines = text.lines().toList();
    for (int i = 0; i < lines.size() && lines.get(i).startsWith("#"); i++) {
      String line = lines.get(i);
      int blank = line.indexOf(' ');
      String key = blank < 0 ? line : line.substring(0, blank);
      String value = blank < 0 ? "" : line.substring(blank + 1);
      int equals = value.indexOf('=');
      switch (key) {
        case "#pod" -> pod = value;
        case "#env" ->
          environment.put(value.substring(0, equals), ShellText.of(value.substring(equals + 1)));
        case "#unknown" -> environment.put(value, ShellText.unknown());
        case "#image" -> maybe.add(value);
        case "#arg" -> arguments.add(ShellText.of(value));
        case "#file" -> addFile(value, lines, i + 1);
        case "#command" -> command = value;
        default -> {
          // Any other line that starts with # is an ordinary comment and is ignored.
        }
      }
    }
  }

  private void addFile(String path, List<String> lines, int from) {
    StringBuilder content = new StringBuilder();
    for (int i = from; i < lines.size() && lines.get(i).startsWith("#|"); i++) {
      content.append(lines.get(i).substring(2)).append('\n');
    }
    String name = path.substring(path.lastIndexOf('/') + 1);
    files.put(
        path,
        LocatedText.of(
            ShellText.of(content.toString()), line -> new SourceLocation(name, line, 1, "")));
  }

  ScriptRun run() {
    ScriptInput input = new ScriptInput(
        podNameWithSuffix(""),
        podNameWithSuffix(".kafka-headless.kafka.svc.cluster.local"),
        environment,
        maybe::contains,
        files,
        path -> false);
    String called =
        command.isEmpty() ? text : "exec " + command + " '" + text.replace("'", "'\\''") + "'";
    LocatedText script =
        LocatedText.of(ShellText.of(called), line -> new SourceLocation("sh", line, 1, ""));
    return new ShellSimulator().run(script, ShellFlags.NONE, arguments, input);
  }

  /** Returns the pod name plus a suffix. A question mark in the name becomes an unknown part. */
  private ShellText podNameWithSuffix(String suffix) {
    int mark = pod.indexOf('?');
    return mark < 0
        ? ShellText.of(pod + suffix)
        : ShellText.of(pod.substring(0, mark))
            .plus(ShellText.unknown())
            .plus(ShellText.of(pod.substring(mark + 1) + suffix));
  }

  /** Formats a result as in the {@code .expected} files of the corpus. */
  static String formatResult(ScriptRun run) {
    StringBuilder out = new StringBuilder();
    out.append(run.outcome()).append('\n');
    appendEnvironment(run.environment(), out);
    run.writtenFiles().forEach((path, content) -> appendFile(path, content, out));
    for (Command command : run.commands()) {
      out.append("calls ").append(formatCommand(command)).append('\n');
    }
    for (MainProcess start : run.mainProcesses()) {
      out.append("starts ").append(start.command().text());
      if (!start.environment().equals(run.environment())) {
        out.append("\n  with ")
            .append(start.environment().entrySet().stream()
                .map(entry -> entry.getKey() + "=" + entry.getValue())
                .collect(Collectors.joining(" ")));
      }
      out.append('\n');
    }
    run.failure()
        .ifPresent(failure -> out.append("fails ")
            .append(failure.location())
            .append(' ')
            .append(failure.description())
            .append('\n'));
    for (Issue gap : run.unresolved()) {
      out.append("gap ")
          .append(gap.location())
          .append(' ')
          .append(gap.description())
          .append('\n');
    }
    return out.toString();
  }

  private static void appendEnvironment(
      SortedMap<String, ShellText> environment, StringBuilder out) {
    environment.forEach((name, value) -> {
      if (!name.equals("HOSTNAME")) {
        out.append("export ").append(name).append('=').append(value).append('\n');
      }
    });
  }

  private static void appendFile(String path, LocatedText content, StringBuilder out) {
    out.append("file ").append(path).append('\n');
    List<ShellText> lines = content.text().lines();
    for (int i = 0; i < lines.size(); i++) {
      SourceLocation location = content.locationOfLine(i + 1);
      out.append("  ")
          .append(location.file().equals("sh") ? "" : location.file() + ":")
          .append(location.line())
          .append("| ")
          .append(lines.get(i))
          .append('\n');
    }
    String raw = content.text().toString();
    if (!raw.isEmpty() && !raw.endsWith("\n")) {
      out.append("  (no line break at the end)\n");
    }
  }

  private static String formatCommand(Command command) {
    StringBuilder out = new StringBuilder().append(command.location().line()).append(' ');
    for (Word word : command.words()) {
      out.append(word.isGlob() ? "{" + word.text() + "}" : word.text()).append(' ');
    }
    return out.append('[')
        .append(command.alwaysRuns() ? "certain" : "perhaps")
        .append(' ')
        .append(command.launchMode())
        .append(' ')
        .append(command.failureHandling())
        .append(']')
        .toString();
  }
}
