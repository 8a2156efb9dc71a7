package io.github.kafkak3s.manifests.shell;

import io.github.kafkak3s.manifests.shell.Syntax.Assignment;
import io.github.kafkak3s.manifests.shell.Syntax.HereDocument;
import io.github.kafkak3s.manifests.shell.Syntax.Literal;
import io.github.kafkak3s.manifests.shell.Syntax.Node;
import io.github.kafkak3s.manifests.shell.Syntax.Part;
import io.github.kafkak3s.manifests.shell.Syntax.Redirect;
import io.github.kafkak3s.manifests.shell.Syntax.SimpleCommand;
import io.github.kafkak3s.manifests.shell.Syntax.UnknownPart;
import io.github.kafkak3s.manifests.shell.Syntax.Word;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses simple commands: assignments, words and redirections. */
final class SimpleCommandParser {
  /** The builtins whose arguments may be assignments. */
  static final Set<String> DECLARATION_BUILTINS =
      Set.of("export", "readonly", "local", "declare", "typeset");

  /** The redirection operators, longest first so that a prefix does not match too early. */
  private static final List<String> REDIRECTION_OPERATORS =
      List.of("&>>", "<<<", "<<-", "&>", ">>", ">|", ">&", "<<", "<>", "<&", ">", "<");

  private static final Pattern ARRAY_SUBSCRIPT = Pattern.compile("\\[[^]\\s]{0,200}+](?=\\+?=)");

  private final Cursor in;
  private final ShellWordParser words;

  SimpleCommandParser(Cursor in) {
    this.in = in;
    words = new ShellWordParser(in);
  }

  Node parseCommand() throws SyntaxException {
    List<Assignment> assignments = new ArrayList<>();
    List<Word> arguments = new ArrayList<>();
    List<Assignment> declared = new ArrayList<>();
    List<Redirect> redirects = new ArrayList<>();
    int line = in.line;
    boolean declares = false;
    while (true) {
      Redirect redirect = parseRedirect();
      if (redirect != null) {
        redirects.add(redirect);
        continue;
      }
      if (!words.isAtWord()) {
        break;
      }
      Assignment assignment = arguments.isEmpty() || declares ? parseAssignment() : null;
      if (assignment != null) {
        (arguments.isEmpty() ? assignments : declared).add(assignment);
        continue;
      }
      Word word = words.readWord();
      String bare = word.unquotedLiteralText();
      declares |= arguments.isEmpty() && bare != null && DECLARATION_BUILTINS.contains(bare);
      arguments.add(word);
    }
    if (assignments.isEmpty() && arguments.isEmpty() && redirects.isEmpty()) {
      throw in.syntaxError("something unexpected");
    }
    return new SimpleCommand(
        List.copyOf(assignments),
        List.copyOf(arguments),
        List.copyOf(declared),
        List.copyOf(redirects),
        line);
  }

  /** Parses {@code name=…}. Returns null and consumes nothing if no assignment follows. */
  private Assignment parseAssignment() throws SyntaxException {
    int at = in.at;
    int line = in.line;
    String name = in.readIdentifier();
    Matcher item = ARRAY_SUBSCRIPT
        .matcher(in.text)
        .region(Math.min(in.at, in.text.length()), in.text.length());
    boolean isItem = !name.isEmpty() && item.lookingAt();
    in.at = isItem ? item.end() : in.at;
    boolean appends = in.peekRaw() == '+' && in.peekRaw(1) == '=';
    if (name.isEmpty() || in.peekRaw() != '=' && !appends) {
      in.at = at;
      in.line = line;
      return null;
    }
    in.at += appends ? 2 : 1;
    Word unknown = new Word(List.of(new UnknownPart("a list", false)), line, 0);
    if (in.tryConsume("(")) {
      skipArrayLiteral();
      return new Assignment(name, appends, unknown);
    }
    Word value = words.readWord();
    return new Assignment(name, appends, isItem ? unknown : value);
  }

  private void skipArrayLiteral() throws SyntaxException {
    for (in.skipWhitespace(); !in.tryConsume(")"); in.skipWhitespace()) {
      if (in.peek() == '\n') {
        in.consumeRaw();
      } else if (Cursor.isMetacharacter(in.peek())) {
        throw in.syntaxError("no )");
      } else {
        words.readWord();
      }
    }
  }

  /** Parses a redirection. Returns null and consumes only whitespace if none follows. */
  Redirect parseRedirect() throws SyntaxException {
    in.skipWhitespace();
    int line = in.line;
    int at = in.at;
    int descriptor = -1;
    if (in.peekRaw() >= '0'
        && in.peekRaw() <= '9'
        && (in.peekRaw(1) == '<' || in.peekRaw(1) == '>')) {
      descriptor = in.consumeRaw() - '0';
    }
    String operator = null;
    for (String each : REDIRECTION_OPERATORS) {
      if (in.lookingAt(each) && !(each.length() == 1 && in.peekRaw(1) == '(' && descriptor < 0)) {
        operator = each;
        break;
      }
    }
    if (operator == null) {
      in.at = at;
      return null;
    }
    in.tryConsume(operator);
    in.skipWhitespace();
    if (!words.isAtWord()) {
      throw in.syntaxError("nothing after " + operator);
    }
    Word target = words.readWord();
    if (!operator.equals("<<") && !operator.equals("<<-")) {
      return new Redirect(descriptor, operator, target, null, line);
    }
    StringBuilder delimiter = new StringBuilder();
    boolean quoted = false;
    for (Part part : target.parts()) {
      if (!(part instanceof Literal literal)) {
        throw in.syntaxError("an expansion in the end marker of a here-document");
      }
      delimiter.append(literal.text());
      quoted |= literal.quoted();
    }
    HereDocument here = new HereDocument(delimiter.toString(), quoted, operator.equals("<<-"));
    in.pending.add(here);
    return new Redirect(descriptor, operator, target, here, line);
  }
}
