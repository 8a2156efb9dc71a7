package io.github.kafkak3s.lint.rules.security;

import io.github.kafkak3s.manifests.shell.OpaqueProgram;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds passwords in text. Recognizes {@code password=…} in properties files, JAAS configurations
 * and command lines, and {@code user_<name>=…} in the login modules of Kafka and ZooKeeper.
 * Comments are skipped.
 */
final class PasswordFinder {
  private static final String PASSWORD_KEYWORD = "password";
  private static final String JAAS_USER_PREFIX = "user_";
  private static final String LOGIN_MODULE_KEYWORD = "loginmodule";

  private static final Pattern KEY_ASSIGNMENT =
      Pattern.compile("(?<![\\p{L}\\p{N}_.@-])([\\p{L}\\p{N}_.@-]++) *=");

  /**
   * Matches a comment in a script or in a YAML, properties, INI, JAAS or XML file, and captures it
   * as group 1. Quoted text is matched too, so that comment characters inside quotes are not
   * mistaken for comments.
   */
  private static final Pattern COMMENT = Pattern.compile("\"[^\"\n]*+\"|'[^'\n]*+'"
      + "|((?m:^)[ \t]*+[!;].*|(?<!\\S)(?<!= )(?:#|//).*"
      + "|(?<!\\S)/\\*[\\s*](?s:.*?)(?:\\*/|\\z)|<!--(?s:.*?)(?:-->|\\z))");

  private PasswordFinder() {}

  /**
   * A password found in the text.
   *
   * @param value the password without quotes
   * @param line the 1-based line number
   * @param text the content of that line
   */
  record FoundPassword(String value, int line, String text) {}

  /**
   * Returns the passwords in a text, in order of appearance.
   *
   * @param key the ConfigMap key or variable that holds the text, or an empty string
   * @param isInlineCode whether the text is the code argument of an interpreter
   */
  static List<FoundPassword> findPasswords(String key, String text, boolean isInlineCode) {
    String lower = text.toLowerCase(Locale.ROOT);
    boolean isJaas = lower.contains(LOGIN_MODULE_KEYWORD);
    List<FoundPassword> found = new ArrayList<>();
    if (!isJaas && !lower.contains(PASSWORD_KEYWORD)) {
      return found;
    }
    String content = withoutComments(text);
    ProgramText program =
        new ProgramText(key, content, isInlineCode || OpaqueProgram.isInAnotherLanguage(text));
    int number = 0;
    int lineStart = 0;
    for (String line : content.split("\n", -1)) {
      number++;
      Matcher option = KEY_ASSIGNMENT.matcher(line);
      while (option.find()) {
        String name = option.group(1).toLowerCase(Locale.ROOT);
        String value = readValueAt(line, option.end());
        if (!value.isEmpty()
            && !program.assignsExpression(lineStart + option.end() - 1)
            && (name.endsWith(PASSWORD_KEYWORD) || isJaas && name.startsWith(JAAS_USER_PREFIX))) {
          found.add(new FoundPassword(value, number, line));
        }
      }
      lineStart += line.length() + 1;
    }
    return found;
  }

  /** Removes comments but keeps their line breaks, so that line numbers do not change. */
  private static String withoutComments(String text) {
    return COMMENT
        .matcher(text)
        .replaceAll(match -> match.group(1) == null ? "$0" : match.group().replaceAll("[^\n]", ""));
  }

  private static String readValueAt(String text, int from) {
    int start = from;
    while (start < text.length() && (text.charAt(start) == ' ' || text.charAt(start) == '\\')) {
      start++;
    }
    char quote = start < text.length() ? text.charAt(start) : ' ';
    boolean isQuoted = quote == '"' || quote == '\'';
    String ends = isQuoted ? "\\" + quote : "\\ ;,";
    int end = isQuoted ? start + 1 : start;
    while (end < text.length() && ends.indexOf(text.charAt(end)) < 0) {
      end++;
    }
    return text.substring(isQuoted ? start + 1 : start, end);
  }
}
