package io.github.kafkak3s.lint;

import java.util.List;

/**
 * The findings of one bundle, before external suppressions, rule overrides and the baseline are
 * applied. Immutable.
 *
 * @param subject the checked bundle
 * @param findings the findings not suppressed within the bundle, ordered by file, line, column and
 *     rule ID, followed by problems with the suppressions
 * @param suppressed the findings suppressed within the bundle
 * @param superseded the findings hidden by a more specific finding; suppressions and baseline
 *     entries for them still count as used
 */
public record BundleFindings(
    LintInput subject,
    List<ObjectFinding> findings,
    List<ObjectFinding> suppressed,
    List<ObjectFinding> superseded) {
  public BundleFindings {
    findings = List.copyOf(findings);
    suppressed = List.copyOf(suppressed);
    superseded = List.copyOf(superseded);
  }
}
