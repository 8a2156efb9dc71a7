package io.github.kafkak3s.operations.status.diagnosis;

import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.problem.Trait;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Combines the results of the checks as {@link Check} specifies. The order in which they are added
 * does not matter.
 */
final class CheckResults {
  private final Map<Check, UnaryOperator<List<Problem>>> results = new EnumMap<>(Check.class);

  void put(Check check, Optional<Problem> problem) {
    put(check, problem.stream().toList());
  }

  void put(Check check, List<Problem> problems) {
    results.put(check, earlier -> problems);
  }

  /** Adds a check whose result depends on the problems of the earlier checks. */
  void put(Check check, UnaryOperator<List<Problem>> givenEarlierProblems) {
    results.put(check, givenEarlierProblems);
  }

  /**
   * Returns the problems that no other problem explains, with duplicates merged. Info-level
   * problems and possible consequences come last.
   */
  List<Problem> causesFirst() {
    List<Problem> found = new ArrayList<>();
    results.forEach((check, result) -> {
      List<Problem> earlier = List.copyOf(found);
      List<Problem> unexplained = result.apply(earlier).stream()
          .filter(own -> earlier.stream().noneMatch(cause -> check.explains(cause, own)))
          .toList();
      if (found.addAll(unexplained)) {
        found.sort(Comparator.comparing(check::precedes));
      }
    });
    Map<String, Problem> byCause = new LinkedHashMap<>();
    found.forEach(each -> byCause.merge(each.cause(), each, Problem::merge));
    return byCause.values().stream()
        .sorted(
            Comparator.comparing(each -> each.isInfo() || each.hasTrait(Trait.MAY_BE_CONSEQUENCE)))
        .toList();
  }
}
