package io.github.kafkak3s.manifests.shell;

import io.github.kafkak3s.manifests.shell.Syntax.Block;
import io.github.kafkak3s.manifests.shell.Syntax.Choice;
import io.github.kafkak3s.manifests.shell.Syntax.FunctionDefinition;
import io.github.kafkak3s.manifests.shell.Syntax.Item;
import io.github.kafkak3s.manifests.shell.Syntax.Loop;
import io.github.kafkak3s.manifests.shell.Syntax.Node;
import io.github.kafkak3s.manifests.shell.Syntax.ParameterExpansion;
import io.github.kafkak3s.manifests.shell.Syntax.Pipeline;
import io.github.kafkak3s.manifests.shell.Syntax.Redirect;
import io.github.kafkak3s.manifests.shell.Syntax.Redirected;
import io.github.kafkak3s.manifests.shell.Syntax.Script;
import io.github.kafkak3s.manifests.shell.Syntax.Simple;
import io.github.kafkak3s.manifests.shell.Syntax.Subshell;
import io.github.kafkak3s.manifests.shell.Syntax.Test;
import io.github.kafkak3s.manifests.shell.Syntax.Word;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Parses shell command lists, pipelines and compound commands. */
final class CommandReader {
  private static final List<String> CLOSING =
      List.of("then", "else", "elif", "fi", "do", "done", "esac", "}");

  private static final Pattern JUMP = Pattern.compile("\\b(break|continue)\\b");

  private final Cursor in;
  private final WordReader words;
  private final SimpleReader simple;

  CommandReader(Cursor in) {
    this.in = in;
    words = new WordReader(in);
    simple = new SimpleReader(in);
  }

  /** Parses a whole script. As in a real shell, the commands before a syntax error are kept. */
  static Script script(String text) {
    Cursor in = new Cursor(text);
    CommandReader reader = new CommandReader(in);
    List<Item> items = new ArrayList<>();
    try {
      reader.items(items);
      if (!in.atEnd()) {
        throw in.problem("something unexpected");
      }
      reader.words.hereDocuments();
      return new Script(new Block(items), null, 0);
    } catch (SyntaxException problem) {
      return new Script(new Block(items), problem.getMessage(), problem.line);
    }
  }

  /** Parses commands up to a closing keyword or character, without consuming it. */
  Block block() throws SyntaxException {
    List<Item> items = new ArrayList<>();
    in.enter();
    items(items);
    in.leave();
    return new Block(items);
  }

  private void items(List<Item> items) throws SyntaxException {
    for (skipLines(); !isClosed(); skipLines()) {
      int start = in.at;
      Node node = andOr();
      boolean background = false;
      in.skipBlanks();
      if (in.lookingAt(";") && !in.lookingAt(";;") && !in.lookingAt(";&")) {
        in.tryConsume(";");
      } else if (in.lookingAt("&") && !in.lookingAt("&&")) {
        in.tryConsume("&");
        background = true;
      } else if (in.peek() == '\n') {
        newline();
      } else if (!isClosed()) {
        throw in.problem("something unexpected");
      }
      // If this command's text contains $?, record that the exit status of the previous command is
      // read. Later commands are not checked.
      if (!items.isEmpty()
          && in.text.substring(start, Math.min(in.at, in.text.length())).contains("$?")) {
        Item before = items.remove(items.size() - 1);
        items.add(new Item(before.node(), before.background(), true));
      }
      items.add(new Item(node, background, false));
    }
  }

  private boolean isClosed() {
    in.skipBlanks();
    char c = in.peek();
    if (c == Cursor.END || c == ')' || c == ';') {
      return true;
    }
    for (String word : CLOSING) {
      if (lookingAtWord(word)) {
        return true;
      }
    }
    return false;
  }

  private boolean lookingAtWord(String word) {
    return in.lookingAt(word) && Cursor.isMeta(in.raw(word.length()));
  }

  private boolean tryConsumeWord(String word) {
    return lookingAtWord(word) && in.tryConsume(word);
  }

  private void expectWord(String word) throws SyntaxException {
    in.skipBlanks();
    if (!tryConsumeWord(word)) {
      throw in.problem("no " + word);
    }
  }

  private void newline() throws SyntaxException {
    in.take();
    words.hereDocuments();
  }

  /** Skips blank lines and comments. */
  private void skipLines() throws SyntaxException {
    for (in.skipBlanks(); in.peek() == '\n'; in.skipBlanks()) {
      newline();
    }
  }

  private Node andOr() throws SyntaxException {
    Node list = pipeline();
    for (in.skipBlanks(); in.lookingAt("&&") || in.lookingAt("||"); in.skipBlanks()) {
      boolean isAnd = in.tryConsume("&&") || !in.tryConsume("||");
      skipLines();
      Node next = pipeline();
      list = new Choice(list, isAnd ? next : null, isAnd ? null : next, true);
    }
    return list;
  }

  private Node pipeline() throws SyntaxException {
    boolean negated = false;
    in.skipBlanks();
    while (tryConsumeWord("!")) {
      negated = !negated;
      in.skipBlanks();
    }
    List<Node> stages = new ArrayList<>();
    while (true) {
      Node stage = command();
      in.skipBlanks();
      stages.add(stage);
      if (in.lookingAt("||") || !in.tryConsume("|&") && !in.tryConsume("|")) {
        return stages.size() == 1 && !negated ? stage : new Pipeline(List.copyOf(stages), negated);
      }
      skipLines();
    }
  }

  private Node command() throws SyntaxException {
    in.skipBlanks();
    int line = in.line;
    in.enter();
    Node compound = compound(line);
    in.leave();
    if (compound == null) {
      return simple.command();
    }
    if (compound instanceof FunctionDefinition) {
      return compound;
    }
    List<Redirect> redirects = new ArrayList<>();
    for (Redirect next = simple.redirect(); next != null; next = simple.redirect()) {
      redirects.add(next);
    }
    return redirects.isEmpty() ? compound : new Redirected(compound, List.copyOf(redirects), line);
  }

