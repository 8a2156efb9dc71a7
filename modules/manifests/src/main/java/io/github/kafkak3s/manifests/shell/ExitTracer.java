package io.github.kafkak3s.manifests.shell;

import io.github.kafkak3s.manifests.shell.Syntax.ArithmeticExpansion;
import io.github.kafkak3s.manifests.shell.Syntax.Assignment;
import io.github.kafkak3s.manifests.shell.Syntax.BashTest;
import io.github.kafkak3s.manifests.shell.Syntax.Block;
import io.github.kafkak3s.manifests.shell.Syntax.CommandSubstitution;
import io.github.kafkak3s.manifests.shell.Syntax.Conditional;
import io.github.kafkak3s.manifests.shell.Syntax.FunctionDefinition;
import io.github.kafkak3s.manifests.shell.Syntax.Item;
import io.github.kafkak3s.manifests.shell.Syntax.Literal;
import io.github.kafkak3s.manifests.shell.Syntax.Loop;
import io.github.kafkak3s.manifests.shell.Syntax.Node;
import io.github.kafkak3s.manifests.shell.Syntax.ParameterExpansion;
import io.github.kafkak3s.manifests.shell.Syntax.Part;
import io.github.kafkak3s.manifests.shell.Syntax.Pipeline;
import io.github.kafkak3s.manifests.shell.Syntax.RedirectedCommand;
import io.github.kafkak3s.manifests.shell.Syntax.SimpleCommand;
import io.github.kafkak3s.manifests.shell.Syntax.Subshell;
import io.github.kafkak3s.manifests.shell.Syntax.Word;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Finds the {@link ExitConditions} of a script. The sources of a value are the literal words that
 * it is derived from.
 */
final class ExitTracer {
  /** The key under which the sources of all positional parameters are stored. */
  private static final String ARGUMENTS = "@";

  /**
   * The possible results of a command. If it can neither succeed nor fail, it leaves the script or
   * function.
   *
   * @param sources the sources of the values that decide between success and failure
   */
  private record Status(boolean canSucceed, boolean canFail, Set<String> sources) {
    static final Status SUCCESS = new Status(true, false, Set.of());
    static final Status FAILURE = new Status(false, true, Set.of());
    static final Status LEFT = new Status(false, false, Set.of());

    Status {
      sources = canSucceed && canFail ? sources : Set.of();
    }

    static Status dependingOn(Set<String> sources) {
      return new Status(true, true, sources);
    }
  }

  /** The ways in which a shell is left with {@code exit}, or a function with {@code return}. */
  private static final class Exits {
    int successes;
    int failures;
    final List<Set<String>> beforeSuccess = new ArrayList<>();
    final List<Set<String>> beforeFailure = new ArrayList<>();

    /** Returns the conditions of failure, given the status of the last command. */
    List<Set<String>> conditions(Status last) {
      List<Set<String>> all = new ArrayList<>(beforeFailure);
      all.add(last.sources());
      // An early success matters only if the code after it can fail.
      if (!last.canSucceed() && (last.canFail() || failures > 0)) {
        all.addAll(beforeSuccess);
      }
      return all;
    }
  }

  private final RunBudget budget = new RunBudget();
  private final Map<String, Node> functions = new HashMap<>();
  private final Set<List<Part>> testedFiles = new HashSet<>();
  private final Set<List<Part>> createdFiles = new HashSet<>();
  private Map<String, Set<String>> variables = new HashMap<>();
  private Exits exits = new Exits();
  private Exits returns = new Exits();

  /** The sources of the current standard output. */
  private Set<String> output = new HashSet<>();

  ExitConditions trace(Block script) {
    try {
      Status last = run(script);
      return new ExitConditions(
          exits.conditions(last), !Collections.disjoint(testedFiles, createdFiles));
    } catch (RunBudget.LimitExceededException tooLarge) {
      return ExitConditions.NONE;
    }
  }

  private Status run(Node node) {
    budget.countStep();
    budget.enterNestedCommand();
    Status status = runByType(node);
    budget.leaveNestedCommand();
    return status;
  }

