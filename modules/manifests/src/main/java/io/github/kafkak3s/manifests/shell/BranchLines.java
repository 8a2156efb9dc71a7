package io.github.kafkak3s.manifests.shell;

import io.github.kafkak3s.manifests.shell.StreamContent.Line;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Merges the lines that a file has on two branches of a script. */
final class BranchLines {
  private final StreamContent one;
  private final StreamContent other;
  private final List<String> left;
  private final List<String> right;
  private final StreamContent.LineBuilder out = new StreamContent.LineBuilder();

  BranchLines(StreamContent one, StreamContent other) {
    this.one = one;
    this.other = other;
    this.left = one.lines();
    this.right = other.lines();
  }

  /** Keeps the common lines. The other lines become candidates of unknown lines. */
  StreamContent merge() {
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
    for (int i = 0; i < head; i++) {
      addPair(i, i);
    }
    mergeRange(head, left.size() - tail, right.size() - tail);
    for (int i = tail; i > 0; i--) {
      addPair(left.size() - i, right.size() - i);
    }
    return out.build();
  }

  /** Pairs equal lines, and lines that an edit has changed on one branch. */
  private void mergeRange(int start, int leftEnd, int rightEnd) {
    Set<String> inLeft = new HashSet<>(left.subList(start, leftEnd));
    Set<String> inRight = new HashSet<>(right.subList(start, rightEnd));
    int i = start;
    int j = start;
    while (i < leftEnd && j < rightEnd) {
      boolean isLeftCommon = inRight.contains(left.get(i));
      boolean isRightCommon = inLeft.contains(right.get(j));
      boolean isEdited = !isLeftCommon && !isRightCommon && leftEnd - i == rightEnd - j;
      if (isEdited || left.get(i).equals(right.get(j))) {
        addPair(i++, j++);
      } else if (isLeftCommon && !isRightCommon) {
        addOptional(other, right, j++);
      } else {
        addOptional(one, left, i++);
      }
    }
    while (i < leftEnd) {
      addOptional(one, left, i++);
    }
    while (j < rightEnd) {
      addOptional(other, right, j++);
    }
  }

  private void addPair(int i, int j) {
    Set<Line> candidates = new LinkedHashSet<>(one.candidatesOf(i, left.get(i)));
    candidates.addAll(other.candidatesOf(j, right.get(j)));
    out.add(
        ShellText.mergeAlternatives(left.get(i), right.get(j)), one.originOfLine(i), candidates);
  }

  private void addOptional(StreamContent content, List<String> lines, int index) {
    out.add(
        ShellText.RAW_UNKNOWN,
        content.originOfLine(index),
        content.candidatesOf(index, lines.get(index)));
  }
}
