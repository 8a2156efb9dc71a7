package io.github.kafkak3s.lint;

import io.github.kafkak3s.core.diagnostics.Finding;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Edits the manifest source as a finding's help text advises, if the help describes a single edit.
 * Supports only the YAML layout of the test cases, in which an environment variable spans one or
 * two lines.
 */
final class HelpApplier {
  /**
   * Edits the lines of a file near the finding, whose line is given as a 0-based index. Returns
   * false if the edit does not apply.
   */
  private interface Edit {
    boolean edit(List<String> lines, int at, MatchResult help);
  }

  private static final Map<Pattern, Edit> EDITS = Map.ofEntries(
      editForHelpPattern(
          "^set KAFKA_HEAP_OPTS: (-Xms\\w+ -Xmx\\w+)(?:, and a memory limit of (\\w+))?",
          HelpApplier::setHeap),
      editForHelpPattern(
          "set enableServiceLinks: false in the pod template$", HelpApplier::disableServiceLinks),
      editForHelpPattern("^did you mean \"([\\w.]+)\"\\?$", HelpApplier::renameSetting),
      editForHelpPattern(
          "^rename the (?:variable|setting) to ([\\w.]+)(?:\\. |$)", HelpApplier::renameSetting),
      editForHelpPattern(
          "^remove (?:this (?:setting|variable|field)|(?:one|the first) of the two \\w+)(?:$|, which|, because|, or )",
          HelpApplier::removeSetting),
      editForHelpPattern("^remove (-[^ ,]+)(?:$|, and put exec)", HelpApplier::removeArgument),
      editForHelpPattern("^remove \"(.+)\" from the command", HelpApplier::removeCommand),
      editForHelpPattern("^remove the flag", HelpApplier::removeVoterFlag),
      editForHelpPattern(
          "^add --ignore-formatted to the command$", HelpApplier::addIgnoreFormattedFlag),
      editForHelpPattern(
          "^set ([\\w.]+=\\d+(?:(?:,| and) [\\w.]+=\\d+)*)(?:$|\\. )", HelpApplier::setProperties));

  private HelpApplier() {}

  /**
   * Returns the files with the help applied, or empty if the help is not a supported single edit.
   */
  static Optional<Map<String, String>> apply(Map<String, String> texts, Finding finding) {
    for (Map.Entry<Pattern, Edit> each : EDITS.entrySet()) {
      Matcher help = each.getKey().matcher(finding.help());
      String text = texts.get(finding.location().file());
      if (help.find() && text != null) {
        List<String> lines = new ArrayList<>(Arrays.asList(text.split("\n", -1)));
        if (each.getValue().edit(lines, finding.location().line() - 1, help.toMatchResult())) {
          Map<String, String> edited = new TreeMap<>(texts);
          edited.put(finding.location().file(), String.join("\n", lines));
          return Optional.of(edited);
        }
      }
    }
    return Optional.empty();
  }

  private static Map.Entry<Pattern, Edit> editForHelpPattern(String help, Edit edit) {
    return Map.entry(Pattern.compile(help), edit);
  }

  /**
   * Sets Kafka properties in the same style as the finding's line, either as entries of a
   * properties file or as environment variables.
   */
  private static boolean setProperties(List<String> lines, int at, MatchResult help) {
    String near = lines.get(at);
    String indent = near.substring(0, near.length() - near.stripLeading().length());
    boolean isVariable = near.strip().matches("- \\{name: KAFKA_\\w+, value: .*");
    if (!isVariable && !near.strip().matches("[a-z.]+=.*")) {
      return false;
    }
    for (String setting : help.group(1).split(", | and ")) {
      String option = setting.split("=")[0];
      String value = setting.split("=")[1];
      String start = isVariable ? "- {name: " + option + "," : option + "=";
      lines.removeIf(line -> line.strip().startsWith(start));
      lines.add(
          Math.min(at, lines.size()),
          indent + (isVariable ? start + " value: \"" + value + "\"}" : start + value));
    }
    return true;
  }

