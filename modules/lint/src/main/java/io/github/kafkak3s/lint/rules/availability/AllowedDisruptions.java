package io.github.kafkak3s.lint.rules.availability;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.objects.DisruptionBudget;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The number of evictions that a PodDisruptionBudget allows while all its pods are healthy.
 *
 * @param budget the PodDisruptionBudget
 * @param pods the number of pods in the bundle that the budget selects
 * @param allowed the number of pods that may be unavailable
 * @param displayName the budget's field and value, as shown in messages
 * @param location the source location of that field
 */
record AllowedDisruptions(
    DisruptionBudget budget, int pods, int allowed, String displayName, SourceLocation location) {
  private static final String MAX_UNAVAILABLE = "maxUnavailable";
  private static final String MIN_AVAILABLE = "minAvailable";

  /**
   * Returns the allowed disruptions of every PodDisruptionBudget in the bundle. Skips budgets that
   * cannot be parsed or select no pod.
   */
  static List<AllowedDisruptions> all(ManifestModel bundle) {
    List<AllowedDisruptions> all = new ArrayList<>();
    for (DisruptionBudget budget : bundle.budgets()) {
      of(bundle, budget).ifPresent(all::add);
    }
    return all;
  }

  private static Optional<AllowedDisruptions> of(ManifestModel bundle, DisruptionBudget budget) {
    int pods = budget.countSelectedPods(bundle.workloads());
    OptionalInt allowed = budget.maxEvictablePods(pods);
    if (pods == 0 || allowed.isEmpty()) {
      return Optional.empty();
    }
    String max = budget.maxUnavailable();
    String min = budget.minAvailable();
    if (max.isEmpty() && min.isEmpty()) {
      SourceLocation location = budget.object().keyLocationOf("spec");
      return Optional.of(new AllowedDisruptions(
          budget, pods, 0, "neither " + MAX_UNAVAILABLE + " nor " + MIN_AVAILABLE, location));
    }
    String field = max.isEmpty() ? MIN_AVAILABLE : MAX_UNAVAILABLE;
    return Optional.of(new AllowedDisruptions(
        budget,
        pods,
        allowed.getAsInt(),
        field + ": " + (max.isEmpty() ? min : max),
        budget.object().locationOf("spec", field)));
  }

  /**
   * Returns help text that recommends {@code maxUnavailable}. If the budget sets
   * {@code minAvailable}, the text advises replacing it, because the two fields are mutually
   * exclusive.
   */
  String maxUnavailableHelp(int max) {
    boolean usesMin =
        budget.maxUnavailable().isEmpty() && !budget.minAvailable().isEmpty();
    return (usesMin ? "replace " + MIN_AVAILABLE + " by " : "set ") + MAX_UNAVAILABLE + ": " + max;
  }
}
