package io.github.kafkak3s.lint.fix;

/**
 * A replacement of a range of text.
 *
 * @param start the start offset, inclusive
 * @param end the end offset, exclusive
 * @param replacement the new text
 */
record Edit(int start, int end, String replacement) {
  String apply(String text) {
    return text.substring(0, start) + replacement + text.substring(end);
  }
}
