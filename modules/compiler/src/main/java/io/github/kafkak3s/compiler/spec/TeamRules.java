package io.github.kafkak3s.compiler.spec;

import io.github.kafkak3s.core.diagnostics.Rule;
import io.github.kafkak3s.core.diagnostics.RuleTable;

/** The rules for the team files that kafka.yaml includes. */
public final class TeamRules {
  public static final Rule INVALID_INCLUDE = RuleTable.rule("KK0017");
  public static final Rule DECLARED_TWICE = RuleTable.rule("KK0018");
  public static final Rule OUTSIDE_PREFIXES = RuleTable.rule("KK0019");

  private TeamRules() {}
}
