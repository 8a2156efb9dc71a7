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
record ShellWordParser(Cursor cursor) {
  private static final List<String> EXPANSION_OPERATORS =
      List.of(":-", ":=", ":?", ":+", "##", "%%", "-", "=", "?", "+", "#", "%", ":");

  /** Matches candidates for bash brace expansion, such as {@code {a,b}} and {@code {0..2}}. */
  private static final Pattern BRACE_EXPANSION_CANDIDATE = Pattern.compile("\\{[^{}\\s;]*+}");

  private static final Pattern BRACE_EXPANSION_SEPARATOR = Pattern.compile(",|\\.\\.");

  /** Matches escapes that Java supports but shells do not. */
  private static final Pattern JAVA_ONLY_ESCAPE = Pattern.compile("\\\\[s\\n\\r]");

  /** Collects the parts of one word. */
  private static final class WordBuilder {
    private final List<Part> parts = new ArrayList<>();
    private final StringBuilder literal = new StringBuilder();
    private boolean quoted;
    private int breaks;

    void add(char c, boolean isQuoted) {
      if (!literal.isEmpty() && quoted != isQuoted) {
        flushLiteral();
      }
      quoted = isQuoted;
      literal.append(c);
      breaks += c == '\n' ? 1 : 0;
    }

    void add(Part part) {
      flushLiteral();
      parts.add(part);
    }

    void flushLiteral() {
      if (!literal.isEmpty()) {
        parts.add(new Literal(literal.toString(), quoted));
        literal.setLength(0);
      }
    }

    Word toWord(int line) {
      flushLiteral();
      return new Word(List.copyOf(parts), line, breaks);
    }
  }

  /** Parses a word up to whitespace, a newline or an operator. */
  Word readWord() throws SyntaxException {
    int line = cursor.line;
    WordBuilder parts = new WordBuilder();
    while (isAtWord()) {
      if (isAtProcessSubstitution()) {
        char direction = cursor.consumeRaw();
        parseParenthesizedBlock();
        parts.add(new UnknownPart(direction + "( )", false));
      } else {
        parseUnquotedPart(parts);
      }
    }
    return parts.toWord(line);
  }

  /** Returns whether a word comes next. */
  boolean isAtWord() {
    return !Cursor.isMetacharacter(cursor.peek()) || isAtProcessSubstitution();
  }

  private boolean isAtProcessSubstitution() {
    return (cursor.peek() == '<' || cursor.peek() == '>') && cursor.peekRaw(1) == '(';
  }

  /**
   * Parses a word up to the first of the given terminator characters that is outside nested quotes
   * and expansions. The terminator is not consumed.
   */
  private Word parseWordUntil(String terminators, boolean inQuotes) throws SyntaxException {
    int line = cursor.line;
    WordBuilder parts = new WordBuilder();
    cursor.enterNestedConstruct();
    while (terminators.indexOf(cursor.peek()) < 0) {
      if (cursor.atEnd()) {
        throw cursor.syntaxError("no " + terminators.charAt(terminators.length() - 1));
      }
      if (inQuotes) {
        parseQuotedPart(parts, true);
      } else {
        parseUnquotedPart(parts);
      }
    }
    cursor.leaveNestedConstruct();
    return parts.toWord(line);
  }

  private void parseUnquotedPart(WordBuilder parts) throws SyntaxException {
    switch (cursor.peek()) {
      case '\'' -> {
        cursor.consumeRaw();
        parts.add(new Literal("", true));
        while (cursor.peekRaw() != '\'') {
          if (cursor.peekRaw() == Cursor.END_OF_INPUT) {
            throw cursor.syntaxError("no closing '");
          }
          parts.add(cursor.consumeRaw(), true);
        }
        cursor.consumeRaw();
      }
      case '"' -> {
        cursor.consumeRaw();
        parseDoubleQuoted(parts);
      }
      case '\\' -> {
        char escape = cursor.consumeRaw();
        parts.add(cursor.peekRaw() == Cursor.END_OF_INPUT ? escape : cursor.consumeRaw(), true);
      }
      case '{' -> {
        Matcher braces =
            BRACE_EXPANSION_CANDIDATE.matcher(cursor.text).region(cursor.at, cursor.text.length());
        if (braces.lookingAt()
            && BRACE_EXPANSION_SEPARATOR.matcher(braces.group()).find()) {
          cursor.at = braces.end();
          parts.add(new UnknownPart("brace expansion", false));
        } else {
          parts.add(cursor.consumeRaw(), false);
        }
      }
      case '$' -> parseDollarExpansion(parts, false);
      case '`' -> parseBackticks(parts, false);
      default -> parts.add(cursor.consumeRaw(), false);
    }
  }

