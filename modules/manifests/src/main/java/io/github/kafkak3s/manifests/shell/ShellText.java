package io.github.kafkak3s.manifests.shell;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A string that may have unknown parts, such as {@code kafka-<unknown>}. An unknown part represents
 * any text without newlines, including the empty string. A line that consists only of an unknown
 * part represents any number of lines.
 */
public final class ShellText {
  /** The marker for an unknown part. Shell strings cannot contain NUL. */
  static final char UNKNOWN_MARKER = '\0';

  /** The raw form of an entirely unknown text. */
  static final String RAW_UNKNOWN = "\0";

  private static final ShellText UNKNOWN = new ShellText(RAW_UNKNOWN);
  private static final ShellText EMPTY = new ShellText("");

  private final String raw;

  private ShellText(String raw) {
    this.raw = raw;
  }

  /** Creates a fully known text. NUL characters are dropped, as shells do. */
  public static ShellText of(String text) {
    return text.isEmpty()
        ? EMPTY
        : new ShellText(text.indexOf(UNKNOWN_MARKER) < 0 ? text : text.replace(RAW_UNKNOWN, ""));
  }

  /** Creates a fully known text, or an unknown text if the value is absent. */
  public static ShellText of(Optional<String> text) {
    return text.isPresent() ? of(text.get()) : UNKNOWN;
  }

  public static ShellText unknown() {
    return UNKNOWN;
  }

  /** Creates a text from its raw form, in which each NUL character marks an unknown part. */
  public static ShellText ofRaw(String raw) {
    return raw.isEmpty()
        ? EMPTY
        : raw.equals(RAW_UNKNOWN) ? UNKNOWN : new ShellText(collapseUnknownParts(raw));
  }

  /** Joins the words of a command line with spaces. */
  public static ShellText join(List<Command.Word> words) {
    return ofRaw(String.join(" ", words.stream().map(word -> word.text().raw).toList()));
  }

  public ShellText plus(ShellText other) {
    return ofRaw(raw + other.raw);
  }

  /** Returns whether every part is known. */
  public boolean isKnown() {
    return isKnown(raw);
  }

  public Optional<String> valueIfKnown() {
    return isKnown() ? Optional.of(raw) : Optional.empty();
  }

  /** Returns the text with each unknown part replaced by the given placeholder. */
  public String renderWithPlaceholder(String unknownPart) {
    return raw.replace(RAW_UNKNOWN, unknownPart);
  }

  /** Returns the lines without terminators. A trailing newline does not start another line. */
  public List<ShellText> lines() {
    return lines(raw).stream().map(ShellText::ofRaw).toList();
  }

  static List<String> lines(String raw) {
    List<String> lines = new ArrayList<>();
    int from = 0;
    while (from < raw.length()) {
      int end = raw.indexOf('\n', from);
      end = end < 0 ? raw.length() : end;
      lines.add(raw.substring(from, end));
      from = end + 1;
    }
    return lines;
  }

  /** Returns the raw form, in which each NUL character marks an unknown part. */
  public String raw() {
    return raw;
  }

  /** Returns whether a text in raw form has no unknown part. */
  public static boolean isKnown(String raw) {
    return raw.indexOf(UNKNOWN_MARKER) < 0;
  }

  static String collapseUnknownParts(String raw) {
    if (!raw.contains("\0\0")) {
      return raw;
    }
    StringBuilder squeezed = new StringBuilder(raw.length());
    for (int i = 0; i < raw.length(); i++) {
      if (raw.charAt(i) != UNKNOWN_MARKER || i == 0 || raw.charAt(i - 1) != UNKNOWN_MARKER) {
        squeezed.append(raw.charAt(i));
      }
    }
    return squeezed.toString();
  }

  /** Returns the common prefix and suffix of two texts, with an unknown part between them. */
  static String mergeAlternatives(String one, String other) {
    if (one.equals(other)) {
      return one;
    }
    int shorter = Math.min(one.length(), other.length());
    int head = 0;
    while (head < shorter && one.charAt(head) == other.charAt(head)) {
      head++;
    }
    int tail = 0;
    while (tail < shorter - head
        && one.charAt(one.length() - 1 - tail) == other.charAt(other.length() - 1 - tail)) {
      tail++;
    }
    return collapseUnknownParts(
        one.substring(0, head) + UNKNOWN_MARKER + one.substring(one.length() - tail));
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof ShellText text && text.raw.equals(raw);
  }

  @Override
  public int hashCode() {
    return raw.hashCode();
  }

  /** Returns the text with {@code <unknown>} for each unknown part, for display only. */
  @Override
  public String toString() {
    return renderWithPlaceholder("<unknown>");
  }
}
