package io.github.kafkak3s.manifests.shell;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A parsed command line. It identifies the program or shell that runs after wrappers such as
 * {@code tini --}, {@code env A=b} and {@code gosu kafka}.
 *
 * @param programIndex the index of the first word that is not part of a wrapper
 * @param assignmentIndexes the indexes of the variable assignments passed to {@code env}
 * @param unsetVariables the variables that {@code env -u} removes
 * @param clearsEnvironment whether {@code env -i} clears the inherited environment
 * @param signalsProcessGroup whether an init wrapper forwards signals to the whole process group
 * @param shellFlags the shell's flags, if the program is a shell; with {@code -c} the script is
 *     inline, and otherwise it is a file
 */
public record Invocation(
    int programIndex,
    List<Integer> assignmentIndexes,
    Set<String> unsetVariables,
    boolean clearsEnvironment,
    boolean signalsProcessGroup,
    Optional<ShellFlags> shellFlags) {
  private static final Set<String> SHELLS = Set.of("sh", "bash", "ash", "dash");

  /**
   * The syntax of a wrapper command: the flags that take a value, and the number of operands before
   * the program.
   */
  private record Wrapper(List<String> flagsWithValue, int operandCount) {}

  private static final Map<String, Wrapper> WRAPPERS = Map.ofEntries(
      wrapperEntry("__cacert_entrypoint.sh", 0),
      wrapperEntry("busybox", 0),
      wrapperEntry("catatonit", 0),
      wrapperEntry("command", 0),
      wrapperEntry("docker-init", 0, "-e", "-p"),
      wrapperEntry("dumb-init", 0, "-r", "--rewrite"),
      wrapperEntry("env", 0, "-u", "--unset", "-C", "-S"),
      wrapperEntry("exec", 0, "-a"),
      wrapperEntry("gosu", 1),
      wrapperEntry("ionice", 0, "-c", "-n"),
      wrapperEntry("nice", 0, "-n"),
      wrapperEntry("nohup", 0),
      wrapperEntry("setsid", 0),
      wrapperEntry("su-exec", 1),
      wrapperEntry("sudo", 0, "-u", "-g"),
      wrapperEntry("time", 0),
      wrapperEntry("timeout", 1, "-k", "-s"),
      wrapperEntry("tini", 0, "-e", "-p"));

  private static Map.Entry<String, Wrapper> wrapperEntry(
      String name, int operands, String... flags) {
    return Map.entry(name, new Wrapper(List.of(flags), operands));
  }

  /**
   * Parses a non-empty command line. A wrapper with nothing to run counts as the program itself.
   */
  public static Invocation parse(List<String> words) {
    List<Integer> assignments = new ArrayList<>();
    Set<String> unset = new HashSet<>();
    boolean clears = false;
    boolean signalsGroup = false;
    int program = 0;
    String name = ProgramClassifier.baseName(words.get(0));
    while (WRAPPERS.containsKey(name)) {
      Wrapper wrapper = WRAPPERS.get(name);
      int at = program + 1;
      while (at < words.size()
          && words.get(at).startsWith("-")
          && !words.get(at - 1).equals("--")) {
        at += wrapper.flagsWithValue().contains(words.get(at)) ? 2 : 1;
      }
      List<String> flags = words.subList(program, Math.min(at, words.size()));
      int inner = at + wrapper.operandCount();
      while (name.equals("env") && inner < words.size() && isAssignment(words.get(inner))) {
        inner++;
      }
      // env -S splits a word into a new command line, which is not supported.
      if (inner >= words.size() || name.equals("env") && flags.contains("-S")) {
        break;
      }
      if (name.equals("env")) {
        clears |= flags.contains("-i") || flags.contains("-");
        for (int i = program + 1; i < inner; i++) {
          if (i >= at) {
            assignments.add(i);
          } else if (words.get(i - 1).equals("-u") || words.get(i - 1).equals("--unset")) {
            unset.add(words.get(i));
          }
        }
      }
      signalsGroup |= name.equals("dumb-init") || name.equals("tini") && flags.contains("-g");
      program = inner;
      name = ProgramClassifier.baseName(words.get(program));
    }
    Optional<ShellFlags> shell = SHELLS.contains(name)
        ? Optional.of(ShellFlags.parse(name, words.subList(program + 1, words.size())))
        : Optional.empty();
    return new Invocation(program, assignments, unset, clears, signalsGroup, shell);
  }

  private static boolean isAssignment(String word) {
    int equals = word.indexOf('=');
    return equals > 0 && ShellSimulator.isVariableName(word.substring(0, equals));
  }

  /**
   * Returns the index of the shell's script, or of the program if it is not a shell. The index is
   * out of range if the shell has no script.
   */
  public int scriptIndex() {
    return shellFlags.isPresent() ? programIndex + 1 + shellFlags.get().wordCount() : programIndex;
  }

  /** Returns whether the program is a shell with {@code -c}. */
  public boolean hasInlineScript() {
    return shellFlags.isPresent() && shellFlags.get().hasInlineScriptFlag();
  }

  /** Returns whether a wrapper removes the variable from the environment. */
  public boolean removesVariable(String variable) {
    return clearsEnvironment || unsetVariables.contains(variable);
  }
}
