package io.github.kafkak3s.compiler.plan;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Severity;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The plans of all selected environments, and the outcome of the goal that computed them.
 *
 * @param source the path of kafka.yaml
 * @param base the Git revision or the directory that has the old bundles; empty if no comparison
 *     was made, in which case there are no plans
 * @param findings the findings of the transition rules, or the errors in kafka.yaml
 * @param failure the message with which the goal failed
 * @param warnings doubts about the base, or the reason why no comparison was made
 */
public record PlanReport(
    String source,
    Optional<String> base,
    List<Plan> plans,
    List<Finding> findings,
    Optional<String> failure,
    List<String> warnings) {
  public PlanReport(
      String source,
      Optional<String> base,
      List<Plan> plans,
      List<Finding> findings,
      Optional<String> failure) {
    this(source, base, plans, findings, failure, List.of());
  }

  public static PlanReport notCompared(String source) {
    return new PlanReport(source, Optional.empty(), List.of(), List.of(), Optional.empty());
  }

  public PlanReport withFailure(String message) {
    return new PlanReport(source, base, plans, findings, Optional.of(message.strip()), warnings);
  }

  public PlanReport withFindings(List<Finding> otherFindings) {
    return new PlanReport(source, base, plans, otherFindings, failure, warnings);
  }

  public PlanReport withWarnings(List<String> messages) {
    return new PlanReport(source, base, plans, findings, failure, messages);
  }

  /** Returns whether a transition rule rejects the change. */
  boolean isRejected() {
    return findings.stream().anyMatch(finding -> finding.severity() == Severity.ERROR);
  }

  public boolean hasChanges() {
    return plans.stream().anyMatch(plan -> !plan.isEmpty());
  }

  /** Groups the plans that have equal changes, and omits empty plans. */
  List<PlanGroup> groups() {
    Map<List<Change>, List<Plan>> byChanges = new LinkedHashMap<>();
    for (Plan plan : plans) {
      if (plan.isEmpty()) {
        continue;
      }
      // Skip hashing for a single plan: linking the records' hashCode methods slows down a short
      // run.
      List<Change> key = plans.size() == 1 ? List.of() : plan.changes();
      byChanges.computeIfAbsent(key, any -> new ArrayList<>()).add(plan);
    }
    return byChanges.values().stream().map(PlanGroup::new).toList();
  }
}
