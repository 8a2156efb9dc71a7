package io.github.kafkak3s.manifests.shell;

import io.github.kafkak3s.manifests.shell.Sed.Edit;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Parses a {@code sed} script that consists of {@code s} and {@code /…/d} commands. */
final class SedScriptParser {
  /** Matches replacement escapes that are not portable or that insert a newline. */
  private static final Pattern LETTER_ESCAPE =
      Pattern.compile("(?<!\\\\)(\\\\\\\\)*\\\\[A-Za-z\n]");

  private final String text;
  private final boolean extended;
  private int at;

  SedScriptParser(String text, boolean extended) {
    this.text = text;
    this.extended = extended;
  }

  /** Returns the commands, or null if any command is unsupported. */
  List<Edit> parseEdits() {
    List<Edit> edits = new ArrayList<>();
    for (skipCharacters(" \t\n;"); at < text.length(); skipCharacters(" \t\n;")) {
      char name = text.charAt(at++);
      Edit next = name == '/'
          ? parseDeletion()
          : name == 's' && at < text.length() ? parseSubstitution() : null;
      if (next == null) {
        return null;
      }
      edits.add(next);
    }
    return edits;
  }

  private void skipCharacters(String characters) {
    while (at < text.length() && characters.indexOf(text.charAt(at)) >= 0) {
      at++;
    }
  }

  /** Reads up to and including a delimiter. Returns null if the delimiter is missing. */
  private String readToDelimiter(char delimiter) {
    StringBuilder part = new StringBuilder();
    while (at < text.length()) {
      char c = text.charAt(at++);
      if (c == delimiter) {
        return part.toString();
      }
      part.append(c);
      if (c == '\\' && at < text.length()) {
        char next = text.charAt(at++);
        // An escaped delimiter is a literal character, so drop the backslash, unless the delimiter
        // is also a regex metacharacter.
        if (next == delimiter && ".*[]^$+?(){}|&".indexOf(next) < 0) {
          part.setLength(part.length() - 1);
        }
        part.append(next);
      }
    }
    return null;
  }

  private boolean isAtEndOfCommand() {
    skipCharacters(" \t");
    return at >= text.length() || text.charAt(at) == ';' || text.charAt(at) == '\n';
  }

  private Edit parseDeletion() {
    String body = readToDelimiter('/');
    PosixRegex regex = body == null ? null : PosixRegex.parse(body, extended);
    skipCharacters(" \t");
    boolean deletes = text.startsWith("d", at++);
    return regex != null && deletes && isAtEndOfCommand()
        ? new Edit(regex, null, false, true)
        : null;
  }

  private Edit parseSubstitution() {
    char delimiter = text.charAt(at++);
    String body = readToDelimiter(delimiter);
    String replacement = body == null ? null : readToDelimiter(delimiter);
    if (replacement == null
        || delimiter == ShellText.UNKNOWN_MARKER
        || body.isEmpty()
        || LETTER_ESCAPE.matcher(replacement).find()) {
      return null;
    }
    boolean global = at < text.length() && text.charAt(at) == 'g';
    at += global ? 1 : 0;
    if (!isAtEndOfCommand()) {
      return null;
    }
    // An unknown part of the sed pattern could match any text, so replace it with ".*".
    PosixRegex regex = PosixRegex.parse(body.replace(ShellText.RAW_UNKNOWN, ".*"), extended);
    return regex == null || !regex.findsLongestMatch()
        ? null
        : new Edit(regex, replacement, global, ShellText.isKnown(body));
  }
}
