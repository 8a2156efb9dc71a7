package io.github.kafkak3s.manifests.shell;

import io.github.kafkak3s.manifests.shell.ScriptRun.Issue;
import io.github.kafkak3s.manifests.shell.Syntax.Script;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The mutable state that all parts of the interpreter share during one script run. */
final class RunState {
  static final String DEFAULT_IFS = " \t\n";

  /** Variables that shells set themselves. */
  private static final Set<String> SHELL_VARIABLES = Set.of("""
      PATH HOME PWD OLDPWD SHLVL PPID UID EUID USER RANDOM SECONDS LINENO OPTIND TERM OSTYPE _ BASH \
      BASHPID BASH_REMATCH REPLY OPTARG MAPFILE BASH_SOURCE BASH_VERSION \
      """.split(" "));

  final ScriptInput input;
  final Map<String, Script> parses;
  final RunBudget budget = new RunBudget();
  final List<Command> commands = new ArrayList<>();
  final Map<String, ScriptRun.FileRead> requiredFiles = new LinkedHashMap<>();
  final Set<String> executedScripts = new LinkedHashSet<>();

  /** The state of the current branch, or null if that branch has exited. */
  ShellState state;

  LocatedText source;
  int line;

  /** The programs that may become the container's main process, in order. */
  final List<ScriptRun.MainProcess> starts = new ArrayList<>();

  /** The subshell nesting depth. Exiting a subshell does not end the container. */
  int subshellDepth;

  int pipelineDepth;

  /** The nesting depth of {@code if} and loop conditions. */
  int conditionDepth;

  /** The number of enclosing commands that have an alternative after {@code ||}. */
  int fallbackDepth;

  /**
   * The result that the most recent shell test would have if the Kafka disk were unformatted. This
   * is set only for a test for {@code meta.properties} whose actual result is unknown; otherwise
   * the value is {@code UNKNOWN}.
   */
  TriState onNewDisk = TriState.UNKNOWN;

  /**
   * Whether the last command was run for its side effect, so that the script expects it to succeed.
   */
  boolean expectsSuccess;

  /** Whether the current command determines the exit status of the script. */
  boolean isLast = true;

  /** Whether the script has a syntax error, which makes its outcome unknown. */
  boolean unreadable;

  /** Whether unsupported code may have changed files that are not among the written files. */
  boolean mayChangeOtherFiles;

  /**
   * The number of enclosing constructs, such as conditions, that handle a command failure so that
   * it does not end the script.
   */
  int handledFailures;

  /**
   * The number of enclosing commands whose exit status is checked afterwards through {@code $?}.
   */
  int statusReads;

  /** The reason why the first failing branch failed, or null if no branch has failed. */
  Issue failure;

  /**
   * The number of times that a branch has ended early through {@code exit}, {@code return} or
   * {@code exec}. Exits with a failure status are not counted.
   */
  int jumps;

  /** Whether the current command was started with {@code &}. */
  boolean isBackground;

  /** The exit status of the last {@code $( )}, which becomes the status of an assignment. */
  int substitutionStatus;

  /** The outer values of the variables that the current function has declared local. */
  Map<String, ShellVariable> locals = new HashMap<>();

  private final Map<String, Issue> unresolved = new LinkedHashMap<>();
  private int pipes;

  RunState(ScriptInput input, Map<String, Script> parses) {
    this.input = input;
    this.parses = parses;
  }

  ScriptLine currentScriptLine() {
    return new ScriptLine(source, line);
  }

  /** Records an unsupported construct that may change any file. */
  void recordUnresolved(String description) {
    mayChangeOtherFiles = true;
    recordUnknownValue(description);
  }

  /**
   * Records an unsupported construct, at most once per line. The caller marks every value and file
   * that the construct can change as unknown.
   */
  void recordUnknownValue(String description) {
    if (unresolved.size() < 100) {
      unresolved.computeIfAbsent(
          System.identityHashCode(source) + ":" + line,
          key -> new Issue(currentScriptLine().location(), description));
    }
  }

  /**
   * Records shell code that cannot be interpreted. All variables and the exit status become
   * unknown.
   */
  void recordUninterpretableCode(String description) {
    recordUnresolved(description);
    writeToStdout(StreamContent.unknown(currentScriptLine()));
    state.markAllUnknown();
    state.status = ShellState.UNKNOWN_STATUS;
  }

  List<Issue> unresolved() {
    return List.copyOf(unresolved.values());
  }

  /** Records why a branch fails. Only the first reason is kept. */
  void recordFailure(String reason) {
    if (failure == null) {
      failure = new Issue(currentScriptLine().location(), reason);
    }
  }

  /** Records a program invocation, unless it repeats a recent invocation, as happens in a loop. */
  void recordCommand(Command command) {
    int first = Math.max(0, commands.size() - 30);
    for (Command other : commands.subList(first, commands.size())) {
      if (other.isSameCall(command)) {
        return;
      }
    }
    commands.add(command);
  }

  /**
   * Records a program that becomes the container's main process. A repeated invocation replaces the
   * earlier record.
   */
  void recordMainProcess(Command command) {
    ScriptRun.MainProcess start = new ScriptRun.MainProcess(
        command, exportedVariables(state), unsetVariableNames(state), writtenFiles(state));
    for (int i = 0; i < starts.size(); i++) {
      if (starts.get(i).command().isSameCall(command)) {
        starts.set(i, start);
        return;
      }
    }
    if (starts.size() < 20) {
      starts.add(start);
    }
  }

  ShellVariable variable(String name) {
    ShellVariable variable = state.variables.get(name);
    return variable == null ? assumedVariable(name) : variable;
  }

