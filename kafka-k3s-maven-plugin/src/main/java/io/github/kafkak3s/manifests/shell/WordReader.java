package io.github.kafkak3s.manifests.shell;

import io.github.kafkak3s.manifests.shell.Syntax.ArithmeticExpansion;
import io.github.kafkak3s.manifests.shell.Syntax.Block;
import io.github.kafkak3s.manifests.shell.Syntax.CommandSubstitution;
import io.github.kafkak3s.manifests.shell.Syntax.Here;
import io.github.kafkak3s.manifests.shell.Syntax.Literal;
import io.github.kafkak3s.manifests.shell.Syntax.ParameterExpansion;
import io.github.kafkak3s.manifests.shell.Syntax.Part;
import io.github.kafkak3s.manifests.shell.Syntax.UnknownPart;
import io.github.kafkak3s.manifests.shell.Syntax.Word;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses shell words, including quotes, escapes and {@code $} expansions. */
record WordReader(Cursor in) {
  private static final List<String> OPERATORS =
      List.of(":-", ":=", ":?", ":+", "##", "%%", "-", "=", "?", "+", "#", "%", ":");

  /** Matches candidates for bash brace expansion, such as {@code {a,b}} and {@code {0..2}}. */
  private static final Pattern BRACES = Pattern.compile("\\{[^{}\\s;]*+}");

  private static final Pattern SEVERAL = Pattern.compile(",|\\.\\.");

  /** Matches escapes that Java supports but shells do not. */
  private static final Pattern JAVA_ESCAPE = Pattern.compile("\\\\[s\\n\\r]");

  /** Collects the parts of one word. */
  private static final class Parts {
    private final List<Part> parts = new ArrayList<>();
    private final StringBuilder literal = new StringBuilder();
    private boolean quoted;
    private int breaks;

    void add(char c, boolean isQuoted) {
      if (!literal.isEmpty() && quoted != isQuoted) {
        flush();
      }
      quoted = isQuoted;
      literal.append(c);
      breaks += c == '\n' ? 1 : 0;
    }

    void add(Part part) {
      flush();
      parts.add(part);
    }

    void flush() {
      if (!literal.isEmpty()) {
        parts.add(new Literal(literal.toString(), quoted));
        literal.setLength(0);
      }
    }

    Word word(int line) {
      flush();
      return new Word(List.copyOf(parts), line, breaks);
    }
  }

  /** Parses a word up to whitespace, a newline or an operator. */
  Word word() throws SyntaxException {
    int line = in.line;
    Parts parts = new Parts();
    while (isNext()) {
      if (isProcess()) {
        char direction = in.take();
        parenthesized();
        parts.add(new UnknownPart(direction + "( )", false));
      } else {
        part(parts);
      }
    }
    return parts.word(line);
  }

  /** Returns whether a word comes next. */
  boolean isNext() {
    return !Cursor.isMeta(in.peek()) || isProcess();
  }

  private boolean isProcess() {
    return (in.peek() == '<' || in.peek() == '>') && in.raw(1) == '(';
  }

  /** Parses up to the first unnested character in {@code ends}, without consuming it. */
  private Word until(String ends, boolean inQuotes) throws SyntaxException {
    int line = in.line;
    Parts parts = new Parts();
    in.enter();
    while (ends.indexOf(in.peek()) < 0) {
      if (in.atEnd()) {
        throw in.problem("no " + ends.charAt(ends.length() - 1));
      }
      if (inQuotes) {
        quotedPart(parts, true);
      } else {
        part(parts);
      }
    }
    in.leave();
    return parts.word(line);
  }

