package io.github.kafkak3s.manifests.shell;

import io.github.kafkak3s.manifests.shell.Syntax.BashTest;
import io.github.kafkak3s.manifests.shell.Syntax.Block;
import io.github.kafkak3s.manifests.shell.Syntax.Conditional;
import io.github.kafkak3s.manifests.shell.Syntax.FunctionDefinition;
import io.github.kafkak3s.manifests.shell.Syntax.Item;
import io.github.kafkak3s.manifests.shell.Syntax.Loop;
import io.github.kafkak3s.manifests.shell.Syntax.Node;
import io.github.kafkak3s.manifests.shell.Syntax.Pipeline;
import io.github.kafkak3s.manifests.shell.Syntax.RedirectedCommand;
import io.github.kafkak3s.manifests.shell.Syntax.Script;
import io.github.kafkak3s.manifests.shell.Syntax.SimpleCommand;
import io.github.kafkak3s.manifests.shell.Syntax.Subshell;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * An abstract interpreter for shell scripts. If a condition is unknown, it runs both branches and
 * marks the values that differ between them as unknown. If the number of iterations of a loop is
 * unknown, everything that the loop body changes becomes unknown.
 */
final class Interpreter {
  /**
   * The number of simulated iterations if a loop's iteration count is unknown. Variables that
   * change in any iteration, and files that change in the last iteration, become unknown.
   */
  private static final int SIMULATED_LOOP_ITERATIONS = 3;

  private static final String SOURCE_STARTUP_FILE =
      "case $BASH_ENV in '' | /dev/null) ;; *) . \"$BASH_ENV\" ;; esac";

  /** The final states of the branches that have exited a shell or subshell. */
  static final class FinishedBranches {
    final List<ShellState> ended = new ArrayList<>();

    /** The branches that replaced the shell with another program through {@code exec}. */
    final List<ShellState> replaced = new ArrayList<>();

    /**
     * The branches that returned from the current function or sourced file; null at the top level.
     */
    List<ShellState> returned;
  }

  final RunState run;
  final WordExpander expansion;

  /** The branches of the current shell that have already exited. */
  FinishedBranches exits = new FinishedBranches();

  private final SimpleCommandRunner simple;
  private final Redirections redirections;

  Interpreter(RunState run) {
    this.run = run;
    expansion = new WordExpander(run, this);
    redirections = new Redirections(run, expansion);
    simple = new SimpleCommandRunner(run, this, redirections);
  }

  /** Runs a script as a new shell does. Bash first sources the file in {@code BASH_ENV}. */
  void startShell(LocatedText text, ShellFlags flags) {
    flags.applyTo(run.state);
    ShellVariable startupFile = run.state.variables.getOrDefault("BASH_ENV", ShellVariable.UNSET);
    if (flags.isBash() && startupFile.value() != null && !startupFile.maybeUnset()) {
      boolean isLast = run.isLast;
      run.isLast = false;
      executeScript(LocatedText.at(text.location(), SOURCE_STARTUP_FILE));
      run.isLast = isLast;
    }
    if (run.state != null) {
      executeScript(text);
    }
  }

  /** Runs a whole script, either standalone or sourced by another script. */
  void executeScript(LocatedText text) {
    run.source = text;
    String raw = text.text().raw();
    if (raw.length() > RunBudget.MAX_TEXT_LENGTH || !ShellText.isKnown(raw)) {
      run.line = 1;
      run.recordUninterpretableCode("a script that is too long or unknown");
      return;
    }
    run.budget.chargeForCharacters(10L * raw.length());
    run.executedScripts.add(raw);
    Script script = run.parses.computeIfAbsent(raw, ShellCommandParser::parseScript);
    executeBlock(script.body());
    if (script.syntaxError() != null && run.state != null) {
      run.source = text;
      run.line = script.syntaxErrorLine();
      run.recordUnresolved("a script with a syntax error: " + script.syntaxError());
      run.unreadable = true;
      run.state.markAllUnknown();
      exit(ShellState.UNKNOWN_STATUS, script.syntaxError());
    }
  }

  /** Runs commands in sequence, stopping early if the current branch exits. */
  private void executeBlock(Block block) {
    boolean isLast = run.isLast;
    int left = block.items().size();
    for (Item item : block.items()) {
      if (run.state == null) {
        break;
      }
      run.isLast = isLast && --left == 0;
      run.statusReads += item.statusIsRead() ? 1 : 0;
      if (item.background()) {
        executeInBackground(item.node());
      } else {
        executeNode(item.node());
      }
      run.statusReads -= item.statusIsRead() ? 1 : 0;
    }
    run.isLast = isLast;
  }

