package io.github.kafkak3s.core.yaml;

import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Formats strings so that every YAML 1.1 and 1.2 parser reads them back unchanged, including
 * SnakeYAML, PyYAML and go-yaml (used by kubectl, Kustomize, Argo CD and Flux). Strings are
 * double-quoted if any parser could misread them. The rules err on the side of quoting.
 */
final class YamlText {
  private static final Set<String> RESERVED_WORDS =
      Set.of("y", "n", "yes", "no", "on", "off", "true", "false", "null", "nan", "inf", "infinity");

  private static final int MAX_WORD_LENGTH = 8;

  /**
   * Matches anything that a parser could read as a number or date: digits with {@code _ , . :}
   * (YAML 1.1 reads {@code 12:30:45} as base 60 and {@code 1.2.3} as a float), exponents, {@code 0b
   * 0o 0x} prefixes, Go's hexadecimal floats, infinities and date prefixes.
   */
  private static final Pattern NUMBER = Pattern.compile("[-+]?[0-9_,.:]+([eE][-+]?[0-9_]*)?"
      + "|[-+]?0[bBoO][0-9_]*"
      + "|[-+]?0[xX][0-9a-fA-F_.]*([pP][-+]?[0-9_]*)?"
      + "|[-+]?\\.?([iI][nN][fF]([iI][nN][iI][tT][yY])?|[nN][aA][nN])"
      + "|[0-9]{4}-[0-9]{1,2}-[0-9]{1,2}.*");

  private YamlText() {}

  /** Returns the text on one line, plain or in double quotes. */
  static String formatOnOneLine(String text) {
    return canBeUnquoted(text) ? text : doubleQuote(text);
  }

  /**
   * Returns whether a multi-line string can be written as a {@code |} block. Tabs and trailing
   * spaces rule this out, because Kustomize would rewrite the block as a quoted line.
   */
  static boolean fitsLiteralBlock(String text) {
    if (text.indexOf('\n') < 0 || text.charAt(0) == '\n') {
      return false;
    }
    char previous = '\n';
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == '\n' ? previous == ' ' : c < ' ' || c >= 0x7F && needsEscape(text.codePointAt(i))) {
        return false;
      }
      if (Character.isHighSurrogate(c)) {
        i++;
      }
      previous = c;
    }
    return previous != ' ';
  }

  private static boolean canBeUnquoted(String text) {
    if (text.isEmpty() || !hasSafeUnquotedStart(text)) {
      return false;
    }
    char previous = ' ';
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c < ' ' || c > '~' || c == '#' && previous == ' ' || c == ' ' && previous == ':') {
        return false;
      }
      previous = c;
    }
    return previous != ' ' && previous != ':' && !looksLikeNonString(text);
  }

  /**
   * Returns whether the first characters of the string allow it to be written without quotes. This
   * check is stricter about indicator characters than YAML requires.
   */
  private static boolean hasSafeUnquotedStart(String text) {
    char first = text.charAt(0);
    if (isLetterOrDigit(first)) {
      return true;
    }
    return switch (first) {
      case '/', '_', '$', '(' -> true;
      case '-' ->
        text.length() > 1
            && !text.startsWith("---")
            && (text.charAt(1) == '-' || isLetterOrDigit(text.charAt(1)));
      case '.' -> text.length() > 1 && isLetter(text.charAt(1));
      default -> false;
    };
  }

  private static boolean looksLikeNonString(String text) {
    return isLetter(text.charAt(0))
        ? text.length() <= MAX_WORD_LENGTH && RESERVED_WORDS.contains(text.toLowerCase(Locale.ROOT))
        : NUMBER.matcher(text).matches();
  }

  private static boolean isLetterOrDigit(char c) {
    return isLetter(c) || c >= '0' && c <= '9';
  }

  private static boolean isLetter(char c) {
    return c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z';
  }

  /** Double-quotes a string, using only JSON-compatible escapes. */
  static String doubleQuote(String text) {
    StringBuilder out = new StringBuilder(text.length() + 8).append('"');
    for (int i = 0; i < text.length(); i += Character.charCount(text.codePointAt(i))) {
      int c = text.codePointAt(i);
      switch (c) {
        case '"' -> out.append("\\\"");
        case '\\' -> out.append("\\\\");
        case '\n' -> out.append("\\n");
        case '\r' -> out.append("\\r");
        case '\t' -> out.append("\\t");
        default -> {
          if (needsEscape(c)) {
            out.append("\\u").append("%04X".formatted(c));
          } else {
            out.appendCodePoint(c);
          }
        }
      }
    }
    return out.append('"').toString();
  }

  /**
   * Returns whether a character must be escaped: non-printable characters, line breaks other than
   * LF, and invisible characters such as zero-width or bidirectional controls. The ranges are fixed
   * because Unicode tables vary between Java releases.
   *
   * @throws IllegalArgumentException if it is an unpaired surrogate, which cannot be encoded
   */
  private static boolean needsEscape(int c) {
    if (c >= 0xD800 && c <= 0xDFFF) {
      throw new IllegalArgumentException("half a surrogate pair: U+%04X".formatted(c));
    }
    return c < 0x20
        || c >= 0x7F && c <= 0xA0
        || c == 0xAD
        || c == 0x061C
        || c >= 0x2000 && c <= 0x200F
        || c >= 0x2028 && c <= 0x202F
        || c >= 0x205F && c <= 0x206F
        || c == 0x3000
        || c == 0xFEFF
        || c == 0xFFFE
        || c == 0xFFFF;
  }
}
