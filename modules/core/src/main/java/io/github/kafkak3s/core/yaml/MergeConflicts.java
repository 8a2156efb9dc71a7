package io.github.kafkak3s.core.yaml;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;

/**
 * Parses Git merge conflict markers. The "ours" side follows {@code <<<<<<<}, the optional merge
 * base follows {@code |||||||}, and the "theirs" side runs from {@code =======} to {@code >>>>>>>}.
 */
public final class MergeConflicts {
  private static final String START = "<<<<<<< ";
  private static final String BASE = "|||||||";
  private static final String MIDDLE = "=======";
  private static final String END = ">>>>>>> ";

  private enum Side {
    BOTH,
    OURS,
    NONE,
    THEIRS
  }

  private MergeConflicts() {}

  /** Returns the 1-based line of the first conflict, or empty if there is none. */
  public static OptionalInt firstConflictLine(String text) {
    if (text.contains(START)) {
      List<String> lines = text.lines().toList();
      for (int i = 0; i < lines.size(); i++) {
        if (lines.get(i).startsWith(START)) {
          return OptionalInt.of(i + 1);
        }
      }
    }
    return OptionalInt.empty();
  }

  /**
   * Returns the "ours" and "theirs" versions of the text, or only the text itself if it has no
   * complete conflict. In each version, the lines of the other side are blanked to preserve line
   * numbers.
   */
  public static List<String> splitIntoSides(String text) {
    if (firstConflictLine(text).isEmpty()) {
      return List.of(text);
    }
    List<String> ours = new ArrayList<>();
    List<String> theirs = new ArrayList<>();
    Side side = Side.BOTH;
    for (String line : text.lines().toList()) {
      Side next = sideAfterLine(line, side);
      boolean isMarker = next != side;
      ours.add(isMarker || side == Side.NONE || side == Side.THEIRS ? fillerLineAfter(ours) : line);
      theirs.add(
          isMarker || side == Side.NONE || side == Side.OURS ? fillerLineAfter(theirs) : line);
      side = next;
    }
    return side == Side.BOTH
        ? List.of(String.join("\n", ours) + "\n", String.join("\n", theirs) + "\n")
        : List.of(text);
  }

  /**
   * Returns the filler that replaces a line omitted from one side of a merge conflict. The filler
   * is empty, or a lone backslash if the previous line ends with a shell line continuation.
   */
  private static String fillerLineAfter(List<String> lines) {
    String last = lines.isEmpty() ? "" : lines.get(lines.size() - 1);
    return last.endsWith("\\") ? last.replaceFirst("\\S.*", "\\\\") : "";
  }

  private static Side sideAfterLine(String line, Side side) {
    return switch (side) {
      case BOTH -> line.startsWith(START) ? Side.OURS : side;
      case OURS -> line.startsWith(BASE) ? Side.NONE : line.equals(MIDDLE) ? Side.THEIRS : side;
      case NONE -> line.equals(MIDDLE) ? Side.THEIRS : side;
      case THEIRS -> line.startsWith(END) ? Side.BOTH : side;
    };
  }
}
