package io.github.kafkak3s.manifests.shell;

import io.github.kafkak3s.manifests.shell.Syntax.Assignment;
import io.github.kafkak3s.manifests.shell.Syntax.SimpleCommand;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Runs simple commands: assignments, function calls, builtins and external programs. */
final class SimpleCommandRunner {
  private final RunState run;
  private final Interpreter interpreter;
  private final Redirections redirections;
  private final Builtins builtins;
  private final Launcher launcher;

  SimpleCommandRunner(RunState run, Interpreter interpreter, Redirections redirections) {
    this.run = run;
    this.interpreter = interpreter;
    this.redirections = redirections;
    launcher = new Launcher(run, interpreter);
    builtins = new Builtins(run, interpreter, this, launcher);
  }

  void run(SimpleCommand command) {
    run.line = command.line();
    run.substitutionStatus = 0;
    List<ShellField> fields = interpreter.expansion.expandToFields(command.words());
    if (fields.isEmpty() && command.declarations().isEmpty()) {
      runAssignmentOnlyCommand(command);
      return;
    }
    run.line = command.line();
    String name = fields.isEmpty() ? ShellText.RAW_UNKNOWN : fields.get(0).raw();
    Redirections.SavedStreams saved = redirections.apply(command.redirects());
    Map<String, ShellVariable> before = new LinkedHashMap<>();
    for (Assignment assignment : command.assignments()) {
      before.putIfAbsent(assignment.name(), run.state.variables.get(assignment.name()));
      performAssignment(assignment);
      ShellVariable variable = run.variable(assignment.name());
      run.state.variables.put(assignment.name(), variable.withExport(ShellVariable.Export.YES));
    }
    run.line = command.line();
    List<ShellField> arguments = fields.subList(Math.min(1, fields.size()), fields.size());
    ShellState.FunctionBody function = run.state.functions.get(name);
    if (function != null) {
      interpreter.callFunction(function, rawTextsOf(arguments), hasUnknownWordCount(arguments));
    } else if (!builtins.runIfBuiltin(name, arguments, command.declarations())) {
      launcher.run(fields);
    }
    boolean stays = name.equals("exec") && arguments.isEmpty();
    if (!stays) {
      redirections.restore(saved);
    }
    if (run.state != null) {
      run.state.restoreVariables(before);
    }
  }

  static List<String> rawTextsOf(List<ShellField> fields) {
    List<String> texts = new ArrayList<>(fields.size());
    for (ShellField field : fields) {
      texts.add(field.raw());
    }
    return texts;
  }

  /** Returns whether the fields expand to an unknown number of words. */
  static boolean hasUnknownWordCount(List<ShellField> fields) {
    return fields.stream().anyMatch(field -> field.many || field.isGlob());
  }

  private void runAssignmentOnlyCommand(SimpleCommand command) {
    Redirections.SavedStreams saved = redirections.apply(command.redirects());
    for (Assignment assignment : command.assignments()) {
      run.line = command.line();
      performAssignment(assignment);
    }
    redirections.restore(saved);
    run.state.status = run.substitutionStatus;
  }

  /**
   * Performs an assignment, either standalone or as part of a declaration such as {@code export}.
   */
  void performAssignment(Assignment assignment) {
    String name = assignment.name();
    String value = interpreter.expansion.expandToText(assignment.value());
    ShellVariable old = run.variable(name);
    boolean extended = assignment.appends() && old.value() != null;
    run.assign(name, ShellText.collapseUnknownParts(extended ? old.value() + value : value));
  }
}