  private void executeInBackground(Node node) {
    ShellState before = run.state;
    run.isBackground = true;
    executeInSubshell(() -> executeNode(node));
    run.isBackground = false;
    if (run.state == null) {
      run.state = before;
    }
    run.state.status = 0;
  }

  private void executeNode(Node node) {
    run.budget.countStep();
    run.budget.enterNestedCommand();
    run.onNewDisk = TriState.UNKNOWN;
    run.expectsSuccess = false;
    try {
      executeByNodeType(node);
    } catch (ShellExitException exit) {
      exit(1, exit.getMessage());
    }
    run.budget.leaveNestedCommand();
  }

  private void executeByNodeType(Node node) {
    if (node instanceof SimpleCommand command) {
      simple.run(command);
      applyErrexit();
    } else if (node instanceof Block block) {
      executeBlock(block);
    } else if (node instanceof Conditional choice) {
      executeConditional(choice);
    } else if (node instanceof Pipeline pipeline) {
      executePipeline(pipeline);
    } else if (node instanceof RedirectedCommand redirected) {
      run.line = redirected.line();
      Redirections.SavedStreams saved = redirections.apply(redirected.redirects());
      executeByNodeType(redirected.node());
      redirections.restore(saved);
    } else if (node instanceof Subshell subshell) {
      executeInSubshell(() -> executeBlock(subshell.body()));
      applyErrexit();
    } else if (node instanceof Loop loop) {
      executeLoop(loop);
    } else if (node instanceof FunctionDefinition definition) {
      run.state.functions.put(
          definition.name(), new ShellState.FunctionBody(definition.body(), run.source));
      run.state.status = 0;
    } else if (node instanceof BashTest test) {
      run.line = test.line();
      run.state.status = new ConditionEvaluator(run, expansion).evaluateExitStatus(test);
      applyErrexit();
    }
  }

  /**
   * Applies {@code set -e}. If the last command is known to have failed, the script exits. If its
   * exit status is unknown, it is assumed to have succeeded.
   */
  private void applyErrexit() {
    if (run.state == null || !run.state.errexit || run.handledFailures > 0) {
      return;
    }
    if (run.state.hasFailed()) {
      exit(run.state.status, "a command fails, and set -e ends the script");
    } else {
      run.state.status = 0;
    }
  }

  /**
   * Exits the shell or subshell on the current branch.
   *
   * @param reason the reason to report if the exit status indicates a failure
   */
  void exit(int status, String reason) {
    run.state.status = status;
    if (run.state.hasFailed() && run.subshellDepth == 0) {
      run.recordFailure(reason);
    }
    endBranch(exits.ended);
  }

  /** Ends the current branch and adds its final state to the given list. */
  void endBranch(List<ShellState> finishedBranches) {
    run.jumps += finishedBranches == exits.ended && run.state.hasFailed() ? 0 : 1;
    finishedBranches.add(run.state);
    run.state = null;
  }

  private void executeConditional(Conditional choice) {
    boolean isList = choice.isAndOrList();
    int fallbacks = isList && choice.otherwise() != null ? 1 : 0;
    run.fallbackDepth += fallbacks;
    executeCondition(choice.condition(), !isList);
    run.fallbackDepth -= fallbacks;
    if (run.state == null) {
      return;
    }
    boolean counts = isList && run.expectsSuccess && run.conditionDepth == 0;
    if (counts && run.state.status == ShellState.UNKNOWN_STATUS) {
      // Assume success, because in a list such as "mkdir a && cp b a" the author expects the first
      // command to succeed.
      run.state.status = 0;
    }
    executeBranches(
        () -> executeIfPresent(choice.then(), isList),
        () -> executeIfPresent(choice.otherwise(), isList));
  }

  /** Runs a command whose exit status is tested. */
  private void executeCondition(Node node, boolean isExplicitCondition) {
    run.handledFailures++;
    run.conditionDepth += isExplicitCondition ? 1 : 0;
    executeNode(node);
    run.conditionDepth -= isExplicitCondition ? 1 : 0;
    run.handledFailures--;
  }

  private void executeIfPresent(Node node, boolean keepsStatus) {
    if (node != null) {
      executeNode(node);
    } else if (!keepsStatus) {
      run.state.status = 0;
    }
  }

