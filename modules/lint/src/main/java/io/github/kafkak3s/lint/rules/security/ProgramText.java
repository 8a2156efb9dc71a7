package io.github.kafkak3s.lint.rules.security;

import io.github.kafkak3s.manifests.shell.OpaqueProgram;
import java.util.BitSet;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Distinguishes literals from expressions in a text that may be source code. In a properties file
 * or a shell script, {@code password=word} sets a literal. In Python, it reads a variable.
 */
final class ProgramText {
  private static final Pattern SOURCE_FILE =
      Pattern.compile(".*\\.(?:cs|go|groovy|java|[cm]?js|kts?|lua|php|pl|py|rb|rs|scala|ts)");
  private static final Pattern CONFIG_FILE = Pattern.compile(".*\\.(?:conf|env|ini|properties)");

  /** Matches a program name before inline code or a here-document, and captures the name. */
  private static final Pattern INLINE_CALL =
      Pattern.compile("(?<![\\w./-])([\\w./-]++) (?:-\\w )?(?:-[cer] |- |<<)");

  private static final Pattern DECLARATION =
      Pattern.compile("(?m)^[ \\t]*+(?:import|from \\S++ import|def|const|require) [\\w{'\"]");
  private static final Pattern STRING_LITERAL = Pattern.compile(
      "(?s)\"\"\".*?\"\"\"|'''.*?'''|`[^`]*+`|\"(?:[^\"\\\\\n]++|\\\\.)*+\"|'(?:[^'\\\\\n]++|\\\\.)*+'");
  private static final Pattern LITERAL_START = Pattern.compile("[bru]{0,2}\\\\?[\"'`]|[0-9]");

  /** Matches a name with its attributes. Group 1 is the name, and group 2 a call or an index. */
  private static final Pattern REFERENCE =
      Pattern.compile("(?:await )?([A-Za-z_]\\w*+)(?:\\.\\w++)*+([(\\[])?");

  /** Matches an assignment or an import, and captures the name that it defines. */
  private static final Pattern DEFINITION = Pattern.compile(
      "(?m)(?:(?:^|;|\\b(?:const|let|var) )[ \\t]*+(?=\\w++ *+=)|\\b(?:import|as) )(\\w++)");

  private final String text;
  private final boolean isProgram;
  private final boolean hasEmbeddedProgram;
  private final BitSet insideStrings = new BitSet();
  private final Set<String> variables = new HashSet<>(Set.of("process", "self", "this"));

  /**
   * Classifies a text.
   *
   * @param name the ConfigMap key or variable that holds the text, or an empty string
   * @param text the text without comments
   * @param isKnownProgram whether an interpreter is known to run the whole text
   */
  ProgramText(String name, String text, boolean isKnownProgram) {
    this.text = text;
    isProgram = isKnownProgram || SOURCE_FILE.matcher(name).matches();
    hasEmbeddedProgram = !CONFIG_FILE.matcher(name).matches()
        && (DECLARATION.matcher(text).find()
            || INLINE_CALL
                .matcher(text)
                .results()
                .anyMatch(call -> OpaqueProgram.isInterpreter(call.group(1))));
    if (isProgram) {
      STRING_LITERAL
          .matcher(text)
          .results()
          .forEach(string -> insideStrings.set(string.start() + 1, string.end() - 1));
    } else if (hasEmbeddedProgram) {
      DEFINITION.matcher(text).results().forEach(each -> variables.add(each.group(1)));
    }
  }

  /** Returns whether the value after the {@code =} at the given index is computed at run time. */
  boolean assignsExpression(int equalsSign) {
    int start = equalsSign + 1;
    if (insideStrings.get(equalsSign)) {
      // The string ends here in "password=" + value.
      return !insideStrings.get(start);
    }
    while (text.startsWith(" ", start)) {
      start++;
    }
    if (isProgram) {
      return !LITERAL_START.matcher(text).region(start, text.length()).lookingAt();
    }
    // In a script that embeds a program, a bare word can still be a password.
    Matcher reference = REFERENCE.matcher(text).region(start, text.length());
    return hasEmbeddedProgram
        && reference.lookingAt()
        && (reference.group(2) != null || variables.contains(reference.group(1)));
  }
}
