package io.github.kafkak3s.manifests.shell;

import java.util.ArrayList;
import java.util.List;

/** Assembles expanded word parts into fields, splitting unquoted text at whitespace. */
final class FieldSplitter {
  private final List<ShellField> fields = new ArrayList<>();
  private final boolean splits;
  private final boolean isAtBlanks;
  private ShellField current;
  private int line;
  private int breaks;

  /**
   * Creates an empty list.
   *
   * @param splits whether unquoted expansions are split into fields
   * @param hasDefaultIfs whether {@code IFS} has its default value, so that fields are split at
   *     whitespace
   */
  FieldSplitter(boolean splits, boolean hasDefaultIfs) {
    this.splits = splits;
    this.isAtBlanks = hasDefaultIfs;
  }

  void begin(int newLine, int newBreaks) {
    line = newLine;
    breaks = newBreaks;
  }

  private ShellField current() {
    if (current == null) {
      current = new ShellField();
      current.line = line;
      current.breaks = breaks;
    }
    return current;
  }

  /** Handles an empty {@code "$@"}, which produces no field despite the quotes. */
  void dropEmptyField() {
    if (current != null && current.isEmpty()) {
      current = null;
    }
  }

  /** Appends literal text from the script. */
  void appendLiteral(String text, boolean quoted) {
    current().appendText(text, quoted);
  }

  /** Appends the result of an expansion. */
  void appendExpandedValue(String raw, boolean quoted) {
    if (quoted || !splits) {
      current().appendText(raw, quoted);
      return;
    }
    if (!isAtBlanks && !raw.isEmpty()) {
      current().appendText(ShellText.RAW_UNKNOWN, false);
      return;
    }
    int from = 0;
    for (int i = 0; i <= raw.length(); i++) {
      if (i == raw.length() || " \t\n".indexOf(raw.charAt(i)) >= 0) {
        if (i > from) {
          current().appendText(raw.substring(from, i), false);
        }
        if (i < raw.length()) {
          finish();
        }
        from = i + 1;
      }
    }
  }

  /** Ends the current field, if there is one. */
  void finish() {
    if (current != null) {
      fields.add(current);
      current = null;
    }
  }

  List<ShellField> fields() {
    return fields;
  }

  ShellField toSingleField() {
    finish();
    return fields.isEmpty() ? new ShellField() : fields.get(0);
  }
}