  /**
   * Runs the branch that the exit status selects, or both branches if the status is unknown.
   *
   * <p>If the condition tests whether the Kafka disk is unformatted, variables that differ between
   * the branches take their values from the branch that formats the disk. This assumes that an
   * already formatted disk holds the same values, such as the cluster ID.
   */
  private void executeBranches(Runnable whenTrue, Runnable whenFalse) {
    ShellState state = run.state;
    if (state.status == 0) {
      whenTrue.run();
    } else if (state.hasFailed()) {
      whenFalse.run();
    } else {
      TriState onNewDisk = run.onNewDisk;
      boolean certain = state.certain;
      int jumps = run.jumps;
      state.certain = false;
      ShellState other = state.copy();
      run.budget.chargeForCharacters(16L * (state.variables.size() + state.files.size()));
      state.status = 0;
      whenTrue.run();
      ShellState first = run.state;
      run.state = other;
      other.status = ShellState.NONZERO_STATUS;
      whenFalse.run();
      ShellState formats =
          onNewDisk == TriState.YES ? first : onNewDisk == TriState.NO ? run.state : null;
      Map<String, ShellVariable> formatted =
          formats == null ? Map.of() : new HashMap<>(formats.variables);
      run.state = run.mergeBranches(first, run.state);
      if (run.state != null) {
        run.state.fillInUnknownValues(formatted);
        run.state.certain = certain && run.jumps == jumps;
      }
      run.onNewDisk = TriState.UNKNOWN;
      run.expectsSuccess = false;
    }
  }

  /**
   * Runs a loop. A {@code for} loop over known words runs its body once per word. For any other
   * loop, the number of iterations is unknown, so everything that the body changes becomes unknown.
   */
  private void executeLoop(Loop loop) {
    run.line = loop.line();
    List<ShellField> items =
        loop.words() == null ? List.of() : expansion.expandToFields(loop.words());
    run.state.status = 0;
    if (loop.words() != null && !SimpleCommandRunner.hasUnknownWordCount(items)) {
      for (int i = 0; run.state != null && i < items.size(); i++) {
        run.assign(loop.name(), items.get(i).raw());
        executeNode(loop.body());
      }
      return;
    }
    ShellState before = run.state.copy();
    if (loop.name() != null) {
      run.assign(loop.name(), ShellText.RAW_UNKNOWN);
    }
    executeCondition(loop.condition(), true);
    int listed = run.commands.size();
    for (int round = 0; run.state != null && round < SIMULATED_LOOP_ITERATIONS; round++) {
      run.commands.subList(listed, run.commands.size()).clear();
      run.state.status = ShellState.UNKNOWN_STATUS;
      Map<String, StreamContent> files = new HashMap<>(run.state.files);
      executeBranches(() -> executeNode(loop.body()), () -> {});
      boolean isLast = round == SIMULATED_LOOP_ITERATIONS - 1;
      run.state.markChangesUnknown(
          before, isLast ? files : run.state.files, run.currentScriptLine());
      run.state.status = ShellState.UNKNOWN_STATUS;
    }
  }

  private void executePipeline(Pipeline pipeline) {
    List<Node> stages = pipeline.stages();
    run.handledFailures += pipeline.negated() ? 1 : 0;
    if (stages.size() == 1) {
      executeNode(stages.get(0));
    } else {
      run.pipelineDepth++;
      executePipelineStages(stages);
      run.pipelineDepth--;
    }
    run.handledFailures -= pipeline.negated() ? 1 : 0;
    if (run.state == null) {
      return;
    }
    if (pipeline.negated()) {
      run.state.status = ShellState.negateStatus(run.state.status);
      run.onNewDisk = run.onNewDisk.not();
    } else {
      applyErrexit();
    }
  }

  private void executePipelineStages(List<Node> stages) {
    StreamContent input = run.state.in;
    boolean allFail = run.state.pipefail;
    int all = 0;
    for (int i = 0; i < stages.size(); i++) {
      boolean isLast = i == stages.size() - 1;
      Node stage = stages.get(i);
      String pipe = isLast ? null : run.createPipe();
      StreamContent from = input;
      boolean unheard = !isLast && !allFail;
      run.handledFailures += unheard ? 1 : 0;
      Runnable body = () -> {
        if (pipe != null) {
          run.state.out = pipe;
        }
        run.state.in = from;
        executeNode(stage);
      };
      if (isLast && run.state.lastpipe) {
        body.run();
      } else {
        executeInSubshell(body);
      }
      run.handledFailures -= unheard ? 1 : 0;
      if (run.state == null) {
        return;
      }
      if (pipe != null) {
        input = run.state.files.remove(pipe);
      }
      all = run.state.hasFailed() || all == 0 ? run.state.status : all;
    }
    if (allFail) {
      run.state.status = all;
    }
  }

