package io.github.kafkak3s.manifests.shell;

import java.util.List;

/** The syntax tree of a shell script. Line numbers are 1-based and relative to the script text. */
final class Syntax {
  private Syntax() {}

  /**
   * A whole script.
   *
   * @param syntaxError the syntax error, or null if there is none; the commands before the error
   *     still run
   */
  record Script(Block body, String syntaxError, int syntaxErrorLine) {}

  sealed interface Node {}

  /** A sequence of commands. */
  record Block(List<Item> items) implements Node {
    Block {
      items = List.copyOf(items);
    }
  }

  /**
   * One command in a sequence.
   *
   * @param statusIsRead whether the next command reads {@code $?}
   */
  record Item(Node node, boolean background, boolean statusIsRead) {}

  /**
   * A conditional: {@code if}, {@code &&}, {@code ||}, or one pattern of {@code case}.
   *
   * @param then the command to run on success, or null
   * @param otherwise the command to run on failure, or null
   * @param isAndOrList whether this is {@code &&} or {@code ||}; if the second command does not
   *     run, these operators keep the exit status of the condition
   */
  record Conditional(Node condition, Node then, Node otherwise, boolean isAndOrList)
      implements Node {}

  /** A pipeline, or a command negated with {@code !}. */
  record Pipeline(List<Node> stages, boolean negated) implements Node {}

  /**
   * A simple command.
   *
   * @param declarations the assignments that follow a builtin such as {@code export}
   */
  record SimpleCommand(
      List<Assignment> assignments,
      List<Word> words,
      List<Assignment> declarations,
      List<Redirect> redirects,
      int line)
      implements Node {}

  /** An assignment: {@code name=value}. */
  record Assignment(String name, boolean appends, Word value) {}

  /** A compound command with its own redirections. */
  record RedirectedCommand(Node node, List<Redirect> redirects, int line) implements Node {}

  /** A subshell: {@code ( … )}. */
  record Subshell(Block body) implements Node {}

  /**
   * A {@code while}, {@code until} or {@code for} loop.
   *
   * @param name the loop variable of {@code for}, or null
   * @param words the words that {@code for} iterates over; null for other loops, and if the body
   *     contains {@code break} or {@code continue}
   */
  record Loop(Node condition, String name, List<Word> words, Node body, int line) implements Node {}

  record FunctionDefinition(String name, Node body) implements Node {}

  /**
   * A bash test: {@code [[ … ]]}.
   *
   * @param words the operands, or null if the test uses operators that {@code [ ]} does not have
   */
  record BashTest(List<Word> words, int line) implements Node {}

  /**
   * A redirection.
   *
   * @param descriptor the file descriptor, or -1 for the default
   * @param operator the operator, such as {@code >}, {@code >>}, {@code <}, {@code >&} or
   *     {@code <<}
   * @param hereDocument the here-document, or null
   */
  record Redirect(
      int descriptor, String operator, Word target, HereDocument hereDocument, int line) {}

  /** A here-document. Its lines are read after the end of the line that introduces it. */
  static final class HereDocument {
    final String delimiter;
    final boolean quoted;
    final boolean stripsTabs;
    List<Word> lines = List.of();

    HereDocument(String delimiter, boolean quoted, boolean stripsTabs) {
      this.delimiter = delimiter;
      this.quoted = quoted;
      this.stripsTabs = stripsTabs;
    }
  }

  /**
   * A word, or one line of a here-document including its newline.
   *
   * @param newlineCount the number of literal newlines in the word
   */
  record Word(List<Part> parts, int line, int newlineCount) {
    static Word quoted(String text, int line) {
      return new Word(List.of(new Literal(text, true)), line, 0);
    }

    /** Returns the text of a word that has no expansions or quotes, or null for any other word. */
    String unquotedLiteralText() {
      return parts.size() == 1 && parts.get(0) instanceof Literal literal && !literal.quoted()
          ? literal.text()
          : null;
    }
  }

  sealed interface Part {}

  record Literal(String text, boolean quoted) implements Part {}

  /**
   * A parameter expansion: {@code ${name…}}.
   *
   * @param operator the operator, such as {@code :-} or {@code ##}, or an empty string
   * @param operand the word after the operator, or null
   */
  record ParameterExpansion(String name, String operator, Word operand, boolean quoted)
      implements Part {
    static ParameterExpansion of(String name, boolean quoted) {
      return new ParameterExpansion(name, "", null, quoted);
    }
  }

  /** A command substitution: {@code $( … )}. */
  record CommandSubstitution(Block body, boolean quoted) implements Part {}

  /** An arithmetic expansion: {@code $(( … ))}. */
  record ArithmeticExpansion(Word expression, boolean quoted) implements Part {}

  /**
   * An unsupported part of a word.
   *
   * @param isSingleWord whether the part expands to exactly one word
   */
  record UnknownPart(String description, boolean isSingleWord) implements Part {}
}
