package io.github.kafkak3s.manifests.shell;

import java.util.StringJoiner;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Evaluates shell integer arithmetic. If any operand is unknown, the result is unknown. */
final class Arithmetic {
  private static final Pattern TERM =
      Pattern.compile("\\s*+([-+*/%])?\\s*+(-?[0-9\0]++|[A-Za-z_]\\w*+)\\s*+");

  private static final Pattern PARENTHESES = Pattern.compile("\\(([^()]*+)\\)");
  private static final int MAX_DEPTH = 9;
  private static final Pattern ASSIGNMENT = Pattern.compile(
      "(?:\\+\\+|--)\\s*+(\\w++)|(\\w++)\\s*+(?:\\+\\+|--|(?:[-+*/%&|^]|<<|>>)?=(?!=))");

  private Arithmetic() {}

  /** Returns the names of the variables that an expression assigns, separated by spaces. */
  static String assignedVariableNames(String text) {
    StringJoiner names = new StringJoiner(" ");
    for (Matcher each = ASSIGNMENT.matcher(text); each.find(); ) {
      names.add(each.group(1) == null ? each.group(2) : each.group(1));
    }
    return names.toString();
  }

  /**
   * Returns the value of an expression, or null if it is unknown.
   *
   * @param values maps a variable name to its raw text, or to null if the variable is unset
   * @throws ArithmeticException if the expression is unsupported or invalid
   */
  static Long evaluate(String text, UnaryOperator<String> values) {
    String expression = text.replace("\"", "");
    for (int i = 0; i < MAX_DEPTH && expression.indexOf('(') >= 0; i++) {
      expression = PARENTHESES.matcher(expression).replaceAll(inner -> {
        Long value = evaluateTerms(inner.group(1), values);
        return " " + (value == null ? ShellText.RAW_UNKNOWN : value) + " ";
      });
    }
    return evaluateTerms(expression, values);
  }

  private static Long evaluateTerms(String expression, UnaryOperator<String> values) {
    Matcher term = TERM.matcher(expression);
    boolean isKnown = true;
    long sum = 0;
    long last = 0;
    for (int at = 0; at < expression.length() && !expression.isBlank(); at = term.end()) {
      boolean isTerm = term.region(at, expression.length()).lookingAt();
      String operator = isTerm ? term.group(1) : null;
      if (!isTerm || (at == 0 ? operator != null && "*/%".contains(operator) : operator == null)) {
        throw new ArithmeticException();
      }
      String operand = term.group(2);
      String raw = Cursor.isNameStart(operand.charAt(0)) ? values.apply(operand) : operand;
      isKnown &= raw == null || ShellText.isKnown(raw);
      long value = parseOperand(raw);
      switch (operator == null ? "+" : operator) {
        case "*" -> last = Math.multiplyExact(last, value);
        case "/" -> last /= value;
        case "%" -> last %= value;
        default -> {
          sum = Math.addExact(sum, last);
          last = "-".equals(operator) ? Math.negateExact(value) : value;
        }
      }
    }
    return isKnown ? (Long) Math.addExact(sum, last) : null;
  }

  private static long parseOperand(String raw) {
    if (raw != null && !ShellText.isKnown(raw)) {
      // Treat an unknown operand as 1, not 0, so that dividing by it does not fail.
      return 1;
    }
    String digits = raw == null ? "" : raw.strip();
    if (!digits.matches("|-?(0|[1-9][0-9]{0,17})")) {
      throw new ArithmeticException();
    }
    return digits.isEmpty() ? 0 : Long.parseLong(digits);
  }
}
