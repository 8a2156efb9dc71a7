package io.github.kafkak3s.core.diagnostics;

/** The rules about the users that kafka.yaml declares. */
public final class UserRules {
  public static final Rule USERS_WITHOUT_AUTHENTICATION = RuleTable.rule("KK3107");
  public static final Rule INVALID_ACL = RuleTable.rule("KK3108");
  public static final Rule MISSING_TOPIC = RuleTable.rule("KK3109");
  public static final Rule STREAMS_WITHOUT_CREATE = RuleTable.rule("KK3113");
  public static final Rule BLOCKED_NAMESPACE = RuleTable.rule("KK5014");

  private UserRules() {}
}