  private void parseDoubleQuoted(WordBuilder parts) throws SyntaxException {
    parts.add(new Literal("", true));
    cursor.enterNestedConstruct();
    while (cursor.peek() != '"') {
      if (cursor.atEnd()) {
        throw cursor.syntaxError("no closing \"");
      }
      parseQuotedPart(parts, true);
    }
    cursor.consumeRaw();
    cursor.leaveNestedConstruct();
  }

  /**
   * Parses one part of a double-quoted string or of a here-document. In a here-document, double
   * quotes are literal.
   */
  private void parseQuotedPart(WordBuilder parts, boolean inQuotes) throws SyntaxException {
    switch (cursor.peek()) {
      case '\\' -> {
        cursor.consumeRaw();
        char c = cursor.peekRaw();
        if (c != '$' && c != '`' && c != '\\' && !(inQuotes && c == '"')) {
          parts.add('\\', true);
        }
        if (c != Cursor.END_OF_INPUT) {
          parts.add(cursor.consumeRaw(), true);
        }
      }
      case '"' -> {
        // The inner quotes in "${a:-"b"}" toggle quoting but do not change the text.
        cursor.consumeRaw();
        if (!inQuotes) {
          parts.add('"', true);
        }
      }
      case '$' -> parseDollarExpansion(parts, true);
      case '`' -> parseBackticks(parts, true);
      default -> parts.add(cursor.consumeRaw(), true);
    }
  }

  private void parseDollarExpansion(WordBuilder parts, boolean quoted) throws SyntaxException {
    cursor.consumeRaw();
    char c = cursor.peek();
    if (c == '(') {
      parts.add(
          cursor.peekRaw(1) == '('
              ? new ArithmeticExpansion(parseArithmetic(), quoted)
              : new CommandSubstitution(parseParenthesizedBlock(), quoted));
    } else if (c == '{') {
      cursor.consumeRaw();
      cursor.enterNestedConstruct();
      parts.add(parseBracedExpansion(quoted));
      cursor.expect("}");
      cursor.leaveNestedConstruct();
    } else if (c == '\'' && !quoted) {
      cursor.consumeRaw();
      int start = cursor.at;
      while (cursor.peekRaw() != '\'' && cursor.peekRaw() != Cursor.END_OF_INPUT) {
        if (cursor.consumeRaw() == '\\') {
          cursor.consumeRaw();
        }
      }
      String text = cursor.text.substring(start, cursor.at);
      cursor.expect("'");
      parts.add(decodeEscapes(text));
    } else if (c == '"' && !quoted) {
      cursor.consumeRaw();
      parseDoubleQuoted(parts);
    } else if (Cursor.isNameStart(c)) {
      parts.add(ParameterExpansion.of(cursor.readIdentifier(), quoted));
    } else if (c >= '0' && c <= '9' || isSpecialParameter(c)) {
      parts.add(ParameterExpansion.of(String.valueOf(cursor.consumeRaw()), quoted));
    } else {
      parts.add('$', quoted);
    }
  }

  /** Decodes the escapes of {@code $'text'}. */
  private static Part decodeEscapes(String text) {
    String meant = ShellText.RAW_UNKNOWN;
    try {
      meant = JAVA_ONLY_ESCAPE.matcher(text).find() ? meant : text.translateEscapes();
    } catch (IllegalArgumentException e) {
      // The text has an escape that Java does not support, such as \x, so its value stays unknown.
    }
    return ShellText.isKnown(meant) ? new Literal(meant, true) : new UnknownPart("$' '", true);
  }

  private static boolean isSpecialParameter(char c) {
    return "@*#?-$!".indexOf(c) >= 0;
  }

  private Block parseParenthesizedBlock() throws SyntaxException {
    cursor.expect("(");
    cursor.enterNestedConstruct();
    Block body = new ShellCommandParser(cursor).parseBlock();
    cursor.leaveNestedConstruct();
    cursor.expect(")");
    return body;
  }

  /** Parses {@code ((…))}. */
  Word parseArithmetic() throws SyntaxException {
    int line = cursor.line;
    cursor.tryConsume("((");
    WordBuilder parts = new WordBuilder();
    cursor.enterNestedConstruct();
    for (int open = 0; open > 0 || cursor.peek() != ')'; ) {
      if (cursor.atEnd()) {
        throw cursor.syntaxError("no ))");
      }
      open += cursor.peek() == '(' ? 1 : cursor.peek() == ')' ? -1 : 0;
      parseQuotedPart(parts, true);
    }
    cursor.leaveNestedConstruct();
    cursor.expect("))");
    return parts.toWord(line);
  }

