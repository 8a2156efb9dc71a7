package io.github.kafkak3s.manifests.shell;

import io.github.kafkak3s.manifests.shell.Syntax.ArithmeticExpansion;
import io.github.kafkak3s.manifests.shell.Syntax.CommandSubstitution;
import io.github.kafkak3s.manifests.shell.Syntax.Literal;
import io.github.kafkak3s.manifests.shell.Syntax.ParameterExpansion;
import io.github.kafkak3s.manifests.shell.Syntax.Part;
import io.github.kafkak3s.manifests.shell.Syntax.UnknownPart;
import io.github.kafkak3s.manifests.shell.Syntax.Word;
import java.util.List;

/**
 * Expands shell words: parameter expansion, arithmetic, command substitution and field splitting.
 */
final class WordExpander {
  private final RunState run;
  private final Interpreter interpreter;
  private final ParameterExpander parameters;

  WordExpander(RunState run, Interpreter interpreter) {
    this.run = run;
    this.interpreter = interpreter;
    parameters = new ParameterExpander(run, this);
  }

  List<ShellField> expandToFields(List<Word> words) {
    FieldSplitter fields =
        new FieldSplitter(true, RunState.DEFAULT_IFS.equals(run.variable("IFS").value()));
    for (Word word : words) {
      appendExpandedWord(word, fields);
      fields.finish();
    }
    run.budget.chargeForCharacters(16L * fields.fields().size());
    return fields.fields();
  }

  /**
   * Expands a word without field splitting, as for an assignment value, a pattern or a redirection
   * target.
   */
  ShellField expandToSingleField(Word word) {
    FieldSplitter fields = new FieldSplitter(false, true);
    appendExpandedWord(word, fields);
    return fields.toSingleField();
  }

  String expandToText(Word word) {
    return run.budget.chargeForText(expandToSingleField(word).raw());
  }

  StreamContent expandHereDocument(List<Word> lines) {
    StreamContent.LineBuilder out = new StreamContent.LineBuilder();
    for (Word line : lines) {
      String text = expandToText(line);
      out.add(
          text.endsWith("\n") ? text.substring(0, text.length() - 1) : text,
          new ScriptLine(run.source, line.line()));
    }
    return out.build();
  }

  private void appendExpandedWord(Word word, FieldSplitter fields) {
    run.line = word.line();
    fields.begin(word.line(), word.newlineCount());
    appendExpandedParts(word.parts(), fields);
  }

  /** Expands the parts of a word. A leading tilde is expanded only in the first part. */
  void appendExpandedParts(List<Part> parts, FieldSplitter fields) {
    for (int i = 0; i < parts.size(); i++) {
      Part part = parts.get(i);
      if (part instanceof Literal literal) {
        appendLiteral(literal, i == 0, fields);
      } else if (part instanceof ParameterExpansion parameter) {
        parameters.appendExpansion(parameter, fields);
      } else if (part instanceof CommandSubstitution substitution) {
        fields.appendExpandedValue(
            interpreter.substituteCommand(substitution.body()), substitution.quoted());
      } else if (part instanceof ArithmeticExpansion arithmetic) {
        Long value = evaluateArithmetic(expandToText(arithmetic.expression()));
        fields.appendExpandedValue(
            value == null ? ShellText.RAW_UNKNOWN : Long.toString(value), arithmetic.quoted());
      } else if (part instanceof UnknownPart unknown) {
        if (unknown.isSingleWord()) {
          run.recordUnknownValue(unknown.description());
        } else {
          // This includes process substitutions, which run commands.
          run.recordUnresolved(unknown.description());
        }
        fields.appendExpandedValue(ShellText.RAW_UNKNOWN, unknown.isSingleWord());
      }
    }
  }

  private void appendLiteral(Literal literal, boolean isFirst, FieldSplitter fields) {
    String text = literal.text();
    if (!literal.quoted() && isFirst && text.startsWith("~")) {
      int slash = text.indexOf('/');
      fields.appendLiteral(ShellText.RAW_UNKNOWN, true);
      text = slash < 0 ? "" : text.substring(slash);
    }
    fields.appendLiteral(text, literal.quoted());
  }

  /** Returns the value of an arithmetic expression, or null if it is unknown. */
  Long evaluateArithmetic(String text) {
    try {
      return Arithmetic.evaluate(text, name -> run.variable(name).value());
    } catch (ArithmeticException e) {
      run.recordUnknownValue("the arithmetic " + ShellText.ofRaw(text));
      run.markVariablesUnknown(Arithmetic.assignedVariableNames(text));
      return null;
    }
  }
}
