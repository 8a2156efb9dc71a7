package io.github.kafkak3s.manifests.shell;

import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.manifests.shell.Command.FailureHandling;
import io.github.kafkak3s.manifests.shell.Command.LaunchMode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Simulates starting external programs. Shells, scripts, wrappers, text filters and file commands
 * are simulated. For any other program, only the invocation is recorded.
 */
final class Launcher {
  private static final Set<String> COPY_PROGRAMS = Set.of("cp", "mv", "ln", "install");

  private final RunState run;
  private final Interpreter interpreter;
  private final Filters filters;
  private final FileCommands files;

  Launcher(RunState run, Interpreter interpreter) {
    this.run = run;
    this.interpreter = interpreter;
    filters = new Filters(run);
    files = new FileCommands(run);
  }

  /** Starts a program from its command line. */
  void run(List<ShellField> words) {
    launchProgram(words, run.isBackground ? LaunchMode.BACKGROUND : LaunchMode.FOREGROUND);
  }

  /** Runs {@code exec}, which ends the current script. */
  void exec(List<ShellField> words) {
    int first = 0;
    while (first < words.size() && words.get(first).raw().startsWith("-")) {
      first += words.get(first).raw().equals("-a") ? 2 : 1;
    }
    if (first >= words.size()) {
      run.state.status = 0;
      return;
    }
    launchProgram(words.subList(first, words.size()), LaunchMode.EXEC);
    if (run.state != null) {
      interpreter.endBranch(interpreter.exits.replaced);
    }
  }

  private void launchProgram(List<ShellField> line, LaunchMode launchMode) {
    run.budget.enterNestedCommand();
    Invocation invocation = Invocation.parse(SimpleCommandRunner.rawTextsOf(line));
    Map<String, ShellVariable> before = applyEnvChanges(invocation, line);
    List<ShellField> words = line.subList(invocation.programIndex(), line.size());
    String path = words.get(0).raw();
    String name = ProgramClassifier.baseName(path);
    if (invocation.shellFlags().isPresent()) {
      launchShell(invocation, line, launchMode);
    } else if (path.contains("/")
        && readFile(path)
            .filter(text -> !OpaqueProgram.isInAnotherLanguage(text))
            .isPresent()) {
      StreamContent script = run.fileContent(run.resolvePath(path));
      launchNestedScript(
          script.toLocatedText(), ShellFlags.parseShebang(script.raw()), words, launchMode);
    } else if (!ShellText.isKnown(name)
        || !filters.runIfFilter(
            name, SimpleCommandRunner.rawTextsOf(words.subList(1, words.size())))) {
      recordExternalProgram(name, words, launchMode);
    } else if (name.equals("sed") && run.state.status == ShellState.UNKNOWN_STATUS) {
      run.expectsSuccess = true;
    }
    if (run.state != null && launchMode != LaunchMode.EXEC) {
      run.state.restoreVariables(before);
    }
    run.budget.leaveNestedCommand();
  }

  /** Applies the variable changes of {@code env} and returns the previous values. */
  private Map<String, ShellVariable> applyEnvChanges(Invocation invocation, List<ShellField> line) {
    Map<String, ShellVariable> variables = run.state.variables;
    Map<String, ShellVariable> before = new LinkedHashMap<>();
    for (String name : invocation.clearsEnvironment()
        ? List.copyOf(variables.keySet())
        : invocation.unsetVariables()) {
      before.put(name, variables.put(name, ShellVariable.UNSET));
    }
    for (int at : invocation.assignmentIndexes()) {
      String[] pair = line.get(at).raw().split("=", 2);
      if (!before.containsKey(pair[0])) {
        before.put(pair[0], variables.get(pair[0]));
      }
      variables.put(
          pair[0],
          ShellVariable.of(run.budget.chargeForText(pair[1])).withExport(ShellVariable.Export.YES));
    }
    return before;
  }

  /** Interprets {@code sh -c text} and {@code sh file}. */
  private void launchShell(Invocation invocation, List<ShellField> line, LaunchMode launchMode) {
    ShellFlags flags = invocation.shellFlags().orElseThrow();
    List<ShellField> words = line.subList(invocation.programIndex(), line.size());
    int at = invocation.scriptIndex();
    if (at >= line.size()) {
      run.recordUnresolved("a script that is read from standard input");
      recordExternalProgram(ProgramClassifier.baseName(words.get(0).raw()), words, launchMode);
    } else if (flags.hasInlineScriptFlag()) {
      ScriptLine position = run.currentScriptLine();
      LocatedText script =
          LocatedText.of(ShellText.ofRaw(line.get(at).raw()), n -> position.location());
      launchNestedScript(script, flags, line.subList(at + 1, line.size()), launchMode);
    } else if (run.fileContent(run.resolvePath(line.get(at).raw())) == null) {
      recordExternalProgram(ProgramClassifier.baseName(words.get(0).raw()), words, launchMode);
    } else {
      StreamContent script = run.fileContent(run.resolvePath(line.get(at).raw()));
      launchNestedScript(script.toLocatedText(), flags, line.subList(at, line.size()), launchMode);
    }
  }

