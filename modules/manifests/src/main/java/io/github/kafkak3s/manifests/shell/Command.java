package io.github.kafkak3s.manifests.shell;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import java.util.List;
import java.util.Set;

/**
 * An invocation of an external program in a script. Shell builtins and text filters are not
 * included.
 *
 * @param words the program name and arguments
 * @param directory the working directory
 * @param location the location of the invocation
 * @param unknownPaths the absolute paths among the arguments that are not mounted and have not been
 *     written when the program runs
 * @param alwaysRuns whether the program always runs, unless the script fails earlier
 * @param launchMode how the program is started
 * @param failureHandling how the script reacts if the program fails
 * @param isLastInScript whether this is the last command of the script
 */
public record Command(
    List<Word> words,
    ShellText directory,
    SourceLocation location,
    Set<String> unknownPaths,
    boolean alwaysRuns,
    LaunchMode launchMode,
    FailureHandling failureHandling,
    boolean isLastInScript) {
  public Command {
    words = List.copyOf(words);
    unknownPaths = Set.copyOf(unknownPaths);
  }

  /**
   * A shell word after all expansions except globbing.
   *
   * @param text the expanded text
   * @param isGlob whether the word is an unquoted glob, such as {@code /etc/secrets/*}
   */
  public record Word(ShellText text, boolean isGlob) {}

  /** How a program is started. */
  public enum LaunchMode {
    /** The script waits for the program to exit. */
    FOREGROUND,
    /** The program is started with {@code &}. */
    BACKGROUND,
    /** The program is part of a pipeline, so the shell keeps running even with {@code exec}. */
    PIPED,
    /**
     * The program replaces the shell and inherits its PID: it is run with {@code exec}, is the
     * container's command, or is the only command of {@code sh -c}.
     */
    EXEC
  }

  /** How a script reacts when a program fails. */
  public enum FailureHandling {
    /** The script continues. */
    IGNORED,
    /** The script tests the exit status with a condition, {@code ||}, {@code &&} or {@code $?}. */
    TESTED,
    /** The script exits, because of {@code set -e} or because this is its last command. */
    STOPS
  }

  /**
   * Creates the command for a container that runs without a shell. Wrappers such as {@code tini}
   * are skipped.
   */
  public static Command ofContainer(List<ShellText> words, SourceLocation location) {
    int program = words.isEmpty()
        ? 0
        : Invocation.parse(words.stream().map(ShellText::raw).toList()).programIndex();
    return new Command(
        words.stream().skip(program).map(word -> new Word(word, false)).toList(),
        ShellText.unknown(),
        location,
        Set.of(),
        true,
        LaunchMode.EXEC,
        FailureHandling.STOPS,
        true);
  }

  /** Returns the base name of the program, which may be unknown. */
  public ShellText program() {
    return ShellText.ofRaw(ProgramClassifier.baseName(words.get(0).text().raw()));
  }

  boolean isSameCall(Command other) {
    return location.equals(other.location) && words.equals(other.words);
  }

  /** Returns the base name of the program, or an empty string if it is unknown. */
  public String name() {
    return program().valueIfKnown().orElse("");
  }

  /** Returns the arguments, without the program. */
  public List<ShellText> arguments() {
    return words.stream().skip(1).map(Word::text).toList();
  }

  /** Returns the command line, with words separated by spaces. */
  public String text() {
    StringBuilder shown = new StringBuilder();
    for (Word word : words) {
      shown.append(shown.isEmpty() ? "" : " ").append(word.text());
    }
    return shown.toString();
  }
}
