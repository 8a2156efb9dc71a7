package io.github.kafkak3s.manifests.shell;

/** Compares the results of the shell simulator with concrete values. */
final class PartlyKnownTexts {
  private PartlyKnownTexts() {}

  /** Returns whether a concrete text is a possible value of a partly unknown raw text. */
  static boolean isPossibleValue(String raw, String concreteText) {
    int gap = raw.indexOf(ShellText.UNKNOWN_MARKER);
    if (gap < 0) {
      return raw.equals(concreteText);
    }
    int lastGap = raw.lastIndexOf(ShellText.UNKNOWN_MARKER);
    int tail = raw.length() - 1 - lastGap;
    if (concreteText.length() < gap + tail
        || !concreteText.startsWith(raw.substring(0, gap))
        || !concreteText.endsWith(raw.substring(lastGap + 1))) {
      return false;
    }
    int at = gap;
    int end = concreteText.length() - tail;
    while (gap < lastGap) {
      int next = raw.indexOf(ShellText.UNKNOWN_MARKER, gap + 1);
      String piece = raw.substring(gap + 1, next);
      int found = concreteText.indexOf(piece, at);
      if (found < 0 || found + piece.length() > end) {
        return false;
      }
      at = found + piece.length();
      gap = next;
    }
    return true;
  }
}
