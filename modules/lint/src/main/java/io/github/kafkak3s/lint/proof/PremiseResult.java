package io.github.kafkak3s.lint.proof;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import java.util.Locale;
import java.util.Optional;

/**
 * The result of checking one premise for one cluster.
 *
 * @param reason a clause that explains why the premise is not shown, or an empty string if it is
 * @param location the line that the reason is about, or empty if the premise is shown
 */
public record PremiseResult(
    Premise premise, Status status, String reason, Optional<SourceLocation> location) {

  /** The statuses, from worst to best. */
  public enum Status {
    REFUTED,
    /** The premise depends on a value in the manifests that lint cannot read. */
    UNKNOWN,
    /**
     * The premise is unknown, because it depends on something outside the manifests, such as a file
     * server or a DNS record. The proof continues, and names the assumption.
     */
    ASSUMED,
    SHOWN;

    public String reportName() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Returns whether the results that depend on the premise are unproved. */
  public boolean isUnmet() {
    return status == Status.REFUTED || status == Status.UNKNOWN;
  }
}