  /** Parses a compound command or function definition. Returns null if a simple command follows. */
  private Node compound(int line) throws SyntaxException {
    if (in.lookingAt("((")) {
      return let(words.arithmetic(), line);
    }
    if (in.tryConsume("(")) {
      Block body = block();
      in.expect(")");
      return new Subshell(body);
    }
    if (tryConsumeWord("{")) {
      Block body = block();
      expectWord("}");
      return body;
    }
    if (tryConsumeWord("if")) {
      return ifCommand();
    }
    if (tryConsumeWord("while") || tryConsumeWord("until")) {
      return new Loop(block(), null, null, doBlock(), line);
    }
    if (tryConsumeWord("for") || in.lookingAt("for((") && in.tryConsume("for")) {
      return forCommand(line);
    }
    if (tryConsumeWord("case")) {
      in.skipBlanks();
      Word subject = words.word();
      skipLines();
      expectWord("in");
      Node choice = caseClauses(subject, line);
      return choice == null ? new Block(List.of()) : choice;
    }
    if (tryConsumeWord("[[")) {
      return new Test(tested(), line);
    }
    return definition();
  }

  /** Converts {@code ((expression))} to the equivalent {@code let} command. */
  private static Node let(Word expression, int line) {
    return new Simple(
        List.of(), List.of(Word.quoted("let", line), expression), List.of(), List.of(), line);
  }

  private Node definition() throws SyntaxException {
    int at = in.at;
    int line = in.line;
    boolean keyword = tryConsumeWord("function");
    in.skipBlanks();
    int start = in.at;
    while (Cursor.isNamePart(in.raw()) || "-.:".indexOf(in.raw()) >= 0 && in.at > start) {
      in.at++;
    }
    String name = in.text.substring(start, Math.min(in.at, in.text.length()));
    in.skipBlanks();
    boolean parentheses = !name.isEmpty() && in.tryConsume("(");
    if (parentheses) {
      in.skipBlanks();
      parentheses = in.tryConsume(")");
    }
    if (name.isEmpty() || !parentheses && !keyword) {
      in.at = at;
      in.line = line;
      return null;
    }
    skipLines();
    return new FunctionDefinition(name, command());
  }

  private Node ifCommand() throws SyntaxException {
    in.enter();
    Block condition = block();
    expectWord("then");
    Block then = block();
    Node otherwise;
    if (tryConsumeWord("elif")) {
      otherwise = ifCommand();
    } else {
      otherwise = tryConsumeWord("else") ? block() : null;
      expectWord("fi");
    }
    in.leave();
    return new Choice(condition, then, otherwise, false);
  }

  private Block doBlock() throws SyntaxException {
    skipLines();
    expectWord("do");
    Block body = block();
    expectWord("done");
    return body;
  }

  private Node forCommand(int line) throws SyntaxException {
    in.skipBlanks();
    if (in.lookingAt("((")) {
      Word header = words.arithmetic();
      in.skipBlanks();
      in.tryConsume(";");
      return new Loop(let(header, line), null, null, doBlock(), line);
    }
    String name = in.name();
    if (name.isEmpty()) {
      throw in.problem("no name after for");
    }
    skipLines();
    List<Word> items = new ArrayList<>();
    if (tryConsumeWord("in")) {
      for (in.skipBlanks(); !Cursor.isMeta(in.peek()); in.skipBlanks()) {
        items.add(words.word());
      }
    } else {
      items.add(new Word(List.of(ParameterExpansion.of("@", true)), line, 0));
    }
    in.skipBlanks();
    in.tryConsume(";");
    int start = in.at;
    Block body = doBlock();
    boolean mayEnd = JUMP.matcher(in.text).region(start, in.at).find();
    return new Loop(new Block(List.of()), name, mayEnd ? null : items, body, line);
  }

  /**
   * Parses the words up to {@code ]]}. Returns null if they use an operator that {@code [ ]} does
   * not have.
   */
  private List<Word> tested() throws SyntaxException {
    List<Word> tested = new ArrayList<>();
    boolean isPlain = true;
    for (skipLines(); !tryConsumeWord("]]"); skipLines()) {
      if ("&|<>()".indexOf(in.peek()) >= 0) {
        in.take();
        isPlain = false;
      } else if (Cursor.isMeta(in.peek())) {
        throw in.problem("no ]]");
      } else {
        tested.add(words.word());
      }
    }
    return isPlain ? List.copyOf(tested) : null;
  }

  /**
   * Parses the clauses of {@code case} into a chain of tests. Returns null if no clause remains.
   */
  private Node caseClauses(Word subject, int line) throws SyntaxException {
    skipLines();
    if (tryConsumeWord("esac")) {
      return null;
    }
    in.enter();
    in.tryConsume("(");
    Node test = null;
    boolean isAny = false;
    do {
      in.skipBlanks();
      Word pattern = words.word();
      isAny |= "*".equals(pattern.bare());
      Node next = new Test(List.of(subject, Word.quoted("=", line), pattern), line);
      test = test == null ? next : new Choice(test, null, next, true);
      in.skipBlanks();
    } while (in.tryConsume("|"));
    in.expect(")");
    Block body = block();
    in.skipBlanks();
    if (!in.tryConsume(";;")) {
      skipLines();
      if (!lookingAtWord("esac")) {
        throw in.problem("no ;;");
      }
    }
    Node rest = caseClauses(subject, line);
    in.leave();
    return isAny ? body : new Choice(test, body, rest, false);
  }
}