  private static boolean setHeap(List<String> lines, int at, MatchResult help) {
    String value = "\"" + help.group(1) + "\"";
    boolean isSet = false;
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i);
      if (line.contains("{name: KAFKA_HEAP_OPTS")) {
        lines.set(i, line.replaceFirst("value: .*\\}", "value: " + value + "}"));
        isSet = true;
      } else if (line.contains("name: KAFKA_HEAP_OPTS")) {
        lines.set(i + 1, lines.get(i + 1).replaceFirst("value: .*", "value: " + value));
        isSet = true;
      }
      if (help.group(2) != null) {
        lines.set(i, lines.get(i).replaceFirst("memory: \\w+", "memory: " + help.group(2)));
      }
    }
    String line = lines.get(at);
    if (!isSet && line.endsWith("env:")) {
      String indent = line.substring(0, line.indexOf("env:"));
      lines.add(at + 1, indent + "- {name: KAFKA_HEAP_OPTS, value: " + value + "}");
      isSet = true;
    }
    return isSet;
  }

  private static boolean disableServiceLinks(List<String> lines, int at, MatchResult help) {
    if (lines.get(at).contains("enableServiceLinks: true")) {
      lines.set(at, lines.get(at).replace("true", "false"));
      return true;
    }
    for (int i = at; i < lines.size(); i++) {
      int start = lines.get(i).indexOf("ontainers:");
      if (start > 0 && lines.get(i).strip().matches("(initC|c)ontainers:")) {
        String indent = lines
            .get(i)
            .substring(0, lines.get(i).length() - lines.get(i).strip().length());
        lines.add(i, indent + "enableServiceLinks: false");
        return true;
      }
    }
    return false;
  }

  private static boolean renameSetting(List<String> lines, int at, MatchResult help) {
    String line = lines.get(at);
    String renamed = line.contains("name: ")
        ? line.replaceFirst("(name: )[\\w.]+", "$1" + help.group(1))
        : line.replaceFirst("^(\\s*)[\\w.]+(\\s*=)", "$1" + help.group(1) + "$2");
    lines.set(at, renamed);
    return !renamed.equals(line);
  }

  private static boolean removeSetting(List<String> lines, int at, MatchResult help) {
    String line = lines.get(at).strip();
    boolean isTwoLines = line.matches("- name: \\w+") && lines.get(at + 1).contains("value:");
    if (!isTwoLines && !line.matches("- \\{name: \\w+, value: .*\\}|[\\w.]+\\s*=.*")) {
      return false;
    }
    lines.remove(at);
    if (isTwoLines) {
      lines.remove(at);
    }
    return true;
  }

  private static boolean removeCommand(List<String> lines, int at, MatchResult help) {
    String line = lines.get(at);
    String without =
        line.replace(help.group(1), "true").replace("[rm, -rf, /disk/log]", "[\"true\"]");
    lines.set(at, without);
    return !without.equals(line);
  }

  private static boolean removeArgument(List<String> lines, int at, MatchResult help) {
    String line = lines.get(at);
    String rest = line.replace(" " + help.group(1), "");
    boolean isInScript = help.group().endsWith("exec") && rest.strip().startsWith("/");
    lines.set(at, isInScript ? rest.replaceFirst("/", "exec /") : rest);
    return !lines.get(at).equals(line);
  }

  private static boolean removeVoterFlag(List<String> lines, int at, MatchResult help) {
    String line = lines.get(at);
    String without = line.replaceFirst(" (--standalone|--initial-controllers[ =]\\S+)", "");
    lines.set(at, without);
    return !without.equals(line);
  }

  private static boolean addIgnoreFormattedFlag(List<String> lines, int at, MatchResult help) {
    String line = lines.get(at);
    lines.set(at, line.replaceFirst("format ", "format --ignore-formatted "));
    return !lines.get(at).equals(line);
  }
}