  /** Returns the assumed state of a variable that the script has not set. */
  ShellVariable assumedVariable(String name) {
    if (name.equals("IFS") || SHELL_VARIABLES.contains(name)) {
      return ShellVariable.of(name.equals("IFS") ? DEFAULT_IFS : ShellText.RAW_UNKNOWN);
    }
    return state.anyMayBeSet || input.mayBeSet().test(name)
        ? ShellVariable.POSSIBLY_SET
        : ShellVariable.UNSET;
  }

  void assign(String name, String raw) {
    ShellVariable changed = variable(name).withValue(budget.chargeForText(raw));
    state.variables.put(
        name, state.allexport ? changed.withExport(ShellVariable.Export.YES) : changed);
  }

  void markVariableUnknown(String name) {
    state.variables.put(name, variable(name).withUnknownValue());
  }

  /** Marks all variables named in an expression as unknown. */
  void markVariablesUnknown(String expression) {
    for (String word : expression.split("\\W+")) {
      if (ShellSimulator.isVariableName(word)) {
        markVariableUnknown(word);
      }
    }
  }

  /** Returns the content of a file, or null if it is unknown. */
  StreamContent fileContent(String path) {
    StreamContent written = state.files.get(path);
    if (written != null) {
      return written;
    }
    LocatedText mounted = input.files().get(path);
    return mounted == null ? null : StreamContent.of(mounted);
  }

  /** Returns the content of a file, or a placeholder for unknown lines. */
  StreamContent fileOrUnknown(String path) {
    recordRead(path);
    StreamContent content = fileContent(path);
    return content == null ? StreamContent.unknown(currentScriptLine()) : content;
  }

  /** Records that the current command reads a file, if only the image can provide that file. */
  void recordRead(String path) {
    boolean isRequired = state.certain && conditionDepth + fallbackDepth + statusReads == 0;
    if (isRequired && !state.files.containsKey(path) && !input.files().containsKey(path)) {
      boolean stops = state.errexit && handledFailures == 0 && subshellDepth == 0;
      requiredFiles.computeIfAbsent(
          path, key -> new ScriptRun.FileRead(path, currentScriptLine().location(), stops));
    }
  }

  /** Creates an internal pipe and returns its name. */
  String createPipe() {
    String name = "|" + ++pipes;
    state.files.put(name, StreamContent.EMPTY);
    return name;
  }

  void writeToStdout(StreamContent content) {
    if (state.out != null && content.length() > 0) {
      StreamContent before = state.files.getOrDefault(state.out, StreamContent.EMPTY);
      budget.chargeForText(before.raw());
      state.files.put(state.out, before.plus(content));
    }
  }

  /** Returns the absolute path, with {@code .} and {@code ..} resolved. */
  String resolvePath(String raw) {
    String joined = raw.startsWith("/") || raw.startsWith(ShellText.RAW_UNKNOWN)
        ? raw
        : state.directory + "/" + raw;
    if (!joined.contains("//") && !joined.contains("/.") && !joined.endsWith("/")) {
      return joined;
    }
    List<String> segments = new ArrayList<>();
    for (String segment : joined.split("/")) {
      boolean isBack = segment.equals("..") && !segments.isEmpty();
      if (isBack && !segments.get(segments.size() - 1).contains(ShellText.RAW_UNKNOWN)) {
        segments.remove(segments.size() - 1);
      } else if (!segment.isEmpty() && !segment.equals(".")) {
        segments.add(segment);
      }
    }
    return (joined.startsWith("/") ? "/" : "") + String.join("/", segments);
  }

  /** Returns whether a path identifies a single file, meaning that its last segment is known. */
  static boolean hasKnownFileName(String path) {
    return !path.isEmpty() && ShellText.isKnown(ProgramClassifier.baseName(path));
  }

  /** Merges the states of two branches. A branch that has exited is passed as null. */
  ShellState mergeBranches(ShellState one, ShellState other) {
    if (one == null || other == null) {
      return one == null ? other : one;
    }
    ShellState before = state;
    state = one;
    budget.chargeForCharacters(16L * (one.variables.size() + one.files.size()));
    one.mergeWith(other, this::assumedVariable, this::originalFileContent);
    state = before;
    return one;
  }

  private StreamContent originalFileContent(String path) {
    LocatedText mounted = input.files().get(path);
    return mounted == null ? StreamContent.unknown(currentScriptLine()) : StreamContent.of(mounted);
  }

  SortedMap<String, ShellText> exportedVariables(ShellState state) {
    SortedMap<String, ShellText> environment = new TreeMap<>();
    for (Map.Entry<String, ShellVariable> each : state.variables.entrySet()) {
      ShellVariable variable = each.getValue();
      if (variable.value() != null && variable.export() != ShellVariable.Export.NO) {
        boolean sure = variable.export() == ShellVariable.Export.YES && !variable.maybeUnset();
        environment.put(
            each.getKey(), sure ? ShellText.ofRaw(variable.value()) : ShellText.unknown());
      }
    }
    return environment;
  }

  private static Set<String> unsetVariableNames(ShellState state) {
    Set<String> unset = new HashSet<>();
    for (Map.Entry<String, ShellVariable> each : state.variables.entrySet()) {
      if (each.getValue().equals(ShellVariable.UNSET)) {
        unset.add(each.getKey());
      }
    }
    return Set.copyOf(unset);
  }

  /** Returns the files that the script has written. */
  SortedMap<String, LocatedText> writtenFiles(ShellState state) {
    SortedMap<String, LocatedText> files = new TreeMap<>();
    for (Map.Entry<String, StreamContent> each : state.files.entrySet()) {
      String path = each.getKey();
      if (!path.startsWith("|") && !path.startsWith("/dev/")) {
        files.put(ShellText.ofRaw(path).toString(), each.getValue().toLocatedText());
      }
    }
    return files;
  }
}