  private Status runByType(Node node) {
    if (node instanceof SimpleCommand command) {
      return runCommand(command);
    } else if (node instanceof Block block) {
      return runBlock(block);
    } else if (node instanceof Conditional choice) {
      return runConditional(choice);
    } else if (node instanceof Pipeline pipeline) {
      return runPipeline(pipeline);
    } else if (node instanceof RedirectedCommand redirected) {
      return run(redirected.node());
    } else if (node instanceof Loop loop) {
      runBranches(Status.dependingOn(run(loop.condition()).sources()), loop.body(), null, false);
    } else if (node instanceof FunctionDefinition definition) {
      functions.put(definition.name(), definition.body());
    } else if (node instanceof BashTest test) {
      return runTest(Objects.requireNonNullElse(test.words(), List.of()));
    } else if (node instanceof Subshell subshell) {
      output.addAll(captureOutput(subshell.body()));
      return Status.dependingOn(Set.of());
    }
    return Status.SUCCESS;
  }

  private Status runBlock(Block block) {
    Status status = Status.SUCCESS;
    for (Item item : block.items()) {
      status = item.background() ? Status.SUCCESS : run(item.node());
      if (status.equals(Status.LEFT)) {
        break;
      }
    }
    return status;
  }

  private Status runConditional(Conditional choice) {
    return runBranches(
        run(choice.condition()), choice.then(), choice.otherwise(), choice.isAndOrList());
  }

  private Status runBranches(Status condition, Node then, Node otherwise, boolean keepsFailure) {
    List<Exits> scopes = List.of(exits, returns);
    List<Integer> successes = scopes.stream().map(scope -> scope.successes).toList();
    List<Integer> failures = scopes.stream().map(scope -> scope.failures).toList();
    Map<String, Set<String>> before = copyOfVariables();
    Status first = runBranch(condition.canSucceed(), then, Status.SUCCESS);
    Map<String, Set<String>> afterFirst = variables;
    variables = before;
    Status second =
        runBranch(condition.canFail(), otherwise, keepsFailure ? Status.FAILURE : Status.SUCCESS);
    if (second.equals(Status.LEFT)) {
      variables = afterFirst;
    } else if (!first.equals(Status.LEFT)) {
      afterFirst.forEach((name, sources) -> variables.merge(name, sources, this::union));
    }
    for (int i = 0; i < scopes.size(); i++) {
      if (scopes.get(i).failures > failures.get(i)) {
        scopes.get(i).beforeFailure.add(condition.sources());
      } else if (scopes.get(i).successes > successes.get(i)) {
        scopes.get(i).beforeSuccess.add(condition.sources());
      }
    }
    return new Status(
        first.canSucceed() || second.canSucceed(),
        first.canFail() || second.canFail(),
        union(condition.sources(), union(first.sources(), second.sources())));
  }

  private Status runBranch(boolean isReached, Node branch, Status ifAbsent) {
    if (!isReached) {
      return Status.LEFT;
    }
    return branch == null ? ifAbsent : run(branch);
  }

  private Status runPipeline(Pipeline pipeline) {
    Status status;
    if (pipeline.stages().size() == 1) {
      status = run(pipeline.stages().get(0));
    } else {
      Set<String> sources = new HashSet<>();
      pipeline.stages().forEach(stage -> sources.addAll(captureOutput(stage)));
      output.addAll(sources);
      status = Status.dependingOn(sources);
    }
    return pipeline.negated()
        ? new Status(status.canFail(), status.canSucceed(), status.sources())
        : status;
  }

