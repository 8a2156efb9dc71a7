package io.github.kafkak3s.manifests.bundle;

import com.github.difflib.DiffUtils;
import com.github.difflib.patch.AbstractDelta;
import com.github.difflib.patch.DeltaType;
import io.github.kafkak3s.core.diagnostics.Texts;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Produces a human-readable unified diff. Carriage returns and control characters are escaped, and
 * long lines are truncated.
 */
public final class LineDiff {
  private static final int CONTEXT_LINES = 3;
  private static final int MAX_LINE_LENGTH = 160;
  private static final int MAX_BYTES = 1 << 20;

  /**
   * The most lines to align. Aligning takes quadratic time in the worst case, so longer texts are
   * shown as replaced between their first and last difference.
   */
  private static final int MAX_ALIGNED_LINES = 4_000;

  private record Line(char sign, String text) {}

  private LineDiff() {}

  /**
   * Returns the diff lines without line terminators, or an empty list if the texts are equal.
   *
   * @param name the file name
   * @param label a one-word label for the new text, shown in the diff header
   * @param newText the new text
   */
  public static List<String> unifiedDiff(String name, byte[] onDisk, String label, String newText) {
    List<String> out = new ArrayList<>(List.of("--- " + name, "+++ " + name + " (" + label + ")"));
    if (onDisk.length > MAX_BYTES) {
      out.add("too large to compare: " + onDisk.length + " bytes");
      return out;
    }
    List<Line> lines =
        alignLines(splitLines(new String(onDisk, StandardCharsets.UTF_8)), splitLines(newText));
    addHunks(lines, out);
    return out.size() == 2 ? List.of() : out;
  }

  /** Splits text at LF. Lines keep their CR, and a last line without LF gets a marker. */
  private static List<String> splitLines(String text) {
    List<String> lines = new ArrayList<>();
    int start = 0;
    while (start < text.length()) {
      int end = text.indexOf('\n', start);
      lines.add(
          end < 0
              ? text.substring(start) + "\\ no newline at the end"
              : text.substring(start, end));
      start = end < 0 ? text.length() : end + 1;
    }
    return lines;
  }

  private static List<Line> alignLines(List<String> before, List<String> after) {
    int head = 0;
    int shorter = Math.min(before.size(), after.size());
    while (head < shorter && before.get(head).equals(after.get(head))) {
      head++;
    }
    int tail = 0;
    while (tail < shorter - head
        && before.get(before.size() - 1 - tail).equals(after.get(after.size() - 1 - tail))) {
      tail++;
    }
    List<Line> out = new ArrayList<>();
    addLines(' ', before.subList(0, head), out);
    addChanges(
        before.subList(head, before.size() - tail), after.subList(head, after.size() - tail), out);
    addLines(' ', before.subList(before.size() - tail, before.size()), out);
    return out;
  }

  private static void addChanges(List<String> before, List<String> after, List<Line> out) {
    if (before.size() + after.size() > MAX_ALIGNED_LINES) {
      addLines('-', before, out);
      addLines('+', after, out);
      return;
    }
    for (AbstractDelta<String> delta : DiffUtils.diff(before, after, true).getDeltas()) {
      boolean isUnchanged = delta.getType() == DeltaType.EQUAL;
      addLines(isUnchanged ? ' ' : '-', delta.getSource().getLines(), out);
      addLines('+', isUnchanged ? List.of() : delta.getTarget().getLines(), out);
    }
  }

  private static void addLines(char sign, List<String> texts, List<Line> out) {
    texts.forEach(text -> out.add(new Line(sign, text)));
  }

  private static void addHunks(List<Line> lines, List<String> out) {
    int oldLine = 1;
    int newLine = 1;
    int last = -1; // The index of the last line that was added to the diff output.
    for (int i = 0; i < lines.size(); i++) {
      List<Line> near = lines.subList(
          Math.max(0, i - CONTEXT_LINES), Math.min(lines.size(), i + CONTEXT_LINES + 1));
      if (near.stream().anyMatch(line -> line.sign() != ' ')) {
        if (last != i - 1 || i == 0) {
          out.add("@@ -" + oldLine + " +" + newLine + " @@");
        }
        out.add(lines.get(i).sign() + escapeAndTruncate(lines.get(i).text()));
        last = i;
      }
      oldLine += lines.get(i).sign() == '+' ? 0 : 1;
      newLine += lines.get(i).sign() == '-' ? 0 : 1;
    }
  }

  private static String escapeAndTruncate(String line) {
    StringBuilder out = new StringBuilder();
    line.codePoints().limit(MAX_LINE_LENGTH).forEach(c -> {
      if (c == '\r') {
        out.append("\\r");
      } else if (Texts.isHidden(c) && c != '\t') {
        Texts.appendEscape(out, c);
      } else {
        out.appendCodePoint(c);
      }
    });
    return line.codePointCount(0, line.length()) > MAX_LINE_LENGTH ? out + "…" : out.toString();
  }
}
