package io.github.kafkak3s.manifests.shell;

import io.github.kafkak3s.manifests.shell.Syntax.BashTest;
import io.github.kafkak3s.manifests.shell.Syntax.Word;
import java.util.ArrayList;
import java.util.List;

/** Evaluates the shell tests {@code [ … ]} and {@code [[ … ]]}. */
final class ConditionEvaluator {
  private final RunState run;
  private final WordExpander words;

  /**
   * The right operand of the current {@code [[ ]]} comparison if it is a glob pattern; otherwise
   * null.
   */
  private ShellField pattern;

  private boolean testsMetaProperties;
  private boolean isNewDisk;

  ConditionEvaluator(RunState run, WordExpander words) {
    this.run = run;
    this.words = words;
  }

  /**
   * Returns the exit status of {@code [[ ]]}. The status is unknown if the test uses a glob pattern
   * anywhere other than as the right operand of a comparison.
   */
  int evaluateExitStatus(BashTest test) {
    List<String> operands = new ArrayList<>();
    boolean isPlain = test.words() != null;
    for (Word word : isPlain ? test.words() : List.<Word>of()) {
      ShellField field = words.expandToSingleField(word);
      // Only the right-hand side of a comparison is matched as a pattern.
      pattern = field.isGlob() && operands.size() == 2 ? field : null;
      isPlain &= operands.isEmpty() || !field.isGlob() || pattern != null;
      operands.add(field.raw());
    }
    return isPlain ? evaluateExitStatus(operands) : ShellState.UNKNOWN_STATUS;
  }

  /** Returns the exit status of {@code [ ]}. */
  int evaluateExitStatus(List<String> operands) {
    TriState value = evaluateOperands(operands);
    isNewDisk = value == TriState.UNKNOWN && testsMetaProperties;
    run.onNewDisk = isNewDisk ? evaluateOperands(operands) : TriState.UNKNOWN;
    return value.toExitStatus();
  }

  /** Evaluates the operands of {@code [ ]}. */
  private TriState evaluateOperands(List<String> operands) {
    int first = 0;
    while (operands.size() - first > 1 && operands.get(first).equals("!")) {
      first++;
    }
    List<String> rest = operands.subList(first, operands.size());
    TriState value = switch (rest.size()) {
      case 0 -> TriState.NO;
      case 1 -> TriState.isEmptyText(rest.get(0)).not();
      case 2 -> evaluateUnaryTest(rest.get(0), rest.get(1));
      case 3 -> evaluateBinaryTest(rest.get(0), rest.get(1), rest.get(2));
      default -> recordUnsupportedTest("with " + rest.get(2));
    };
    return first % 2 == 0 ? value : value.not();
  }

  private TriState recordUnsupportedTest(String description) {
    run.recordUnknownValue("the test " + ShellText.ofRaw(description));
    return TriState.UNKNOWN;
  }

  private TriState evaluateUnaryTest(String operator, String operand) {
    return switch (operator) {
      case "-n" -> TriState.isEmptyText(operand).not();
      case "-z" -> TriState.isEmptyText(operand);
      case "-f", "-e", "-d", "-s", "-r", "-w", "-x", "-h", "-L" ->
        evaluateFileTest(operator.charAt(1), operand);
      default -> recordUnsupportedTest(operator);
    };
  }

  private TriState evaluateFileTest(char operator, String raw) {
    if (raw.isEmpty()) {
      return TriState.NO;
    }
    String path = run.resolvePath(raw);
    StreamContent written = run.state.files.get(path);
    boolean isKnownPath = ShellText.isKnown(path);
    boolean isFile = written == null
        ? run.input.files().containsKey(path)
        : written.isKnown() && written != StreamContent.REMOVED;
    if (!isFile && path.endsWith("/meta.properties")) {
      testsMetaProperties = true;
      return isNewDisk ? TriState.NO : TriState.UNKNOWN;
    }
    if (!isFile && isKnownPath && written == null && run.input.isAbsent().test(path)) {
      return TriState.NO;
    }
    if (!isFile || !isKnownPath) {
      return TriState.UNKNOWN;
    }
    return switch (operator) {
      case 'f', 'e', 'r' -> TriState.YES;
      case 'd' -> TriState.NO;
      case 's' -> TriState.isEmptyText(run.fileOrUnknown(path).raw()).not();
      default -> TriState.UNKNOWN;
    };
  }

  private TriState evaluateBinaryTest(String left, String operator, String right) {
    return switch (operator) {
      case "=", "==" -> evaluateEquality(left, right);
      case "!=" -> evaluateEquality(left, right).not();
      case "-eq", "-ne", "-lt", "-le", "-gt", "-ge" -> compareIntegers(left, operator, right);
      default -> recordUnsupportedTest(operator);
    };
  }

  private TriState evaluateEquality(String left, String right) {
    if (pattern == null) {
      return TriState.areEqual(left, right);
    }
    PosixRegex regex = ShellText.isKnown(left) ? PosixRegex.fromGlob(pattern, "*", "", "") : null;
    return regex == null
        ? TriState.UNKNOWN
        : TriState.of(regex.matcher(left, run.budget).matches());
  }

  private TriState compareIntegers(String left, String operator, String right) {
    if (!ShellText.isKnown(left) || !ShellText.isKnown(right)) {
      return TriState.UNKNOWN;
    }
    if (!left.matches("-?[0-9]{1,18}") || !right.matches("-?[0-9]{1,18}")) {
      return recordUnsupportedTest(operator + " of a text");
    }
    int order = Long.compare(Long.parseLong(left), Long.parseLong(right));
    return TriState.of(
        switch (operator) {
          case "-eq" -> order == 0;
          case "-ne" -> order != 0;
          case "-lt" -> order < 0;
          case "-le" -> order <= 0;
          case "-gt" -> order > 0;
          default -> order >= 0;
        });
  }
}
