package io.github.kafkak3s.lint.report;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.core.diagnostics.RuleCategory;
import io.github.kafkak3s.core.diagnostics.Severity;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Orders findings by importance. The sort keys are severity, impact, the startup phase that the
 * finding blocks, and source location. A cause comes directly before its consequences, and the
 * whole group is ranked like its worst finding.
 */
final class FindingRanking {
  /** The maximum length of a chain of causes. The limit guards against cycles. */
  private static final int MAX_CAUSE_CHAIN_LENGTH = 10;

  /**
   * The startup phases in order: objects are applied, the image initializes, Kafka starts, the
   * quorum forms.
   */
  private static final List<RuleCategory> STARTUP_PHASES = List.of(
      RuleCategory.REFERENCES, RuleCategory.IMAGE, RuleCategory.OPTIONS, RuleCategory.QUORUM);

  private final Map<String, Finding> causes = new HashMap<>();
  private final List<Finding> findings = new ArrayList<>();

  /**
   * A root cause and the findings that result from it, with the severity and impact by which they
   * are ranked together.
   */
  private record CauseGroup(List<Finding> findings, Severity severity, Impact impact) {
    static CauseGroup of(List<Finding> findings, Map<String, Impact> impactsByObject) {
      Finding worst = findings.stream()
          .min(Comparator.comparing(Finding::severity).thenComparing(CauseGroup::rankingImpactOf))
          .orElseThrow();
      Impact impact = rankingImpactOf(worst);
      // If the API server rejects an object, rank the rejection like that object's worst error,
      // because the rejection must be fixed before that error can occur.
      return new CauseGroup(
          findings,
          worst.severity(),
          impact == Impact.REJECTED && !worst.identity().object().isEmpty()
              ? impactsByObject.get(worst.identity().object())
              : impact);
    }

    /**
     * Returns the impact by which a finding is ranked. The impact REJECTED counts only for errors;
     * for warnings and infos it is replaced by OTHER.
     */
    private static Impact rankingImpactOf(Finding finding) {
      Impact impact = finding.impact();
      return impact == Impact.REJECTED && finding.severity() != Severity.ERROR
          ? Impact.OTHER
          : impact;
    }

    Finding rootCause() {
      return findings.get(0);
    }

    int startupPhase() {

      int step =
          STARTUP_PHASES.indexOf(RuleCategory.forRuleId(rootCause().rule().id()));
      return step < 0 ? STARTUP_PHASES.size() : step;
    }
  }

  /** Sorts the given findings, which must already be ordered by source location. */
  FindingRanking(Collection<Finding> all) {
    Map<String, Impact> worstOfObjects = new HashMap<>();
    for (Finding finding : all) {
      if (finding.severity() == Severity.ERROR) {
        worstOfObjects.merge(
            finding.identity().object(),
            finding.impact(),
            (one, other) -> one.compareTo(other) < 0 ? one : other);
      }
      causes.putIfAbsent(finding.rule().id(), finding);
      causes.putIfAbsent(ruleAndDirectoryKey(finding.rule().id(), finding), finding);
    }
    Map<Finding, List<Finding>> trees = new LinkedHashMap<>();
    for (Finding finding : all) {
      Finding root = rootCauseOf(finding);
      List<Finding> tree = trees.computeIfAbsent(root, key -> new ArrayList<>());
      tree.add(finding == root ? 0 : tree.size(), finding);
    }
    trees.values().stream()
        .map(tree -> CauseGroup.of(tree, worstOfObjects))
        .sorted(Comparator.comparing(CauseGroup::severity)
            .thenComparing(CauseGroup::impact)
            .thenComparing(CauseGroup::startupPhase)
            .thenComparing(CauseGroup::rootCause))
        .forEach(tree -> findings.addAll(tree.findings()));
  }

  /** Returns all findings in order of importance. */
  List<Finding> findings() {
    return findings;
  }

  /** Returns the root cause of a finding, or the finding itself if it has no cause. */
  Finding rootCauseOf(Finding finding) {
    Finding root = finding;
    for (int i = 0; i < MAX_CAUSE_CHAIN_LENGTH; i++) {
      Finding cause =
          causes.getOrDefault(ruleAndDirectoryKey(root.cause(), root), causes.get(root.cause()));
      if (cause == null) {
        return root;
      }
      root = cause;
    }
    return finding;
  }

  /**
   * Builds a lookup key from a rule ID and a finding's directory, so that a cause is looked up in
   * the same bundle first.
   */
  private static String ruleAndDirectoryKey(String ruleId, Finding finding) {
    String file = finding.location().file();
    return ruleId + " " + file.substring(0, file.lastIndexOf('/') + 1);
  }
}