  /**
   * Runs a script in a new shell that inherits the exported variables.
   *
   * @param words the script name and arguments
   */
  private void launchNestedScript(
      LocatedText script, ShellFlags flags, List<ShellField> words, LaunchMode launchMode) {
    boolean hasName = !words.isEmpty();
    Runnable body = () -> {
      ShellState state = run.state;
      state
          .variables
          .values()
          .removeIf(variable ->
              variable.export() == ShellVariable.Export.NO && variable != ShellVariable.UNSET);
      state.functions.clear();
      List<ShellField> rest = words.subList(hasName ? 1 : 0, words.size());
      state.words = SimpleCommandRunner.rawTextsOf(rest);
      state.wordsUnknown = SimpleCommandRunner.hasUnknownWordCount(rest);
      state.lastpipe = false;
      interpreter.startShell(script, flags);
    };
    if (launchMode == LaunchMode.EXEC) {
      interpreter.executeInReplacingShell(body);
    } else {
      interpreter.executeInSubshell(body);
    }
  }

  private void recordExternalProgram(String name, List<ShellField> words, LaunchMode launchMode) {
    boolean lasts = ProgramClassifier.isLongRunningServer(name, words);
    List<Command.Word> listed = new ArrayList<>();
    for (ShellField word : words) {
      listed.add(new Command.Word(ShellText.ofRaw(word.raw()), word.isGlob()));
    }
    Command command = new Command(
        listed,
        ShellText.ofRaw(run.state.directory),
        run.currentScriptLine().location(),
        findUnknownPathArguments(words),
        run.state.certain,
        run.pipelineDepth > 0 && launchMode != LaunchMode.BACKGROUND && !run.isBackground
            ? LaunchMode.PIPED
            : launchMode,
        failureHandling(launchMode),
        run.isLast && run.handledFailures == 0);
    run.recordCommand(command);
    run.expectsSuccess = ProgramClassifier.isRunForSideEffect(name);
    if (lasts || launchMode == LaunchMode.EXEC && run.subshellDepth == 0) {
      run.recordMainProcess(command);
    }
    run.state.status = ShellState.UNKNOWN_STATUS;
    if (COPY_PROGRAMS.contains(name)) {
      // The install command has flags that take values, so use only its last two arguments, which
      // are the source and the target.
      int first = name.equals("install") ? Math.max(1, words.size() - 2) : 1;
      files.copyOrMove(words.subList(first, words.size()), name.equals("mv"));
      return;
    }
    if (!ShellText.isKnown(name)) {
      run.recordUnresolved("a program with an unknown name");
    } else if (!lasts && launchMode != LaunchMode.EXEC) {
      markArgumentFilesUnknown(name, words);
      markOtherFilesUnknown(name, words);
    }
    if (!ProgramClassifier.isSilent(name)) {
      run.writeToStdout(StreamContent.unknown(run.currentScriptLine()));
    }
  }

  private Set<String> findUnknownPathArguments(List<ShellField> words) {
    Set<String> unseen = new HashSet<>();
    for (ShellField word : words.subList(1, words.size())) {
      String path = word.raw();
      if (path.startsWith("/")
          && ShellText.isKnown(path)
          && run.fileContent(run.resolvePath(path)) == null) {
        unseen.add(path);
      }
    }
    return unseen;
  }

  /** Assumes that an unknown program may modify the files passed to it. */
  private void markArgumentFilesUnknown(String name, List<ShellField> words) {
    if (ProgramClassifier.neverModifiesFiles(name)) {
      return;
    }
    for (ShellField word : words.subList(1, words.size())) {
      String path = run.resolvePath(word.raw());
      boolean isWritten = run.state.files.containsKey(path) && run.fileContent(path) != null;
      if (name.equals("rm")) {
        if (isWritten || FileCommands.isNamedLikeFile(path) && !word.isGlob()) {
          run.state.files.put(path, StreamContent.REMOVED);
        }
      } else if (isWritten) {
        markChangedBy(name, word.raw());
      }
    }
  }

  private void markOtherFilesUnknown(String name, List<ShellField> words) {
    OpaqueProgram program =
        new OpaqueProgram(SimpleCommandRunner.rawTextsOf(words), this::readFile);
    run.state.files.keySet().stream()
        .filter(program::mayChange)
        .sorted()
        .toList()
        .forEach(path -> markChangedBy(name, path));
  }

  private void markChangedBy(String program, String path) {
    run.recordUnresolved(
        "the command " + Texts.quote(program) + ", which may change " + ShellText.ofRaw(path));
    run.state.files.put(run.resolvePath(path), StreamContent.unknown(run.currentScriptLine()));
  }

  private Optional<String> readFile(String path) {
    return Optional.ofNullable(run.fileContent(run.resolvePath(path))).map(StreamContent::raw);
  }

  private FailureHandling failureHandling(LaunchMode launchMode) {
    if (launchMode == LaunchMode.EXEC) {
      return FailureHandling.STOPS;
    }
    if (launchMode == LaunchMode.BACKGROUND) {
      return FailureHandling.IGNORED;
    }
    if (run.handledFailures > 0 || run.statusReads > 0) {
      return FailureHandling.TESTED;
    }
    return run.state.errexit || run.isLast ? FailureHandling.STOPS : FailureHandling.IGNORED;
  }
}
