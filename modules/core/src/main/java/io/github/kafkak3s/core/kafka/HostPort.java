package io.github.kafkak3s.core.kafka;

import io.github.kafkak3s.core.diagnostics.Digits;
import java.util.Optional;

/**
 * A {@code host:port} or {@code [host]:port} pair, parsed in the same way as by Kafka. Kafka's
 * regular expression is not used, because it takes quadratic time on a long value that does not
 * match.
 *
 * @param prefix the text that precedes the host and its opening bracket; contains no line breaks
 * @param host the host, which consists of letters, digits and {@code -%._:}; may be empty
 * @param port the one or more digits after the last colon
 */
record HostPort(String prefix, String host, String port) {
  private static final int MAX_PORT = 65535;

  /**
   * Parses text in the same way as the pattern {@code .*?\[?([0-9a-zA-Z\-%._:]*)\]?:([0-9]+)}.
   * Returns empty if the text does not match.
   */
  static Optional<HostPort> parse(String text) {
    int colon = text.lastIndexOf(':');
    if (colon < 0 || text.endsWith(":") || !Digits.containsOnlyDigits(text.substring(colon + 1))) {
      return Optional.empty();
    }
    int end = colon > 0 && text.charAt(colon - 1) == ']' ? colon - 1 : colon;
    int start = end;
    while (start > 0 && isHostCharacter(text.charAt(start - 1))) {
      start--;
    }
    int before = start > 0 && text.charAt(start - 1) == '[' ? start - 1 : start;
    return isOneLine(text, before)
        ? Optional.of(new HostPort(
            text.substring(0, before), text.substring(start, end), text.substring(colon + 1)))
        : Optional.empty();
  }

  /** Returns whether the port is a valid TCP port number. */
  boolean hasValidPort() {
    try {
      return Integer.parseInt(port) <= MAX_PORT;
    } catch (NumberFormatException e) {
      return false;
    }
  }

  private static boolean isHostCharacter(char c) {
    return c >= 'a' && c <= 'z'
        || c >= 'A' && c <= 'Z'
        || c >= '0' && c <= '9'
        || "-%._:".indexOf(c) >= 0;
  }

  /**
   * Returns whether the first {@code length} characters contain no regular expression line
   * terminator.
   */
  static boolean isOneLine(String text, int length) {
    for (int i = 0; i < length; i++) {
      char c = text.charAt(i);
      if (c == '\n' || c == '\r' || c == '\u0085' || c == '\u2028' || c == '\u2029') {
        return false;
      }
    }
    return true;
  }
}
