package io.github.kafkak3s.manifests.shell;

/** A shell word after expansion. */
final class ShellField {
  private final StringBuilder raw = new StringBuilder();
  private boolean isPattern;

  /** The script line on which the word starts. */
  int line;

  int breaks;

  /**
   * Whether the field may expand to any number of words, because it has an unquoted unknown part.
   */
  boolean many;

  void appendText(String text, boolean quoted) {
    raw.append(text);
    isPattern |= !quoted && hasWildcard(text);
    many |= !quoted && !ShellText.isKnown(text);
  }

  private static boolean hasWildcard(String text) {
    int set = text.indexOf('[');
    return text.indexOf('*') >= 0
        || text.indexOf('?') >= 0
        || set >= 0 && text.lastIndexOf(']') > set;
  }

  String raw() {
    return ShellText.collapseUnknownParts(raw.toString());
  }

  boolean isEmpty() {
    return raw.isEmpty();
  }

  /** Returns whether the field contains an unquoted glob pattern. */
  boolean isGlob() {
    return isPattern;
  }
}