  private Status runCommand(SimpleCommand command) {
    command.redirects().stream()
        .filter(redirect -> redirect.operator().equals(">"))
        .forEach(redirect -> createdFiles.add(redirect.target().parts()));
    command.declarations().forEach(this::assign);
    if (command.words().isEmpty()) {
      // The status of "name=$(tool)" shows only that the tool ran, and not what it printed.
      command.assignments().forEach(this::assign);
      return Status.dependingOn(Set.of());
    }
    String name = Objects.requireNonNullElse(command.words().get(0).unquotedLiteralText(), "");
    List<Word> arguments = command.words().subList(1, command.words().size());
    if (functions.containsKey(name)) {
      return call(functions.get(name), sourcesOf(arguments));
    }
    if (name.equals("touch")) {
      arguments.forEach(file -> createdFiles.add(file.parts()));
    }
    return switch (name) {
      case "exit" -> leave(exits, arguments);
      case "return" -> leave(returns, arguments);
      case "true", ":" -> Status.SUCCESS;
      case "false" -> Status.FAILURE;
      case "[", "test" -> runTest(arguments);
      default -> {
        output.addAll(sourcesOf(command.words()));
        yield name.matches("echo|printf") ? Status.SUCCESS : Status.dependingOn(Set.of());
      }
    };
  }

  private void assign(Assignment assignment) {
    Set<String> sources = sourcesOf(List.of(assignment.value()));
    variables.merge(
        assignment.name(),
        sources,
        (old, added) -> assignment.appends() ? union(old, added) : added);
  }

  private Status runTest(List<Word> operands) {
    for (int i = 1; i < operands.size(); i++) {
      String operator = operands.get(i - 1).unquotedLiteralText();
      if ("-f".equals(operator) || "-e".equals(operator)) {
        testedFiles.add(operands.get(i).parts());
      }
    }
    return Status.dependingOn(sourcesOf(operands));
  }

  /** A status other than a literal positive number is assumed to be a success. */
  private static Status leave(Exits scope, List<Word> arguments) {
    String status = arguments.isEmpty() ? null : arguments.get(0).unquotedLiteralText();
    if (status != null && status.matches("[1-9][0-9]*")) {
      scope.failures++;
    } else {
      scope.successes++;
    }
    return Status.LEFT;
  }

  private Status call(Node body, Set<String> arguments) {
    Exits outerReturns = returns;
    Set<String> outerArguments = variables.getOrDefault(ARGUMENTS, Set.of());
    Exits own = new Exits();
    returns = own;
    variables.put(ARGUMENTS, arguments);
    Status last = run(body);
    variables.put(ARGUMENTS, outerArguments);
    returns = outerReturns;
    return new Status(
        last.canSucceed() || own.successes > 0,
        last.canFail() || own.failures > 0,
        own.conditions(last).stream().reduce(Set.of(), this::union));
  }

  /** Runs code in a subshell, which can neither end the script nor change its variables. */
  private Set<String> captureOutput(Node node) {
    Map<String, Set<String>> outerVariables = copyOfVariables();
    Exits outerExits = exits;
    Exits outerReturns = returns;
    Set<String> outerOutput = output;
    Set<String> captured = new HashSet<>();
    exits = new Exits();
    returns = new Exits();
    output = captured;
    run(node);
    variables = outerVariables;
    exits = outerExits;
    returns = outerReturns;
    output = outerOutput;
    return captured;
  }

  private Set<String> sourcesOf(List<Word> words) {
    Set<String> sources = new HashSet<>();
    for (Word word : words) {
      word.parts().forEach(part -> sources.addAll(sourcesOf(part)));
    }
    return sources;
  }

  private Set<String> sourcesOf(Part part) {
    if (part instanceof Literal literal) {
      return Set.of(literal.text());
    } else if (part instanceof CommandSubstitution substitution) {
      return captureOutput(substitution.body());
    } else if (part instanceof ArithmeticExpansion arithmetic) {
      return sourcesOf(List.of(arithmetic.expression()));
    } else if (part instanceof ParameterExpansion parameter) {
      String name = parameter.name().matches("[0-9]+|\\*") ? ARGUMENTS : parameter.name();
      return union(
          variables.getOrDefault(name, Set.of()),
          parameter.operand() == null ? Set.of() : sourcesOf(List.of(parameter.operand())));
    }
    return Set.of();
  }

  private Map<String, Set<String>> copyOfVariables() {
    budget.chargeForCharacters(16L * variables.size());
    return new HashMap<>(variables);
  }

  private Set<String> union(Set<String> one, Set<String> other) {
    budget.chargeForCharacters(16L * (one.size() + other.size()));
    Set<String> all = new HashSet<>(one);
    all.addAll(other);
    return all;
  }
}
