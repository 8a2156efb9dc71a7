package io.github.kafkak3s.manifests.shell;

import java.util.Iterator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Simulates {@code echo} and {@code printf}. */
record PrintCommands(RunState run) {
  /**
   * Matches the backslash escapes and options that {@code echo} handles differently across shells.
   */
  private static final Pattern NON_PORTABLE_ECHO_SYNTAX =
      Pattern.compile("\\\\[\\\\abcefnrtvxuU0-7]|^-[neE]*[eE][neE]*$");

  void echo(List<ShellField> arguments) {
    run.state.status = 0;
    boolean isOpen = !arguments.isEmpty() && arguments.get(0).raw().equals("-n");
    StreamContent out = StreamContent.EMPTY;
    boolean mayVanish = false;
    int first = isOpen ? 1 : 0;
    for (int i = first; i < arguments.size(); i++) {
      ShellField argument = arguments.get(i);
      String text = argument.isGlob() ? ShellText.RAW_UNKNOWN : argument.raw();
      if (NON_PORTABLE_ECHO_SYNTAX.matcher(text).find()) {
        run.recordUnknownValue(
            "echo with a backslash or an option, which shells print in different ways");
        writeUnknownLines(echoedText(arguments));
        return;
      }
      ScriptLine position = new ScriptLine(run.source, argument.line);
      // An unknown argument may expand to no word at all, so echo may not print a space next to it.
      boolean isAny = argument.many && text.equals(ShellText.RAW_UNKNOWN);
      if (i > first && !isAny && !mayVanish) {
        out = out.plus(StreamContent.of(" ", position));
      }
      mayVanish = isAny;
      out = out.plus(withSourceLines(text, argument, position));
    }
    run.writeToStdout(isOpen ? out : out.plus(StreamContent.of("\n", run.currentScriptLine())));
  }

  private static String echoedText(List<ShellField> arguments) {
    return arguments.stream()
        .map(argument -> argument.isGlob() ? ShellText.RAW_UNKNOWN : argument.raw())
        .dropWhile(word -> word.matches("-[neE]+"))
        .collect(Collectors.joining(" "))
        .replace("\\n", "\n");
  }

  /** Prints unknown lines. Each can only start like a line of the text, up to its first escape. */
  private void writeUnknownLines(String text) {
    List<String> starts = ShellText.lines(text).stream()
        .filter(line -> !line.isEmpty())
        .map(line -> line.replaceFirst("[\\\\\0].*|$", ShellText.RAW_UNKNOWN))
        .toList();
    run.writeToStdout(StreamContent.anyOf(starts, run.currentScriptLine()));
  }

  /**
   * Attaches source locations to printed text. If the text comes from a multi-line argument with
   * the same number of lines, each output line points to the corresponding script line.
   */
  private StreamContent withSourceLines(String text, ShellField argument, ScriptLine position) {
    String[] parts = text.split("\n", -1);
    if (parts.length == 1 || parts.length - 1 != argument.breaks) {
      return StreamContent.of(text, position);
    }
    StreamContent.LineBuilder lines = new StreamContent.LineBuilder();
    int last = parts.length - 1;
    for (int i = 0; i < last; i++) {
      lines.add(parts[i], new ScriptLine(run.source, argument.line + i));
    }
    return lines
        .build()
        .plus(StreamContent.of(parts[last], new ScriptLine(run.source, argument.line + last)));
  }

  /** Simulates {@code printf}. Only literal text and {@code %s} are supported in the format. */
  void printf(List<ShellField> arguments) {
    List<String> words = SimpleCommandRunner.rawTextsOf(arguments);
    run.state.status = 0;
    String format = words.isEmpty() ? "%" : words.get(0).replace("\\n", "\n");
    String[] texts = format.split("%s", -1);
    if (String.join("", texts).matches("(?s)-.*|.*[%\\\\\0].*")
        || SimpleCommandRunner.hasUnknownWordCount(arguments)) {
      run.recordUnknownValue("the format of printf");
      boolean mayAddLines = format.startsWith("-")
          || words.stream().skip(1).anyMatch(word -> word.contains("\n") || word.contains("\\"));
      writeUnknownLines(mayAddLines ? ShellText.RAW_UNKNOWN : format.replace('%', '\\'));
      if (words.contains("-v")) {
        run.markVariablesUnknown(String.join(" ", words));
      }
      return;
    }
    Iterator<String> values = words.listIterator(1);
    StringBuilder out = new StringBuilder();
    do {
      run.budget.chargeForCharacters(format.length());
      out.append(texts[0]);
      for (int i = 1; i < texts.length; i++) {
        out.append(values.hasNext() ? values.next() : "").append(texts[i]);
      }
    } while (texts.length > 1 && values.hasNext());
    String text = run.budget.chargeForText(ShellText.collapseUnknownParts(out.toString()));
    run.writeToStdout(withSourceLines(text, arguments.get(0), run.currentScriptLine()));
  }
}
