package io.github.kafkak3s.manifests.shell;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.UnaryOperator;

/** The content of a file or pipe, with the origin of each line. Immutable. */
final class StreamContent {
  static final StreamContent EMPTY = new StreamContent("", List.of());

  /**
   * Marks a deleted file. It is also used for a file that is deleted on one branch of the script
   * and empty on the others.
   */
  static final StreamContent REMOVED = new StreamContent("", List.of());

  /**
   * Placeholder content for an input stream if neither its text nor its source location is known.
   */
  static final StreamContent UNKNOWN_INPUT =
      of("\0\n", new ScriptLine(LocatedText.at(SourceLocation.ofFile(""), ""), 1));

  private final String raw;
  private final List<ScriptLine> positions;

  private StreamContent(String raw, List<ScriptLine> positions) {
    this.raw = raw;
    this.positions = positions;
  }

  /** Creates content whose lines all originate from one script line. */
  static StreamContent of(String raw, ScriptLine position) {
    int lines = countLines(raw);
    return lines == 0 ? EMPTY : new StreamContent(raw, Collections.nCopies(lines, position));
  }

  /** Creates content whose lines originate from the corresponding lines of a file. */
  static StreamContent of(LocatedText text) {
    String raw = text.text().raw();
    ScriptLine[] positions = new ScriptLine[countLines(raw)];
    for (int i = 0; i < positions.length; i++) {
      positions[i] = new ScriptLine(text, i + 1);
    }
    return new StreamContent(raw, List.of(positions));
  }

  /** Creates content that is entirely unknown. */
  static StreamContent unknown(ScriptLine position) {
    return of("\0\n", position);
  }

  private static int countLines(String raw) {
    int lines = raw.isEmpty() || raw.endsWith("\n") ? 0 : 1;
    for (int at = raw.indexOf('\n'); at >= 0; at = raw.indexOf('\n', at + 1)) {
      lines++;
    }
    return lines;
  }

  String raw() {
    return raw;
  }

  int length() {
    return raw.length();
  }

  boolean isKnown() {
    return ShellText.isKnown(raw);
  }

  /** Returns the lines without line terminators. */
  List<String> lines() {
    return ShellText.lines(raw);
  }

  ScriptLine originOfLine(int index) {
    return positions.get(index);
  }

  /** Returns the source location of a 1-based line. Out-of-range line numbers are clamped. */
  private SourceLocation locationOfLine(int line) {
    return positions.isEmpty()
        ? UNKNOWN_INPUT.positions.get(0).location()
        : positions.get(Math.max(0, Math.min(line, positions.size()) - 1)).location();
  }

  LocatedText toLocatedText() {
    return LocatedText.of(ShellText.ofRaw(raw), this::locationOfLine);
  }

  StreamContent plus(StreamContent other) {
    if (raw.isEmpty() || other.raw.isEmpty()) {
      return raw.isEmpty() ? other : this;
    }
    if ((raw.equals("\0\n") || raw.endsWith("\n\0\n")) && other.raw.startsWith("\0\n")) {
      int kept = positions.size() - 1;
      return new StreamContent(raw.substring(0, raw.length() - 2), positions.subList(0, kept))
          .plus(other);
    }
    boolean joins = !raw.endsWith("\n");
    // If unknown lines are appended to a line that has no final newline, the rest of that line
    // becomes unknown too.
    boolean isOpen = joins && other.raw.startsWith("\0\n");
    String rest = isOpen ? ShellText.RAW_UNKNOWN + other.raw.substring(2) : other.raw;
    int joined = (joins ? 1 : 0) + (isOpen && rest.length() > 1 ? 1 : 0);
    List<ScriptLine> all = new ArrayList<>(positions);
    all.addAll(other.positions.subList(joined, other.positions.size()));
    return new StreamContent(ShellText.collapseUnknownParts(raw + rest), all);
  }