  /** Parses the content of {@code ${ }}. */
  private Part parseBracedExpansion(boolean quoted) throws SyntaxException {
    char prefix = cursor.peek();
    int start = cursor.at;
    if ((prefix == '#' || prefix == '!') && cursor.peekRaw(1) != '}') {
      parseWordUntil("}", quoted);
      return new UnknownPart("${" + prefix + "…}", quoted && !mayExpandToArray(start));
    }
    String name = parseParameterName();
    if (cursor.peek() == '}') {
      return ParameterExpansion.of(name, quoted);
    }
    for (String operator : EXPANSION_OPERATORS) {
      if (cursor.tryConsume(operator)) {
        boolean isPattern = operator.charAt(0) == '#' || operator.charAt(0) == '%';
        Word operand = parseWordUntil("}", operator.equals(":") || quoted && !isPattern);
        return new ParameterExpansion(name, operator, operand, quoted);
      }
    }
    char operator = cursor.peek();
    parseWordUntil("}", false);
    return new UnknownPart("${" + name + operator + "…}", quoted && !mayExpandToArray(start));
  }

  /**
   * Returns whether the text since {@code start} may expand to an array, such as
   * {@code ${names[@]}}.
   */
  private boolean mayExpandToArray(int start) {
    return cursor.text.substring(start, cursor.at).indexOf('@') >= 0;
  }

  private String parseParameterName() throws SyntaxException {
    String name = cursor.readIdentifier();
    if (!name.isEmpty()) {
      return name;
    }
    StringBuilder digits = new StringBuilder();
    while (cursor.peek() >= '0' && cursor.peek() <= '9') {
      digits.append(cursor.consumeRaw());
    }
    if (digits.isEmpty() && !isSpecialParameter(cursor.peek())) {
      throw cursor.syntaxError("a bad substitution");
    }
    return digits.isEmpty() ? String.valueOf(cursor.consumeRaw()) : digits.toString();
  }

  private void parseBackticks(WordBuilder parts, boolean quoted) throws SyntaxException {
    cursor.consumeRaw();
    int line = cursor.line;
    StringBuilder body = new StringBuilder();
    while (cursor.peekRaw() != '`') {
      char c = cursor.consumeRaw();
      if (c == Cursor.END_OF_INPUT) {
        throw cursor.syntaxError("no closing `");
      }
      char next = cursor.peekRaw();
      if (c == '\\' && (next == '$' || next == '`' || next == '\\' || quoted && next == '"')) {
        c = cursor.consumeRaw();
      }
      body.append(c);
    }
    cursor.consumeRaw();
    cursor.enterNestedConstruct();
    Cursor inner = cursor.nestedCursor(body.toString(), line);
    Block block = new ShellCommandParser(inner).parseBlock();
    if (!inner.atEnd()) {
      throw inner.syntaxError("something unexpected in backticks");
    }
    cursor.leaveNestedConstruct();
    parts.add(new CommandSubstitution(block, quoted));
  }

  /** Reads the here-documents introduced on the previous line. */
  void readHereDocuments() throws SyntaxException {
    while (!cursor.pending.isEmpty()) {
      HereDocument here = cursor.pending.remove();
      int first = cursor.line;
      StringBuilder body = new StringBuilder();
      while (cursor.at < cursor.text.length()) {
        int end = cursor.text.indexOf('\n', cursor.at);
        end = end < 0 ? cursor.text.length() : end;
        int start = cursor.at;
        while (here.stripsTabs && start < end && cursor.text.charAt(start) == '\t') {
          start++;
        }
        String line = cursor.text.substring(start, end);
        cursor.at = Math.min(end + 1, cursor.text.length());
        cursor.line++;
        if (line.equals(here.delimiter)) {
          break;
        }
        body.append(line).append('\n');
      }
      here.lines = new ShellWordParser(cursor.nestedCursor(body.toString(), first))
          .parseHereDocumentLines(here.quoted);
    }
  }

  private List<Word> parseHereDocumentLines(boolean isLiteral) throws SyntaxException {
    List<Word> lines = new ArrayList<>();
    while (cursor.peekRaw() != Cursor.END_OF_INPUT) {
      int line = cursor.line;
      WordBuilder parts = new WordBuilder();
      boolean ends = false;
      while (!ends && cursor.peekRaw() != Cursor.END_OF_INPUT) {
        ends = cursor.peekRaw() == '\n';
        if (isLiteral) {
          parts.add(cursor.consumeRaw(), true);
        } else {
          parseQuotedPart(parts, false);
        }
      }
      lines.add(parts.toWord(line));
    }
    return List.copyOf(lines);
  }
}
