package io.github.kafkak3s.manifests.shell;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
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

  /**
   * The candidates of some lines that are not fully known, by index. Such a line stands for any
   * number of its candidates, as after an {@code echo} under an unknown condition.
   */
  private final Map<Integer, Set<Line>> candidates;

  /** A line without its terminator, in the form of {@link ShellText#raw}. */
  record Line(String raw, ScriptLine origin) {}

  private StreamContent(String raw, List<ScriptLine> positions) {
    this(raw, positions, Map.of());
  }

  private StreamContent(
      String raw, List<ScriptLine> positions, Map<Integer, Set<Line>> candidates) {
    this.raw = raw;
    this.positions = positions;
    this.candidates = candidates;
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
    Map<Integer, Set<Line>> candidates = new HashMap<>();
    for (int i = 0; i < positions.length; i++) {
      positions[i] = new ScriptLine(text, i + 1);
      for (LocatedText candidate : text.candidatesOfLine(i + 1)) {
        candidates
            .computeIfAbsent(i, index -> new LinkedHashSet<>())
            .add(new Line(candidate.text().raw(), new ScriptLine(candidate, 1)));
      }
    }
    return new StreamContent(raw, List.of(positions), candidates);
  }

  /** Creates content that is entirely unknown. */
  static StreamContent unknown(ScriptLine position) {
    return of("\0\n", position);
  }

  /** Creates unknown content that consists of any number of the given lines. */
  static StreamContent anyOf(List<String> lines, ScriptLine position) {
    Set<Line> possibleLines = new LinkedHashSet<>();
    lines.forEach(line -> possibleLines.add(new Line(line, position)));
    LineBuilder out = new LineBuilder();
    out.add(ShellText.RAW_UNKNOWN, position, possibleLines);
    return out.build();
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

  /** Returns the lines that the given line of this content can stand for. */
  Set<Line> candidatesOf(int index, String line) {
    Set<Line> listed = candidates.get(index);
    return listed == null ? Set.of(new Line(line, positions.get(index))) : listed;
  }

  /** Returns the source location of a 1-based line. Out-of-range line numbers are clamped. */
  private SourceLocation locationOfLine(int line) {
    return positions.isEmpty()
        ? UNKNOWN_INPUT.positions.get(0).location()
        : positions.get(Math.max(0, Math.min(line, positions.size()) - 1)).location();
  }

  LocatedText toLocatedText() {
    return LocatedText.of(ShellText.ofRaw(raw), this::locationOfLine)
        .withCandidates(this::locatedCandidatesOf);
  }

  private List<LocatedText> locatedCandidatesOf(int line) {
    return candidates.getOrDefault(line - 1, Set.of()).stream()
        .map(each ->
            LocatedText.of(ShellText.ofRaw(each.raw()), any -> each.origin().location()))
        .toList();
  }

  StreamContent plus(StreamContent other) {
    if (raw.isEmpty() || other.raw.isEmpty()) {
      return raw.isEmpty() ? other : this;
    }
    if ((raw.equals("\0\n") || raw.endsWith("\n\0\n")) && other.raw.startsWith("\0\n")) {
      LineBuilder all = new LineBuilder();
      all.addLinesOf(this);
      all.addLinesOf(other);
      return all.build().withSameFinalNewlineAs(other);
    }
    boolean joins = !raw.endsWith("\n");
    // If unknown lines are appended to a line that has no final newline, the rest of that line
    // becomes unknown too.
    boolean isOpen = joins && other.raw.startsWith("\0\n");
    String rest = isOpen ? ShellText.RAW_UNKNOWN + other.raw.substring(2) : other.raw;
    int joined = (joins ? 1 : 0) + (isOpen && rest.length() > 1 ? 1 : 0);
    List<ScriptLine> all = new ArrayList<>(positions);
    all.addAll(other.positions.subList(joined, other.positions.size()));
    Map<Integer, Set<Line>> allCandidates = new HashMap<>(candidates);
    other.candidates.forEach((index, lines) -> {
      if (index >= joined) {
        allCandidates.put(positions.size() + index - joined, lines);
      }
    });
    if (joins) {
      allCandidates.remove(positions.size() - 1);
    }
    return new StreamContent(ShellText.collapseUnknownParts(raw + rest), all, allCandidates);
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
            raw.substring(0, raw.length() - 1),
            raw.equals("\n") ? List.of() : positions,
            candidates);
  }

  static final class LineBuilder {
    /** A line with more candidates than this counts as entirely unknown. */
    private static final int MAX_CANDIDATES = 200;

    private final Map<Integer, Set<Line>> candidates = new HashMap<>();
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
        candidates.remove(positions.size() - 1);
        return;
      }
      lastUnknown = line.equals(ShellText.RAW_UNKNOWN);
      raw.append(line).append('\n');
      positions.add(position);
      for (int at = line.indexOf('\n'); at >= 0; at = line.indexOf('\n', at + 1)) {
        positions.add(position);
      }
    }

    /** Adds a line that stands for any number of the given lines, unless it is fully known. */
    void add(String line, ScriptLine position, Set<Line> possibleLines) {
      if (ShellText.isKnown(line) || line.contains("\n")) {
        add(line, position);
        return;
      }
      Set<Line> all = new LinkedHashSet<>();
      if (line.equals(ShellText.RAW_UNKNOWN) && lastUnknown) {
        all.addAll(candidates.getOrDefault(positions.size() - 1, Set.of(new Line(line, position))));
      }
      all.addAll(possibleLines);
      add(line, position);
      boolean isVaguerThanCandidates = all.stream().noneMatch(each -> each.raw().equals(line));
      if (isVaguerThanCandidates && !all.isEmpty() && all.size() <= MAX_CANDIDATES) {
        candidates.put(positions.size() - 1, all);
      }
    }

    private void addLinesOf(StreamContent content) {
      List<String> lines = content.lines();
      for (int i = 0; i < lines.size(); i++) {
        add(lines.get(i), content.originOfLine(i), content.candidatesOf(i, lines.get(i)));
      }
    }

    StreamContent build() {
      return raw.isEmpty() ? EMPTY : new StreamContent(raw.toString(), positions, candidates);
    }
  }

  /** Merges the content of two branches line by line. Parts that differ become unknown. */
  static StreamContent mergeBranches(StreamContent one, StreamContent other) {
    if (one.equals(other)) {
      return other == REMOVED ? other : one;
    }
    StreamContent merged = new BranchLines(one, other)
        .merge()
        .withSameFinalNewlineAs(isEmptyOrEndsWithNewline(one) ? other : one);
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
    return other instanceof StreamContent content
        && content.raw.equals(raw)
        && content.candidates.equals(candidates);
  }

  @Override
  public int hashCode() {
    return raw.hashCode();
  }
}