  /** Runs code in a subshell. Only file changes and the exit status propagate to the parent. */
  void executeInSubshell(Runnable body) {
    run.subshellDepth++;
    ShellState outer = run.state;
    int jumps = run.jumps;
    FinishedBranches inner = executeInNewShell(body);
    run.jumps = jumps;
    run.subshellDepth--;
    ShellState last = null;
    for (ShellState each : inner.ended) {
      last = run.mergeBranches(last, each);
    }
    for (ShellState each : inner.replaced) {
      each.status = ShellState.UNKNOWN_STATUS;
      last = run.mergeBranches(last, each);
    }
    // If no branch exits, the subshell never terminates and the following commands never run.
    if (last != null) {
      run.state = outer;
      outer.files.clear();
      outer.files.putAll(last.files);
      outer.status = last.status;
    }
  }

  /** Runs code in a new shell that replaces the current shell, as with {@code exec}. */
  void executeInReplacingShell(Runnable body) {
    FinishedBranches inner = executeInNewShell(body);
    exits.ended.addAll(inner.ended);
    exits.replaced.addAll(inner.replaced);
  }

  private FinishedBranches executeInNewShell(Runnable body) {
    run.budget.enterNestedCommand();
    run.budget.chargeForCharacters(16L * (run.state.variables.size() + run.state.files.size()));
    run.state = run.state.copy();
    LocatedText source = run.source;
    FinishedBranches outer = exits;
    FinishedBranches inner = new FinishedBranches();
    exits = inner;
    body.run();
    if (run.state != null) {
      inner.ended.add(run.state);
    }
    run.state = null;
    exits = outer;
    run.source = source;
    run.budget.leaveNestedCommand();
    return inner;
  }

  /** Returns the output of a command substitution, without trailing newlines. */
  String substituteCommand(Block body) {
    StreamContent content = captureOutput(body);
    String raw = content.asText();
    int end = raw.length();
    boolean endsUnknown = false;
    // An unknown part at the end of the output may be empty, so the shell may also strip the
    // newlines before that part.
    while (end > 0
        && (raw.charAt(end - 1) == '\n' || raw.charAt(end - 1) == ShellText.UNKNOWN_MARKER)) {
      end--;
      endsUnknown |= raw.charAt(end) == ShellText.UNKNOWN_MARKER;
    }
    return run.budget.chargeForText(
        raw.substring(0, end) + (endsUnknown ? ShellText.RAW_UNKNOWN : ""));
  }

  private StreamContent captureOutput(Block body) {
    String pipe = run.createPipe();
    ShellState outer = run.state;
    int line = run.line;
    boolean isLast = run.isLast;
    run.isLast = false;
    executeInSubshell(() -> {
      run.state.out = pipe;
      // Outside POSIX mode, bash turns off "set -e" inside a command substitution.
      run.state.errexit = false;
      executeBlock(body);
    });
    run.line = line;
    run.isLast = isLast;
    if (run.state == null) {
      run.state = outer;
      run.state.status = ShellState.UNKNOWN_STATUS;
      return StreamContent.unknown(run.currentScriptLine());
    }
    run.substitutionStatus = run.state.status;
    return run.state.files.remove(pipe);
  }

  /** Calls a function and then restores the variables that it declared local. */
  void callFunction(
      ShellState.FunctionBody body, List<String> arguments, boolean argumentsUnknown) {
    if (body.node() == null) {
      run.recordUninterpretableCode("an unknown function");
      return;
    }
    Map<String, ShellVariable> outer = run.locals;
    run.locals = new HashMap<>();
    executeWithArguments(
        body.source(), arguments, argumentsUnknown, () -> executeNode(body.node()));
    if (run.state != null) {
      run.state.variables.putAll(run.locals);
    }
    run.locals = outer;
  }

  /** Sources a file into the current script. */
  void sourceFile(LocatedText file, List<String> arguments) {
    executeWithArguments(file, arguments, run.state.wordsUnknown, () -> executeScript(file));
  }

  /**
   * Runs a function body or sourced file, with its own positional parameters and {@code return}
   * target.
   */
  private void executeWithArguments(
      LocatedText text, List<String> arguments, boolean argumentsUnknown, Runnable body) {
    run.budget.enterNestedCommand();
    List<String> words = run.state.words;
    boolean wordsUnknown = run.state.wordsUnknown;
    boolean certain = run.state.certain;
    int jumps = run.jumps;
    LocatedText source = run.source;
    run.state.words = arguments;
    run.state.wordsUnknown = argumentsUnknown;
    run.source = text;
    List<ShellState> outer = exits.returned;
    List<ShellState> returned = new ArrayList<>();
    exits.returned = returned;
    body.run();
    exits.returned = outer;
    run.source = source;
    run.jumps -= returned.size();
    for (ShellState each : returned) {
      run.state = run.mergeBranches(run.state, each);
    }
    if (run.state != null) {
      run.state.words = words;
      run.state.wordsUnknown = wordsUnknown;
      run.state.certain = certain && run.jumps <= jumps;
    }
    run.budget.leaveNestedCommand();
  }
}
