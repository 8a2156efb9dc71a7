package io.github.kafkak3s.operations.status;

import io.github.kafkak3s.core.diagnostics.Severity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Collects problems, with causes first. A problem suppresses its consequences unless they are more
 * severe. For example, an info-level problem never hides an error.
 */
final class ProblemCollector {
  private final List<Problem> found = new ArrayList<>();

  void add(Optional<Problem> problem) {
    problem.ifPresent(found::add);
  }

  void addAll(List<Problem> problems) {
    found.addAll(problems);
  }

  /**
   * Adds problems that may only be consequences of other problems. Each is dropped if a problem of
   * equal or higher severity is already known.
   */
  void addConsequences(List<Problem> problems) {
    List<Problem> causes = List.copyOf(found);
    problems.stream()
        .filter(each -> causes.stream().noneMatch(cause -> cause.isAsSevereAs(each.severity())))
        .forEach(found::add);
  }

  /** Returns the pods with a problem that is at least this severe. */
  List<String> podsWithProblems(Severity severity) {
    return found.stream()
        .filter(each -> each.isAsSevereAs(severity))
        .flatMap(each -> each.pods().stream())
        .toList();
  }

  boolean hasRule(String id) {
    return !id.isEmpty() && found.stream().anyMatch(each -> each.rule().equals(id));
  }

  /** Returns the pods that have an info-level problem, which means that they are still starting. */
  List<String> startingPods() {
    return found.stream()
        .filter(Problem::isInfo)
        .flatMap(each -> each.pods().stream())
        .toList();
  }

  /**
   * Adds possible causes after the problems found so far, which are more certain, and moves the
   * problems that match {@code isEffect} behind them. Does nothing if there are no causes.
   */
  void addCausesBeforeEffects(Predicate<Problem> isEffect, List<Problem> causes) {
    if (!causes.isEmpty()) {
      found.addAll(causes);
      found.sort(Comparator.comparing(isEffect::test));
    }
  }

  /** Returns the problems with duplicates merged and info-level problems last. */
  List<Problem> toMergedList() {
    Map<String, Problem> byText = new LinkedHashMap<>();
    found.forEach(each -> byText.merge(each.cause(), each, Problem::merge));
    List<Problem> all = new ArrayList<>(byText.values());
    all.sort(Comparator.comparing(Problem::isInfo));
    return all;
  }
}
