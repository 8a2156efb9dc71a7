package io.github.kafkak3s.manifests.shell;

import io.github.kafkak3s.core.diagnostics.Digits;
import io.github.kafkak3s.manifests.shell.ShellVariable.Export;
import io.github.kafkak3s.manifests.shell.Syntax.Assignment;
import java.util.ArrayList;
import java.util.List;

/** Simulates the shell's builtin commands. */
record Builtins(
    RunState run, Interpreter interpreter, SimpleCommandRunner commands, Launcher launcher) {

  /** Runs a builtin. Returns false if the name is not a builtin. */
  boolean runIfBuiltin(String name, List<ShellField> arguments, List<Assignment> declarations) {
    List<String> words = SimpleCommandRunner.rawTextsOf(arguments);
    switch (name) {
      // The break and continue commands can be ignored, because the simulation already assumes that
      // the loop body may or may not run.
      case ":", "true", "trap", "umask", "ulimit", "hash", "alias", "break", "continue" ->
        run.state.status = 0;
      case "shopt" -> {
        run.state.lastpipe |= words.contains("-s") && words.contains("lastpipe");
        run.state.status = 0;
      }
      case "false" -> run.state.status = 1;
      case "wait", "kill", "jobs" -> run.state.status = ShellState.UNKNOWN_STATUS;
      case "echo" -> new PrintCommands(run).echo(arguments);
      case "printf" -> new PrintCommands(run).printf(arguments);
      case "test", "[" -> runTestBuiltin(name, words);
      case "export", "readonly", "local", "declare", "typeset" ->
        runDeclarationBuiltin(name, words, declarations);
      case "unset" -> unset(words);
      case "set" -> runSetBuiltin(words, SimpleCommandRunner.hasUnknownWordCount(arguments));
      case "shift" -> shift(words);
      case "cd" -> changeDirectory(words);
      case "exit" -> interpreter.exit(parseExitStatus(words), "it exits with a failure");
      case "return" -> runReturnBuiltin(words);
      case ".", "source" -> sourceFile(words);
      case "exec" -> launcher.exec(arguments);
      case "command" -> runCommandBuiltin(arguments);
      case "read", "getopts", "mapfile", "readarray" -> {
        run.recordUnknownValue("the variables that " + name + " sets");
        run.markVariablesUnknown(String.join(" ", words));
        run.state.in = StreamContent.UNKNOWN_INPUT;
        run.state.status = ShellState.UNKNOWN_STATUS;
      }
      case "let" -> {
        run.recordUnknownValue("an arithmetic command");
        run.markVariablesUnknown(Arithmetic.assignedVariableNames(String.join(" ", words)));
        run.state.status = ShellState.UNKNOWN_STATUS;
      }
      case "eval" -> run.recordUninterpretableCode(name);
      default -> {
        return false;
      }
    }
    return true;
  }

  private void runCommandBuiltin(List<ShellField> arguments) {
    if (arguments.isEmpty() || arguments.get(0).raw().startsWith("-")) {
      run.writeToStdout(StreamContent.unknown(run.currentScriptLine()));
      run.state.status = ShellState.UNKNOWN_STATUS;
      return;
    }
    run.budget.enterNestedCommand();
    if (!runIfBuiltin(arguments.get(0).raw(), arguments.subList(1, arguments.size()), List.of())) {
      launcher.run(arguments);
    }
    run.budget.leaveNestedCommand();
  }

  private void runTestBuiltin(String name, List<String> words) {
    int end = words.size() - (name.equals("[") ? 1 : 0);
    if (end < 0 || end < words.size() && !words.get(end).equals("]")) {
      run.recordUnresolved("[ without ]");
      run.state.status = ShellState.UNKNOWN_STATUS;
      return;
    }
    run.state.status = new ConditionEvaluator(run, interpreter.expansion)
        .evaluateExitStatus(words.subList(0, end));
  }

  private void runDeclarationBuiltin(
      String command, List<String> words, List<Assignment> assignments) {
    String flags = "";
    int first = 0;
    while (first < words.size() && words.get(first).matches("[-+].*")) {
      flags += words.get(first++);
    }
    boolean exports = command.equals("export") || flags.contains("x");
    boolean isLocal =
        !command.equals("export") && !command.equals("readonly") && !flags.contains("g");
    List<String> names = new ArrayList<>();
    for (Assignment assignment : assignments) {
      saveOuterValue(assignment.name(), isLocal);
      commands.performAssignment(assignment);
      names.add(assignment.name());
    }
    // Unlike a plain assignment, a declaration discards the exit status of a $( ) in its value.
    run.state.status = 0;
    for (String word : words.subList(first, words.size())) {
      int equals = word.indexOf('=');
      String name = equals < 0 ? word : word.substring(0, equals);
      if (!ShellSimulator.isVariableName(name)) {
        run.recordUnresolved(command + " of an unknown name");
        run.state.markAllUnknown();
        continue;
      }
      saveOuterValue(name, isLocal);
      if (equals >= 0) {
        run.assign(name, word.substring(equals + 1));
      } else if (isLocal) {
        // Shells differ in whether a new local variable inherits the outer value, so treat its
        // value as unknown.
        run.markVariableUnknown(name);
      }
      names.add(name);
    }
    for (String name : names) {
      if (!flags.matches("[-rxga]*")) {
        run.recordUnresolved(command + " " + flags);
        run.markVariableUnknown(name);
      }
      if (exports) {
        run.state.variables.put(name, run.variable(name).withExport(Export.YES));
      }
    }
  }

  /**
   * Saves the outer value of a variable that a function declares local. If the declaration is
   * conditional, the saved value is unknown.
   */
  private void saveOuterValue(String name, boolean isLocal) {
    if (isLocal) {
      ShellVariable old = run.variable(name);
      run.locals.putIfAbsent(name, run.state.certain ? old : old.withUnknownValue());
    }
  }

  private void unset(List<String> words) {
    run.state.status = 0;
    for (String word : words) {
      if (words.contains("-f")) {
        run.state.functions.remove(word);
      } else if (ShellSimulator.isVariableName(word)) {
        run.state.variables.put(word, ShellVariable.UNSET);
      } else if (!word.startsWith("-")) {
        run.recordUnresolved("unset of an unknown name");
        run.state.markAllUnknown();
      }
    }
  }

  /**
   * Returns the argument of {@code exit} or {@code return}, or the last exit status if there is
   * none.
   */
  private int parseExitStatus(List<String> words) {
    if (words.isEmpty()) {
      return run.state.status;
    }
    int status = Digits.parseOrMinusOne(words.get(0), 9);
    return status < 0 ? ShellState.UNKNOWN_STATUS : status & 0xff;
  }

  private void runReturnBuiltin(List<String> words) {
    int status = parseExitStatus(words);
    if (interpreter.exits.returned == null) {
      interpreter.exit(status, "return");
    } else {
      run.state.status = status;
      interpreter.endBranch(interpreter.exits.returned);
    }
  }

  private void runSetBuiltin(List<String> words, boolean hasUnknownWords) {
    run.state.status = 0;
    for (int i = 0; i < words.size(); i++) {
      String word = words.get(i);
      boolean on = word.startsWith("-");
      if (word.equals("--") || !on && !word.startsWith("+")) {
        run.state.words = List.copyOf(words.subList(word.equals("--") ? i + 1 : i, words.size()));
        run.state.wordsUnknown = hasUnknownWords;
        return;
      }
      for (char letter : word.substring(1).toCharArray()) {
        if (letter == 'o' && ++i < words.size()) {
          ShellFlags.letterForOption(words.get(i))
              .chars()
              .forEach(each -> run.state.setFlag((char) each, on));
        } else {
          run.state.setFlag(letter, on);
        }
      }
    }
  }

  private void shift(List<String> words) {
    boolean isOne = words.isEmpty() && !run.state.words.isEmpty();
    run.state.status = isOne ? 0 : ShellState.UNKNOWN_STATUS;
    run.state.words = isOne ? run.state.words.subList(1, run.state.words.size()) : List.of();
    run.state.wordsUnknown |= !isOne;
  }

  private void changeDirectory(List<String> words) {
    String target =
        words.isEmpty() || words.get(0).equals("-") ? ShellText.RAW_UNKNOWN : words.get(0);
    run.state.directory = run.resolvePath(target);
    run.assign("PWD", run.state.directory);
    run.expectsSuccess = true;
    run.state.status = ShellState.UNKNOWN_STATUS;
  }

  private void sourceFile(List<String> words) {
    String path = run.resolvePath(words.isEmpty() ? ShellText.RAW_UNKNOWN : words.get(0));
    StreamContent content = run.fileContent(path);
    String functions = content == null ? ImageLibraries.functionDefinitionsFor(path) : "";
    if (!functions.isEmpty()) {
      content = StreamContent.of(LocatedText.at(run.currentScriptLine().location(), functions));
    }
    if (content == null || !content.isKnown()) {
      // Confluent's bash-config file only sets shell options, so sourcing it leaves the known
      // variables unchanged.
      if (!path.equals("/etc/confluent/docker/bash-config")) {
        run.recordUnresolved("the script " + ShellText.ofRaw(path));
        run.writeToStdout(StreamContent.unknown(run.currentScriptLine()));
        run.state.markAllUnknown();
      }
      run.state.status = ShellState.UNKNOWN_STATUS;
      return;
    }
    interpreter.sourceFile(
        content.toLocatedText(),
        words.size() > 1 ? words.subList(1, words.size()) : run.state.words);
  }
}
