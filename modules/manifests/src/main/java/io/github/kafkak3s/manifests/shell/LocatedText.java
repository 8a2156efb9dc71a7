package io.github.kafkak3s.manifests.shell;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import java.util.List;
import java.util.function.IntFunction;

/**
 * A text with the source location of each line: a script, a mounted file, or a file written by a
 * script.
 */
public final class LocatedText {
  private final ShellText text;
  private final IntFunction<SourceLocation> locations;

  private final IntFunction<List<LocatedText>> candidates;

  private LocatedText(
      ShellText text,
      IntFunction<SourceLocation> locations,
      IntFunction<List<LocatedText>> candidates) {
    this.candidates = candidates;
    this.text = text;
    this.locations = locations;
  }

  /**
   * Creates a text with per-line locations.
   *
   * @param locations maps a 1-based line number to its location; called lazily
   */
  public static LocatedText of(ShellText text, IntFunction<SourceLocation> locations) {
    return new LocatedText(text, locations, line -> List.of());
  }

  /** Creates a fully known text whose lines all share one location. */
  public static LocatedText at(SourceLocation location, String text) {
    return of(ShellText.of(text), line -> location);
  }

  public ShellText text() {
    return text;
  }

  /** Returns the source location of a 1-based line. */
  public SourceLocation locationOfLine(int line) {
    return locations.apply(line);
  }

  /**
   * Returns the lines that a 1-based line with unknown parts can stand for. Returns an empty list
   * if nothing is known about the line except its text.
   */
  public List<LocatedText> candidatesOfLine(int line) {
    return candidates.apply(line);
  }

  LocatedText withCandidates(IntFunction<List<LocatedText>> candidatesByLine) {
    return new LocatedText(text, locations, candidatesByLine);
  }

  /** Returns the source location of the first line. */
  public SourceLocation location() {
    return locationOfLine(1);
  }

  @Override
  public String toString() {
    return text.toString();
  }
}
