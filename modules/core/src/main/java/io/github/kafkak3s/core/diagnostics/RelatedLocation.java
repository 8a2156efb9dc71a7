package io.github.kafkak3s.core.diagnostics;

/**
 * A secondary location of a finding.
 *
 * @param location the source location
 * @param text a short label for the location
 * @param isGenerated whether the location is in a manifest that was generated from kafka.yaml
 */
public record RelatedLocation(SourceLocation location, String text, boolean isGenerated) {
  /** Creates a related location that does not point into a generated manifest. */
  public RelatedLocation(SourceLocation location, String text) {
    this(location, text, false);
  }
}
