package io.github.kafkak3s.lint.proof;

import io.github.kafkak3s.manifests.AvailabilityGuarantee.Capability;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The status of every {@link Premise} for one cluster.
 *
 * @param doubts the results of all checks that did not show their premise
 */
public record Premises(List<PremiseResult> doubts) {
  public Premises {
    doubts = List.copyOf(doubts);
  }

  /** Returns the worst result for a premise. */
  public PremiseResult resultOf(Premise premise) {
    return doubts.stream()
        .filter(result -> result.premise() == premise)
        .min(Comparator.comparing(PremiseResult::status))
        .orElseGet(premise::shown);
  }

  /** Returns one result for each premise. */
  public List<PremiseResult> all() {
    return Stream.of(Premise.values()).map(this::resultOf).toList();
  }

  /** Returns the results of the premises that any of the capabilities needs, the worst first. */
  public List<PremiseResult> neededBy(Collection<Capability> capabilities) {
    return all().stream()
        .filter(result -> !Collections.disjoint(result.premise().capabilities(), capabilities))
        .sorted(Comparator.comparing(PremiseResult::status))
        .toList();
  }

  /** Returns the worst refuted or unknown premise that any of the capabilities needs. */
  public Optional<PremiseResult> findUnmet(Collection<Capability> capabilities) {
    return neededBy(capabilities).stream().filter(PremiseResult::isUnmet).findFirst();
  }
}
