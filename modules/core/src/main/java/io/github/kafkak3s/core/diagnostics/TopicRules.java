package io.github.kafkak3s.core.diagnostics;

/** The rules about the topics that kafka.yaml declares. */
public final class TopicRules {
  public static final Rule INVALID_NAME = RuleTable.rule("KK3101");
  public static final Rule COLLIDING_NAMES = RuleTable.rule("KK3102");
  public static final Rule UNKNOWN_OPTION = RuleTable.rule("KK3103");
  public static final Rule RETENTION_WITHOUT_EFFECT = RuleTable.rule("KK3104");
  public static final Rule RETENTION_EXCEEDS_DISK = RuleTable.rule("KK3105");
  public static final Rule STATE_TOPIC_NOT_COMPACTED = RuleTable.rule("KK3112");

  private TopicRules() {}
}
