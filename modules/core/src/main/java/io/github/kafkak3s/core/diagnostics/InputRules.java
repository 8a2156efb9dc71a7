package io.github.kafkak3s.core.diagnostics;

/** The rules for kafka.yaml and related files, which apply before a bundle exists. */
public final class InputRules {
  public static final Rule SYNTAX = RuleTable.rule("KK0001");
  public static final Rule UNKNOWN_FIELD = RuleTable.rule("KK0002");
  public static final Rule WRONG_TYPE = RuleTable.rule("KK0003");
  public static final Rule MISSING_FIELD = RuleTable.rule("KK0004");
  public static final Rule UNSUPPORTED_VERSION = RuleTable.rule("KK0005");
  public static final Rule INVALID_NAME = RuleTable.rule("KK0006");
  public static final Rule COMPILER_MANAGED_PROPERTY = RuleTable.rule("KK0007");
  public static final Rule PLAIN_SECRET = RuleTable.rule("KK0008");
  public static final Rule UNUSED_SUPPRESSION = RuleTable.rule("KK0009");
  public static final Rule UNKNOWN_ENVIRONMENT = RuleTable.rule("KK0010");
  public static final Rule PATCH_FAILED = RuleTable.rule("KK0011");
  public static final Rule UNREADABLE_INPUT = RuleTable.rule("KK0013");
  public static final Rule UNWRITABLE_OUTPUT = RuleTable.rule("KK0014");
  public static final Rule UNMANAGED_OUTPUT_FILE = RuleTable.rule("KK0015");
  public static final Rule NEW_CLUSTER_ON_OLD_DISKS = RuleTable.rule("KK0016");
  public static final Rule NEEDS_AGENT = RuleTable.rule("KK0021");
  public static final Rule STALE_OUTPUT = RuleTable.rule("KK9018");

  private InputRules() {}
}
