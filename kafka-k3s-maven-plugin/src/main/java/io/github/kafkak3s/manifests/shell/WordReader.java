package io.github.kafkak3s.manifests.shell;

import io.github.kafkak3s.manifests.shell.Syntax.ArithmeticExpansion;
import io.github.kafkak3s.manifests.shell.Syntax.Block;
import io.github.kafkak3s.manifests.shell.Syntax.CommandSubstitution;
import io.github.kafkak3s.manifests.shell.Syntax.HereDocument;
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

  private static final Pattern BRACE_EXPANSION_SEPARATOR = Pattern.compile(",|\\.\\.");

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

    Word readWord(int line) {
      flush();
      return new Word(List.copyOf(parts), line, breaks);
    }
  }

  /** Parses a word up to whitespace, a newline or an operator. */
  Word readWord() throws SyntaxException {
    int line = in.line;
    Parts parts = new Parts();
    while (isAtWord()) {
      if (isAtProcessSubstitution()) {
        char direction = in.take();
        parseParenthesizedBlock();
        parts.add(new UnknownPart(direction + "( )", false));
      } else {
        parseUnquotedPart(parts);
      }
    }
    return parts.readWord(line);
  }

  /** Returns whether a word comes next. */
  boolean isAtWord() {
    return !Cursor.isMetacharacter(in.peek()) || isAtProcessSubstitution();
  }

  private boolean isAtProcessSubstitution() {
    return (in.peek() == '<' || in.peek() == '>') && in.peekRaw(1) == '(';
  }

  /**
   * Parses a word up to the first of the given terminator characters that is outside nested quotes
   * and expansions. The terminator is not consumed.
   */
  private Word parseWordUntil(String terminators, boolean inQuotes) throws SyntaxException {
    int line = in.line;
    Parts parts = new Parts();
    in.enter();
    while (terminators.indexOf(in.peek()) < 0) {
      if (in.atEnd()) {
        throw in.syntaxError("no " + terminators.charAt(terminators.length() - 1));
      }
      if (inQuotes) {
        parseQuotedPart(parts, true);
      } else {
        parseUnquotedPart(parts);
      }
    }
    in.leave();
    return parts.readWord(line);
  }

  private void parseUnquotedPart(Parts parts) throws SyntaxException {
    switch (in.peek()) {
      case '\'' -> {
        in.take();
        parts.add(new Literal("", true));
        while (in.peekRaw() != '\'') {
          if (in.peekRaw() == Cursor.END) {
            throw in.syntaxError("no closing '");
          }
          parts.add(in.take(), true);
        }
        in.take();
      }
      case '"' -> {
        in.take();
        parseDoubleQuoted(parts);
      }
      case '\\' -> {
        char escape = in.take();
        parts.add(in.peekRaw() == Cursor.END ? escape : in.take(), true);
      }
      case '{' -> {
        Matcher braces = BRACES.matcher(in.text).region(in.at, in.text.length());
        if (braces.lookingAt()
            && BRACE_EXPANSION_SEPARATOR.matcher(braces.group()).find()) {
          in.at = braces.end();
          parts.add(new UnknownPart("brace expansion", false));
        } else {
          parts.add(in.take(), false);
        }
      }
      case '$' -> parseDollarExpansion(parts, false);
      case '`' -> parseBackticks(parts, false);
      default -> parts.add(in.take(), false);
    }
  }

  private void parseDoubleQuoted(Parts parts) throws SyntaxException {
    parts.add(new Literal("", true));
    in.enter();
    while (in.peek() != '"') {
      if (in.atEnd()) {
        throw in.syntaxError("no closing \"");
      }
      parseQuotedPart(parts, true);
    }
    in.take();
    in.leave();
  }

  /**
   * Parses one part of a double-quoted string or of a here-document. In a here-document, double
   * quotes are literal.
   */
  private void parseQuotedPart(Parts parts, boolean inQuotes) throws SyntaxException {
    switch (in.peek()) {
      case '\\' -> {
        in.take();
        char c = in.peekRaw();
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
      case '$' -> parseDollarExpansion(parts, true);
      case '`' -> parseBackticks(parts, true);
      default -> parts.add(in.take(), true);
    }
  }

  private void parseDollarExpansion(Parts parts, boolean quoted) throws SyntaxException {
    in.take();
    char c = in.peek();
    if (c == '(') {
      parts.add(
          in.peekRaw(1) == '('
              ? new ArithmeticExpansion(parseArithmetic(), quoted)
              : new CommandSubstitution(parseParenthesizedBlock(), quoted));
    } else if (c == '{') {
      in.take();
      in.enter();
      parts.add(parseBracedExpansion(quoted));
      in.expect("}");
      in.leave();
    } else if (c == '\'' && !quoted) {
      in.take();
      int start = in.at;
      while (in.peekRaw() != '\'' && in.peekRaw() != Cursor.END) {
        if (in.take() == '\\') {
          in.take();
        }
      }
      String text = in.text.substring(start, in.at);
      in.expect("'");
      parts.add(decodeEscapes(text));
    } else if (c == '"' && !quoted) {
      in.take();
      parseDoubleQuoted(parts);
    } else if (Cursor.isNameStart(c)) {
      parts.add(ParameterExpansion.of(in.readIdentifier(), quoted));
    } else if (c >= '0' && c <= '9' || isSpecialParameter(c)) {
      parts.add(ParameterExpansion.of(String.valueOf(in.take()), quoted));
    } else {
      parts.add('$', quoted);
    }
  }

  /** Decodes the escapes of {@code $'text'}. */
  private static Part decodeEscapes(String text) {
    String meant = ShellText.ANY;
    try {
      meant = JAVA_ESCAPE.matcher(text).find() ? meant : text.translateEscapes();
    } catch (IllegalArgumentException e) {
      // The text has an escape that Java does not support, such as \x, so its value stays unknown.
    }
    return ShellText.isKnown(meant) ? new Literal(meant, true) : new UnknownPart("$' '", true);
  }

  private static boolean isSpecialParameter(char c) {
    return "@*#?-$!".indexOf(c) >= 0;
  }

  private Block parseParenthesizedBlock() throws SyntaxException {
    in.expect("(");
    in.enter();
    Block body = new CommandReader(in).parseBlock();
    in.leave();
    in.expect(")");
    return body;
  }

  /** Parses {@code ((…))}. */
  Word parseArithmetic() throws SyntaxException {
    int line = in.line;
    in.tryConsume("((");
    Parts parts = new Parts();
    in.enter();
    for (int open = 0; open > 0 || in.peek() != ')'; ) {
      if (in.atEnd()) {
        throw in.syntaxError("no ))");
      }
      open += in.peek() == '(' ? 1 : in.peek() == ')' ? -1 : 0;
      parseQuotedPart(parts, true);
    }
    in.leave();
    in.expect("))");
    return parts.readWord(line);
  }

  /** Parses the content of {@code ${ }}. */
  private Part parseBracedExpansion(boolean quoted) throws SyntaxException {
    char prefix = in.peek();
    int start = in.at;
    if ((prefix == '#' || prefix == '!') && in.peekRaw(1) != '}') {
      parseWordUntil("}", quoted);
      return new UnknownPart("${" + prefix + "…}", quoted && !mayExpandToArray(start));
    }
    String name = parseParameterName();
    if (in.peek() == '}') {
      return ParameterExpansion.of(name, quoted);
    }
    for (String operator : OPERATORS) {
      if (in.tryConsume(operator)) {
        boolean isPattern = operator.charAt(0) == '#' || operator.charAt(0) == '%';
        Word operand = parseWordUntil("}", operator.equals(":") || quoted && !isPattern);
        return new ParameterExpansion(name, operator, operand, quoted);
      }
    }
    char operator = in.peek();
    parseWordUntil("}", false);
    return new UnknownPart("${" + name + operator + "…}", quoted && !mayExpandToArray(start));
  }

  /**
   * Returns whether the text since {@code start} may expand to an array, such as
   * {@code ${names[@]}}.
   */
  private boolean mayExpandToArray(int start) {
    return in.text.substring(start, in.at).indexOf('@') >= 0;
  }

  private String parseParameterName() throws SyntaxException {
    String name = in.readIdentifier();
    if (!name.isEmpty()) {
      return name;
    }
    StringBuilder digits = new StringBuilder();
    while (in.peek() >= '0' && in.peek() <= '9') {
      digits.append(in.take());
    }
    if (digits.isEmpty() && !isSpecialParameter(in.peek())) {
      throw in.syntaxError("a bad substitution");
    }
    return digits.isEmpty() ? String.valueOf(in.take()) : digits.toString();
  }

  private void parseBackticks(Parts parts, boolean quoted) throws SyntaxException {
    in.take();
    int line = in.line;
    StringBuilder body = new StringBuilder();
    while (in.peekRaw() != '`') {
      char c = in.take();
      if (c == Cursor.END) {
        throw in.syntaxError("no closing `");
      }
      char next = in.peekRaw();
      if (c == '\\' && (next == '$' || next == '`' || next == '\\' || quoted && next == '"')) {
        c = in.take();
      }
      body.append(c);
    }
    in.take();
    in.enter();
    Cursor inner = in.nestedCursor(body.toString(), line);
    Block block = new CommandReader(inner).parseBlock();
    if (!inner.atEnd()) {
      throw inner.syntaxError("something unexpected in backticks");
    }
    in.leave();
    parts.add(new CommandSubstitution(block, quoted));
  }

  /** Reads the here-documents introduced on the previous line. */
  void readHereDocuments() throws SyntaxException {
    while (!in.pending.isEmpty()) {
      HereDocument here = in.pending.remove();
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
      here.lines = new WordReader(in.nestedCursor(body.toString(), first))
          .parseHereDocumentLines(here.quoted);
    }
  }

  private List<Word> parseHereDocumentLines(boolean isLiteral) throws SyntaxException {
    List<Word> lines = new ArrayList<>();
    while (in.peekRaw() != Cursor.END) {
      int line = in.line;
      Parts parts = new Parts();
      boolean ends = false;
      while (!ends && in.peekRaw() != Cursor.END) {
        ends = in.peekRaw() == '\n';
        if (isLiteral) {
          parts.add(in.take(), true);
        } else {
          parseQuotedPart(parts, false);
        }
      }
      lines.add(parts.readWord(line));
    }
    return List.copyOf(lines);
  }
}
