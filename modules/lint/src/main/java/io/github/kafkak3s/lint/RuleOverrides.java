package io.github.kafkak3s.lint;

import static io.github.kafkak3s.core.diagnostics.InputRules.UNUSED_SUPPRESSION;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.NearestName;
import io.github.kafkak3s.core.diagnostics.Rule;
import io.github.kafkak3s.core.diagnostics.RuleTable;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Applies the user's rule overrides across all bundles of a run, and tracks which overrides had an
 * effect.
 */
final class RuleOverrides {
  private final Map<LintSettings, Map<Rule, Optional<LintSettings.SeverityOverride>>> asked =
      new IdentityHashMap<>();
  private final Set<SourceLocation> used = new HashSet<>();

  /** Returns the override for a rule in the given settings, and marks it as used. */
  Optional<LintSettings.SeverityOverride> findAndMarkUsed(Rule rule, LintSettings settings) {
    Optional<LintSettings.SeverityOverride> decision = asked
        .computeIfAbsent(settings, any -> new HashMap<>())
        .computeIfAbsent(rule, any -> findApplicableOverride(rule, settings));
    if (decision.isPresent()) {
      used.add(decision.get().location());
    }
    return decision;
  }

  private static Optional<LintSettings.SeverityOverride> findApplicableOverride(
      Rule rule, LintSettings settings) {
    Optional<LintSettings.SeverityOverride> found = Optional.empty();
    for (Map.Entry<String, LintSettings.SeverityOverride> each :
        settings.rules().entrySet()) {
      boolean isNamed = RuleTable.find(each.getKey())
          .map(RuleTable.Row::currentRule)
          .filter(rule::equals)
          .isPresent();
      if (isNamed && !each.getValue().reason().isBlank()) {
        found = Optional.of(each.getValue());
      }
    }
    return found;
  }

  /**
   * Reports invalid overrides and returns the IDs of the disabled rules, keyed by the location of
   * the override.
   */
  private Map<SourceLocation, String> validateAndListDisabledRules(Findings problems) {
    Map<SourceLocation, String> offs = new HashMap<>();
    for (LintSettings settings : asked.keySet()) {
      for (Map.Entry<String, LintSettings.SeverityOverride> each :
          settings.rules().entrySet()) {
        String name = each.getKey();
        LintSettings.SeverityOverride decision = each.getValue();
        Optional<RuleTable.Row> row = RuleTable.find(name);
        if (row.isEmpty()) {
          String help = NearestName.didYouMeanHint(name, RuleTable.slugs());
          problems.add(UNUSED_SUPPRESSION, decision.location(), "no rule is named " + name, help);
        } else if (decision.reason().isBlank()) {
          problems.add(
              UNUSED_SUPPRESSION,
              decision.location(),
              "the override of the rule " + name + " is ignored, because it gives no reason",
              "add a reason to the override");
        } else if (decision.severity().isEmpty() && !row.get().isRetired()) {
          offs.put(decision.location(), row.get().rule().id());
        }
      }
    }
    return offs;
  }

  /**
   * Returns the locations of overrides that disable a rule that reported nothing. Call this method
   * after all findings have been processed.
   */
  Set<SourceLocation> unusedLocations() {
    Set<SourceLocation> unneeded =
        new HashSet<>(validateAndListDisabledRules(new Findings()).keySet());
    unneeded.removeAll(used);
    return unneeded;
  }

  /**
   * Returns findings for invalid and unused overrides. Call this method after all findings have
   * been processed.
   */
  List<Finding> invalidOrUnusedOverrideFindings() {
    Findings faults = new Findings();
    validateAndListDisabledRules(faults).forEach((location, id) -> {
      if (!used.contains(location)) {
        faults.add(
            UNUSED_SUPPRESSION,
            location,
            "this rule override has no effect, because there is no finding of " + id,
            "remove this rule override");
      }
    });
    return faults.sorted();
  }
}
