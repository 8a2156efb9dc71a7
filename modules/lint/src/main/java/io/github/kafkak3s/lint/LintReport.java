package io.github.kafkak3s.lint;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.core.diagnostics.Rule;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.lint.proof.Proof;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The result of a lint run.
 *
 * @param findings the findings, ordered by file, line, column and rule ID. Only the
 *     {@link LintRun#MAX_FINDINGS} most severe findings are included
 * @param counts the number of findings per severity, including findings that exceed that limit
 * @param rootCauseCount the number of root causes, which are errors that do not result from another
 *     reported error
 * @param suppressed the number of suppressed findings
 * @param baselined the number of findings hidden by the baseline
 * @param rules the rules that were run, ordered by area
 * @param files the number of files read
 * @param isFailure whether the build should fail
 * @param proofs the fault-tolerance proofs of the clusters, limited by {@link LintRun#MAX_PROOFS}.
 *     The list is empty unless proofs were requested
 */
public record LintReport(
    List<Finding> findings,
    Map<Severity, Integer> counts,
    int rootCauseCount,
    int suppressed,
    int baselined,
    List<Rule> rules,
    int files,
    boolean isFailure,
    List<Proof> proofs) {

  /** Makes defensive copies and fills in a zero count for each missing severity. */
  public LintReport {
    findings = List.copyOf(findings);
    Map<Severity, Integer> all = new EnumMap<>(Severity.class);
    for (Severity severity : Severity.values()) {
      all.put(severity, counts.getOrDefault(severity, 0));
    }
    counts = Collections.unmodifiableMap(all);
    rules = List.copyOf(rules);
    proofs = List.copyOf(proofs);
  }

  public LintReport withErrorsOnly() {
    return withErrorsAndWarningsOf(rule -> false);
  }

  /**
   * Returns a copy with all errors and the selected warnings, which fails only if it has an error.
   */
  public LintReport withErrorsAndWarningsOf(Predicate<Rule> selectsWarnings) {
    List<Finding> kept = findings.stream()
        .filter(each -> each.severity() == Severity.ERROR
            || each.severity() == Severity.WARNING && selectsWarnings.test(each.rule()))
        .toList();
    int warnings =
        (int) kept.stream().filter(each -> each.severity() == Severity.WARNING).count();
    return new LintReport(
        kept,
        Map.of(Severity.ERROR, counts.get(Severity.ERROR), Severity.WARNING, warnings),
        rootCauseCount,
        suppressed,
        baselined,
        rules,
        files,
        counts.get(Severity.ERROR) > 0,
        List.of());
  }

  /**
   * Returns a copy in which the given function has been applied to each finding. The function must
   * not change the severity.
   */
  public LintReport mapFindings(UnaryOperator<Finding> rewrite) {
    List<Finding> rewritten = findings.stream().map(rewrite).toList();
    return new LintReport(
        rewritten, counts, rootCauseCount, suppressed, baselined, rules, files, isFailure, proofs);
  }

  /** Returns a copy that does not fail the build. */
  public LintReport withoutFailure() {
    return new LintReport(
        findings, counts, rootCauseCount, suppressed, baselined, rules, files, false, proofs);
  }

  public int totalFindings() {
    return counts.values().stream().mapToInt(Integer::intValue).sum();
  }

  /** Returns a line such as {@code 23 errors (9 causes), 27 warnings, 14 infos in 5 files}. */
  public String summary() {
    StringBuilder text = new StringBuilder();
    int errors = counts.get(Severity.ERROR);
    int infos = counts.get(Severity.INFO) - countNoActionInfos();
    if (errors + counts.get(Severity.WARNING) + infos == 0) {
      text.append("no findings");
    } else {
      text.append(formatCount(errors, "error"));
      if (errors > 0 && rootCauseCount < errors) {
        text.append(" (").append(formatCount(rootCauseCount, "cause")).append(')');
      }
      text.append(", ").append(formatCount(counts.get(Severity.WARNING), "warning"));
      text.append(", ").append(formatCount(infos, "info"));
    }
    if (files > 0) {
      text.append(" in ").append(formatCount(files, "file"));
    }
    if (suppressed > 0) {
      text.append("; ").append(suppressed).append(" suppressed");
    }
    if (baselined > 0) {
      text.append("; ").append(baselined).append(" in the baseline");
    }
    long unproved =
        proofs.stream().filter(proof -> proof.findUnmetPremise().isPresent()).count();
    if (errors == 0 && unproved > 0) {
      text.append(", but the fault tolerance of ")
          .append(formatCount((int) unproved, "cluster"))
          .append(" is not proved");
    }
    return text.toString();
  }

  /** Returns the number of info findings that require no action. */
  private int countNoActionInfos() {
    return (int) findings.stream()
        .filter(finding -> finding.severity() == Severity.INFO)
        .filter(finding -> finding.impact() == Impact.NONE)
        .count();
  }

  private static String formatCount(int number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }
}
