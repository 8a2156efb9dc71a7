package io.github.kafkak3s.manifests.shell;

import io.github.kafkak3s.manifests.shell.Syntax.Literal;
import io.github.kafkak3s.manifests.shell.Syntax.ParameterExpansion;
import io.github.kafkak3s.manifests.shell.Syntax.Part;
import java.util.List;
import java.util.regex.Matcher;

/**
 * Performs shell parameter expansion: plain {@code $name}, default values, prefix and suffix
 * removal, and substrings.
 */
record ParameterExpander(RunState run, WordExpander expansion) {

  void appendExpansion(ParameterExpansion parameter, FieldSplitter fields) {
    String operator = parameter.operator();
    if (parameter.name().equals("@") || parameter.name().equals("*")) {
      appendAllArguments(parameter, fields);
      return;
    }
    ShellVariable variable = lookUpParameter(parameter.name());
    boolean isPlain = operator.isEmpty() || ":#%".indexOf(operator.charAt(0)) >= 0;
    if (!isPlain || operator.length() == 2 && operator.charAt(0) == ':') {
      appendConditionalExpansion(parameter, variable, fields);
      return;
    }
    if (variable.value() == null && run.state.nounset) {
      throw new ShellExitException(parameter.name() + " is not set");
    }
    String raw = variable.value() == null ? "" : variable.value();
    if (operator.equals(":")) {
      raw = substring(parameter, raw);
    } else if (!operator.isEmpty()) {
      raw = run.budget.chargeForText(removeAffix(parameter, raw));
    }
    fields.appendExpandedValue(raw, parameter.quoted());
  }

  /** Expands {@code $@} and {@code $*}. */
  private void appendAllArguments(ParameterExpansion parameter, FieldSplitter fields) {
    List<String> words = run.state.words;
    if (run.state.wordsUnknown || !parameter.operator().isEmpty()) {
      // If the positional parameters are unknown, even a quoted expansion can produce any number of
      // words.
      fields.appendExpandedValue(ShellText.RAW_UNKNOWN, false);
      return;
    }
    if (parameter.quoted() && parameter.name().equals("*")) {
      fields.appendExpandedValue(String.join(" ", words), true);
      return;
    }
    if (words.isEmpty()) {
      fields.dropEmptyField();
    }
    for (int i = 0; i < words.size(); i++) {
      if (i > 0) {
        fields.finish();
      }
      fields.appendExpandedValue(words.get(i), parameter.quoted());
    }
  }

  private ShellVariable lookUpParameter(String name) {
    ShellState state = run.state;
    if (Cursor.isNameStart(name.charAt(0))) {
      return run.variable(name);
    }
    return switch (name) {
      case "#" ->
        ShellVariable.of(
            state.wordsUnknown ? ShellText.RAW_UNKNOWN : String.valueOf(state.words.size()));
      case "?" ->
        ShellVariable.of(state.status >= 0 ? String.valueOf(state.status) : ShellText.RAW_UNKNOWN);
      case "0", "-", "$", "!" -> ShellVariable.of(ShellText.RAW_UNKNOWN);
      default -> {
        int number = name.length() > 6 ? Integer.MAX_VALUE : Integer.parseInt(name);
        boolean isSet = number <= state.words.size();
        yield state.wordsUnknown
            ? ShellVariable.POSSIBLY_SET
            : isSet ? ShellVariable.of(state.words.get(number - 1)) : ShellVariable.UNSET;
      }
    };
  }

  private void appendConditionalExpansion(
      ParameterExpansion parameter, ShellVariable variable, FieldSplitter fields) {
    String operator = parameter.operator();
    String value = variable.value();
    TriState present = value == null
        ? TriState.NO
        : operator.length() == 2 ? TriState.isEmptyText(value).not() : TriState.YES;
    if (variable.maybeUnset() && present != TriState.NO) {
      present = TriState.UNKNOWN;
    }
    char kind = operator.charAt(operator.length() - 1);
    boolean quoted = parameter.quoted();
    if (kind == '?' && present == TriState.NO) {
      throw new ShellExitException(parameter.name() + " is not set");
    } else if (kind == '+') {
      appendOperand(present, parameter, fields);
    } else if (kind == '?' || present == TriState.YES) {
      fields.appendExpandedValue(value, quoted);
    } else if (kind == '=') {
      String word = expansion.expandToText(parameter.operand());
      run.assign(parameter.name(), present == TriState.NO ? word : ShellText.RAW_UNKNOWN);
      fields.appendExpandedValue(run.variable(parameter.name()).value(), quoted);
    } else {
      appendOperand(present.not(), parameter, fields);
    }
  }

  /**
   * Appends the operand of an expansion such as {@code ${name:-operand}}.
   *
   * @param usesOperand whether the operand applies; {@code NO} appends an empty string instead, and
   *     {@code UNKNOWN} appends an unknown part
   */
  private void appendOperand(
      TriState usesOperand, ParameterExpansion parameter, FieldSplitter fields) {
    if (usesOperand != TriState.YES) {
      fields.appendExpandedValue(
          usesOperand == TriState.NO ? "" : ShellText.RAW_UNKNOWN, parameter.quoted());
    } else if (parameter.quoted()) {
      fields.appendExpandedValue(expansion.expandToText(parameter.operand()), true);
    } else {
      for (Part part : parameter.operand().parts()) {
        if (part instanceof Literal literal && !literal.quoted()) {
          fields.appendExpandedValue(literal.text(), false);
        } else {
          expansion.appendExpandedParts(List.of(part), fields);
        }
      }
    }
  }

  /** Removes the prefix or suffix that matches the pattern. */
  private String removeAffix(ParameterExpansion parameter, String raw) {
    ShellField pattern = expansion.expandToSingleField(parameter.operand());
    PosixRegex regex = switch (parameter.operator()) {
      case "#" -> PosixRegex.fromGlob(pattern, "*?", "", "(.*)");
      case "##" -> PosixRegex.fromGlob(pattern, "*", "", "(.*)");
      case "%" -> PosixRegex.fromGlob(pattern, "*", "(.*)", "");
      default -> PosixRegex.fromGlob(pattern, "*", "(.*?)", "");
    };
    if (regex == null || ShellText.isKnown(raw)) {
      return regex == null ? ShellText.RAW_UNKNOWN : remainderAfterMatch(regex, raw);
    }
    String sought = pattern.raw().replace("*", "");
    return PartlyKnownTextEditor.editPartlyKnownText(
        raw, sought, sample -> remainderAfterMatch(regex, sample));
  }

  private String remainderAfterMatch(PosixRegex regex, String text) {
    Matcher matcher = regex.matcher(text, run.budget);
    return matcher.matches() ? matcher.group(1) : text;
  }

  /** Evaluates {@code ${name:offset}} or {@code ${name:offset:length}}. */
  private String substring(ParameterExpansion parameter, String raw) {
    String[] range = expansion.expandToText(parameter.operand()).split(":", 2);
    Long from = expansion.evaluateArithmetic(range[0]);
    Long length =
        range.length == 1 ? (Long) Long.MAX_VALUE : expansion.evaluateArithmetic(range[1]);
    if (from == null || length == null || !ShellText.isKnown(raw)) {
      return ShellText.RAW_UNKNOWN;
    }
    long start = from < 0 ? raw.length() + from : from;
    if (start < 0 || start > raw.length()) {
      return "";
    }
    // A negative length counts from the end.
    long end = length < 0 ? raw.length() + length : start + Math.min(length, raw.length() - start);
    return end < start ? ShellText.RAW_UNKNOWN : raw.substring((int) start, (int) end);
  }
}
