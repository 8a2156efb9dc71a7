package io.github.kafkak3s.core.diagnostics;

/**
 * A secondary location of a finding.
 *
 * @param location the source location
 * @param text a short label for the location
 * @param kind the relation between the location and the finding
 */
public record RelatedLocation(SourceLocation location, String text, Kind kind) {
  /** The relation between a location and its finding. */
  public enum Kind {
    /** Explains the finding. */
    CONTEXT,
    /** Is in a manifest that was generated from kafka.yaml. */
    GENERATED,
    /** Has a further problem of the same rule and object. The text is that problem's message. */
    MERGED_FINDING
  }

  /** Creates a location that explains the finding. */
  public RelatedLocation(SourceLocation location, String text) {
    this(location, text, Kind.CONTEXT);
  }

  public boolean isGenerated() {
    return kind == Kind.GENERATED;
  }
}
