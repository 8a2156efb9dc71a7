package io.github.kafkak3s.core.diagnostics;

/**
 * Rules that the compiler reports before a bundle exists. The linter applies the same rules to
 * third-party manifests.
 */
public final class CompilerRules {
  public static final Rule EVEN_VOTERS = ruleAtMaxSeverity("KK2106");
  public static final Rule MISSING_ROLE = ruleAtMaxSeverity("KK2107");
  public static final Rule CLUSTER_ID_INVALID = ruleAtMaxSeverity("KK2111");
  public static final Rule NODE_ID_OVERLAP = ruleAtMaxSeverity("KK2115");
  public static final Rule TOO_FEW_BROKERS = ruleAtMaxSeverity("KK3006");
  public static final Rule UNKNOWN_OPTION = ruleAtMaxSeverity("KK3008");
  public static final Rule INVALID_OPTION_VALUE = ruleAtMaxSeverity("KK3009");
  public static final Rule REMOVED_OPTION = ruleAtMaxSeverity("KK3010");
  public static final Rule MISPLACED_PROPERTY = ruleAtMaxSeverity("KK3011");
  public static final Rule SIZE_CHAIN = ruleAtMaxSeverity("KK3017");
  public static final Rule NO_SPARE_REPLICA_FOR_WRITES = ruleAtMaxSeverity("KK3501");
  public static final Rule MIN_ISR_ABOVE_FACTOR = ruleAtMaxSeverity("KK3502");
  public static final Rule UNBOUNDED_RETENTION = ruleAtMaxSeverity("KK6002");
  public static final Rule MIN_ISR_ONE = ruleAtMaxSeverity("KK3504");
  public static final Rule INTERNAL_TOPIC_MIN_ISR = ruleAtMaxSeverity("KK3505");
  public static final Rule VERSION_MISMATCH = ruleAtMaxSeverity("KK4016");
  public static final Rule HEAP_ABOVE_LIMIT = ruleAtMaxSeverity("KK7010");

  private CompilerRules() {}

  /**
   * Returns the rule with the given id at its maximum severity, which is the severity used for
   * findings in kafka.yaml.
   */
  private static Rule ruleAtMaxSeverity(String id) {
    RuleTable.Row row = RuleTable.find(id).orElseThrow();
    return row.rule().withSeverity(row.maxSeverity());
  }
}
