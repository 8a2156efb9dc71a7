package io.github.kafkak3s.core.diagnostics;

/**
 * A secondary location of a finding.
 *
 * @param place the source location
 * @param text a short label for the location
 * @param isGenerated whether the location is in a manifest that was generated from kafka.yaml
 */
public record RelatedLocation(Place place, String text, boolean isGenerated) {
  /** Creates a related location that does not point into a generated manifest. */
  public RelatedLocation(Place place, String text) {
    this(place, text, false);
  }
}
