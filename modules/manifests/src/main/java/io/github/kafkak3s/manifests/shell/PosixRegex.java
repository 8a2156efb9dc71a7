package io.github.kafkak3s.manifests.shell;

import io.github.kafkak3s.core.diagnostics.ReadCountingCharSequence;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * A subset of POSIX regular expressions: literals, bracket expressions, groups, alternation and
 * single-character repetition. An unknown part of the input counts as one character, which only
 * {@code .} and negated bracket expressions match.
 */
final class PosixRegex {
  private static final int MAX_LENGTH = 1_000;

  private final Pattern pattern;
  private final boolean alternates;

  private PosixRegex(Pattern pattern, boolean alternates) {
    this.pattern = pattern;
    this.alternates = alternates;
  }

  /** Parses a regular expression. Returns null if it is outside the supported subset. */
  static PosixRegex parse(String text, boolean extended) {
    if (text.length() > MAX_LENGTH || !ShellText.isKnown(text)) {
      return null;
    }
    JavaSyntaxTranslator translation = new JavaSyntaxTranslator(text, extended);
    try {
      return translation.translate()
          ? new PosixRegex(
              Pattern.compile(translation.out.toString(), Pattern.DOTALL), translation.alternates)
          : null;
    } catch (PatternSyntaxException e) {
      return null;
    }
  }

  /**
   * Converts a glob pattern. Returns null if the pattern is unknown or has a bracket expression.
   *
   * @param quantifier the quantifier for {@code *}: {@code *} for the longest match, {@code *?} for
   *     the shortest
   * @param prefix a Java regular expression to prepend
   * @param suffix a Java regular expression to append
   */
  static PosixRegex fromGlob(ShellField field, String quantifier, String prefix, String suffix) {
    String text = field.raw();
    if (!ShellText.isKnown(text) || field.isGlob() && text.contains("[")) {
      return null;
    }
    StringBuilder out = new StringBuilder(prefix);
    for (char c : text.toCharArray()) {
      if (field.isGlob() && (c == '*' || c == '?')) {
        out.append(c == '*' ? "." + quantifier : ".");
      } else {
        out.append(c < 0x80 && !Cursor.isNamePart(c) ? "\\" : "").append(c);
      }
    }
    return new PosixRegex(Pattern.compile(out + suffix, Pattern.DOTALL), false);
  }

  /** Returns whether Java's first match is also the longest match, as POSIX requires. */
  boolean findsLongestMatch() {
    return !alternates;
  }

  /**
   * Returns a matcher that subtracts each character it reads from the work budget, so that slow
   * matches are aborted.
   */
  Matcher matcher(String text, RunBudget budget) {
    return pattern.matcher(new ReadCountingCharSequence(text, () -> budget.chargeForCharacters(1)));
  }

  /** Translates a POSIX regular expression to Java syntax. */
  private static final class JavaSyntaxTranslator {
    private final String text;
    private final boolean extended;
    private final StringBuilder out = new StringBuilder();
    private boolean alternates;
    private int at;
    private int open;

    /** Whether the previous token is a character or bracket expression, which may be repeated. */
    private boolean isUnit;

    /** Whether the position is at the start of the expression, a group or an alternative. */
    private boolean isStart = true;

    JavaSyntaxTranslator(String text, boolean extended) {
      this.text = text;
      this.extended = extended;
    }

    boolean translate() {
      boolean isFollowed = true;
      while (isFollowed && at < text.length()) {
        char c = text.charAt(at++);
        boolean escaped = c == '\\';
        if (escaped) {
          if (at == text.length()) {
            return false;
          }
          c = text.charAt(at++);
        }
        boolean special = "(){}|+?".indexOf(c) >= 0 && escaped != extended;
        isFollowed = special || !escaped && c == '*'
            ? translateOperator(c)
            : escaped ? translateEscape(c) : translateUnescapedCharacter(c);
      }
      return isFollowed && open == 0;
    }

    private boolean translateOperator(char c) {
      boolean repeats = "*+?".indexOf(c) >= 0;
      open += c == '(' ? 1 : c == ')' ? -1 : 0;
      alternates |= c == '|';
      out.append(c);
      // Reject repeated groups and a leading *, whose behaviour differs between POSIX and Java.
      boolean isFollowed = c != '{' && c != '}' && open >= 0 && (!repeats || isUnit);
      isUnit = false;
      isStart = c == '(' || c == '|';
      return isFollowed;
    }

    private boolean translateEscape(char c) {
      isUnit = true;
      isStart = false;
      out.append('\\').append(c);
      return "sSwW".indexOf(c) >= 0 || c < 0x80 && !Cursor.isNamePart(c) && "<>`'".indexOf(c) < 0;
    }

    private boolean translateUnescapedCharacter(char c) {
      // In a basic regular expression, ^ and $ are anchors only at the start and end.
      boolean isAnchor = c == '^' && (extended || isStart)
          || c == '$' && (extended || at == text.length() || isAtEndOfGroupOrAlternative());
      isUnit = !isAnchor;
      isStart = false;
      if (c == '[') {
        return translateBracketExpression();
      }
      if (isAnchor) {
        out.append(c == '^' ? "^" : "\\z");
        return true;
      }
      out.append(c < 0x80 && c != '.' && !Cursor.isNamePart(c) ? "\\" : "").append(c);
      return true;
    }

    private boolean isAtEndOfGroupOrAlternative() {
      return text.startsWith("\\)", at) || text.startsWith("\\|", at);
    }

    /**
     * Translates a bracket expression. Returns false if it contains a character class or a
     * backslash escape. The exception is a backslash before {@code s}, which is treated as a
     * literal backslash.
     */
    private boolean translateBracketExpression() {
      boolean isNegated = text.startsWith("^", at);
      at += isNegated ? 1 : 0;
      int end = text.indexOf(']', at + 1);
      if (end < 0 || text.substring(at, end).matches("(?s).*(\\[[:.=]|\\\\(?!s)).*")) {
        return false;
      }
      out.append(isNegated ? "[^" : "[");
      for (int i = at; i < end; i++) {
        char c = text.charAt(i);
        boolean isRange = c == '-' && i > at && i + 1 < end;
        out.append(!isRange && c < 0x80 && !Cursor.isNamePart(c) ? "\\" : "").append(c);
      }
      out.append(']');
      at = end + 1;
      return true;
    }
  }
}
