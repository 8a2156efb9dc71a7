package io.github.kafkak3s;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A compact line diff. Edits are applied in order, and each refers to the next matching line of the
 * old text:
 *
 * <ul>
 *   <li>{@code -line} removes a line, and {@code +line} inserts a line
 *   <li>{@code =line} replaces the next line that has the same key
 *   <li>a leading space keeps a line, which serves as an anchor
 *   <li>{@code -… 3} removes three more lines, and {@code -…} removes all lines up to the next
 *       referenced line
 * </ul>
 *
 * <p>A trailing {@code …} matches the rest of a line. A test expectation ({@code # expect: …})
 * after a kept line is appended to that line.
 */
public final class LineEdits {
  /** The marker that starts a test expectation comment at the end of a line. */
  public static final String EXPECTATION_MARKER = "# expect:";

  /**
   * The maximum number of consecutive removed lines that a diff lists in full. Longer runs are
   * abbreviated to their first line and a count.
   */
  private static final int MAX_LISTED_REMOVALS = 4;

  /**
   * Matches the key of a line, such as {@code replicas:}, {@code - port:}, {@code num.partitions=}
   * or a flow map's {@code name} entry.
   */
  private static final Pattern KEY = Pattern.compile(" *(- )?([^ :={]+[:=]|\\{name: [^,}]+,)");

  private static final String ELLIPSIS = "…";
  private static final String REMOVE_ALL = "-…";
  private static final String REMOVE_COUNT_PREFIX = REMOVE_ALL + " ";

  private final List<String> old;
  private final List<String> now;
  private final int[][] common;
  private final List<String> edits = new ArrayList<>();

  /** The index in the old text just after the last line that an edit referred to. */
  private int nextOldLine;

  private LineEdits(List<String> oldLines, List<String> newLines) {
    this.old = oldLines;
    this.now = newLines;
    common = new int[oldLines.size() + 1][newLines.size() + 1];
    for (int i = oldLines.size() - 1; i >= 0; i--) {
      for (int j = newLines.size() - 1; j >= 0; j--) {
        common[i][j] = areLinesEqual(i, j)
            ? common[i + 1][j + 1] + 1
            : Math.max(common[i + 1][j], common[i][j + 1]);
      }
    }
  }

  /** Computes the edits between two texts, based on their longest common subsequence of lines. */
  public static List<String> diff(String oldText, String newText) {
    return new LineEdits(lines(oldText), lines(newText)).computeEdits();
  }

  public static String apply(String text, List<String> edits) {
    List<String> old = lines(text);
    List<String> now = new ArrayList<>();
    int at = 0;
    boolean isGoing = false;
    for (String edit : edits) {
      String line = edit.substring(1);
      if (edit.startsWith("+")) {
        now.add(line);
      } else if (edit.equals(REMOVE_ALL)) {
        isGoing = true;
      } else if (edit.startsWith(REMOVE_COUNT_PREFIX)) {
        at += Integer.parseInt(edit.substring(REMOVE_COUNT_PREFIX.length()));
      } else {
        boolean isSet = edit.startsWith("=");
        String wanted = isSet ? key(line) + ELLIPSIS : withoutExpectation(line);
        int from = at;
        while (at < old.size() && !matchesLine(old.get(at), wanted)) {
          at++;
        }
        if (at == old.size()) {
          throw new IllegalArgumentException("not below line " + from + ": " + wanted);
        }
        now.addAll(isGoing ? List.of() : old.subList(from, at));
        isGoing = false;
        if (isSet) {
          now.add(line);
        } else if (!edit.startsWith("-")) {
          now.add(old.get(at) + line.substring(wanted.length()));
        }
        at++;
      }
    }
    now.addAll(isGoing ? List.of("") : old.subList(at, old.size()));
    return String.join("\n", now);
  }

  /** Removes the trailing {@code # expect:} comment from a line. */
  public static String withoutExpectation(String line) {
    int at = line.indexOf(EXPECTATION_MARKER);
    return at < 0 ? line : line.substring(0, at).stripTrailing();
  }

  private static boolean matchesLine(String line, String pattern) {
    return pattern.endsWith(ELLIPSIS)
        ? line.startsWith(pattern.substring(0, pattern.length() - 1))
        : line.equals(pattern);
  }

  private static List<String> lines(String text) {
    return List.of(text.split("\n", -1));
  }

  private boolean areLinesEqual(int i, int j) {
    return i < old.size() && j < now.size() && old.get(i).equals(now.get(j));
  }

  private List<String> computeEdits() {
    int i = 0;
    int j = 0;
    while (i < old.size() || j < now.size()) {
      if (areLinesEqual(i, j)) {
        i++;
        j++;
      } else {
        int from = i;
        int first = j;
        while (isRemoved(i, j)) {
          i++;
        }
        while (j < now.size() && !areLinesEqual(i, j) && !isRemoved(i, j)) {
          j++;
        }
        emitHunk(from, i, now.subList(first, j));
      }
    }
    return edits;
  }

  private boolean isRemoved(int i, int j) {
    return i < old.size()
        && !areLinesEqual(i, j)
        && (j == now.size() || common[i + 1][j] >= common[i][j + 1]);
  }

  private void emitHunk(int from, int to, List<String> addedLines) {
    int set = 0;
    while (from + set < to
        && set < addedLines.size()
        && isReplacementByKey(from + set, addedLines.get(set))) {
      edits.add("=" + addedLines.get(set));
      nextOldLine = from + ++set;
    }
    boolean isLong = to - from - set > MAX_LISTED_REMOVALS;
    for (int i = from + set; i < (isLong ? from + set + 1 : to); i++) {
      emitWithAnchors('-', i);
    }
    if (isLong) {
      edits.add(REMOVE_COUNT_PREFIX + (to - from - set - 1));
      nextOldLine = to;
    }
    if (nextOldLine < to || from == to && nextOldLine < from) {
      emitWithAnchors(' ', to - 1);
    }
    addedLines.subList(set, addedLines.size()).forEach(line -> edits.add("+" + line));
  }

  /** Returns whether a line can be written as a replacement of the next line with the same key. */
  private boolean isReplacementByKey(int oldIndex, String line) {
    String key = key(line);
    return !key.isEmpty()
        && IntStream.range(nextOldLine, old.size())
                .filter(i -> old.get(i).startsWith(key))
                .findFirst()
                .orElse(-1)
            == oldIndex;
  }

  private static String key(String line) {
    Matcher matcher = KEY.matcher(line);
    return matcher.lookingAt() ? matcher.group() : "";
  }

  /**
   * Emits an edit for a line, preceded by as many anchor lines as are needed to locate it
   * unambiguously.
   */
  private void emitWithAnchors(char operator, int line) {
    int same = old.subList(0, line).lastIndexOf(old.get(line));
    if (same >= nextOldLine) {
      int before = line - 1;
      while (before > same && old.subList(nextOldLine, before).contains(old.get(before))) {
        before--;
      }
      emitWithAnchors(' ', before);
    }
    edits.add(operator + old.get(line));
    nextOldLine = line + 1;
  }
}
