package io.github.kafkak3s.lint.rules.availability;

import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.Ports;
import io.github.kafkak3s.manifests.objects.Probe;
import io.github.kafkak3s.manifests.shell.ShellText;
import io.github.kafkak3s.manifests.start.ConfigFile;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An address in the probe's own pod that an exec probe connects to, using {@code nc}, a Kafka tool,
 * {@code cub} or the shell's {@code /dev/tcp}.
 *
 * @param host the host, as written in the probe
 * @param port the port
 */
public record ProbedAddress(String host, int port) {
  private static final Pattern HOSTNAME_CALL =
      Pattern.compile("\\$\\(hostname[^)]{0,9}\\)|`hostname[^`]{0,9}`");
  private static final Pattern ADDRESS = Pattern.compile(
      "(?<![\\w.$-])(localhost|127\\.0\\.0\\.1|\\$\\{?(?:HOSTNAME|POD_NAME|POD_IP)\\b[^\\s:/]{0,255}|%s)(?:[:/]|\\s{1,9})([0-9]{2,5})(?![0-9])");

  /**
   * Matches {@code || exit 1} and similar constructs, which propagate a command's failure to the
   * probe.
   */
  private static final Pattern EXITS_ON_FAILURE =
      Pattern.compile("\\|\\|\\s{0,9}[({]?\\s{0,9}(?:exit|return)\\s{1,9}[1-9][0-9]{0,2}");

  /** Matches shell constructs that can let a probe succeed even though the connection fails. */
  private static final Pattern IGNORES_FAILURE =
      Pattern.compile("\\|\\||(?:^|\\s)!\\s|\\b(?:until|while)\\b|;\\s{0,9}(?:true|exit 0)\\s{0,9}$"
          + "|\\|\\s{0,9}(?:cat|cut|head|sed|sort|tail|tee|wc)\\b[^|;&\\n]{0,255}\\s{0,9}$");

  /** Matches a script's first command if its failure ends the script, whatever follows. */
  private static final Pattern DECISIVE_FIRST_COMMAND =
      Pattern.compile("\\S{0,99}sh -c [^|;&!(`\\n]{1,255}\\|\\| exit [1-9];");

  /**
   * Returns a probe's command together with the scripts that it calls. Returns an empty string if
   * the probe has no command, or if it can succeed even though a program in it fails. In the latter
   * case, a first command that must succeed is still returned.
   */
  public static String effectiveCommand(KafkaNode node, Probe probe) {
    StringBuilder command = new StringBuilder();
    for (YamlScalar word : probe.command()) {
      command.append(word.text()).append(' ');
      for (String line : readScriptLines(node, word.text())) {
        command.append(line).append('\n');
      }
    }
    String text = HOSTNAME_CALL.matcher(command).replaceAll("\\$HOSTNAME");
    if (!IGNORES_FAILURE.matcher(EXITS_ON_FAILURE.matcher(text).replaceAll("")).find()) {
      return text;
    }
    Matcher first = DECISIVE_FIRST_COMMAND.matcher(text);
    return first.lookingAt() ? first.group() : "";
  }

  /**
   * Returns the addresses that a probe connects to, or an empty list if it can succeed without a
   * connection.
   */
  static List<ProbedAddress> findAll(KafkaNode node, Probe probe) {
    String text = effectiveCommand(node, probe);
    List<ProbedAddress> asked = new ArrayList<>();
    if (!text.isEmpty()) {
      String pod = Pattern.quote(node.podName()) + "(?:\\.[a-z0-9.-]{1,255})?";
      Matcher matcher = Pattern.compile(ADDRESS.pattern().formatted(pod)).matcher(text);
      while (matcher.find()) {
        asked.add(new ProbedAddress(matcher.group(1), Ports.parsePort(matcher.group(2))));
      }
    }
    return List.copyOf(asked);
  }

  /** Returns the non-comment lines of the bundle script that is mounted at the given path. */
  static List<String> readScriptLines(KafkaNode node, String path) {
    List<String> lines = new ArrayList<>();
    for (ConfigFile file : node.files()) {
      if (file.path().equals(path)) {
        for (ShellText text : file.text().text().lines()) {
          String line = text.renderWithPlaceholder(" ").strip();
          if (!line.startsWith("#")) {
            lines.add(line);
          }
        }
      }
    }
    return lines;
  }
}
