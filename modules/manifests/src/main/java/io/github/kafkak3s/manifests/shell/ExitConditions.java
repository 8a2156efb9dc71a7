package io.github.kafkak3s.manifests.shell;

import java.util.List;
import java.util.Set;

/**
 * The conditions that decide whether a script fails. Unlike {@link ShellSimulator}, this analysis
 * computes no values. It only follows where they come from, so it ignores comments, messages and
 * the names of variables and functions.
 *
 * @param conditions for each condition, the literal words that its result is derived from. These
 *     are the words of the commands whose output the condition tests, directly or through variables
 * @param hasMarkerFile whether the script tests for a file that it also creates
 */
public record ExitConditions(List<Set<String>> conditions, boolean hasMarkerFile) {
  static final ExitConditions NONE = new ExitConditions(List.of(), false);

  /** Analyzes a script. A script that is malformed or too large has no conditions. */
  public static ExitConditions of(String script) {
    if (script.length() > RunBudget.MAX_TEXT_LENGTH) {
      return NONE;
    }
    Syntax.Script parsed = ShellCommandParser.parseScript(script);
    return parsed.syntaxError() == null ? new ExitTracer().trace(parsed.body()) : NONE;
  }

  /** Returns whether one condition is derived from words that contain all of the given texts. */
  public boolean dependOn(String... texts) {
    return conditions.stream()
        .anyMatch(words -> List.of(texts).stream()
            .allMatch(text -> words.stream().anyMatch(word -> word.contains(text))));
  }
}