  private void part(Parts parts) throws SyntaxException {
    switch (in.peek()) {
      case '\'' -> {
        in.take();
        parts.add(new Literal("", true));
        while (in.raw() != '\'') {
          if (in.raw() == Cursor.END) {
            throw in.problem("no closing '");
          }
          parts.add(in.take(), true);
        }
        in.take();
      }
      case '"' -> {
        in.take();
        doubleQuoted(parts);
      }
      case '\\' -> {
        char escape = in.take();
        parts.add(in.raw() == Cursor.END ? escape : in.take(), true);
      }
      case '{' -> {
        Matcher braces = BRACES.matcher(in.text).region(in.at, in.text.length());
        if (braces.lookingAt() && SEVERAL.matcher(braces.group()).find()) {
          in.at = braces.end();
          parts.add(new UnknownPart("brace expansion", false));
        } else {
          parts.add(in.take(), false);
        }
      }
      case '$' -> dollar(parts, false);
      case '`' -> backticks(parts, false);
      default -> parts.add(in.take(), false);
    }
  }

  private void doubleQuoted(Parts parts) throws SyntaxException {
    parts.add(new Literal("", true));
    in.enter();
    while (in.peek() != '"') {
      if (in.atEnd()) {
        throw in.problem("no closing \"");
      }
      quotedPart(parts, true);
    }
    in.take();
    in.leave();
  }

  /**
   * Parses one part of a double-quoted string or of a here-document. In a here-document, double
   * quotes are literal.
   */
  private void quotedPart(Parts parts, boolean inQuotes) throws SyntaxException {
    switch (in.peek()) {
      case '\\' -> {
        in.take();
        char c = in.raw();
        if (c != '$' && c != '`' && c != '\\' && !(inQuotes && c == '"')) {
          parts.add('\\', true);
        }
        if (c != Cursor.END) {
          parts.add(in.take(), true);
        }
      }
      case '"' -> {
        // The inner quotes in "${a:-"b"}" toggle quoting but do not change the text.
        in.take();
        if (!inQuotes) {
          parts.add('"', true);
        }
      }
      case '$' -> dollar(parts, true);
      case '`' -> backticks(parts, true);
      default -> parts.add(in.take(), true);
    }
  }

  private void dollar(Parts parts, boolean quoted) throws SyntaxException {
    in.take();
    char c = in.peek();
    if (c == '(') {
      parts.add(
          in.raw(1) == '('
              ? new ArithmeticExpansion(arithmetic(), quoted)
              : new CommandSubstitution(parenthesized(), quoted));
    } else if (c == '{') {
      in.take();
      in.enter();
      parts.add(braced(quoted));
      in.expect("}");
      in.leave();
    } else if (c == '\'' && !quoted) {
      in.take();
      int start = in.at;
      while (in.raw() != '\'' && in.raw() != Cursor.END) {
        if (in.take() == '\\') {
          in.take();
        }
      }
      String text = in.text.substring(start, in.at);
      in.expect("'");
      parts.add(unescaped(text));
    } else if (c == '"' && !quoted) {
      in.take();
      doubleQuoted(parts);
    } else if (Cursor.isNameStart(c)) {
      parts.add(ParameterExpansion.of(in.name(), quoted));
    } else if (c >= '0' && c <= '9' || isSpecial(c)) {
      parts.add(ParameterExpansion.of(String.valueOf(in.take()), quoted));
    } else {
      parts.add('$', quoted);
    }
  }

  /** Decodes the escapes of {@code $'text'}. */
  private static Part unescaped(String text) {
    String meant = ShellText.ANY;
    try {
      meant = JAVA_ESCAPE.matcher(text).find() ? meant : text.translateEscapes();
    } catch (IllegalArgumentException e) {
      // The text has an escape that Java does not support, such as \x, so its value stays unknown.
    }
    return ShellText.isKnown(meant) ? new Literal(meant, true) : new UnknownPart("$' '", true);
  }

  private static boolean isSpecial(char c) {
    return "@*#?-$!".indexOf(c) >= 0;
  }

  private Block parenthesized() throws SyntaxException {
    in.expect("(");
    in.enter();
    Block body = new CommandReader(in).block();
    in.leave();
    in.expect(")");
    return body;
  }

  /** Parses {@code ((…))}. */
  Word arithmetic() throws SyntaxException {
    int line = in.line;
    in.tryConsume("((");
    Parts parts = new Parts();
    in.enter();
    for (int open = 0; open > 0 || in.peek() != ')'; ) {
      if (in.atEnd()) {
        throw in.problem("no ))");
      }
      open += in.peek() == '(' ? 1 : in.peek() == ')' ? -1 : 0;
      quotedPart(parts, true);
    }
    in.leave();
    in.expect("))");
    return parts.word(line);
  }

