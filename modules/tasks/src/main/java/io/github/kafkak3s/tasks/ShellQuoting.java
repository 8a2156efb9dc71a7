package io.github.kafkak3s.tasks;

import java.util.regex.Pattern;

/** Quotes the arguments of printed commands, so that Bash, zsh and PowerShell read them alike. */
public final class ShellQuoting {
  private static final Pattern PLAIN_WORD = Pattern.compile("[\\w./][\\w./:=@%+~-]*");

  /** PowerShell splits an option at a dot or a colon. */
  private static final Pattern PLAIN_OPTION = Pattern.compile("-[\\w/=-]*");

  private static final Pattern EXPANDED_IN_DOUBLE_QUOTES = Pattern.compile("[$`!\"]");

  /** Matches an unquoted property of this plugin, without the punctuation of its sentence. */
  private static final Pattern PROPERTY = Pattern.compile("(?<![^\\s(])-Dkafka-k3s\\.[\\w.]*\\w"
      + "(=(<[\\w ]+>|[\\p{L}\\w./:=,@%+~-]*[\\p{L}\\w/]|\\.))?(?=[.,;:)]*(\\s|$))");

  private ShellQuoting() {}

  /** Returns an argument as the user must type it. */
  public static String quoteIfNeeded(String argument) {
    if (PLAIN_WORD.matcher(argument).matches() || PLAIN_OPTION.matcher(argument).matches()) {
      return argument;
    }
    if (EXPANDED_IN_DOUBLE_QUOTES.matcher(argument).find()) {
      // The shells have no common escape for an apostrophe, so use the POSIX form.
      return "'" + argument.replace("'", "'\\''") + "'";
    }
    return '"' + argument + '"';
  }

  /** Quotes each {@code -Dkafka-k3s.*} argument in a message, unless it is already quoted. */
  public static String quoteProperties(String message) {
    return PROPERTY.matcher(message).replaceAll("\"$0\"");
  }
}
