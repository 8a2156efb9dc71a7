package io.github.kafkak3s.manifests.shell;

import io.github.kafkak3s.manifests.shell.ScriptRun.ScriptOutcome;
import io.github.kafkak3s.manifests.shell.Syntax.Script;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Runs start scripts symbolically, as a pod would run them, without executing anything. Parsed
 * scripts are cached across pods. Not thread-safe.
 *
 * <p>If a condition is unknown, both branches run and their differences become unknown. An
 * unsupported construct is recorded, and only the values that depend on it become unknown. Each run
 * is limited in steps (100,000), string length (1 MiB) and nesting depth. If a limit is exceeded,
 * all results are unknown.
 */
public final class ShellSimulator {
  /**
   * The parsed scripts, keyed by their text. They are cached because the same script is simulated
   * once for each pod.
   */
  private final Map<String, Script> parses = new HashMap<>();

  public static boolean isVariableName(String text) {
    return !text.isEmpty()
        && Cursor.isNameStart(text.charAt(0))
        && text.chars().allMatch(c -> Cursor.isNamePart((char) c));
  }

  /**
   * Runs a script.
   *
   * @param flags the flags that the shell is started with
   * @param arguments the positional parameters {@code $1}, {@code $2}, …
   */
  public ScriptRun run(
      LocatedText script, ShellFlags flags, List<ShellText> arguments, ScriptInput input) {
    RunState run = new RunState(input, parses);
    Interpreter interpreter = new Interpreter(run);
    run.source = script;
    run.line = 1;
    ShellState first = new ShellState(arguments.stream().map(ShellText::raw).toList());
    first.variables.put(
        "HOSTNAME", ShellVariable.of(input.podName().raw()).withExport(ShellVariable.Export.YES));
    for (Map.Entry<String, ShellText> each : input.environment().entrySet()) {
      ShellVariable variable = ShellVariable.of(each.getValue().raw());
      first.variables.put(each.getKey(), variable.withExport(ShellVariable.Export.YES));
    }
    run.state = first;
    try {
      interpreter.startShell(script, flags);
    } catch (RunBudget.LimitExceededException exhausted) {
      run.recordUnresolved("a script that takes " + exhausted.getMessage());
      return resultAfterExceededLimit(run, run.state == null ? first : run.state);
    }
    if (run.state != null) {
      if (run.state.hasFailed()) {
        run.recordFailure("its last command fails");
      }
      interpreter.exits.ended.add(run.state);
    }
    return buildResult(run, interpreter.exits, first);
  }

  private static ScriptRun buildResult(
      RunState run, Interpreter.FinishedBranches exits, ShellState first) {
    ShellState last = null;
    boolean fails = exits.replaced.isEmpty();
    for (ShellState each : exits.replaced) {
      last = run.mergeBranches(last, each);
    }
    for (ShellState each : exits.ended) {
      if (!each.hasFailed()) {
        last = run.mergeBranches(last, each);
        fails = false;
      }
    }
    if (last == null) {
      for (ShellState each : exits.ended) {
        last = run.mergeBranches(last, each);
      }
    }
    ShellState end = last == null ? first : last;
    ScriptOutcome how =
        run.unreadable ? ScriptOutcome.UNKNOWN : fails ? ScriptOutcome.FAILS : ScriptOutcome.DONE;
    return new ScriptRun(
        how,
        run.starts,
        run.exportedVariables(end),
        run.writtenFiles(end),
        run.commands,
        List.copyOf(run.requiredFiles.values()),
        List.copyOf(run.executedScripts),
        run.unresolved(),
        end.anyMayBeSet,
        run.mayChangeOtherFiles,
        how == ScriptOutcome.FAILS ? Optional.ofNullable(run.failure) : Optional.empty());
  }

  private static ScriptRun resultAfterExceededLimit(RunState run, ShellState state) {
    SortedMap<String, ShellText> environment = run.exportedVariables(state);
    environment.replaceAll((name, value) -> ShellText.unknown());
    SortedMap<String, LocatedText> files = run.writtenFiles(state);
    files.replaceAll((path, file) -> LocatedText.of(ShellText.unknown(), line -> file.location()));
    return new ScriptRun(
        ScriptOutcome.UNKNOWN,
        run.starts,
        environment,
        files,
        run.commands,
        List.copyOf(run.requiredFiles.values()),
        List.copyOf(run.executedScripts),
        run.unresolved(),
        true,
        true,
        Optional.empty());
  }
}
