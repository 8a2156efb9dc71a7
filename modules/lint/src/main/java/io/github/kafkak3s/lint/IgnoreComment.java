package io.github.kafkak3s.lint;

import java.util.List;

/**
 * A suppression comment such as {@code # kafka-k3s:ignore KK3501 until=2027-01-31 reason}. It may
 * also appear inside a block scalar, such as an embedded properties file.
 *
 * @param file the file name
 * @param line the 1-based line of the comment
 * @param column the 1-based column of the {@code #}
 * @param targetLine the line that the comment applies to. This is the next non-comment line if the
 *     comment is on its own line, and otherwise the comment's line
 * @param text the text that follows {@code kafka-k3s:ignore}
 */
record IgnoreComment(String file, int line, int column, int targetLine, String text) {
  /** The maximum number of suppression comments read per file. */
  static final int MAX_COMMENTS = 10_000;

  private static final String MARKER = "kafka-k3s:ignore";

  /**
   * Collects up to {@link #MAX_COMMENTS} suppression comments from a file's content. A file without
   * such comments is scanned only once.
   */
  static void collect(String file, String text, List<IgnoreComment> comments) {
    int line = 1;
    int start = 0;
    int target = 0;
    int from = 0;
    int most = comments.size() + MAX_COMMENTS;
    int at = text.indexOf(MARKER);
    while (at >= 0 && comments.size() < most) {
      for (int i = from; i < at; i++) {
        if (text.charAt(i) == '\n') {
          line++;
          start = i + 1;
        }
      }
      from = at;
      int hash = indexOfPrecedingHashSign(text, start, at);
      if (hash < start || hash > start && !Character.isWhitespace(text.charAt(hash - 1))) {
        at = text.indexOf(MARKER, at + 1);
        continue;
      }
      int end = text.indexOf('\n', at);
      String rest = text.substring(at + MARKER.length(), end < 0 ? text.length() : end);
      String before = text.substring(start, hash);
      int column = 1 + before.codePointCount(0, before.length());
      boolean isAlone = before.isBlank() && end >= 0;
      if (isAlone && line >= target) {
        target = line + linesToNextNonComment(text, end + 1);
      }
      // Consecutive comment lines share one target line, which is therefore computed only once.
      comments.add(new IgnoreComment(file, line, column, isAlone ? target : line, rest.strip()));
      at = end < 0 ? -1 : text.indexOf(MARKER, end);
    }
  }

  /**
   * Returns the index of the {@code #} that directly precedes index {@code at}, ignoring
   * whitespace. Returns {@code start - 1} if there is no such character.
   */
  private static int indexOfPrecedingHashSign(String text, int start, int at) {
    int hash = at - 1;
    while (hash >= start && Character.isWhitespace(text.charAt(hash))) {
      hash--;
    }
    return hash >= start && text.charAt(hash) == '#' ? hash : start - 1;
  }

  /** Returns the number of lines from a comment to the next non-comment line. */
  private static int linesToNextNonComment(String text, int start) {
    int lines = 1;
    int at = start;
    while (at < text.length()) {
      int first = at;
      while (first < text.length() && (text.charAt(first) == ' ' || text.charAt(first) == '\t')) {
        first++;
      }
      if (first == text.length() || text.charAt(first) != '#') {
        return lines;
      }
      lines++;
      at = text.indexOf('\n', first) + 1;
      if (at == 0) {
        return lines;
      }
    }
    return lines;
  }
}
