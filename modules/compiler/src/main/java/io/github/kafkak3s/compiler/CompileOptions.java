package io.github.kafkak3s.compiler;

import io.github.kafkak3s.compiler.cluster.Confirmation;
import java.util.List;
import java.util.Map;

/**
 * The user's choices for one run of the compiler.
 *
 * @param confirmedDeletions the held reductions of retention that the user confirms
 * @param acceptedRuleIds the newly accepted breaking changes by bundle directory, separated by
 *     spaces
 */
public record CompileOptions(
    UpgradeScope upgrade,
    List<Confirmation> confirmedDeletions,
    Map<String, String> acceptedRuleIds) {
  public static final CompileOptions NONE = upgrading(UpgradeScope.NONE);

  /** The options of {@code generate} without parameters. */
  public static final CompileOptions GENERATE = upgrading(UpgradeScope.FORMAT_GUARD);

  public static CompileOptions upgrading(UpgradeScope scope) {
    return new CompileOptions(scope, List.of(), Map.of());
  }

  public CompileOptions confirming(List<Confirmation> deletions) {
    return new CompileOptions(upgrade, deletions, acceptedRuleIds);
  }

  public CompileOptions accepting(Map<String, String> ruleIds) {
    return new CompileOptions(upgrade, confirmedDeletions, ruleIds);
  }
}
