package io.github.kafkak3s.manifests.shell;

import io.github.kafkak3s.core.diagnostics.Place;
import java.util.function.IntFunction;

/**
 * A text with the source location of each line: a script, a mounted file, or a file written by a
 * script.
 */
public final class LocatedText {
  private final ShellText text;
  private final IntFunction<Place> places;

  private LocatedText(ShellText text, IntFunction<Place> places) {
    this.text = text;
    this.places = places;
  }

  /**
   * Creates a text with per-line locations.
   *
   * @param places maps a 1-based line number to its location; called lazily
   */
  public static LocatedText of(ShellText text, IntFunction<Place> places) {
    return new LocatedText(text, places);
  }

  /** Creates a fully known text whose lines all share one location. */
  public static LocatedText at(Place place, String text) {
    return new LocatedText(ShellText.of(text), line -> place);
  }

  public ShellText text() {
    return text;
  }

  /** Returns the source location of a 1-based line. */
  public Place placeOfLine(int line) {
    return places.apply(line);
  }

  /** Returns the source location of the first line. */
  public Place place() {
    return placeOfLine(1);
  }

  @Override
  public String toString() {
    return text.toString();
  }
}