  /**
   * Returns the content as one string, in which each sequence of unknown lines is replaced by the
   * marker for an unknown part (NUL).
   */
  String asText() {
    String text = raw.startsWith("\0\n") ? ShellText.RAW_UNKNOWN + raw.substring(2) : raw;
    return text.replace("\n\0\n", "\n\0");
  }

  /** Applies a function to each line, dropping the lines for which it returns null. */
  StreamContent mapLines(UnaryOperator<String> change) {
    LineBuilder out = new LineBuilder();
    List<String> lines = lines();
    for (int i = 0; i < lines.size(); i++) {
      String changed = change.apply(lines.get(i));
      if (changed != null) {
        out.add(changed, positions.get(i));
      }
    }
    return out.build();
  }

  /**
   * Returns this content without its final newline if {@code input} does not end with a newline,
   * and unchanged otherwise.
   */
  StreamContent withSameFinalNewlineAs(StreamContent input) {
    return isEmptyOrEndsWithNewline(input) || raw.isEmpty()
        ? this
        : new StreamContent(
            raw.substring(0, raw.length() - 1), raw.equals("\n") ? List.of() : positions);
  }

  static final class LineBuilder {
    private final StringBuilder raw = new StringBuilder();
    private final List<ScriptLine> positions = new ArrayList<>();

    /**
     * Whether the last line is a placeholder for any number of unknown lines. Consecutive
     * placeholders are merged.
     */
    private boolean lastUnknown;

    /** Adds a line, or several lines if the text contains newlines. */
    void add(String line, ScriptLine position) {
      if (line.equals(ShellText.RAW_UNKNOWN) && lastUnknown) {
        return;
      }
      lastUnknown = line.equals(ShellText.RAW_UNKNOWN);
      raw.append(line).append('\n');
      positions.add(position);
      for (int at = line.indexOf('\n'); at >= 0; at = line.indexOf('\n', at + 1)) {
        positions.add(position);
      }
    }

    StreamContent build() {
      return raw.isEmpty() ? EMPTY : new StreamContent(raw.toString(), positions);
    }
  }

  /** Merges the content of two branches line by line. Parts that differ become unknown. */
  static StreamContent mergeBranches(StreamContent one, StreamContent other) {
    if (one.equals(other)) {
      return other == REMOVED ? other : one;
    }
    List<String> left = one.lines();
    List<String> right = other.lines();
    int shorter = Math.min(left.size(), right.size());
    int head = 0;
    while (head < shorter && left.get(head).equals(right.get(head))) {
      head++;
    }
    int tail = 0;
    while (tail < shorter - head
        && left.get(left.size() - 1 - tail).equals(right.get(right.size() - 1 - tail))) {
      tail++;
    }
    LineBuilder out = new LineBuilder();
    for (int i = 0; i < head; i++) {
      out.add(left.get(i), one.positions.get(i));
    }
    int leftRest = left.size() - head - tail;
    int rightRest = right.size() - head - tail;
    if (leftRest == rightRest) {
      for (int i = head; i < head + leftRest; i++) {
        out.add(ShellText.mergeAlternatives(left.get(i), right.get(i)), one.positions.get(i));
      }
    } else {
      StreamContent longer = leftRest > 0 ? one : other;
      out.add(ShellText.RAW_UNKNOWN, longer.positions.get(head));
    }
    for (int i = left.size() - tail; i < left.size(); i++) {
      out.add(left.get(i), one.positions.get(i));
    }
    StreamContent merged =
        out.build().withSameFinalNewlineAs(isEmptyOrEndsWithNewline(one) ? other : one);
    // If only one branch ends with a newline, the end of the merged content is unknown.
    return isEmptyOrEndsWithNewline(one) == isEmptyOrEndsWithNewline(other)
        ? merged
        : merged.plus(of(ShellText.RAW_UNKNOWN, UNKNOWN_INPUT.originOfLine(0)));
  }

  private static boolean isEmptyOrEndsWithNewline(StreamContent content) {
    return content.raw.isEmpty() || content.raw.endsWith("\n");
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof StreamContent content && content.raw.equals(raw);
  }

  @Override
  public int hashCode() {
    return raw.hashCode();
  }
}
