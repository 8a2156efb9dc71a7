package io.github.kafkak3s.manifests.start;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.manifests.shell.ShellText;
import java.util.Optional;

/**
 * A word of a command line, with its source location.
 *
 * @param text the word, which may have unknown parts
 */
public record LocatedWord(ShellText text, SourceLocation location) {
  public Optional<String> valueIfKnown() {
    return text.valueIfKnown();
  }

  /** Returns the word without its unknown parts, for use in messages. */
  public String displayName() {
    return text.renderWithPlaceholder("");
  }

  /** Returns the rest of the word from an index, which must be in a known part. */
  LocatedWord substringFrom(int index) {
    String rest = text.renderWithPlaceholder("\0").substring(index);
    return new LocatedWord(
        rest.indexOf('\0') < 0 ? ShellText.of(rest) : ShellText.unknown(), location);
  }

  /** Returns the last path segment of the word, or an empty string if it is unknown. */
  public String program() {
    String shown = text.renderWithPlaceholder("\0");
    String last = shown.substring(shown.lastIndexOf('/') + 1);
    return last.indexOf('\0') < 0 ? last : "";
  }
}