  /** Parses the content of {@code ${ }}. */
  private Part braced(boolean quoted) throws SyntaxException {
    char prefix = in.peek();
    int start = in.at;
    if ((prefix == '#' || prefix == '!') && in.raw(1) != '}') {
      until("}", quoted);
      return new UnknownPart("${" + prefix + "…}", quoted && !isList(start));
    }
    String name = parameterName();
    if (in.peek() == '}') {
      return ParameterExpansion.of(name, quoted);
    }
    for (String operator : OPERATORS) {
      if (in.tryConsume(operator)) {
        boolean isPattern = operator.charAt(0) == '#' || operator.charAt(0) == '%';
        Word operand = until("}", operator.equals(":") || quoted && !isPattern);
        return new ParameterExpansion(name, operator, operand, quoted);
      }
    }
    char operator = in.peek();
    until("}", false);
    return new UnknownPart("${" + name + operator + "…}", quoted && !isList(start));
  }

  /**
   * Returns whether the text since {@code start} may expand to an array, such as
   * {@code ${names[@]}}.
   */
  private boolean isList(int start) {
    return in.text.substring(start, in.at).indexOf('@') >= 0;
  }

  private String parameterName() throws SyntaxException {
    String name = in.name();
    if (!name.isEmpty()) {
      return name;
    }
    StringBuilder digits = new StringBuilder();
    while (in.peek() >= '0' && in.peek() <= '9') {
      digits.append(in.take());
    }
    if (digits.isEmpty() && !isSpecial(in.peek())) {
      throw in.problem("a bad substitution");
    }
    return digits.isEmpty() ? String.valueOf(in.take()) : digits.toString();
  }

  private void backticks(Parts parts, boolean quoted) throws SyntaxException {
    in.take();
    int line = in.line;
    StringBuilder body = new StringBuilder();
    while (in.raw() != '`') {
      char c = in.take();
      if (c == Cursor.END) {
        throw in.problem("no closing `");
      }
      char next = in.raw();
      if (c == '\\' && (next == '$' || next == '`' || next == '\\' || quoted && next == '"')) {
        c = in.take();
      }
      body.append(c);
    }
    in.take();
    in.enter();
    Cursor inner = in.inside(body.toString(), line);
    Block block = new CommandReader(inner).block();
    if (!inner.atEnd()) {
      throw inner.problem("something unexpected in backticks");
    }
    in.leave();
    parts.add(new CommandSubstitution(block, quoted));
  }

  /** Reads the here-documents introduced on the previous line. */
  void hereDocuments() throws SyntaxException {
    while (!in.pending.isEmpty()) {
      Here here = in.pending.remove();
      int first = in.line;
      StringBuilder body = new StringBuilder();
      while (in.at < in.text.length()) {
        int end = in.text.indexOf('\n', in.at);
        end = end < 0 ? in.text.length() : end;
        int start = in.at;
        while (here.stripsTabs && start < end && in.text.charAt(start) == '\t') {
          start++;
        }
        String line = in.text.substring(start, end);
        in.at = Math.min(end + 1, in.text.length());
        in.line++;
        if (line.equals(here.delimiter)) {
          break;
        }
        body.append(line).append('\n');
      }
      here.lines = new WordReader(in.inside(body.toString(), first)).hereLines(here.quoted);
    }
  }

  private List<Word> hereLines(boolean isLiteral) throws SyntaxException {
    List<Word> lines = new ArrayList<>();
    while (in.raw() != Cursor.END) {
      int line = in.line;
      Parts parts = new Parts();
      boolean ends = false;
      while (!ends && in.raw() != Cursor.END) {
        ends = in.raw() == '\n';
        if (isLiteral) {
          parts.add(in.take(), true);
        } else {
          quotedPart(parts, false);
        }
      }
      lines.add(parts.word(line));
    }
    return List.copyOf(lines);
  }
}
