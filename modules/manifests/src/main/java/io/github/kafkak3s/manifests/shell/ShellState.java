package io.github.kafkak3s.manifests.shell;

import io.github.kafkak3s.manifests.shell.Syntax.Node;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * The state of a shell at one point in a script. If a condition is unknown, the state is copied so
 * that both branches can be simulated.
 */
final class ShellState {
  static final int UNKNOWN_STATUS = -1;

  /** An exit status that is known to be nonzero. */
  static final int NONZERO_STATUS = -2;

  /** A function body and the script that defines it. The node is null if the body is unknown. */
  record FunctionBody(Node node, LocatedText source) {
    static final FunctionBody UNKNOWN = new FunctionBody(null, null);
  }

  final Map<String, ShellVariable> variables;
  final Map<String, FunctionBody> functions;
  final Map<String, StreamContent> files;

  List<String> words;
  boolean wordsUnknown;

  /** The target of standard output: a file path, a pipe name, or null if output is discarded. */
  String out;

  StreamContent in = StreamContent.EMPTY;
  String directory = ShellText.RAW_UNKNOWN;
  int status;
  boolean errexit;
  boolean nounset;
  boolean pipefail;
  boolean allexport;

  /** Whether the last command of a pipeline runs in this shell, and not in a subshell. */
  boolean lastpipe;

  /** Whether this point in the script is always reached, unless the script fails earlier. */
  boolean certain = true;

  /** Whether unsupported code may have set arbitrary variables. */
  boolean anyMayBeSet;

  ShellState(List<String> words) {
    variables = new HashMap<>();
    functions = new HashMap<>();
    files = new HashMap<>();
    this.words = words;
  }

  private ShellState(ShellState other) {
    variables = new HashMap<>(other.variables);
    functions = new HashMap<>(other.functions);
    files = new HashMap<>(other.files);
    words = other.words;
    wordsUnknown = other.wordsUnknown;
    out = other.out;
    in = other.in;
    directory = other.directory;
    status = other.status;
    errexit = other.errexit;
    nounset = other.nounset;
    pipefail = other.pipefail;
    allexport = other.allexport;
    lastpipe = other.lastpipe;
    certain = other.certain;
    anyMayBeSet = other.anyMayBeSet;
  }

  /** Sets a shell flag by its letter. {@code P} means {@code pipefail}. */
  void setFlag(char letter, boolean on) {
    switch (letter) {
      case 'e' -> errexit = on;
      case 'u' -> nounset = on;
      case 'a' -> allexport = on;
      case 'P' -> pipefail = on;
      default -> {
        // Other flags, such as -x and -m, do not affect the analysis.
      }
    }
  }

  ShellState copy() {
    return new ShellState(this);
  }

  /** Marks all variables and functions as unknown, after code that may have changed any of them. */
  void markAllUnknown() {
    variables.replaceAll((name, variable) -> variable.withUnknownValue());
    functions.replaceAll((name, body) -> FunctionBody.UNKNOWN);
    anyMayBeSet = true;
    wordsUnknown = true;
  }

  /**
   * Marks as unknown the variables that differ from {@code before} and the files that differ from
   * {@code earlierFiles}.
   */
  void markChangesUnknown(
      ShellState before, Map<String, StreamContent> earlierFiles, ScriptLine position) {
    variables.replaceAll((name, variable) ->
        variable.equals(before.variables.get(name)) ? variable : variable.withUnknownValue());
    files.replaceAll((path, content) ->
        content.equals(earlierFiles.get(path)) ? content : StreamContent.unknown(position));
    wordsUnknown |= !words.equals(before.words);
  }

  /** Restores saved variables. A null entry removes the variable. */
  void restoreVariables(Map<String, ShellVariable> before) {
    before.forEach((name, old) -> {
      if (old == null) {
        variables.remove(name);
      } else {
        variables.put(name, old);
      }
    });
  }

  /**
   * Replaces each unknown variable value with the value from the given map, if that value is known.
   */
  void fillInUnknownValues(Map<String, ShellVariable> known) {
    known.forEach((name, variable) -> {
      ShellVariable mine = variables.get(name);
      boolean isBetter = mine != null
          && mine.value() != null
          && !ShellText.isKnown(mine.value())
          && variable.value() != null
          && ShellText.isKnown(variable.value());
      if (isBetter) {
        variables.put(name, variable);
      }
    });
  }

  /** Returns the exit status that results from applying the {@code !} operator. */
  static int negateStatus(int status) {
    return status == UNKNOWN_STATUS ? UNKNOWN_STATUS : status == 0 ? 1 : 0;
  }

  /** Returns whether the exit status is known to be nonzero. */
  boolean hasFailed() {
    return status != 0 && status != UNKNOWN_STATUS;
  }

  /** Merges another branch into this state. Values that differ become unknown. */
  void mergeWith(
      ShellState other,
      Function<String, ShellVariable> variableFallback,
      Function<String, StreamContent> fileFallback) {
    for (String name : union(variables.keySet(), other.variables.keySet())) {
      ShellVariable mine = variables.get(name);
      mine = mine == null ? variableFallback.apply(name) : mine;
      ShellVariable its = other.variables.get(name);
      its = its == null ? variableFallback.apply(name) : its;
      variables.put(name, ShellVariable.mergeBranches(mine, its));
    }
    for (String name : union(functions.keySet(), other.functions.keySet())) {
      FunctionBody mine = functions.get(name);
      if (mine == null || !mine.equals(other.functions.get(name))) {
        functions.put(name, FunctionBody.UNKNOWN);
      }
    }
    for (String path : union(files.keySet(), other.files.keySet())) {
      StreamContent mine = files.get(path);
      StreamContent its = other.files.get(path);
      if (mine != its) {
        files.put(
            path,
            StreamContent.mergeBranches(
                mine == null ? fileFallback.apply(path) : mine,
                its == null ? fileFallback.apply(path) : its));
      }
    }
    wordsUnknown |= other.wordsUnknown || !words.equals(other.words);
    if (in != other.in) {
      in = StreamContent.UNKNOWN_INPUT;
    }
    directory = ShellText.mergeAlternatives(directory, other.directory);
    status = status == other.status
        ? status
        : hasFailed() && other.hasFailed() ? NONZERO_STATUS : UNKNOWN_STATUS;
    errexit &= other.errexit;
    nounset &= other.nounset;
    pipefail &= other.pipefail;
    allexport |= other.allexport;
    lastpipe |= other.lastpipe;
    certain &= other.certain;
    anyMayBeSet |= other.anyMayBeSet;
  }

  private static Set<String> union(Set<String> one, Set<String> other) {
    Set<String> union = new HashSet<>(one);
    union.addAll(other);
    return union;
  }
}
