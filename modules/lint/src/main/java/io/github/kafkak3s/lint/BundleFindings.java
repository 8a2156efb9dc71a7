package io.github.kafkak3s.lint;

import java.util.List;

/**
 * The immutable result of checking one bundle. Suppressions outside the bundle, rule overrides and
 * the baseline have not been applied yet.
 *
 * @param input the checked bundle
 * @param findings the findings that are not suppressed within the bundle, ordered by file, line,
 *     column and rule ID, followed by the findings about the suppressions themselves
 * @param suppressed the findings that are suppressed within the bundle
 * @param superseded the findings that are out of scope or hidden by a more specific finding.
 *     Suppressions and baseline entries that match them still count as used
 * @param objectsLeftOut the number of the bundle's objects that do not concern Kafka
 */
public record BundleFindings(
    LintInput input,
    List<ObjectFinding> findings,
    List<ObjectFinding> suppressed,
    List<ObjectFinding> superseded,
    int objectsLeftOut) {
  public BundleFindings {
    findings = List.copyOf(findings);
    suppressed = List.copyOf(suppressed);
    superseded = List.copyOf(superseded);
  }
}
