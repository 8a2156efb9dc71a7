package io.github.kafkak3s.lint.fix;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The result of linting one version of kafka.yaml.
 *
 * @param isCompiled whether the file compiles; if not, its bundles were not linted
 * @param findings the findings
 * @param unusedSuppressions the locations of suppressions and rule overrides that have no effect
 */
public record LintOutcome(
    boolean isCompiled, List<Finding> findings, Set<SourceLocation> unusedSuppressions) {
  public LintOutcome {
    findings = List.copyOf(findings);
    unusedSuppressions = Set.copyOf(unusedSuppressions);
  }

  /**
   * Returns whether this outcome is an improvement: the file now compiles, or it has fewer findings
   * and no new ones.
   */
  boolean isBetterThan(LintOutcome other) {
    if (isCompiled && !other.isCompiled) {
      return true;
    }
    return isCompiled == other.isCompiled
        && findings.size() < other.findings.size()
        && hasCountsAtMost(other.countByRuleAndMessage());
  }

  private boolean hasCountsAtMost(Map<String, Integer> maxCounts) {
    return countByRuleAndMessage().entrySet().stream()
        .allMatch(each -> each.getValue() <= maxCounts.getOrDefault(each.getKey(), 0));
  }

  /**
   * Counts the findings by rule and message. Locations are ignored, because edits change line
   * numbers.
   */
  private Map<String, Integer> countByRuleAndMessage() {
    Map<String, Integer> counts = new HashMap<>();
    findings.forEach(
        each -> counts.merge(each.rule().id() + " " + each.message(), 1, Integer::sum));
    return counts;
  }
}
