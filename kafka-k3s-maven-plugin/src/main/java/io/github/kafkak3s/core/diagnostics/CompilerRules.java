package io.github.kafkak3s.core.diagnostics;

/**
 * Rules that the compiler reports before a bundle exists. The linter applies the same rules to
 * third-party manifests.
 */
public final class CompilerRules {
  public static final Rule EVEN_VOTERS = rule("KK2106");
  public static final Rule MISSING_ROLE = rule("KK2107");
  public static final Rule CLUSTER_ID_INVALID = rule("KK2111");
  public static final Rule NODE_ID_OVERLAP = rule("KK2115");
  public static final Rule UNKNOWN_OPTION = rule("KK3008");
  public static final Rule INVALID_OPTION_VALUE = rule("KK3009");
  public static final Rule REMOVED_OPTION = rule("KK3010");
  public static final Rule OPTION_OUT_OF_PLACE = rule("KK3011");
  public static final Rule NO_WRITE_SLACK = rule("KK3501");
  public static final Rule UNBOUNDED_RETENTION = rule("KK6002");
  public static final Rule MIN_ISR_ONE = rule("KK3504");
  public static final Rule INTERNAL_TOPIC_MIN_ISR = rule("KK3505");
  public static final Rule VERSION_MISMATCH = rule("KK4016");
  public static final Rule HEAP_ABOVE_LIMIT = rule("KK7010");

  private CompilerRules() {}

  /**
   * Returns the rule with the given id at its maximum severity, which is the severity used for
   * findings in kafka.yaml.
   */
  private static Rule rule(String id) {
    RuleTable.Row row = RuleTable.find(id).orElseThrow();
    return row.rule().withSeverity(row.maxSeverity());
  }
}
